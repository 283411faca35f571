//go:build linux

package toolchain_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
)

// installTools creates a folder of executable files. ROOT in them is replaced by its path.
func installTools(t *testing.T, contents files) string {
	t.Helper()
	root := folder(t, contents)
	for name, text := range contents {
		file := filepath.Join(root, name)
		if err := errors.Join(os.WriteFile(file, []byte(strings.ReplaceAll(text, "ROOT", root)), 0o755), os.Chmod(file, 0o755)); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

// prepareAndRun prepares a submission with the tools on PATH, runs it and returns its output.
func prepareAndRun(t *testing.T, r runner.Runner, submission toolchain.Submission, local bool) string {
	t.Helper()
	p, err := toolchain.Prepare(t.Context(), r, submission, toolchain.Options{Local: local, CacheRoot: cacheRoot})
	if err != nil {
		t.Fatalf("%v\n%s", err, compilerOutput(err))
	}
	defer p.Close()
	return run(t, r, p, "")
}

func TestIntegrationToolFindsItsLibraries(t *testing.T) {
	tier.Integration(t)
	needs(t, "cc")
	for name, layout := range map[string]struct{ bin, lib, link, loaderPath string }{
		"environment module":   {"app/bin", "deps/lib64", "", "deps/lib64"},
		"plain loader path":    {"app/bin", "course", "", "course"},
		"Homebrew":             {"Cellar/lua/5/bin", "opt/dep/lib", "-Wl,-rpath,$PWD/opt/dep/lib", ""},
		"run path of any kind": {"app/bin", "store/dep-1/lib", "-Wl,-rpath,$PWD/store/dep-1/lib", ""},
	} {
		t.Run(name, func(t *testing.T) {
			root := folder(t, files{
				"dep.c": "int answer(void) { return 42; }", "course/hidden.trace": "x", layout.bin + "/.keep": "", layout.lib + "/.keep": "",
				"lua.c": "#include <stdio.h>\nint answer(void);\nint main(void) { printf(\"%d %d\\n\", answer(), fopen(HIDDEN, \"r\") != 0); }",
			})
			build := exec.Command("sh", "-c", "cc -shared -fPIC dep.c -o "+layout.lib+"/libdep.so && "+
				`cc -DHIDDEN="\"$PWD/course/hidden.trace\"" lua.c -o `+layout.bin+"/lua -L"+layout.lib+" -ldep "+layout.link)
			build.Dir = root
			if out, err := build.CombinedOutput(); err != nil {
				t.Fatalf("%v\n%s", err, out)
			}
			t.Setenv("PATH", filepath.Join(root, layout.bin))
			if t.Setenv("LD_LIBRARY_PATH", ""); layout.loaderPath != "" {
				t.Setenv("LD_LIBRARY_PATH", ".:"+filepath.Join(root, layout.loaderPath))
			}
			for _, level := range []runner.Level{runner.LevelFull, runner.LevelRestricted} {
				if got := prepareAndRun(t, openRunner(t, level), toolchain.Submission{Path: folder(t, files{"main.lua": "print()\n"})}, false); got != "42 0\n" {
					t.Errorf("at %v printed %q, want 42 and that the file beside the library is hidden", level, got)
				}
			}
		})
	}
}

// The manager picks the version that .tool-versions names in the working directory.
func TestOnlyTheUsersOwnFolderChoosesAVersion(t *testing.T) {
	root := installTools(t, files{
		"asdf/shims/lua":            "#!/bin/sh\nexit 1\n",
		"asdf/bin/asdf":             "#!/bin/sh\nversion=old\n[ -f .tool-versions ] && read -r _ version <.tool-versions\necho ROOT/asdf/installs/$version/bin/$2\n",
		"asdf/installs/old/bin/lua": "#!/bin/sh\necho old\n",
		"asdf/installs/new/bin/lua": "#!/bin/sh\necho new\n",
	})
	t.Setenv("PATH", filepath.Join(root, "asdf/shims"))
	r := openRunner(t, runner.LevelAuto)
	for _, test := range []struct {
		version string
		local   bool
		want    string
	}{{"new", true, "new\n"}, {"new", false, "old\n"}, {"../installs/new", true, "old\n"}} {
		file := filepath.Join(folder(t, files{"main.lua": "", ".tool-versions": "lua " + test.version + "\n"}), "main.lua")
		if got := prepareAndRun(t, r, toolchain.Submission{Path: file}, test.local); got != test.want {
			t.Errorf("%+v: printed %q", test, got)
		}
	}
}

func TestCommandKeepsItsVariablesAndTheProgramsBesideIt(t *testing.T) {
	root := installTools(t, files{
		"bin/zlang": "#!/bin/sh\nexec zvm\n",
		"bin/zvm":   "#!/bin/sh\nread -r word <\"$ZLANGLIB/core\"\necho \"$word $VM_DATA $ZLANG_TOKEN$UNRELATED.\"\n",
	})
	library := folder(t, files{"core": "42\n"})
	for name, value := range map[string]string{"PATH": root + "/bin", "ZLANGLIB": library, "VM_DATA": root + "/data", "ZLANG_TOKEN": "x", "UNRELATED": library} {
		t.Setenv(name, value)
	}
	t.Chdir(folder(t, files{"main.z": ""}))
	got := prepareAndRun(t, openRunner(t, runner.LevelAuto), toolchain.Submission{Command: []string{"zlang", "main.z"}}, true)
	if want := "42 " + root + "/data .\n"; got != want {
		t.Errorf("printed %q, want %q", got, want)
	}
}

func TestBuildFolderIsNotCopiedIntoItself(t *testing.T) {
	root := folder(t, files{"main.sh": "echo 42\n", "tmp/.keep": ""})
	needs(t, "bash")
	t.Setenv("TMPDIR", filepath.Join(root, "tmp"))
	if got := prepareAndRun(t, openRunner(t, runner.LevelAuto), toolchain.Submission{Path: root}, true); got != "42\n" {
		t.Errorf("printed %q, want 42", got)
	}
}

func TestIntegrationCourseProgramBuildsAndReportsItsRisks(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	const (
		java     = `class Main { public static void main(String[] a) { System.out.println(42); } }`
		goImport = "package main\nimport \"study/part\"\nfunc main() { part.Run() }\n"
		goPart   = "package part\nimport \"os\"\nfunc Run() { os.Stdout.WriteString(\"42\\n\") }\n"
	)
	for _, test := range []struct {
		slug, tool, entry, note string
		files                   files
	}{
		{"rust", "rustc", "main.rs", "", files{"main.rs": `fn main() { let unused = 1; println!("42"); }`}},
		{"rust", "rustc", "main.rs", "script-standard", files{"main.rs": `fn main() { println!("{}", u8::try_from(42i64).unwrap()); }`}},
		{"rust", "rustc", "main.rs", "hosted-standard It does not build as Rust", files{"main.rs": `fn main() { let dyn = 42; println!("{}", dyn); }`}},
		{"cpp", "g++", "main.cpp", "script-standard", files{"main.cpp": "#include <cstdio>\nconsteval int f() { return 42; }\nint main() { std::printf(\"%d\\n\", f()); }"}},
		{"cpp", "g++", "main.cpp", "hosted-standard It does not build as C++23", files{"main.cpp": "#include <cstdio>\nint main() { int concept = 42; std::printf(\"%d\\n\", concept); }"}},
		{"c", "gcc", "main.c", "-lm", files{"main.c": "#include <math.h>\n#include <stdio.h>\nint main(int n, char **v) { printf(\"%.0f\\n\", 42 * cbrt(n)); }"}},
		{"java", "javac", "Main.java", "package line", files{"Main.java": "package kafka; " + java}},
		{"java", "javac", "Main.java", "BOM", files{"Main.java": "\ufeff" + java}},
		{"go", "go", "main.go", "takes one file", files{"go.mod": "module study\n", "main.go": goImport, "part/part.go": goPart}},
	} {
		t.Run(test.slug+" "+test.note, func(t *testing.T) {
			needs(t, test.tool)
			test.files[manifestName] = manifest(test.slug, test.entry)
			path := folder(t, test.files)
			p, err := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: path}, toolchain.Options{Tools: tools, Local: true, CacheRoot: cacheRoot})
			if err != nil {
				t.Fatalf("%v\n%s", err, compilerOutput(err))
			}
			defer p.Close()
			notes := riskLines(p)
			if got := run(t, r, p, ""); got != "42\n" || !strings.Contains(notes, test.note) || (notes == "") != (test.note == "") {
				t.Errorf("printed %q with risks %q; want 42 and %q", got, notes, test.note)
			}
			// The course does not publish the standards of its hosted grader.
			if strings.Contains(test.note, "-standard") && !strings.Contains(notes, "hosted grader probably uses") {
				t.Errorf("the risks %q present the hosted grader's standard as a fact", notes)
			}
			if test.slug == "go" { // in a class too
				prepare(t, r, toolchain.Submission{Path: path})
			}
		})
	}
}

