//go:build unix

package toolchain

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/course"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

const mainOfC = "int main(void) {}\n"

// The folders beside a graded one are other students' submissions.
func TestOnlyTheUsersOwnFolderIsBuiltWithTheGoWorkspaceAroundIt(t *testing.T) {
	const main = "package main\nfunc main() {}\n"
	root := folderOf(t, texts{
		"ws/go.work": "use ./app\nuse ./log\n", "ws/log/go.mod": "module log\n",
		"ws/app/go.mod": "module app\n", "ws/app/main.go": main, "alone/go.mod": "module app\n", "alone/main.go": main,
	})
	for _, test := range []struct {
		situation, folder    string
		isLocal, needsOthers bool
		want                 string
	}{
		{"the user's module needs another", "ws/app", true, true, "built"},
		{"a graded module does", "ws/app", false, true, "no package log"},
		{"the user's module is in no workspace", "alone", true, true, "no package log"},
		{"it builds alone", "ws/app", true, false, "built"},
	} {
		m := machineWith(t, "go")
		m.reply = func(s buildStep) string {
			switch {
			case strings.HasPrefix(s.dir, m.root): // Go's standard library
			case !fileinfo.IsFile(s.dir + "/go.mod"):
				return "no module"
			case test.needsOthers && !fileinfo.IsFile(s.dir+"/../log/go.mod"):
				return "no package log"
			}
			return ""
		}
		path := filepath.Join(root, test.folder)
		c := m.compile(t, Submission{Path: path}, test.isLocal)
		if got := outcomeOf(c); got != test.want || !test.needsOthers && c.submission.Path != path {
			t.Errorf("%s: got %q from %s, want %q", test.situation, got, c.submission.Path, test.want)
		}
	}
}

func TestWhenAScriptIsCheckedAgainWithTheModulesNearIt(t *testing.T) {
	file := filepath.Join(folderOf(t, texts{"main.pl": "BEGIN { require $name }\n", "Log.pm": "1;\n"}), "main.pl")
	for _, test := range []struct {
		situation          string
		isLocal, needsMore bool
		want               string
		builds             int
	}{
		{"the user's script lacks a module", true, true, "built", 2},
		{"a graded script does", false, true, "Can't locate Log.pm", 1},
		{"the user's script lacks none", true, false, "built", 1},
	} {
		m := machineWith(t, "perl")
		m.reply = func(s buildStep) string {
			if test.needsMore && !fileinfo.IsFile(s.dir+"/Log.pm") {
				return "Can't locate Log.pm"
			}
			return ""
		}
		got := outcomeOf(m.compile(t, Submission{Path: file}, test.isLocal))
		if got != test.want || len(m.steps) != test.builds {
			t.Errorf("%s: got %q after %d builds", test.situation, got, len(m.steps))
		}
	}
}

func TestAFileOfRustIsNeverBuiltWithTheSourcesOfCBesideIt(t *testing.T) {
	root := folderOf(t, texts{
		"main.rs": "extern \"C\" { fn twice(n: i32) -> i32; }\nfn main() { unsafe { twice(1); } }\n",
		"twice.c": "int twice(int n) { return 2 * n; }\n",
	})
	m := machineWith(t, "rustc cc cxx")
	m.reply = func(buildStep) string { return "undefined reference to `twice'" }
	c := m.compile(t, Submission{Path: filepath.Join(root, "main.rs")}, true)
	if c.common.Language != "Rust" || m.count("rustc") != len(m.steps) {
		t.Errorf("got a program in %s, after %q", c.common.Language, m.steps)
	}
}

func TestTheReleaseBuildOfAProjectDefinesItsMacroOnlyInC(t *testing.T) {
	for name, want := range map[string]int{"main.c": 1, "main.cpp": 1, "main.rs": 0} {
		m := machineWith(t, "rustc cc cxx")
		p := m.preparer()
		p.isRelease = true
		c := p.compilePath(t.Context(), Submission{Path: filepath.Join(folderOf(t, texts{name: "a"}), name)})
		if c.err != nil || m.count("-DNDEBUG") != want {
			t.Errorf("%s: ran %q (%v)", name, m.steps, c.err)
		}
		_ = c.Close()
	}
}

