package locate

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
)

// bringsMistake reports whether the edited program may make a known mistake that the unedited one does not. Such an edit
// only covers up a fault, and its line may well be right. An edit with which every case passes needs no such test.
func (s *search) bringsMistake(ctx context.Context, c candidate) (bool, error) {
	if c.level == passesAll || len(s.OtherMistakes) == 0 {
		return false, nil
	}
	if hasNew, err := s.hasNewFault(ctx, c); hasNew || err != nil {
		return hasNew, err
	}
	first := len(s.all) - len(s.OtherMistakes)
	shows := func(r run) bool { return s.OtherMistakes[r.trace-first].ShowsIn(r.output) }
	var examples, made []int
	outputs := map[int][]byte{}
	for i := range s.OtherMistakes {
		examples = append(examples, first+i)
	}
	target := s.Cases[s.Targets[c.target].Case].Trace
	untested, err := s.source.firstRejected(ctx, c.edits, quickRun, examples, func(r run) bool {
		if !s.isComplete(r) {
			// The crash leaves open whether the edit works only because it adds this mistake.
			return !s.OtherMistakes[r.trace-first].Hides(target)
		}
		if shows(r) {
			made = append(made, r.trace)
			outputs[r.trace] = slices.Clone(r.output)
		}
		return true
	})
	if err != nil || untested != noTrace || made == nil {
		return err == nil && untested != noTrace, err
	}
	// A crash or another wrong reply may have hidden a mistake that was there all along.
	newlyMade, err := s.source.firstRejected(ctx, nil, exactRun, made, func(r run) bool {
		return !s.isComplete(r) || !s.OtherMistakes[r.trace-first].IsNewIn(outputs[r.trace], r.output)
	})
	return newlyMade != noTrace, err
}

// hasNewFault reports whether the edited program is exactly one with another fault than the unedited one has.
func (s *search) hasNewFault(ctx context.Context, c candidate) (bool, error) {
	if s.ExactFaults == nil {
		return false, nil
	}
	var runs []trial.Run
	crashed, err := s.source.firstRejected(ctx, c.edits, quickRun, slices.Concat(s.Failed, s.Passed), func(r run) bool {
		runs = append(runs, s.judged(r))
		return s.isComplete(r)
	})
	return err == nil && crashed == noTrace && s.Suite.HasNewFault(s.ExactFaults, runs), err
}
