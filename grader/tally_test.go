package grader

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

func TestTallyStopsAtTheLimits(t *testing.T) {
	const slow, wrong, right = result.TimeLimitExceeded, result.WrongAnswer, result.Accepted
	for _, test := range []struct {
		why     string
		options Options
		runs    []result.Verdict
		enough  bool
	}{
		{"no limit is set", Options{}, []result.Verdict{slow, wrong, slow}, false},
		{"every run timed out", Options{HopelessAfter: 2}, []result.Verdict{slow, slow}, true},
		{"endless output", Options{HopelessAfter: 2}, []result.Verdict{result.OutputLimitExceeded, slow}, true},
		{"endless output in a check", Options{MaxTimeouts: 1}, []result.Verdict{result.OutputLimitExceeded}, true},
		{
			"endless output after a pass", Options{MaxTimeouts: 1}, []result.Verdict{right, result.OutputLimitExceeded},
			false,
		},
		{"one is too few", Options{HopelessAfter: 2}, []result.Verdict{slow}, false},
		{"enough timeouts, but one run finished", Options{HopelessAfter: 2}, []result.Verdict{right, slow, slow}, false},
		{"a wrong answer counts as finished", Options{HopelessAfter: 2}, []result.Verdict{slow, wrong, slow}, false},
		{
			"the maximum number of timeouts, regardless of other runs", Options{MaxTimeouts: 2},
			[]result.Verdict{slow, right, slow}, true,
		},
		{"one timeout fewer", Options{MaxTimeouts: 2}, []result.Verdict{slow, right, wrong}, false},
		{"the first failure", Options{FailFast: true}, []result.Verdict{right, wrong}, true},
		{"no failure", Options{FailFast: true}, []result.Verdict{right, right}, false},
	} {
		tally := newTally(test.options)
		for _, verdict := range test.runs {
			tally.start()
			tally.count(runWith(verdict))
		}
		if tally.shouldStop() != test.enough {
			t.Errorf("%s: after %v, shouldStop() = %t, want %t", test.why, test.runs, !test.enough, test.enough)
		}
	}
}

func TestWhenNoFurtherCaseRuns(t *testing.T) {
	verdicts := map[rune]result.Verdict{
		'A': result.Accepted, 'W': result.WrongAnswer, 'T': result.TimeLimitExceeded, 'O': result.OutputLimitExceeded,
	}
	for _, test := range []struct {
		situation string
		options   Options
		goesOn    string
		stops     rune
	}{
		{"every case is endless", Options{HopelessAfter: 2}, "T", 'O'},
		{"not every case", Options{HopelessAfter: 2, MaxTimeouts: 3}, "WTT", 'T'},
		{"until a timeout", Options{UntilTimeout: true}, "OW", 'T'},
		{"until a failure", Options{FailFast: true}, "AA", 'W'},
	} {
		counts := newTally(test.options)
		for i, letter := range test.goesOn + string(test.stops) {
			if !counts.start() {
				t.Errorf("%s: it stops after %d cases", test.situation, i)
			}
			counts.count(runWith(verdicts[letter]))
		}
		if counts.start() {
			t.Errorf("%s: it goes on", test.situation)
		}
	}
}

func runWith(verdict result.Verdict) trial.Run {
	return trial.Run{Case: trial.Case{Case: cases.Case{Trace: new(cases.Trace)}}, Verdict: verdict}
}