func TestWhatTheUsersOwnFolderOrFileIsBuiltAs(t *testing.T) {
	root := folderOf(t, texts{
		"course/" + course.ManifestName: `{"language": "c", "entrypoint": "src/main.c"}`, "course/src/main.c": mainOfC,
		"project/Makefile": "isr: isr.c\n", "project/isr.c": mainOfC, "notes.txt": "notes\n",
	})
	t.Chdir(t.TempDir())
	for path, want := range map[string]string{
		"course": "built", "project": "no executable", "notes.txt": "neither a program nor a source",
	} {
		c := machineWith(t, "cc make").compile(t, Submission{Path: filepath.Join(root, path)}, true)
		if got := outcomeOf(c); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}

func TestAChosenProgramIsNotBuiltIfItsFolderCannotBeCopied(t *testing.T) {
	root := folderOf(t, texts{"ada/main.c": mainOfC, "ben/log.c": "int leo;\n"})
	if err := os.Symlink("../ben/log.c", filepath.Join(root, "ada/log.c")); err != nil {
		t.Fatal(err)
	}
	m := machineWith(t, "cc")
	c := m.compile(t, mainOf(filepath.Join(root, "ada"), "main.c"), false)
	if _, ok := errors.AsType[*UsageError](c.err); !ok || m.steps != nil {
		t.Errorf("ran %q (%v)", m.steps, c.err)
	}
}

func TestAFailedBuildMentionsAnEncodingOnce(t *testing.T) {
	b := builtFrom(t, "C", "main.c", texts{"main.c": "#include \"log.h\"\n", "log.h": "\xff\xfea\x00"}).build
	for output, isInReason := range map[string]bool{"log.h:1:1: error: stray": true, "main.c:1:1: error: a": false} {
		rejected := &CompileError{Output: []byte(output)}
		explainRejection(rejected, b.dir, b.recipe, b.recipe.EncodingNote(b.dir))
		if strings.Contains(rejected.Reason(), "UTF-16") != isInReason || (rejected.Remark == "") != isInReason {
			t.Errorf("%s: got the reason %q and the remark %q", output, rejected.Reason(), rejected.Remark)
		}
	}
}

func TestWhichToolsErrorsAProgramInCSharpGets(t *testing.T) {
	const direct, project, old = "a.cs(1,1): error CS1: direct", "a.cs(1,1): error CS2: project", "error CS3: Mono"
	root := folderOf(t, texts{"a.cs": "class A { static void Main() {} }\n", "a.csproj": "<Project/>\n"})
	for _, test := range []struct{ situation, tools, ofProject, ofMono, want string }{
		{"only its project builds", "dotnet mono mcs", "", old, "built"},
		{"only Mono builds it", "dotnet mono mcs", project, "", "built"},
		{"the project's own sources have an error", "dotnet mono mcs", project, old, project},
		{"the project needs a package", "dotnet mono mcs", "error NU1101: no package", old, direct},
		{"the machine has only Mono", "mono mcs", "", old, old},
	} {
		m := machineWith(t, test.tools)
		m.reply = func(s buildStep) string {
			switch {
			case s.has("mcs"):
				return test.ofMono
			case s.has("build"):
				return test.ofProject
			}
			return direct
		}
		if got := outcomeOf(m.compile(t, Submission{Path: root}, false)); got != test.want {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

func TestTsxHasTheLastWordOnAProgramThatNodeRejects(t *testing.T) {
	file := filepath.Join(folderOf(t, texts{"main.ts": "a"}), "main.ts")
	for ofTsx, want := range map[string]string{"": "built", "error of tsx": "error of tsx"} {
		m := machineWith(t, "node esbuild")
		m.reply = func(s buildStep) string {
			if s.has("esbuild") {
				return ofTsx
			}
			return "SyntaxError"
		}
		if got := outcomeOf(m.compile(t, Submission{Path: file}, false)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTsxIsNotAskedForOnAMachineThatHasIt(t *testing.T) {
	b := builtFrom(t, "JavaScript", "isr.js", texts{"isr.js": "a", "isr.ts": "a"}).build
	if _, doubt, _ := machineWith(t, "node esbuild").preparer().chooseScript(t.Context(), b.dir, b.recipe); doubt != "" {
		t.Errorf("got the doubt %q", doubt)
	}
}

func TestADebugBuildOmitsTheRuntimeOfClangOnlyIfThatIsMissing(t *testing.T) {
	const flag = "-fno-sanitize-link-runtime"
	for _, test := range []struct {
		situation, reply string
		retries          int
	}{
		{"all is well", "", 0},
		{"the runtime is missing", "ld: cannot find libclang_rt.ubsan_standalone.a", 1},
		{"the link fails for another reason", "undefined reference to `leo'", 0},
	} {
		m := machineWith(t, "cc")
		p, err := m.compile(t, mainOf(folderOf(t, texts{"main.c": mainOfC}), "main.c"), false).Prepare(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		m.reply = func(s buildStep) string {
			if s.has("-c") || s.has(flag) {
				return ""
			}
			return test.reply
		}
		_, err = p.DebugBuild(t.Context(), m, t.TempDir())
		if !errors.Is(err, errors.ErrUnsupported) && m.count(flag) != test.retries {
			t.Errorf("%s: ran %q (%v)", test.situation, m.steps, err)
		}
	}
}
