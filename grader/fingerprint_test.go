package grader

import (
	"testing"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// The class page groups programs that have the same fingerprint.
func TestFingerprintCoversOutputAndVerdicts(t *testing.T) {
	ran := func(verdict result.Verdict, lines ...string) trial.Run {
		return trial.Run{Verdict: verdict, NormalizedLines: lines}
	}
	base := []trial.Run{ran(result.Accepted, "a", "b"), ran(result.WrongAnswer, "c")}
	if got := fingerprint(base); got == "" || got != fingerprint([]trial.Run{ran(result.Accepted, "a", "b"), ran(result.WrongAnswer, "c")}) {
		t.Errorf("fingerprint %q is empty or not deterministic", got)
	}
	for why, other := range map[string][]trial.Run{
		"another line":                   {ran(result.Accepted, "a", "b"), ran(result.WrongAnswer, "d")},
		"one line fewer":                 {ran(result.Accepted, "a"), ran(result.WrongAnswer, "c")},
		"the lines in another order":     {ran(result.Accepted, "b", "a"), ran(result.WrongAnswer, "c")},
		"a line moved to another case":   {ran(result.Accepted, "a"), ran(result.WrongAnswer, "b", "c")},
		"two lines that are joined":      {ran(result.Accepted, "ab"), ran(result.WrongAnswer, "c")},
		"the same lines, then a crash":   {ran(result.Accepted, "a", "b"), ran(result.RunTimeError, "c")},
		"the same lines, then a timeout": {ran(result.Accepted, "a", "b"), ran(result.TimeLimitExceeded, "c")},
		"one case fewer":                 {ran(result.Accepted, "a", "b")},
	} {
		if fingerprint(other) == fingerprint(base) {
			t.Errorf("%s has the fingerprint of the first", why)
		}
	}
	if got := fingerprint([]trial.Run{ran(result.RunTimeError), ran(result.RunTimeError)}); got != "" {
		t.Errorf("empty output has the fingerprint %s; want none, so that such programs are not grouped", got)
	}
}
