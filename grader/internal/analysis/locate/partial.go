package locate

import (
	"context"
	"slices"

	"isrgrade/grader/result"
)

// If a program has two faults, even the right edit for one of them leaves cases failing. So if the search finds no edit that
// counts as a fix (see [Goal]), the edit that fixes the most cases is reported as a suspicion. That edit must fix the trace of
// its target, break no case, and fix at least half of the failing cases, because an edit of a correct line often fixes a few
// cases by luck.

// partialFixes is the state of the search for a partial fix, which is an edit that fixes many of the failing cases but not all.
// It holds the best such edit so far, and the edits that delete a statement, which serve only for comparison.
type partialFixes struct {
	best      tally
	deletions []tally
}

// A tally counts the cases that one edit fixes.
type tally struct {
	candidate
	fixed int
}

// tryAsPartial takes a single edit that does not count as a fix, and counts the failing cases that it fixes. It stores the edit
// in s.partial.best if that number is at least half of them and the highest so far.
func (s *search) tryAsPartial(ctx context.Context, c candidate) error {
	failing := s.Failed
	if c.level == useless || c.isStarters || c.edits[0].isBroad || len(failing) == 0 {
		return nil
	}
	needed := max((len(failing)+1)/2, s.partial.best.fixed+1)
	left, err := s.countFailures(ctx, c, quickRun, failing, len(failing)-needed)
	t := tally{c, len(failing) - left}
	// An edit that fixes no more cases than the deletion of the same statement probably just disables that statement, and is
	// ignored; see [search.demoteDeletion].
	disables := func(deletion tally) bool {
		return s.files.overlap(deletion.edits[0], c.edits[0]) && t.fixed <= deletion.fixed
	}
	if err != nil || t.fixed < needed || slices.ContainsFunc(s.partial.deletions, disables) {
		return err
	}
	if c.edits[0].isDeletion() {
		s.partial.deletions = append(s.partial.deletions, t)
		return nil
	}
	return s.confirmPartial(ctx, c, needed)
}

// confirmPartial stores c in s.partial.best if it also fixes the needed number of cases in exact runs.
func (s *search) confirmPartial(ctx context.Context, c candidate, needed int) error {
	if brings, err := s.bringsMistake(ctx, c); brings || err != nil {
		return err
	}
	c, err := s.confirm(ctx, c)
	if err != nil || c.level == useless {
		return err
	}
	left, err := s.countFailures(ctx, c, exactRun, s.Failed, len(s.Failed)-needed)
	if fixed := len(s.Failed) - left; err == nil && fixed >= needed {
		s.partial.best = tally{c, fixed}
	}
	return err
}

// countFailures counts the traces that the edited program of c fails. It may stop as soon as the count exceeds the argument
// most. It records the outcome of each new run in c.passed.
func (s *search) countFailures(ctx context.Context, c candidate, exact bool, traces []int, most int) (int, error) {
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
	rejected, err := s.source.firstRejected(ctx, c.edits, exact, pending, func(r run) bool {
		if c.passed[r.trace] = s.passes(r); !c.passed[r.trace] {
			failed++
		}
		return failed <= most
	})
	// A program that does not compile is rejected without any run, so the callback may not have counted its failures.
	if rejected != noTrace {
		failed = max(failed, min(most+1, len(traces)))
	}
	return failed, err
}

// keepUnconfirmed remembers an edit whose last assessment, with exact runs, was cut short. Its first assessment, with
// quick runs, must be complete, and the last must not speak against it.
func (s *search) keepUnconfirmed(first, last candidate) {
	if first.level == useless {
		return
	}
	e := first.edits[0]
	for trace, passed := range last.passed {
		if !passed && first.passed[trace] {
			return
		}
	}
	oftenMisleads := e.isBroad || e.isDeletion() || first.isStarters
	if len(first.edits) == 1 && (first.level == passesAll || !oftenMisleads) {
		s.unconfirmed = first
	}
}

func (s *search) partialLocations() []result.Location {
	best := s.partial.best
	isUnconfirmed := best.edits == nil || s.unconfirmed.level != useless
	if isUnconfirmed {
		isFailing := func(trace int) bool { return !s.unconfirmed.passed[trace] }
		best = tally{s.unconfirmed, len(slices.DeleteFunc(slices.Clone(s.Failed), isFailing))}
	}
	if best.edits == nil {
		return nil
	}
	location := s.partialLocation(best)
	location.Unconfirmed = isUnconfirmed
	return []result.Location{location}
}

func (s *search) partialLocation(t tally) result.Location {
	location := s.files.location(t.edits[0])
	location.Evidence, location.Fault = result.EvidencePartial, s.faultOf(s.Targets[t.target].Case)
	location.Fixed, location.Failed = t.fixed, len(s.Failed)
	return location
}
