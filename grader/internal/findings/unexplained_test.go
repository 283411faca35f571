package findings

import (
	"testing"

	"isrgrade/grader/result"
)

func TestWrongLinesAreNotCountedBesideAMissingOne(t *testing.T) {
	for kind, want := range map[string]bool{result.DifferenceMissing: false, result.DifferenceValue: true} {
		var b builder
		b.Verdict, b.Remaining = result.WrongAnswer, &result.Residual{Cases: 3, Times: 2, Field: "HW"}
		b.Counterexample = &result.Counterexample{
			Trace: "t=0 STATUS\n", Commands: 1, Verdict: result.WrongAnswer,
			Difference: &result.Difference{Kind: kind, Text: "the reply differs"},
		}
		if all := b.withUnexplained(nil); len(all) != 1 || (all[0].details != nil) != want {
			t.Errorf("%s: got %+v; want a count: %t", kind, all, want)
		}
	}
}
