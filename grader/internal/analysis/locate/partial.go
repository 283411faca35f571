package locate

import (
	"context"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/result"
)

// The right edit for one of two faults can break a case that passed by luck, or a rule that held only because it never
// applied. If no edit counts, the one that fixes the most traces is therefore reported as a suspicion.

// Such an edit fixes at least half of the failing traces, because an edit of a right line often fixes a few by luck.
// It also fixes this many for each case that it breaks.
const fixedPerBroken = 10

// partialFixes is the state of the search for that edit.
type partialFixes struct {
	failing   []int // the traces that the unedited program fails; nil until they are needed
	best      tally
	deletions []tally
}

// A tally counts what one edit fixes and breaks.
type tally struct {
	candidate
	fixed, broken int
}

func (t tally) gain() int { return t.fixed - t.broken }

// tryAsPartial keeps an edit that does not count if it is the best suspicion so far.
func (s *search) tryAsPartial(ctx context.Context, c candidate) error {
	if s.partial.failing == nil {
		unedited := map[int]bool{}
		others := slices.DeleteFunc(s.casesOf(nil), func(trace int) bool { return slices.Contains(s.Passed, trace) })
		if _, err := s.countFailures(ctx, candidate{passed: unedited}, others, len(others)); err != nil {
			return err
		}
		s.partial.failing = slices.DeleteFunc(others, func(trace int) bool { return unedited[trace] })
	}
	t, err := s.tally(ctx, c)
	if err != nil || !s.isBetterPartial(t) {
		return err
	}
	if c.edits[0].Change == grader.ChangeRemove {
		s.partial.deletions = append(s.partial.deletions, t)
		return nil
	}
	s.partial.best = t // a suspicion is not worth the build for an exact run
	return nil
}

func (s *search) isBetterPartial(t tally) bool {
	// As in [search.withoutDeletion], an edit may only disable its statement.
	disables := func(deletion tally) bool {
		return s.files.overlap(deletion.edits[0], t.edits[0]) && t.gain() <= deletion.gain()
	}
	isEnough := 2*t.fixed >= len(s.partial.failing) && t.fixed >= fixedPerBroken*t.broken
	return isEnough && t.gain() > s.partial.best.gain() && !slices.ContainsFunc(s.partial.deletions, disables)
}

// tally runs an edited program. It counts nothing as fixed if too many cases break.
func (s *search) tally(ctx context.Context, c candidate) (tally, error) {
	failing := s.partial.failing
	maxBroken := len(failing) / fixedPerBroken
	broken, err := s.countFailures(ctx, c, s.Passed, maxBroken)
	if err != nil || broken > maxBroken {
		return tally{candidate: c, broken: broken}, err
	}
	left, err := s.countFailures(ctx, c, failing, len(failing))
	return tally{c, len(failing) - left, broken}, err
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

func (s *search) partialLocations() []grader.Location {
	best := s.partial.best
	if best.edits == nil {
		return nil
	}
	location := s.files.location(best.edits[0])
	location.Evidence, location.Fault = result.EvidencePartial, s.faultOf(s.Targets[best.target].Case)
	location.Fixed, location.Failed = best.fixed, len(s.partial.failing)
	return []grader.Location{location}
}
