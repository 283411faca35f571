//go:build unix

package toolchain

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file tests the builds that follow a failed one, with a machine that starts no tool.

const (
	callsLEO   = "int leo(void);\nint main(void) { return leo(); }\n"
	definesLEO = "int leo(void) { return 0; }\n"
	lacksLEO   = "undefined reference to `leo'"
)

// sources returns the names of the step's files of C, C++ and Go, in alphabetical order.
func (s buildStep) sources() string {
	var names []string
	for _, word := range s.words {
		if slices.Contains([]string{".c", ".cpp", ".go"}, filepath.Ext(word)) {
			names = append(names, filepath.Base(word))
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// acceptOnly makes the machine reject each build but that of the given sources.
func (m *fakeMachine) acceptOnly(sources, rejection string) {
	m.reply = func(s buildStep) string {
		if s.sources() == sources || strings.HasPrefix(s.dir, m.root) { // The latter compiles Go's library.
			return ""
		}
		return rejection
	}
}

func TestAProgramIsBuiltWithOtherSourcesAfterAWrongGuess(t *testing.T) {
	const hidesLEO = "#define NAME(a, b) a##b\nint NAME(l, eo)(void) { return 0; }\n"
	const goMain = "package main\nfunc main() { leo() }\n"
	const goModule = "package main\nfunc leo() {}\n"
	for _, test := range []struct {
		situation, main       string
		files                 texts
		builds, failure, note string
	}{
		{
			"a macro hides the definition in another folder", "src/main.c",
			texts{"src/main.c": callsLEO, "lib/log.c": hidesLEO}, "log.c main.c", lacksLEO, "",
		},
		{
			"a source that the program does not use has an error", "main.go",
			texts{"main.go": goMain, "log.go": goModule, "old.go": "package main\nfunc old( {\n"},
			"log.go main.go", "./old.go:2:11: syntax error", "old.go was not used",
		},
		{
			"the errors name no source", "main.c",
			texts{"main.c": callsLEO, "log.c": definesLEO}, "main.c", "multiple definition", "log.c was not used",
		},
	} {
		m := machineWith(t, "cc cxx go")
		m.acceptOnly(test.builds, test.failure)
		c := m.compile(t, mainOf(folderOf(t, test.files), test.main), false)
		notes := strings.Join(c.common.Notes, " ")
		if c.err != nil || !strings.Contains(notes, test.note) {
			t.Errorf("%s: got %q with the notes %q, after %q", test.situation, outcomeOf(c), notes, m.steps)
		}
	}
}

func TestAMissingDefinitionIsLookedForInTheOtherOfCAndCXX(t *testing.T) {
	root := folderOf(t, texts{"main.cpp": `extern "C" ` + callsLEO, "log.c": definesLEO})
	for situation, submission := range map[string]Submission{
		"a folder": mainOf(root, "main.cpp"), "the user's file": {Path: filepath.Join(root, "main.cpp")},
	} {
		m := machineWith(t, "cc cxx")
		m.reply = func(s buildStep) string {
			if s.has("-c") || slices.ContainsFunc(m.steps, func(s buildStep) bool { return s.sources() == "log.c" }) {
				return ""
			}
			return lacksLEO
		}
		if c := m.compile(t, submission, true); c.err != nil {
			t.Errorf("%s: got %q after %q", situation, outcomeOf(c), m.steps)
		}
	}
}

func TestAnIncludeFromWindowsIsCorrectedOnlyAfterAFailedBuild(t *testing.T) {
	root := folderOf(t, texts{"main.c": "#include \"inc\\log.h\"\n" + mainOfC, "inc/log.h": "int leo;\n"})
	for _, isRejected := range []bool{true, false} {
		m := machineWith(t, "cc")
		m.reply = func(s buildStep) string {
			if isRejected && !strings.Contains(fileinfo.TextOf(s.dir+"/main.c"), "inc/log.h") {
				return "main.c:1:10: fatal error: inc\\log.h: No such file or directory"
			}
			return ""
		}
		c := m.compile(t, mainOf(root, "main.c"), false)
		hasNote := strings.Contains(strings.Join(c.common.Notes, " "), "inc/log.h")
		if c.err != nil || hasNote != isRejected {
			t.Errorf("rejected %t: got %q with the notes %q", isRejected, outcomeOf(c), c.common.Notes)
		}
	}
}

func TestAProjectWithModulesIsBuiltDirectlyIfCMakeFails(t *testing.T) {
	const ofCMake = "CMake Error: no scanner"
	const lists = plainProject + "target_sources(isr PRIVATE FILE_SET CXX_MODULES FILES log.cppm)\n"
	root := folderOf(t, texts{"CMakeLists.txt": lists, "main.c": mainOfC})
	for ofCompiler, want := range map[string]string{"": "built", typo: ofCMake} {
		m := machineWith(t, "cc cmake ninja")
		m.reply = func(s buildStep) string {
			if s.has("cmake") {
				return ofCMake
			}
			return ofCompiler
		}
		if got := outcomeOf(m.compile(t, mainOf(root, "main.c"), false)); got != want || !m.steps[0].has("cmake") {
			t.Errorf("got %q after %q, want %q", got, m.steps, want)
		}
	}
}

// prepared returns a program that the machine has built.
func (m *fakeMachine) prepared(t *testing.T, submission Submission, isLocal bool) Prepared {
	t.Helper()
	p, err := m.compile(t, submission, isLocal).Prepare(t.Context(), "")
	if err != nil {
		t.Fatalf("%v, after %q", err, m.steps)
	}
	return p
}

// The rows are those of "Other builds" in submissions.md.
func TestWhatTheOtherBuildOfEachLanguageRuns(t *testing.T) {
	const csharp = "class A { static void Main() {} }\n"
	for _, test := range []struct {
		situation, main, text string
		variant               int
		word, note            string
	}{
		{"Rust", "main.rs", "fn main() {}\n", 0, "2024", "built as Rust 2024"},
		{"C++", "main.cpp", mainOfC, 0, "-std=gnu++2b", "built as C++23"},
		{"TypeScript", "main.ts", "a", 0, "--format=cjs", ""},
		{"a module in TypeScript", "main.mts", "a", 0, "--format=esm", ""},
		{"C# with a directive", "a.cs", "#:property LangVersion=preview\n" + csharp, 0, "build", "with dotnet build"},
		{"C# with a condition", "a.cs", "#if NET\n" + csharp + "#endif\n", 0, "build", "with dotnet build"},
		{"C# for Mono", "a.cs", csharp, 1, "mcs", "with Mono"},
	} {
		m := machineWith(t, "rustc cc cxx node esbuild dotnet mono mcs")
		submission := Submission{Path: filepath.Join(folderOf(t, texts{test.main: test.text}), test.main)}
		submission.Variant = Prepared{build: m.compile(t, submission, false).build}.Variants()[test.variant]
		before := m.count(test.word)
		notes := strings.Join(m.compile(t, submission, false).common.Notes, " ")
		if before > 0 || m.count(test.word) != 1 || !strings.Contains(notes, test.note) {
			t.Errorf("%s: ran %q, with the notes %q", test.situation, m.steps, notes)
		}
	}
}

func TestOnlyTheScriptOfAPythonProjectHasABuildThatCallsIt(t *testing.T) {
	for target, wantCall := range map[string]bool{"leader:main": true, "other:main": false} {
		root := folderOf(t, texts{
			"pyproject.toml": "[project.scripts]\nisr = \"" + target + "\"\n",
			"leader.py":      "def main(): pass\n", "other.py": "def main(): pass\n",
		})
		m, submission := machineWith(t, "python"), Submission{Path: filepath.Join(root, "leader.py")}
		hasCall := false
		for _, submission.Variant = range m.prepared(t, submission, true).Variants() {
			source := fileinfo.TextOf(m.prepared(t, submission, true).Launch.Main)
			hasCall = strings.Contains(source, "SystemExit(main())")
		}
		if hasCall != wantCall {
			t.Errorf("with the script %s, leader.py is called: %t", target, hasCall)
		}
	}
}

func TestWithWhichFurtherSourcesAScriptIsTried(t *testing.T) {
	root := folderOf(t, texts{
		"alone/main.py": "print()\n", "alone.c": mainOfC,
		"flat/main.py": "__import__('l' + 'og')\n", "flat/log.py": "leo = 0\n",
		"deep/src/main.py": "print()\n",
	})
	stderr := []byte("No module named 'log'")
	type tries struct{ adds, links, climbs bool }
	for _, test := range []struct {
		situation  string
		submission Submission
		isLocal    bool
		want       tries
	}{
		{"a program in C", Submission{Path: root + "/alone.c"}, true, tries{}},
		{"a folder with one script", mainOf(root+"/alone", "main.py"), false, tries{}},
		{"the user's file loads a neighbor", Submission{Path: root + "/flat/main.py"}, true, tries{true, true, false}},
		{"a graded file has others' work beside it", Submission{Path: root + "/flat/main.py"}, false, tries{}},
		{"a folder with a module", mainOf(root+"/flat", "main.py"), false, tries{links: true}},
		{"a script below the project's root", mainOf(root+"/deep", "src/main.py"), false, tries{climbs: true}},
	} {
		m := machineWith(t, "python cc")
		usual := m.prepared(t, test.submission, test.isLocal)
		var got tries
		for _, test.submission.Variant = range usual.WithMoreSources(test.submission.Path, stderr) {
			other := m.prepared(t, test.submission, test.isLocal)
			got.adds = got.adds || len(other.build.scripts()) > len(usual.build.scripts())
			got.links = got.links || other.build.preparer.linkSources
			got.climbs = got.climbs || other.build.recipe.StartLevel > 0
		}
		if got != test.want {
			t.Errorf("%s: got %+v, want %+v", test.situation, got, test.want)
		}
	}
}
