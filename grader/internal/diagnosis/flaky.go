package diagnosis

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// flakyRepeats is how many times failed cases are rerun to check that the program is deterministic. A
// program that picks one of two outputs at random goes undetected with a probability of 1 in 4,096.
const flakyRepeats = 12

// findFlaky checks whether the program prints different replies for the same input, which would make every
// other finding unreliable. It picks one failed case for each kind of failure and reruns these cases in
// turn. It returns nil if every rerun that ends in time matches the first run.
func (s *subject) findFlaky(ctx context.Context, runs []trial.Run) (*result.Flaky, error) {
	indices := slices.DeleteFunc(trial.FirstOfEachKind(runs), func(i int) bool {
		return runs[i].Verdict != result.WrongAnswer && runs[i].Verdict != result.RunTimeError
	})
	if !s.begin(ctx, "varying output") || len(indices) == 0 {
		return nil, nil
	}
	// A failure that was confirmed has been rerun already. It uses up the budget all the same, so that the other
	// findings do not depend on how many failures were confirmed.
	repeats := min(flakyRepeats, max(0, s.runsLeft))
	confirmed := min(repeats, len(lists.Filter(s.Runs, func(r trial.Run) bool { return r.WasRepeated })))
	s.runsLeft -= confirmed
	again := make([]trial.Case, repeats-confirmed)
	for i := range again {
		again[i] = runs[indices[i%len(indices)]].Case
	}
	s.IsRecheck = true
	repeated, err := s.tryCases(ctx, again)
	s.IsRecheck = false
	if err != nil {
		return nil, err
	}
	for i := range repeated {
		first, second := &runs[indices[i%len(indices)]], &repeated[i]
		if trial.TimedOut(*second) { // a timeout may be due to a busy machine, so it does not show that the output varies
			continue
		}
		if second.Verdict != first.Verdict || !second.AnswersLike(first) {
			return NewFlaky(first.Label(), first, second), nil
		}
	}
	return nil, nil
}

// NewFlaky describes two runs on the same input.
func NewFlaky(label string, first, second *trial.Run) *result.Flaky {
	return &result.Flaky{Case: label, First: linesUpTo(first.Lines, maxDiffLines), Second: linesUpTo(second.Lines, maxDiffLines)}
}
