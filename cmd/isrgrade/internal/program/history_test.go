package program

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

func TestChanges(t *testing.T) {
	ran := func(verdicts ...result.Verdict) result.Result {
		var r result.Result
		for i, verdict := range verdicts {
			r.Cases = append(r.Cases, result.CaseResult{Name: string(rune('a' + i)), Verdict: verdict})
		}
		return r
	}
	const passed, failed = result.Accepted, result.WrongAnswer
	for _, test := range []struct {
		why    string
		before map[string]bool
		now    result.Result
		want   string
	}{
		{"the first time", map[string]bool{}, ran(passed, failed), ""},
		{"nothing", map[string]bool{"a": true, "b": false}, ran(passed, failed), ""},
		{"two more", map[string]bool{"a": false, "b": false}, ran(passed, passed), "2 more cases pass now."},
		{"some lost", map[string]bool{"a": false, "b": true}, ran(passed, failed), "1 more case passes now, and 1 case that passed fails (b)."},
		{"many lost", map[string]bool{"a": true, "b": true, "c": true, "d": true}, ran(failed, failed, failed, result.TimeLimitExceeded), "4 cases that passed fail (a, b, …)."},
		{"it no longer compiles", map[string]bool{"a": true, "b": true, "c": false},
			result.Result{
				Build: &result.Build{},
			}, "2 cases that passed fail: it no longer builds."},
		{"cases that were given up", map[string]bool{"a": true, "b": true}, result.Result{
			NotRun: 2,
			Cases:  ran(failed).Cases,
		}, "1 case that passed fails (a)."},
		{"the last check had --all", map[string]bool{"a": false, "b": true}, result.Result{
			NotRun: 2,
			Cases:  ran(failed).Cases,
		}, ""},
		{"it never compiled", map[string]bool{}, result.Result{
			Build: &result.Build{},
		}, ""},
		{"a case that was not run before", map[string]bool{"a": true}, ran(passed, passed), ""},
		{"the last check stopped early", map[string]bool{"a": false}, ran(passed, passed), "1 case that failed passes now."},
		{"a case that is not run now", map[string]bool{"a": true, "b": true}, ran(passed), ""},
	} {
		if got := DescribeChanges(test.before, test.now); got != test.want {
			t.Errorf("%s: %q, want %q", test.why, got, test.want)
		}
	}
}

// Cases that the suite no longer has would be counted as lost for ever.
func TestSaveDropsCasesThatLeftTheSuite(t *testing.T) {
	m := History(filepath.Join(t.TempDir(), "checks", "memory.json"))
	ran := result.Result{Cases: []result.CaseResult{{Name: "1-log/a", Verdict: result.Accepted}}}
	before := map[string]bool{"1-log/a": false, "1-log/gone": true, "2-fetch/not-run": true, "exam/1": true, "random/1": false}
	m.Save(before, ran, map[string]bool{"1-log/a": true, "2-fetch/not-run": true})
	want := map[string]bool{"1-log/a": true, "2-fetch/not-run": true, "exam/1": true, "random/1": false}
	if got := m.Load(); !maps.Equal(got, want) {
		t.Errorf("Load() = %v, want %v", got, want)
	}
}

// Cases of two tracks have the same names.
func TestEachTrackHasItsOwnHistory(t *testing.T) {
	program := toolchain.Submission{Path: "leader.py"}
	if HistoryOf(program, "isr", "") == HistoryOf(program, "kafka", "") {
		t.Error("isr and kafka share a history file")
	}
}

// A corrupt cache must not affect the check.
func TestADamagedHistoryCountsAsEmpty(t *testing.T) {
	file := filepath.Join(t.TempDir(), "memory.json")
	if err := os.WriteFile(file, []byte(`{"a": 3`), 0o600); err != nil {
		t.Fatal(err)
	}
	if known := History(file).Load(); len(known) > 0 {
		t.Errorf("loaded %v from a corrupt file", known)
	}
	if known := History("").Load(); len(known) > 0 {
		t.Errorf("loaded %v without a file", known)
	}
}

func TestALuckyPassThatIsLostIsNoStepBack(t *testing.T) {
	const luck = "Cases of later stages pass or fail by luck for now."
	// A letter is a case, two for each of three stages. A capital letter has passed.
	for _, test := range []struct{ why, before, now, notBegun, want string }{
		{"a stage is finished", "ABcdEf", "ABCDef", "3", "2 more cases pass now. " + luck},
		{"the next stage is still not begun", "ABCdef", "ABcdef", "2", luck},
		{"the current stage got worse", "ABCdEf", "ABcdef", "3", "2 cases that passed fail (c, e)."},
		{"a finished stage has lost its effect", "ABCDEF", "ABCDEf", "3", "1 case that passed fails (f)."},
		{"all stages are written", "ABcDEF", "ABcDEf", "", "1 case that passed fails (f)."},
	} {
		before := map[string]bool{}
		now := result.Result{
			Stages:   []result.StageResult{{ID: "1"}, {ID: "2"}, {ID: "3"}},
			NotBegun: strings.Fields(test.notBegun),
		}
		for i, letter := range []byte("abcdef") {
			c := result.CaseResult{Name: string(letter), Stage: now.Stages[i/2].ID, Verdict: result.Accepted}
			if test.now[i] == letter {
				c.Verdict = result.WrongAnswer
			}
			before[c.Name] = test.before[i] != letter
			now.Cases = append(now.Cases, c)
		}
		if got := DescribeChanges(before, now); got != test.want {
			t.Errorf("%s: %q, want %q", test.why, got, test.want)
		}
	}
}
