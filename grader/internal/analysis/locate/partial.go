package locate

import (
	"context"
	"slices"

	"isrgrade/grader/result"
)

// Beside a second fault, even the right edit leaves cases failing. If no edit counts, the one that fixes the most cases is
// therefore reported as a suspicion. It must fix its example, break no case, and fix at least half of the failing ones,
// because an edit of a right line often fixes a few by luck.

// partialFixes is the state of the search for that edit.
type partialFixes struct {
	best      tally
	deletions []tally
}

// A tally counts the cases that one edit fixes.
type tally struct {
	candidate
	fixed int
}

// tryAsPartial keeps an edit that does not count if it is the best suspicion so far.
func (s *search) tryAsPartial(ctx context.Context, c candidate) error {
	failing := s.Failed
	if c.level == useless || len(failing) == 0 {
		return nil
	}
	needed := max((len(failing)+1)/2, s.partial.best.fixed+1)
	left, err := s.countFailures(ctx, c, failing, len(failing)-needed)
	t := tally{c, len(failing) - left}
	// As in [search.withoutDeletion], an edit may only disable its statement.
	disables := func(deletion tally) bool {
		return s.files.overlap(deletion.edits[0], c.edits[0]) && t.fixed <= deletion.fixed
	}
	switch {
	case err != nil || t.fixed < needed || slices.ContainsFunc(s.partial.deletions, disables):
	case c.edits[0].Change == result.ChangeRemove:
		s.partial.deletions = append(s.partial.deletions, t)
	default:
		s.partial.best = t // a suspicion is not worth the build for an exact run
	}
	return err
}

// countFailures counts the traces that a program fails, and may stop once they are more than most. It adds to c.passed.
func (s *search) countFailures(ctx context.Context, c candidate, traces []int, most int) (int, error) {
	var pending []int
	failed := 0
	for _, trace := range traces {
		if passed, known := c.passed[trace]; !known {
			pending = append(pending, trace)
		} else if !passed {
			failed++
		}
	}
	if len(pending) == 0 || failed > most {
		return failed, nil
	}
	rejected, err := s.source.firstRejected(ctx, c.edits, quickRun, pending, func(r run) bool {
		if c.passed[r.trace] = s.passes(r); !c.passed[r.trace] {
			failed++
		}
		return failed <= most
	})
	if rejected != noTrace { // perhaps it does not compile
		failed = max(failed, min(most+1, len(traces)))
	}
	return failed, err
}

func (s *search) partialLocations() []result.Location {
	best := s.partial.best
	if best.edits == nil {
		return nil
	}
	location := s.files.location(best.edits[0])
	location.Evidence, location.Fault = result.EvidencePartial, s.faultOf(s.Targets[best.target].Case)
	location.Fixed, location.Failed = best.fixed, len(s.Failed)
	return []result.Location{location}
}
