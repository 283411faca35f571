package grader

import (
	"testing"

	"isrgrade/grader/internal/trial"
)

// The class page groups programs that have the same fingerprint.
func TestFingerprintCoversOutputAndVerdicts(t *testing.T) {
	ran := func(verdict Verdict, lines ...string) trial.Run {
		return trial.Run{Verdict: verdict, Comparison: trial.Comparison{NormalizedLines: lines}}
	}
	base := []trial.Run{ran(Accepted, "a", "b"), ran(WrongAnswer, "c")}
	if got := fingerprint(base); got == "" || got != fingerprint([]trial.Run{ran(Accepted, "a", "b"), ran(WrongAnswer, "c")}) {
		t.Errorf("fingerprint %q is empty or not deterministic", got)
	}
	for why, other := range map[string][]trial.Run{
		"another line":                   {ran(Accepted, "a", "b"), ran(WrongAnswer, "d")},
		"one line fewer":                 {ran(Accepted, "a"), ran(WrongAnswer, "c")},
		"the lines in another order":     {ran(Accepted, "b", "a"), ran(WrongAnswer, "c")},
		"a line moved to another case":   {ran(Accepted, "a"), ran(WrongAnswer, "b", "c")},
		"two lines that are joined":      {ran(Accepted, "ab"), ran(WrongAnswer, "c")},
		"the same lines, then a crash":   {ran(Accepted, "a", "b"), ran(RunTimeError, "c")},
		"the same lines, then a timeout": {ran(Accepted, "a", "b"), ran(TimeLimitExceeded, "c")},
		"one case fewer":                 {ran(Accepted, "a", "b")},
	} {
		if fingerprint(other) == fingerprint(base) {
			t.Errorf("%s has the fingerprint of the first", why)
		}
	}
	if got := fingerprint([]trial.Run{ran(RunTimeError), ran(RunTimeError)}); got != "" {
		t.Errorf("empty output has the fingerprint %s; want none, so that such programs are not grouped", got)
	}
}
