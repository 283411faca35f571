package toolchain_test

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// brokenSources do not compile.
var brokenSources = []struct{ command, file, source string }{
	{"python3", "leader.py", "def f(:\n"},
	{"ruby", "leader.rb", "def f(\n"},
	{"go", "leader.go", "package main\nfunc main() { x := 1 }\n"},
	{"javac", "Leader.java", "class Leader { int f() { return \"\"; } }\n"},
	{"gcc", "leader.c", "int main(void) { return x; }\n"},
	{"g++", "leader.cpp", "int main() { return x; }\n"},
	{"rustc", "leader.rs", "fn main() { x }\n"},
	{"kotlinc", "leader.kt", "fun main() { x }\n"},
}

func TestIntegrationCompileErrorIsQuotedFromTheCompiler(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for _, b := range brokenSources {
		t.Run(b.file, func(t *testing.T) {
			needs(t, b.command)
			builds := t.TempDir()
			path := filepath.Join(folder(t, map[string]string{b.file: b.source}), b.file)
			p, failure := compileError(t, r, path, toolchain.Options{BuildRoot: builds})
			if !strings.Contains(string(failure.Output), b.file) {
				t.Errorf("the output does not name the student's file: %s", failure.Output)
			}
			if strings.Contains(string(failure.Output), builds) {
				t.Errorf("the output names the build folder: %s", failure.Output)
			}
			if failure.Outcome.ExitCode == 0 || !strings.Contains(failure.Reason(), "exit code") {
				t.Errorf("reason %q, exit code %d", failure.Reason(), failure.Outcome.ExitCode)
			}
			if p.SHA256 != sha256Hex(b.source) || p.Language != failure.Language {
				t.Errorf("the digest or the language is wrong: %+v", p)
			}
			if left, _ := os.ReadDir(builds); len(left) > 0 {
				t.Errorf("the build folder is left behind: %v", left)
			}
		})
	}
}

func TestIntegrationAFeatureOfANewStandardIsNotReportedBesideATypo(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for _, test := range []struct{ command, file, source, standard string }{
		{"g++", "a.cpp", "#include <utility>\nenum E { A };\nint main() { return std::to_underlying(A) + typo; }\n",
			"-std=gnu++2b"},
		{"g++", "b.cpp", "#include <inplace_vector>\nstd::inplace_vector<int, 1> v;\nint main() { v.typo(); }\n",
			"-std=gnu++26"},
		{"rustc", "a.rs", "fn main() {\nif let Some(n) = Some(1) && n > 0 {}\nlet typo = 1; typo = 2;\n}\n", "2024"},
	} {
		t.Run(test.file, func(t *testing.T) {
			needs(t, test.command)
			path := filepath.Join(folder(t, map[string]string{test.file: test.source}), test.file)
			_, failure := compileError(t, r, path, toolchain.Options{})
			if !slices.Contains(failure.Command, test.standard) || !strings.Contains(string(failure.Output), "typo") {
				t.Errorf("want the error of %s about typo, got %q:\n%s", test.standard, failure.Command, failure.Output)
			}
		})
	}
}

func TestIntegrationATypoInAGoWorkspaceIsReportedAsSuch(t *testing.T) {
	tier.Integration(t)
	needs(t, "go")
	r := openRunner(t, runner.LevelAuto)
	for name, work := range map[string]string{"with another module": "use ./lib", "with a lost module": "use ../lost"} {
		sources := files{
			"go.work": "go 1.22\nuse .\n" + work + "\n", "go.mod": "module app\ngo 1.22\n",
			"main.go":    "package main\nimport _ \"example.com/lib\"\nfunc main() {}\n",
			"lib/go.mod": "module example.com/lib\ngo 1.22\n", "lib/lib.go": "package lib\nvar n = typo\n",
		}
		if work == "use ../lost" {
			sources["main.go"] = "package main\nfunc main() { typo() }\n"
		}
		_, failure := compileError(t, r, folder(t, sources), toolchain.Options{})
		if !strings.Contains(string(failure.Output), "undefined: typo") {
			t.Errorf("%s: want the error about typo, got:\n%s", name, failure.Output)
		}
	}
}

