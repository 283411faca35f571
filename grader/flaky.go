package grader

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
)

// flakyRepeats is how many failed cases are rerun to check that the program is deterministic. A
// program that picks one of two outputs at random escapes once in 4,096 times.
const flakyRepeats = 12

// findFlaky reruns one failure of each kind in rotation. Two different outputs for one input make
// every other finding unreliable.
func findFlaky(ctx context.Context, experimenter *experimenter, runs []trial.Run) (*Flaky, error) {
	indices := slices.DeleteFunc(firstOfEachKind(runs), func(i int) bool {
		return runs[i].Verdict != trial.WrongAnswer && runs[i].Verdict != trial.RunTimeError
	})
	if len(indices) == 0 {
		return nil, nil
	}
	again := make([]trial.Case, min(flakyRepeats, max(0, experimenter.runs)))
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
			return &Flaky{
				Case:  first.Label(),
				First: linesUpTo(first.Lines, maxDiffLines), Second: linesUpTo(second.Lines, maxDiffLines),
			}, nil
		}
	}
	return nil, nil
}
