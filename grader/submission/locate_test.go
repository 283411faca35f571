package submission

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

func TestBestLocations(t *testing.T) {
	edit := result.Location{File: "a", Line: 1, Evidence: result.EvidenceEdit, Fix: "x"}
	crash := result.Location{File: "a", Line: 2, Evidence: result.EvidenceCrash}
	warning := func(line int) result.Location {
		return result.Location{File: "a", Line: line, Evidence: result.EvidenceWarning}
	}
	all := []result.Location{warning(1), warning(4), warning(3), crash, edit}
	if got, want := bestLocations(all, true), []result.Location{edit, crash, warning(4)}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := bestLocations(all, false); got[0].Fix != "" {
		t.Errorf("the fix %q is kept without ShowFix", got[0].Fix)
	}
}

func TestOnlyVisibleCrashesAreLocated(t *testing.T) {
	g, _ := newGrader(t)
	prepared := toolchain.Prepared{Folder: writeTempFile(t, "main.go", "one\ntwo\n")}
	runners := []runner.Runner{&fakeRunner{run: func(runner.Spec, []byte) (runner.Outcome, error) {
		return runner.Outcome{Stderr: []byte("\t./main.go:1\n\t./main.go:2\n")}, nil
	}}}
	evidence := &result.Evidence{Trace: []string{"input"}, Stderr: []string{"\t./main.go:2"}}
	for _, test := range []struct {
		one  result.CaseResult
		want []result.Location
	}{
		{result.CaseResult{Verdict: result.RunTimeError, Evidence: evidence}, []result.Location{{File: "main.go", Line: 1, Evidence: "crash", Source: "one", Fault: result.FaultCrash}}},
		{result.CaseResult{Verdict: result.RunTimeError, Evidence: evidence, Hidden: true}, nil},
		{result.CaseResult{Verdict: result.WrongAnswer, Evidence: evidence}, nil},
	} {
		result := result.Result{
			Verdict: result.WrongAnswer,
			Cases:   []result.CaseResult{{Verdict: result.WrongAnswer}, test.one},
		}
		if err := g.addLocations(t.Context(), runners, prepared, &result); err != nil || !slices.Equal(result.Locations, test.want) {
			t.Errorf("%+v: got %v, %v; want %v", test.one, result.Locations, err, test.want)
		}
	}
}

func TestResultIsReportedBeforeTheSearchRuns(t *testing.T) {
	g, _ := newGrader(t)
	r := &fakeRunner{run: func(runner.Spec, []byte) (runner.Outcome, error) { return runner.Outcome{}, nil }}
	var runsBefore []int
	g.BeforeLocating = func(result.Result) { runsBefore = append(runsBefore, r.runs) }
	crashed := result.CaseResult{Verdict: result.RunTimeError, Evidence: &result.Evidence{Trace: []string{"input"}}}
	result := result.Result{Verdict: result.RunTimeError, Cases: []result.CaseResult{crashed}}
	err := g.addLocations(t.Context(), []runner.Runner{r}, toolchain.Prepared{Folder: t.TempDir()}, &result)
	if err != nil || !slices.Equal(runsBefore, []int{0}) || r.runs == 0 {
		t.Errorf("BeforeLocating was called after %v of %d runs, error %v", runsBefore, r.runs, err)
	}
}

// blockingRunner is a runner whose runs block until their context ends.
type blockingRunner struct{ runner.Runner }

func (blockingRunner) Confinement() runner.Confinement { return runner.Confinement{} }

func (blockingRunner) Run(ctx context.Context, _ runner.Spec, _ []byte, _ runner.Limits) (runner.Outcome, error) {
	<-ctx.Done()
	return runner.Outcome{}, ctx.Err()
}

func TestTheSearchEndsWhenTheUserHasWaitedAndSaysSo(t *testing.T) {
	g, _ := newGrader(t)
	g.LocateWait = time.Millisecond
	for _, language := range []string{"Python", "Go"} {
		crashed := result.CaseResult{Verdict: result.RunTimeError, Evidence: &result.Evidence{Trace: []string{"input"}}}
		result := result.Result{
			Track:   "isr",
			Verdict: result.RunTimeError,
			Cases:   []result.CaseResult{crashed},
		}
		prepared := toolchain.Prepared{Folder: t.TempDir(), Language: language, Spec: runner.Spec{Argv: []string{"/python", "main.py"}}}
		err := g.addLocations(t.Context(), []runner.Runner{blockingRunner{}}, prepared, &result)
		var text strings.Builder
		if err := cmp.Or(err, report.WriteFindings(&text, result, report.TextOptions{Verbose: true})); err != nil || !strings.Contains(text.String(), "ran out of time") {
			t.Errorf("%s: the report is %q, %v", language, text.String(), err)
		}
	}
}

// deadlineRunner records the deadline of its last run.
type deadlineRunner struct {
	blockingRunner
	deadline time.Time
}

