package toolchain_test

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const manifestName = ".shipthatcode.json"

func manifest(slug, entry string) string {
	text, _ := json.Marshal(map[string]any{"course": "build-kafka", "language": slug, "entrypoint": entry, "version": 1})
	return string(text)
}

func TestReadCourse(t *testing.T) {
	root := folder(t, map[string]string{manifestName: "\ufeff" + manifest("python", "./main.py"), "main.py": ""})
	course, found, err := toolchain.ReadCourse(root)
	if want := (toolchain.Course{Name: "build-kafka", Language: "python", Entrypoint: "main.py"}); course != want || !found || err != nil {
		t.Errorf("got %+v, %v, %v; want %+v", course, found, err, want)
	}
	for _, other := range []string{t.TempDir(), filepath.Join(root, "main.py"), filepath.Join(root, "absent")} {
		if _, found, err := toolchain.ReadCourse(other); found || err != nil {
			t.Errorf("%s: found %v, %v; want no course and no error", other, found, err)
		}
	}
}

func TestBadManifestIsRefused(t *testing.T) {
	refusedFor := func(root, want string) {
		t.Helper()
		var usage *toolchain.UsageError
		if _, found, err := toolchain.ReadCourse(root); !found || !errors.As(err, &usage) || !strings.Contains(usage.What, want) {
			t.Errorf("found %v, %v; want a *UsageError that says %q", found, err, want)
		}
	}
	outside := filepath.Join(folder(t, map[string]string{"main.py": ""}), "main.py")
	for _, test := range []struct{ content, want string }{
		{"{", "not a JSON object"},
		{`{"entrypoint": 1}`, "not a JSON object"},
		{"{}", `no "entrypoint"`},
		{strings.Repeat(" ", 1<<20), "larger than"},
		{manifest("python", "../main.py"), "outside"},
		{manifest("python", outside), "outside"},
		{manifest("python", "a\x1b.py"), "control character"},
		{manifest("python", "absent.py"), "not a file"},
		{manifest("python", "."), "not a file"},
		{manifest("python", "link.py"), "not a file"},
	} {
		root := folder(t, map[string]string{manifestName: test.content})
		if err := os.Symlink(outside, filepath.Join(root, "link.py")); err != nil {
			t.Fatal(err)
		}
		refusedFor(root, test.want)
	}
	root := t.TempDir()
	if err := exec.Command("mkfifo", filepath.Join(root, manifestName)).Run(); err != nil {
		t.Fatal(err)
	}
	refusedFor(root, "not a regular file")
}

// readsSafely checks that a manifest is refused or names the folder's only program.
func readsSafely(root, content string) error {
	if err := os.WriteFile(filepath.Join(root, manifestName), []byte(content), 0o644); err != nil {
		return err
	}
	course, _, err := toolchain.ReadCourse(root)
	var usage *toolchain.UsageError
	if errors.As(err, &usage) || err == nil && (course.Entrypoint == "main.py" || course.Entrypoint == manifestName) {
		return nil
	}
	return errors.Join(errors.New("entry point "+course.Entrypoint), err)
}

func TestEntryPointNeverLeavesTheFolder(t *testing.T) {
	root := filepath.Join(folder(t, map[string]string{"main.py": "", "in/main.py": ""}), "in")
	rapid.Check(t, func(t *rapid.T) {
		parts := rapid.SliceOfN(rapid.SampledFrom([]string{"", ".", "..", "in", "main.py"}), 0, 5).Draw(t, "parts")
		if err := readsSafely(root, manifest("python", strings.Join(parts, "/"))); err != nil {
			t.Fatal(err)
		}
	})
}

func FuzzReadCourse(f *testing.F) {
	f.Add(manifest("python", "main.py"))
	f.Fuzz(func(t *testing.T, content string) {
		if err := readsSafely(folder(t, map[string]string{"main.py": ""}), content); err != nil {
			t.Fatal(err)
		}
	})
}

// Each program compiles only as the course builds it, or only alone.
func TestIntegrationCourseFolderBuildsItsEntryPointAlone(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for _, test := range []struct{ slug, tool, entry, source string }{
		{"python", "python3", "isr.py", "print(42)\n"},
		{"c", "gcc", "main.c", "#include <stdio.h>\nint main(void) { puts(\"42\"); }\n"},
		{"cpp", "g++", "main.cpp", "#include <cstdio>\nint main() { int concept = 42; std::printf(\"%d\\n\", concept); }\n"},
		{"rust", "rustc", "main.rs", "fn main() { let async = 42; println!(\"{}\", async); }\n"},
		{"go", "go", "main.go", "package main\nimport \"fmt\"\nfunc main() { fmt.Println(42) }\n"},
		{"java", "javac", "Main.java", "class Main { public static void main(String[] a) { System.out.println(42); } }\n"},
		{"bash", "bash", "main.sh", "#!/bin/sh\n[[ 1 ]] && echo 42\n"},
	} {
		t.Run(test.slug, func(t *testing.T) {
			needs(t, test.tool)
			extension := filepath.Ext(test.entry)
			root := folder(t, map[string]string{
				"kafka/" + manifestName: manifest(test.slug, test.entry), "kafka/" + test.entry: test.source,
				"kafka/leader" + extension: "not a program", "kafka/solutions/Main" + extension: "not a program",
				"kafka/Cargo.toml": "", "kafka/run_tests.sh": "#!/bin/sh\n", "__MACOSX/kafka/._x": "",
			})
			for _, path := range []string{root, filepath.Join(root, "kafka", test.entry)} {
				p := prepare(t, r, toolchain.Submission{Path: path})
				if got := run(t, r, p, ""); got != "42\n" || len(p.Unused) > 0 {
					t.Errorf("%s printed %q, unused %q; want 42 and none", path, got, p.Unused)
				}
			}
		})
	}
}