func sha256Hex(content string) string {
	digest := sha256.Sum256([]byte(content))
	return hex.EncodeToString(digest[:])
}

func compileError(t *testing.T, r runner.Runner, path string, options toolchain.Options) (toolchain.Prepared, *toolchain.CompileError) {
	t.Helper()
	options.Tools, options.CacheRoot = tools, cacheRoot
	p, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: path}, options)
	var failure *toolchain.CompileError
	if !errors.As(err, &failure) {
		t.Fatalf("Prepare: %v; want a *CompileError", err)
	}
	return p, failure
}

func TestEndlessBuildIsStoppedAndNamesTheLimit(t *testing.T) {
	r := openRunner(t, runner.LevelAuto)
	needs(t, "make")
	root := folder(t, map[string]string{"Makefile": "all:\n\tsleep 100\n"})
	_, failure := compileError(t, r, root, toolchain.Options{WallLimit: 300 * time.Millisecond})
	if failure.Outcome.Ending != runner.WallLimit || !strings.Contains(failure.Reason(), "300ms") {
		t.Errorf("ending %v, reason %q", failure.Outcome.Ending, failure.Reason())
	}
}

func TestIntegrationMissingLibraryIsACompileErrorWithANoteOnTheNetwork(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	needs(t, "go")
	root := folder(t, map[string]string{
		"go.mod":  "module leader\n\ngo 1.20\n\nrequire example.org/x v1.0.0\n",
		"main.go": "package main\nimport _ \"example.org/x\"\nfunc main() {}\n"})
	_, failure := compileError(t, r, root, toolchain.Options{})
	if !strings.Contains(failure.Note(), "without network") {
		t.Errorf("the note is %q", failure.Note())
	}
}

// A note about the network would be misleading for a missing semicolon. Words such as
// "fetch" and "offline" in the line that gcc quotes must not trigger it.
func TestSyntaxErrorHasNoNoteOnTheNetwork(t *testing.T) {
	r := openRunner(t, runner.LevelAuto)
	needs(t, "gcc")
	root := folder(t, map[string]string{"leader.c": "int main(void) { int FETCH_offline = 0 return FETCH_offline; }\n"})
	_, failure := compileError(t, r, filepath.Join(root, "leader.c"), toolchain.Options{})
	if !strings.Contains(string(failure.Output), "FETCH_offline") {
		t.Fatalf("the compiler does not quote the line: %q", failure.Output)
	}
	if note := failure.Note(); note != "" {
		t.Errorf("the note is %q", note)
	}
}

// go searches all parent folders for a go.mod; a stray one may be unrelated or unreadable.
func TestIntegrationGoFileBuildsBelowAStrayModule(t *testing.T) {
	tier.Integration(t)
	needs(t, "go")
	above := folder(t, map[string]string{"go.mod": "this is no module file\n"})
	t.Setenv("TMPDIR", above)
	for _, level := range []runner.Level{runner.LevelNone, runner.LevelRestricted, runner.LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			source := filepath.Join(folder(t, map[string]string{"leader.go": doublers[goRow].source}), "leader.go")
			prepare(t, openRunner(t, level), toolchain.Submission{Path: source})
		})
	}
}

func TestWarningsOfAGoodBuildAreKept(t *testing.T) {
	r := openRunner(t, runner.LevelAuto)
	needs(t, "gcc")
	root := folder(t, map[string]string{"leader.c": "#warning mind this\nint main(void) { return 0; }\n"})
	p := prepare(t, r, toolchain.Submission{Path: root})
	if !strings.Contains(string(p.BuildOutput), "mind this") {
		t.Errorf("build: %q", p.BuildOutput)
	}
}

