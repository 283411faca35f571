package grader

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
)

// flakyRepeats is how many times failed cases are rerun to check that the program is deterministic. A
// program that picks one of two outputs at random goes undetected with a probability of 1 in 4,096.
const flakyRepeats = 12

// findFlaky checks whether the program prints different outputs for the same input, which would make every
// other finding unreliable. It picks one failed case for each kind of failure and reruns these cases in
// turn. It returns nil if every rerun matches the first run.
func findFlaky(ctx context.Context, experimenter *experimenter, runs []trial.Run) (*Flaky, error) {
	indices := slices.DeleteFunc(firstOfEachKind(runs), func(i int) bool {
		return runs[i].Verdict != trial.WrongAnswer && runs[i].Verdict != trial.RunTimeError
	})
	if len(indices) == 0 {
		return nil, nil
	}
	again := make([]trial.Case, min(flakyRepeats, max(0, experimenter.runsLeft)))
	for i := range again {
		again[i] = runs[indices[i%len(indices)]].Case
	}
	repeated, err := experimenter.tryCases(ctx, again)
	if err != nil {
		return nil, err
	}
	for i := range repeated {
		first, second := &runs[indices[i%len(indices)]], &repeated[i]
		if second.Verdict != first.Verdict || !slices.Equal(second.Lines, first.Lines) {
			return newFlaky(first.Label(), first, second), nil
		}
	}
	return nil, nil
}

// unscoredLabel is the value of Flaky.Case for a trace that is no case.
const unscoredLabel = "an unscored trace"

func newFlaky(label string, first, second *trial.Run) *Flaky {
	return &Flaky{Case: label, First: linesUpTo(first.Lines, maxDiffLines), Second: linesUpTo(second.Lines, maxDiffLines)}
}