func TestIntegrationTypeScriptRunsAsUnderNpxTsx(t *testing.T) {
	tier.Integration(t)
	needs(t, "node", "tsx")
	node, _ := exec.LookPath("node")
	tsx, _ := exec.LookPath("tsx")
	const guard = "import {fileURLToPath} from 'url'\nif (process.argv[1] === fileURLToPath(import.meta.url)) console.log(WORD)\n"
	r := openRunner(t, runner.LevelAuto)
	for _, place := range []string{"node_modules/tsx", "cache/_npx/0a1b/node_modules/tsx"} {
		root := folder(t, files{
			"main.ts": "import './part'\n" + strings.Replace(guard, "WORD", "42", 1), "part.ts": strings.Replace(guard, "WORD", "'part'", 1),
			"bin/.keep": "", filepath.Dir(place) + "/.keep": "",
		})
		resolved, _ := filepath.EvalSymlinks(tsx)
		if err := errors.Join(os.Symlink(node, root+"/bin/node"), os.Symlink(filepath.Dir(filepath.Dir(resolved)), filepath.Join(root, place))); err != nil {
			t.Fatal(err)
		}
		t.Setenv("PATH", root+"/bin")
		t.Setenv("npm_config_cache", root+"/cache")
		t.Chdir(root)
		if got := prepareAndRun(t, r, toolchain.Submission{Command: []string{"npx", "-y", "tsx", "main.ts"}}, true); got != "42\n" {
			t.Errorf("with tsx in %s printed %q, want 42", place, got)
		}
	}
}