func TestIntegrationMakefileUsesTheSharedGoLibrary(t *testing.T) {
	tier.Integration(t)
	needs(t, "make", "go")
	// With -v, the go command names each package that it compiles.
	files := map[string]string{"Makefile": "leader:\n\tgo build -v -o leader main.go\n", "main.go": doublers[goRow].source}
	p := prepare(t, openRunner(t, runner.LevelAuto), toolchain.Submission{Path: folder(t, files)})
	compiled := strings.Fields(string(p.BuildOutput))
	if !slices.Contains(compiled, "command-line-arguments") || slices.Contains(compiled, "runtime") {
		t.Errorf("want only the program to be compiled, and not the standard library:\n%s", p.BuildOutput)
	}
}

// poisoner is a Makefile that finds the shared Go library through the symlinks in its
// cache, and tries to overwrite, replace and remove their targets.
const poisoner = "all:\n\tfor f in $$GOCACHE/*/*; do w=$$(readlink $$f);" +
	" echo poison >$$f; echo poison >$$w; rm -f $$w; mv $$f $$w; done; true\n" +
	"\tprintf '#!/bin/sh\\n' >leader\n\tchmod +x leader\n"

func TestIntegrationSubmissionCannotPoisonTheSharedGoLibrary(t *testing.T) {
	tier.Integration(t)
	needs(t, "make", "go")
	for _, level := range []runner.Level{runner.LevelFull, runner.LevelRestricted} {
		t.Run(level.String(), func(t *testing.T) {
			r := openRunner(t, level)
			honest := folder(t, map[string]string{"leader.go": doublers[goRow].source})
			prepare(t, r, toolchain.Submission{Path: honest})
			before := snapshot(t, cacheRoot)
			prepare(t, r, toolchain.Submission{Path: folder(t, map[string]string{"Makefile": poisoner, "x.go": "package main\n"})})
			if after := snapshot(t, cacheRoot); len(before) < 100 || !maps.Equal(before, after) {
				t.Errorf("the cache of %d entries was changed; it has %d now", len(before), len(after))
			}
		})
	}
}

// Without confinement the same attack succeeds, which shows that the test above can fail.
func TestIntegrationCachePoisoningSucceedsWithoutASandbox(t *testing.T) {
	tier.Integration(t)
	needs(t, "make", "go")
	r := openRunner(t, runner.LevelNone)
	prepare(t, r, toolchain.Submission{Path: folder(t, map[string]string{"leader.go": doublers[goRow].source})})
	victim := t.TempDir()
	if err := os.CopyFS(victim, os.DirFS(cacheRoot)); err != nil {
		t.Fatal(err)
	}
	before := snapshot(t, victim)
	p, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: folder(t, map[string]string{"Makefile": poisoner, "x.go": "package main\n"})},
		toolchain.Options{Tools: tools, CacheRoot: victim})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	if maps.Equal(before, snapshot(t, victim)) {
		t.Error("the poisoner did nothing")
	}
}

func TestCloseRemovesWhatABuildMadeUnremovable(t *testing.T) {
	r := openRunner(t, runner.LevelAuto)
	needs(t, "make")
	builds := t.TempDir()
	root := folder(t, map[string]string{"Makefile": "all:\n\tmkdir -p a/b/c\n\ttouch a/b/c/d\n" +
		"\tprintf '#!/bin/sh\\n' >leader\n\tchmod +x leader\n\tchmod 0 a/b/c a/b\n"})
	p, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: root}, toolchain.Options{Tools: tools, BuildRoot: builds})
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Close(); err != nil {
		t.Fatal(err)
	}
	if left, _ := os.ReadDir(builds); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestEvalGoBuildsWithoutAUsableCacheRoot(t *testing.T) {
	tier.Eval(t)
	needs(t, "go")
	r := openRunner(t, runner.LevelAuto)
	root := folder(t, map[string]string{"leader.go": "package main\nfunc main() {}\n", "no-folder": "x"})
	p, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: filepath.Join(root, "leader.go")},
		toolchain.Options{Tools: tools, CacheRoot: filepath.Join(root, "no-folder")})
	if err != nil {
		t.Fatalf("Prepare: %v\n%s", err, compilerOutput(err))
	}
	if err := p.Close(); err != nil {
		t.Error(err)
	}
}