func TestCourseMaterialIsNeitherCopiedNorHashed(t *testing.T) {
	needs(t, "python3")
	r := openRunner(t, runner.LevelAuto)
	files := map[string]string{manifestName: manifest("python", "main.py"), "main.py": "import answer\n", "answer.py": "print(42)\n"}
	bare := prepare(t, r, toolchain.Submission{Path: folder(t, files)})
	files["tests/10-replication/1.out"], files["solutions/01.py"] = "x", "x"
	p := prepare(t, r, toolchain.Submission{Path: folder(t, files)})
	if got := run(t, r, p, ""); got != "42\n" || p.SHA256 != bare.SHA256 {
		t.Errorf("printed %q with digest %s; want 42 and %s", got, p.SHA256, bare.SHA256)
	}
	for _, name := range []string{"tests", "solutions"} {
		if _, err := os.Stat(filepath.Join(p.Folder, name)); err == nil {
			t.Errorf("%s was copied", name)
		}
	}
	files[manifestName], files["solutions/10.py"] = manifest("python", "solutions/10.py"), "print(10)\n"
	if got := run(t, r, prepare(t, r, toolchain.Submission{Path: folder(t, files)}), ""); got != "10\n" {
		t.Errorf("an entry point in solutions printed %q, want 10", got)
	}
}

func TestOtherCourseLanguagesGetTheirCommand(t *testing.T) {
	for _, test := range []struct{ slug, entry, want string }{
		{"haskell", "Main.hs", ": isrgrade check -- runghc Main.hs"},
		{"fortran", "main.f90", ": gfortran -O2 -o .prog main.f90 && isrgrade check -- ./.prog"},
		{"ocaml", "it's $(x).ml", `: isrgrade check -- ocaml 'it'\''s $(x).ml'`},
		{"swift", "-main.swift", ": isrgrade check -- swift ./-main.swift"},
		{"zig\x1b", "main.zig", ": isrgrade check -- COMMAND"},
	} {
		root := folder(t, map[string]string{manifestName: manifest(test.slug, test.entry), test.entry: ""})
		for _, path := range []string{root, filepath.Join(root, test.entry)} {
			usage := toolchainRefusal(t, tools, path)
			if !strings.HasSuffix(usage.Remedy, test.want) || usage.Subject != path || strings.Contains(usage.Error(), "\x1b") {
				t.Errorf("%q, want it to name %s and end with %q", usage, path, test.want)
			}
		}
	}
}

func TestIntegrationManualCommandsBuildAndRunTheOriginal(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for _, d := range doublers {
		t.Run(d.file, func(t *testing.T) {
			needs(t, d.command)
			if d.language == "C#" && r.Confinement().Level == runner.LevelRestricted {
				t.Skip("Mono does not run at the level restricted")
			}
			t.Chdir(folder(t, map[string]string{"-my work/" + d.file: d.source}))
			commands := prepare(t, r, toolchain.Submission{Path: "-my work"}).ByHand
			var got []byte
			for _, words := range slices.DeleteFunc([][]string{commands.Build, commands.Run}, func(w []string) bool { return len(w) == 0 }) {
				command := exec.Command(words[0], words[1:]...)
				command.Stdin = strings.NewReader("21\n")
				var err error
				if got, err = command.CombinedOutput(); err != nil {
					t.Fatalf("%q: %v\n%s", words, err, got)
				}
			}
			if string(got) != "42\n" {
				t.Errorf("%q printed %q, want 42", commands, got)
			}
		})
	}
}

func TestIntegrationModulesBesideAProgramAreFound(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for tool, files := range map[string]map[string]string{
		"lua": {"main.lua": "print((require('answer')))\n", "answer.lua": "return 42\n"},
		"tsx": {"package.json": `{"type": "module"}`, "answer.ts": "export const answer: number = 42\n",
			"main.ts": "import { answer } from './answer'\nconsole.log(await answer)\n"},
	} {
		t.Run(tool, func(t *testing.T) {
			needs(t, tool)
			if got := run(t, r, prepare(t, r, toolchain.Submission{Path: folder(t, files)}), ""); got != "42\n" {
				t.Errorf("printed %q, want 42", got)
			}
		})
	}
}

func TestIntegrationMonoAsACommandPrintsNothingOfItsOwn(t *testing.T) {
	tier.Integration(t)
	needs(t, "mcs", "mono")
	r := openRunner(t, runner.LevelFull)
	root := folder(t, map[string]string{"main.cs": "class P { static void Main() { System.Console.WriteLine(42); } }\n"})
	built := prepare(t, r, toolchain.Submission{Path: root}).Spec.Argv[1]
	if got := run(t, r, prepare(t, r, toolchain.Submission{Command: []string{"mono", built}}), ""); got != "42\n" {
		t.Errorf("printed %q, want 42", got)
	}
}
