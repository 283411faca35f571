package submission

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// locateInSource locates the fault in a Python program, given a fake failed result. Grading the
// program would cost more than the search.
func locateInSource(t *testing.T, dialectName, source string) result.Result {
	t.Helper()
	return locateInSubmission(t, dialectName, fileSubmission(t, "leader.py", source))
}

func locateInSubmission(t *testing.T, dialectName string, submission toolchain.Submission) result.Result {
	t.Helper()
	return locateAtLevel(t, runner.LevelAuto, dialectName, submission, "")
}

// locateAtLevel runs the Python code startup, if any, before the driver. The adjust functions
// modify the grader and the result before the search.
func locateAtLevel(t *testing.T, level runner.Level, dialectName string, submission toolchain.Submission, startup string, adjust ...func(*Grader, *result.Result)) result.Result {
	t.Helper()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	exercise := lesson.Exercise()
	track, err := dialect.Open(exercise.Track, dialectName)
	must(err)
	exercise.Track = track
	found, err := exercise.BuiltIn()
	must(err)
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, found))
	must(err)
	r, err := runner.Open(t.Context(), runner.Options{Level: level})
	must(err)
	defer r.Close()
	prepared, err := toolchain.Prepare(t.Context(), r, submission, toolchain.Options{})
	must(err)
	defer prepared.Close()
	if startup != "" {
		prepared.Spec.Env = append(prepared.Spec.Env, "PYTHONPATH="+writeTempFile(t, "sitecustomize.py", startup))
	}
	g := Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}}
	g.LocateTime = time.Minute // A slow machine needs more than the default.
	result := result.Result{
		Track:   "isr",
		Verdict: result.WrongAnswer,
		Cases:   []result.CaseResult{{Verdict: result.WrongAnswer}},
	}
	for _, change := range adjust {
		change(&g, &result)
	}
	g.addEdits(debuglog.NewContext(t.Context(), t.Output()), r, prepared, &result)
	return result
}

