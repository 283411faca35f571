//go:build unix

package build

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

func TestWhatIsCompiledInAStepOfItsOwn(t *testing.T) {
	for _, test := range []struct {
		name, language, build, sources, library string
		steps                                   int
	}{
		{"C beside C++", "C++", "{cxx} {sources}", "main.cpp log.c", "", 2},
		{"only C++", "C++", "{cxx} {sources}", "main.cpp log.cpp", "", 1},
		{"only C", "C", "{cc} {sources}", "main.c log.c", "", 1},
		{"a step that takes no sources", "C++", "{cxx} a.o", "main.cpp log.c", "", 1},
		{"the library of a crate", "Rust", "{rustc} {main}", "main.rs", "isr", 2},
		{"a crate without one", "Rust", "{rustc} {main}", "main.rs", "", 1},
		{"a step of another tool", "Rust", "{cc} a.o", "main.rs", "isr", 1},
	} {
		r := recipe.Recipe{Language: lang.Language{Name: test.language, Build: test.build}}
		r.Sources = strings.Fields(test.sources)
		r.Library = recipe.Crate{Name: test.library, Source: "lib.rs"}
		c := replies(nil)
		_, err := c.builder().Compile(t.Context(), copyWith(t, nil), r, nil)
		if err != nil || len(c.tried) != test.steps {
			t.Errorf("%s: ran %q (%v)", test.name, c.tried, err)
		}
	}
}

func TestOnlyAFailedLinkLacksADefinition(t *testing.T) {
	const missing = "a.o: undefined reference to `f'"
	for _, test := range []struct {
		ending runner.Ending
		output string
		want   bool
	}{{runner.Exited, missing, true}, {runner.Exited, errorA, false}, {runner.WallLimit, missing, false}} {
		err := &CompileError{Outcome: runner.Outcome{Ending: test.ending}, Output: []byte(test.output)}
		if LacksDefinition(err) != test.want {
			t.Errorf("%+v: got %t", test, !test.want)
		}
	}
}