// A wrapper has to be asked, so it shows which esbuild tsx really uses.
func TestIntegrationALinkToTsxLeadsToTheSameEsbuildWithoutRunningIt(t *testing.T) {
	tier.Integration(t)
	needs(t, "node", "tsx", "sh")
	tsx, _ := exec.LookPath("tsx")
	esbuildIn := func(bin string) string {
		found, err := installed.NewFinder(bin).Find(t.Context(), lang.EsbuildNeed(), nil)
		if err != nil || found.Path == "" {
			t.Fatalf("no esbuild is found through %s: %v", bin, err)
		}
		return found.Path
	}
	wrapped, linked := t.TempDir(), t.TempDir()
	wrapper := []byte("#!/bin/sh\nexec '" + tsx + "' \"$@\"\n")
	if err := errors.Join(os.WriteFile(wrapped+"/tsx", wrapper, 0o755), os.Symlink(tsx, linked+"/tsx")); err != nil {
		t.Fatal(err)
	}
	want := esbuildIn(wrapped)
	t.Setenv("PATH", linked) // without Node.js, tsx cannot run
	if got := esbuildIn(linked); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestIntegrationNoexecTempFolderIsAvoided(t *testing.T) {
	tier.Integration(t)
	needs(t, "cc", "unshare")
	if os.Getenv("NOEXEC") == "" {
		if exec.Command("unshare", "-Urm", "true").Run() != nil {
			t.Skip("no mount namespace can be made here")
		}
		script := `mount -t tmpfs -o noexec none "$NOEXEC" && exec "$0" -test.run "^$1\$"`
		again := exec.Command("unshare", "-Urm", "sh", "-c", script, os.Args[0], t.Name())
		again.Env = append(os.Environ(), "NOEXEC="+t.TempDir())
		if out, err := again.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return
	}
	program := toolchain.Submission{Path: folder(t, files{"main.c": "#include <stdio.h>\nint main(void) { puts(\"42\"); }"})}
	t.Setenv("TMPDIR", os.Getenv("NOEXEC"))
	r := openRunner(t, runner.LevelLimits)
	if got := prepareAndRun(t, r, program, false); got != "42\n" {
		t.Errorf("printed %q, want 42", got)
	}
	_, err := toolchain.Prepare(t.Context(), r, program, toolchain.Options{CacheRoot: os.Getenv("NOEXEC")})
	if !errors.As(err, new(*toolchain.MachineError)) {
		t.Errorf("with a noexec cache too: %v, want a *MachineError", err)
	}
}