func (r *deadlineRunner) Run(ctx context.Context, _ runner.Spec, _ []byte, _ runner.Limits) (runner.Outcome, error) {
	r.deadline, _ = ctx.Deadline()
	return runner.Outcome{Ending: runner.Exited, Stdout: []byte(`{"stopped":"time"}`)}, nil
}

func TestANamedFaultLimitsTheCPUTimeOfTheSearchAndNotItsWallTime(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the driver does not run on Windows")
	}
	g, _ := newGrader(t)
	prepared := toolchain.Prepared{Folder: t.TempDir(), Language: "Python", Launch: driver.Launch{Interpreter: "/python", Main: "main.py"}}
	for _, g.LocateTime = range []time.Duration{0, time.Hour} {
		result := result.Result{
			Track:    "isr",
			Mistakes: []result.Claim{{ID: "never-shrinks"}},
			Cases:    []result.CaseResult{{Verdict: result.WrongAnswer}},
		}
		r, began := &deadlineRunner{}, time.Now()
		err := g.addLocations(t.Context(), []runner.Runner{r}, prepared, &result)
		goal, _ := g.editGoal(t.Context(), result, lead{})
		if err != nil || r.deadline.Sub(began) < 5*time.Minute || !strings.Contains(result.SearchNote, "out of time") || (goal.CPU == 5*time.Second) != (g.LocateTime == 0) {
			t.Errorf("%v: the deadline is %v, the note %q, and the error %v", g.LocateTime, r.deadline, result.SearchNote, err)
		}
	}
}

func TestABrokenDriverIsReportedAndLogged(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the driver does not run on Windows")
	}
	g, _ := newGrader(t)
	r := &fakeRunner{run: func(runner.Spec, []byte) (runner.Outcome, error) {
		return runner.Outcome{ExitCode: 1, Stderr: []byte("NameError: oops\n")}, nil
	}}
	var log strings.Builder
	result := result.Result{Track: "isr"}
	prepared := toolchain.Prepared{Language: "Python", Launch: driver.Launch{Interpreter: "/python", Main: "main.py"}, Spec: runner.Spec{Argv: []string{"/python", "main.py"}}}
	g.addEdits(debuglog.NewContext(t.Context(), &log), r, prepared, &result)
	if !strings.Contains(result.SearchNote, "--debug") || !strings.Contains(log.String(), "NameError: oops") {
		t.Errorf("the note is %q, and the log %q", result.SearchNote, log.String())
	}
}

func TestOriginalFile(t *testing.T) {
	inner := writeTempFile(t, "main.py", "")
	if err := os.WriteFile(filepath.Join(inner, "log.py"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	nested, single := filepath.Base(inner)+"/main.py", filepath.Join(inner, "main.py")
	for _, test := range []struct{ path, copied, want string }{
		{filepath.Dir(inner), nested, nested},
		{inner, "package/main.py", "main.py"},
		{inner, "generated.py", ""},
		{single, "Renamed.py", "main.py"},
		{single, "log.py", "log.py"},
	} {
		if got := originalFile(test.path, test.copied); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func (l located) addTo(r *result.Result) {
	r.Locations, r.SearchNote, r.SearchTimedOut = l.locations, l.note, l.timedOut
}

// addEdits replaces the locations of a result with what the search for an edit finds.
func (g Grader) addEdits(ctx context.Context, r runner.Runner, prepared toolchain.Prepared, graded *result.Result) {
	w, stop := workbench{g, []runner.Runner{r}, prepared}.withOneCompiler(ctx)
	defer stop()
	found := w.grader.editLocations(ctx, w.runners, w.program, *graded, lead{})
	located{locations: found.Locations, note: found.Note}.addTo(graded)
}

// addLocations adds what the step locate finds to a result.
func (g Grader) addLocations(ctx context.Context, runners []runner.Runner, prepared toolchain.Prepared, r *result.Result) error {
	g.Locate = true
	found, err := g.locate(ctx, runners, prepared, *r, lead{})
	found.addTo(r)
	return err
}

func TestTheSearchForAnEditLeavesOutTheExam(t *testing.T) {
	g, _ := newGrader(t)
	exercise := lesson.Exercise()
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	parts := grader.StageParts(&exercise.Track, found)[:2]
	parts[1].Long = true
	if g.Suite, err = grader.NewSuite(&exercise, parts); err != nil {
		t.Fatal(err)
	}
	goal, _ := g.editGoal(t.Context(), result.Result{Track: "isr"}, lead{})
	count := map[string]int{}
	for _, c := range goal.Cases {
		count[c.Stage]++
	}
	if count[parts[0].ID] != len(parts[0].Cases) || count[parts[1].ID] != 0 {
		t.Errorf("the search runs %v; want all of %s and none of %s", count, parts[0].ID, parts[1].ID)
	}
}