func readSubmission(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../submissions/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// plant replaces text that must occur exactly once, and returns the new source and the line number.
func plant(t *testing.T, source, right, wrong string) (planted string, line int) {
	t.Helper()
	before, after, _ := strings.Cut(source, right)
	if strings.Count(source, right) != 1 {
		t.Fatalf("%q does not occur exactly once", right)
	}
	return before + wrong + after, strings.Count(before, "\n") + 1
}

func TestIntegrationLocatePythonFindsThePlantedLine(t *testing.T) {
	tier.Integration(t)
	sources := map[string]string{
		"handout": readSubmission(t, "isr/accepted/leader.py"), "course": readSubmission(t, "course/accepted/main.py"),
	}
	for _, slip := range []struct{ dialect, right, wrong, subject string }{
		{"course", "if offset >= hw:", "if offset > hw:", "comparison"},
		{"handout", "follower.last_fetch_time = now", "follower.last_fetch_tiem = now", "name"},
	} {
		source := sources[slip.dialect]
		planted, line := plant(t, source, slip.right, slip.wrong)
		r := locateInSource(t, slip.dialect, planted)
		want := result.Location{
			File: "leader.py", Line: line, Evidence: result.EvidenceEdit, Subject: slip.subject,
			Source: strings.Split(planted, "\n")[line-1], Fix: strings.Split(source, "\n")[line-1],
		}
		want.Patch = &result.Patch{Line: line, Delete: 1, Insert: []string{want.Fix}}
		if !slices.ContainsFunc(r.Locations, func(l result.Location) bool { return reflect.DeepEqual(l, want) }) {
			t.Errorf("%s: got %+v, want %+v among them", slip.wrong, r.Locations, want)
		}
	}
}

// The search must not need RLIMIT_DATA either, which macOS can refuse.
func TestIntegrationLocatePythonLeavesFilesAloneWithoutASandbox(t *testing.T) {
	tier.Integration(t)
	notes := filepath.Join(writeTempFile(t, "notes.txt", "mine"), "notes.txt")
	source := readSubmission(t, "course/accepted/main.py")
	planted, line := plant(t, fmt.Sprintf("if False: open(%q, 'w')\n%s", notes, source), "if offset >= hw:", "if offset > hw:")
	const refuseLimits = "import resource\ndef refuse(*_): raise ValueError('not allowed')\nresource.setrlimit = refuse"
	r := locateAtLevel(t, runner.LevelNone, "course", fileSubmission(t, "leader.py", planted), refuseLimits)
	if text, err := os.ReadFile(notes); err != nil || string(text) != "mine" {
		t.Errorf("the file has %q, %v", text, err)
	}
	if !slices.ContainsFunc(r.Locations, func(l result.Location) bool { return l.Line == line }) || r.SearchNote != "" {
		t.Errorf("got %+v and the note %q, want line %d", r.Locations, r.SearchNote, line)
	}
}

func TestIntegrationLocatePythonEditsTheSyntaxOfPython315(t *testing.T) {
	tier.Integration(t)
	const head = "lazy import json\nMERGED = {**part for part in [{1: 2}]}\nFLAT = [*part for part in [[1]]]\n"
	// The search for a missing conversion also visits the comprehensions of the head.
	source, line := plant(t, head+readSubmission(t, "isr/accepted/leader.py"), "int(records)", "records")
	r := locateInSource(t, "handout", source)
	if !slices.ContainsFunc(editsOf(r), func(l result.Location) bool { return l.Line == line }) {
		t.Errorf("got %+v and the note %q, want line %d", r.Locations, r.SearchNote, line)
	}
}

func TestIntegrationLocatePythonWaitsForASlowLibrary(t *testing.T) {
	tier.Integration(t)
	library := writeTempFile(t, "slow.py", "import time\nend = time.process_time() + 0.3\nwhile time.process_time() < end: pass")
	planted, line := plant(t, "import slow\n"+readSubmission(t, "course/accepted/main.py"), "if offset >= hw:", "if offset > hw:")
	r := locateAtLevel(t, runner.LevelNone, "course", fileSubmission(t, "leader.py", planted), fmt.Sprintf("import sys\nsys.path.append(%q)\nimport os\ndel os.fork", library))
	if !slices.ContainsFunc(r.Locations, func(l result.Location) bool { return l.Line == line }) {
		t.Errorf("got %+v and the note %q, want line %d", r.Locations, r.SearchNote, line)
	}
}

func TestIntegrationLocatePythonSaysWhyItTriesNoEdits(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct{ source, startup, want string }{
		{"import os, time\nif os.fork() == 0: time.sleep(30)", "", "starts a process"},
		{strings.Repeat("some_name = 12345\n", 5000), "", "larger than 64 KiB"},
		{"def unused():\n" + strings.Repeat("    some_name = 12345\n", 30000), "", "larger than 64 KiB"}, // slow to compile
		{"print(1)", "import sys\ndel sys.addaudithook", "cannot keep an edited program"},
		{"print(1)", "import sys\nsys.addaudithook = id", "cannot keep an edited program"},
	} {
		result := locateAtLevel(t, runner.LevelNone, "handout", fileSubmission(t, "leader.py", test.source), test.startup)
		if !strings.Contains(result.SearchNote, test.want) {
			t.Errorf("the note is %q, want %q in it", result.SearchNote, test.want)
		}
	}
}

func TestIntegrationLocatePythonFindsNothingInACorrectProgram(t *testing.T) {
	tier.Integration(t)
	result := locateInSource(t, "handout", readSubmission(t, "isr/accepted/leader.py"))
	if len(result.Locations) > 0 {
		t.Errorf("got %+v, want nothing", result.Locations)
	}
}

func TestIntegrationLocatePythonLooksIntoTheModulesOfAPackage(t *testing.T) {
	tier.Integration(t)
	planted, line := plant(t, readSubmission(t, "isr/accepted/leader.py"), "follower.last_fetch_time = now", "follower.last_fetch_tiem = now")
	folder := t.TempDir()
	if err := os.CopyFS(folder, fstest.MapFS{
		"app/__init__.py": {},
		"app/__main__.py": {Data: []byte("from .rules import main\nmain()\n")},
		"app/rules.py":    {Data: []byte(strings.TrimSuffix(planted, "main()\n"))},
	}); err != nil {
		t.Fatal(err)
	}
	result := locateInSubmission(t, "handout", toolchain.Submission{Path: folder})
	if len(result.Locations) == 0 || path.Base(result.Locations[0].File) != "rules.py" || result.Locations[0].Line != line {
		t.Errorf("got %+v, want line %d of rules.py first", result.Locations, line)
	}
}

func editsOf(r result.Result) []result.Location {
	return slices.DeleteFunc(slices.Clone(r.Locations), func(l result.Location) bool { return l.Evidence != result.EvidenceEdit })
}

func TestIntegrationLocatePythonFindsTwoFaults(t *testing.T) {
	tier.Integration(t)
	source, first := plant(t, readSubmission(t, "course/accepted/main.py"), "if offset >= hw:", "if offset > hw:")
	source, second := plant(t, source, ">= min_isr", "> min_isr")
	edits := editsOf(locateInSource(t, "course", source))
	if len(edits) != 2 || !edits[0].Joint || !edits[1].Joint || min(edits[0].Line, edits[1].Line) != first || max(edits[0].Line, edits[1].Line) != second {
		t.Errorf("got %+v, want a pair on the lines %d and %d", edits, first, second)
	}
}

// No edit restores the rule of a later stage.
func TestIntegrationLocatePythonFixesTheSelectedStage(t *testing.T) {
	tier.Integration(t)
	const rejoin = "    if offset >= hw:\n        isr.add(replica)\n"
	source, _ := plant(t, readSubmission(t, "course/accepted/main.py"), rejoin, "")
	source, line := plant(t, source, "> lag_max", ">= lag_max")
	edits := editsOf(locateAtLevel(t, runner.LevelAuto, "course", fileSubmission(t, "leader.py", source), "", func(g *Grader, r *result.Result) {
		g.Whole, g.Suite = g.Suite, g.Suite.Only(func(c cases.Case) bool { return c.Stage == "3-shrink" })
		r.Stages = []result.StageResult{{ID: "3-shrink"}}
	}))
	if len(edits) == 0 || edits[0].Line != line || !reflect.DeepEqual(edits[0].Scope, &result.FixScope{Stages: []string{"3-shrink"}}) {
		t.Errorf("got %+v, want a fix of 3-shrink on line %d", edits, line)
	}
}