func TestWhichErrorsLieInTheProgramItself(t *testing.T) {
	const main = "#include \"log.h\"\n#include \"inc/mark.h\"\nFollower draft;\n"
	file := filepath.Join(copyWith(t, map[string]string{"main.cpp": main}).Src, "main.cpp")
	for _, test := range []struct {
		blamed, output string
		want           bool
	}{
		{"", errorA, true}, {"log.cpp", errorA, true}, {"mark.cpp", errorA, true}, {"Follower.cpp", errorA, true},
		{"draft.cpp", errorA, false}, {"Other.cpp", errorA, false}, {"log.cpp", "multiple definition of `leo'", false},
	} {
		got := IsInMainOrItsModule(&CompileError{Output: []byte(test.output)}, strings.Fields(test.blamed), file)
		if got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}

func TestEachMissingHeaderIsAdvisedOnce(t *testing.T) {
	const (
		limits = "a.cpp:1:1: error: 'numeric_limits' is not a member of 'std'\n"
		sort   = "a.cpp:1:1: error: 'sort' is not a member of 'std'\n"
	)
	suggests := func(header string) string { return "note: 'x' is defined in header '<" + header + ">'\n" }
	for _, test := range []struct{ rejection, warnings, want string }{
		{limits, "", "<limits>"},
		{limits + suggests("limits"), "", "<limits>"},
		{limits + suggests("cstdint"), "", "<limits> <cstdint>"},
		{sort + suggests("algorithm"), "", "<algorithm>"},
		{errorA, "", "Correct"},
		{"", suggests("cstdint"), ""},
	} {
		built := Result{Output: []byte(test.warnings)}
		if test.rejection != "" {
			built.Rejection = []byte(test.rejection)
			built.firstRejection = built.Rejection
		}
		if got := built.Notes(); !slices.EqualFunc(got, strings.Fields(test.want), strings.Contains) {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestOnlyTheGoPackagesThatASourceNamesAreCompiledAhead(t *testing.T) {
	w := copyWith(t, map[string]string{"a.go": `import "net/http"`, "b.go": `import "fmt"`, "notes.txt": `"regexp"`})
	got := mentionedPackages(w.Src, []string{"regexp", "net/http", "log"})
	if !slices.Equal(got, []string{"net/http"}) {
		t.Errorf("got %q", got)
	}
}

func TestAVersionIsShownOnlyIfTheCompilerHasToldIt(t *testing.T) {
	l := lang.Language{Build: "{cc}", Needs: []installed.Need{{Role: "cc"}}}
	for _, test := range []struct {
		outcome runner.Outcome
		want    string
	}{
		{runner.Outcome{Ending: runner.Exited}, "gcc 16"},
		{runner.Outcome{Ending: runner.Exited, ExitCode: 1}, ""},
		{runner.Outcome{Ending: runner.WallLimit}, ""},
	} {
		test.outcome.Stdout = []byte("gcc 16\n")
		failed := new(CompileError)
		b := Builder{Runner: endingRunner{outcome: test.outcome}, Finder: installed.NewFinder("")}
		if err := b.withCompilerVersion(t.Context(), failed, l, nil); err != failed || failed.Version != test.want {
			t.Errorf("after %v: got %q (%v)", test.outcome.Ending, failed.Version, err)
		}
	}
}

// An endingRunner ends every run in the same way.
type endingRunner struct {
	runner.Runner
	outcome runner.Outcome
	level   runner.Level
}

func (r endingRunner) Run(context.Context, runner.Spec, []byte, runner.Limits) (runner.Outcome, error) {
	return r.outcome, nil
}

func (r endingRunner) Confinement() runner.Confinement { return runner.Confinement{Level: r.level} }

func TestDotnetIsRefusedOnlyAtTheLevelThatItCannotRunAt(t *testing.T) {
	for _, test := range []struct {
		language  string
		level     runner.Level
		isRefused bool
	}{{"C#", runner.LevelFull, false}, {"C#", runner.LevelRestricted, true}, {"C", runner.LevelRestricted, false}} {
		r := recipe.Recipe{Language: lang.Language{FailsIfRestricted: lang.Named(test.language).FailsIfRestricted}}
		b := Builder{Runner: endingRunner{level: test.level}, Finder: installed.NewFinder("")}
		if _, err := b.Build(t.Context(), copyWith(t, nil), r, "main"); (err != nil) != test.isRefused {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}

func TestOnlyTheEntryPointOfACourseMustSuitItsScript(t *testing.T) {
	problems := func(workspace.Dir, string) []string { return []string{"the class has another name"} }
	for isEntryPoint, want := range map[bool]int{true: 1, false: 0} {
		r := recipe.Recipe{Language: lang.Language{CourseProblems: problems}, Sources: []string{"Main.java"}}
		r.IsCourseEntryPoint = isEntryPoint
		built, err := replies(nil).builder().Build(t.Context(), copyWith(t, nil), r, "Main.java")
		if err != nil || len(built.Risks) != want {
			t.Errorf("got the risks %v (%v), want %d", built.Risks, err, want)
		}
	}
}

func TestMostLanguagesHaveNothingThatTheCoursesScriptRejects(t *testing.T) {
	r := recipe.Recipe{Language: lang.Language{Name: "JavaScript"}, Sources: []string{"a.js"}, IsCourseEntryPoint: true}
	if built, err := replies(nil).builder().Build(t.Context(), copyWith(t, nil), r, "a.js"); err != nil ||
		built.Risks != nil {
		t.Errorf("got the risks %v (%v)", built.Risks, err)
	}
}

func TestAFailureWithoutACompilerToAskKeepsItsError(t *testing.T) {
	needs := []installed.Need{{Role: "cc"}}
	for build, failure := range map[string]error{"{cc}": context.Canceled, "{other}": new(CompileError)} {
		c := replies(nil)
		err := c.builder().withCompilerVersion(t.Context(), failure, lang.Language{Build: build, Needs: needs}, nil)
		if err != failure || c.tried != nil {
			t.Errorf("%s: got %v after %q", build, err, c.tried)
		}
	}
}

func TestHowSourcesInCAreCompiledInAProgramInCXX(t *testing.T) {
	const object, together = "-x c ./log.c", "./main.cpp ./log.c"
	for _, test := range []struct {
		situation, sources, rejected string
		want                         []string
	}{
		{"they link as C", "main.cpp log.c", "nothing", []string{object, "1.o"}},
		{"a header lacks extern \"C\"", "main.cpp log.c", "1.o", []string{object, together}},
		{"there are none, and a typo", "main.cpp", "main.cpp", []string{"./main.cpp"}},
	} {
		r := recipe.Recipe{Language: lang.Language{Name: "C++", Build: "{cxx} {sources}"}}
		r.Sources = strings.Fields(test.sources)
		c := &fakeCompiler{reply: func(flags string) string {
			if strings.Contains(flags, test.rejected) {
				return errorA
			}
			return accepted
		}}
		_, _ = c.builder().Compile(t.Context(), copyWith(t, nil), r, nil)
		if !slices.EqualFunc(c.tried, test.want, strings.HasSuffix) {
			t.Errorf("%s: ran %q, want %q", test.situation, c.tried, test.want)
		}
	}
}

func TestTheLibraryOfACrateIsBuiltAsOneAndGivenToItsMainFile(t *testing.T) {
	r := recipe.Recipe{Language: lang.Named("Rust"), Sources: []string{"main.rs"}}
	r.Library = recipe.Crate{Name: "isr", Source: "lib.rs"}
	c := replies(nil)
	_, err := c.builder().Compile(t.Context(), copyWith(t, nil), r, nil)
	want := []string{"--crate-type lib --crate-name isr", "--extern isr="}
	if err != nil || !slices.EqualFunc(c.tried, want, strings.Contains) {
		t.Errorf("ran %q (%v)", c.tried, err)
	}
}

// grading.md gives a build one minute of CPU time and 2 GiB of memory.
func TestTheLimitsOfABuild(t *testing.T) {
	if got := new(Builder).buildLimits(); got.CPU != time.Minute || got.Wall < got.CPU || got.Memory != 2<<30 {
		t.Errorf("got %+v", got)
	}
}

func TestGosLibraryIsKeptEvenIfAnotherProcessCompilesItToo(t *testing.T) {
	for _, test := range []struct {
		situation, notice      string
		isWatched, isOvertaken bool
		messages               int
	}{
		{"a student checks", "compiling", true, false, 1},
		{"the layer is quick", "", true, false, 0},
		{"nobody watches", "compiling", false, false, 0},
		{"another process is faster", "", false, true, 0},
	} {
		shared, messages := filepath.Join(t.TempDir(), "go"), 0
		c := &fakeCompiler{reply: func(string) string {
			if test.isOvertaken {
				return outputOf(os.MkdirAll(filepath.Join(shared, "00"), 0o755))
			}
			return accepted
		}}
		b := c.builder()
		b.GoLibraryLock = new(sync.Mutex)
		if test.isWatched {
			b.Progress = func(string) { messages++ }
		}
		exists, err := b.ensureSharedCache(t.Context(), installed.Tool{}, goLayer{notice: test.notice}, nil, shared)
		if !exists || err != nil || messages != test.messages {
			t.Errorf("%s: got %t (%v), after %d messages", test.situation, exists, err, messages)
		}
	}
}

func TestAGoModuleIsTriedAloneAfterItsWorkspaceHasFailedWithTheInstalledGo(t *testing.T) {
	w := copyWith(t, map[string]string{"go.mod": "module isr\n\ngo 1.99\n"})
	r := recipe.Recipe{Language: lang.Language{Name: "Go", Build: "workspace"}}
	r.Language.LenientForm = func(lang.Language) lang.Language { return lang.Language{Build: "alone"} }
	tools := map[string]installed.Tool{"go": {ProbeOutput: "/go\ngo1.27.0\n"}}
	var got []string
	for way := range lenientBuilds(w, r, tools, new(CompileError)) {
		got = append(got, way.Language.Build)
	}
	if !slices.Equal(got, []string{"workspace", "alone"}) {
		t.Errorf("got %q", got)
	}
}
