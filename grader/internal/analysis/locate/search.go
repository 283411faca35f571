package locate

import (
	"context"
	"iter"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
)

// This file is generate-and-validate program repair, limited to two edits. It tries each small edit of the source on the
// trace of the first finding, and assesses the few that fix it. If none makes every case pass, it looks for a second
// edit on top of those that help most.

const (
	rounds          = 4 // the edits come in rounds, the likeliest first
	maxPairSearches = 2 // for how many first edits a second one is sought
)

// The kinds of run. A quick one saves the optimizer or a new process; an exact one is as for a grade.
const quickRun, exactRun = false, true

// An editSource lists the edits of one program and runs edited copies of it. An error, such as that of a deadline, ends
// the search.
type editSource interface {
	// fixingEdits yields the edits of a round with which, on top of base, a quick run on the target trace is accepted.
	fixingEdits(ctx context.Context, round int, base []edit, target int, accept func(run) bool) iter.Seq2[edit, error]
	// firstRejected runs an edited program on traces until a run is not accepted, and returns that trace or noTrace.
	// A program that does not compile is rejected at once. Calls of accept do not overlap.
	firstRejected(ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error)
	// hasQuickRuns reports whether the two kinds of run differ.
	hasQuickRuns() bool
}

const noTrace = -1

// A search looks for one edit, or two, that achieves its goal.
type search struct {
	Goal
	source editSource
	files  sources

	all      []trial.Case // see Goal.traces
	target   int          // the trace that shows the finding
	refuting []int        // the cases that edited programs have failed, the latest first
	unedited *ruleVerdicts

	best      candidate   // of those that count; it remains after an error
	helpful   []candidate // the single edits that help most, whether or not they count
	deletions []candidate // those that would count if they were no deletions
	searched  map[pairSearch]bool
}

type pairSearch struct {
	first edit
	round int
}

// find runs the search, and returns the lines that it has found before any error.
func (s *search) find(ctx context.Context) ([]grader.Location, error) {
	s.all, s.searched = s.traces(), map[pairSearch]bool{}
	targets := s.casesOf(s.Stages)
	if len(s.Faults) > 0 {
		targets = []int{0}
	}
	var err error
	if s.target, err = s.source.firstRejected(ctx, nil, exactRun, targets, s.removesFinding); err != nil || s.target == noTrace {
		return nil, err
	}
	err = s.run(ctx)
	return s.locations(), err
}

func (s *search) run(ctx context.Context) error {
	for round := range rounds {
		if err := s.trySingles(ctx, round); err != nil || s.best.level == passesAll {
			return err
		}
		if s.best.level >= removesFinding && s.Rule == "" { // the rules are a weak test, so a better edit may follow
			break
		}
		if s.best.level >= removesFinding || round == 0 {
			continue
		}
		if err := s.tryPairs(ctx, round); err != nil || s.best.level >= passesStages {
			return err
		}
	}
	if s.best.level == passesStages && slices.Index(s.Faults, grader.FaultStep) == 0 { // the later stages are not written
		return nil
	}
	return s.tryPairs(ctx, rounds-2) // the last round has more edits than all others together
}

func (s *search) trySingles(ctx context.Context, round int) error {
	for e, err := range s.source.fixingEdits(ctx, round, nil, s.target, s.removesFinding) {
		if err != nil {
			return err
		}
		c, err := s.try(ctx, []edit{e}, func(c candidate) bool { return c.level >= removesFinding })
		if err != nil || s.best.level == passesAll {
			return err
		}
		s.remember(c)
	}
	return ctx.Err()
}

// remember keeps a single edit as the first of a pair if it is among the most helpful, and the best on its line.
func (s *search) remember(c candidate) {
	outdoes := func(other candidate) bool {
		return s.files.overlap(other.edits[0], c.edits[0]) && compare(other, c) >= 0
	}
	if c.level == useless || slices.ContainsFunc(s.helpful, outdoes) {
		return
	}
	s.helpful = append(s.helpful, c)
	slices.SortStableFunc(s.helpful, func(a, b candidate) int { return compare(b, a) })
	s.helpful = s.helpful[:min(len(s.helpful), maxPairSearches)]
}

// tryPairs seeks a second edit in the rounds up to the given one, and stops at the first that counts.
func (s *search) tryPairs(ctx context.Context, lastRound int) error {
	for round := range lastRound + 1 {
		for _, first := range s.helpful {
			key := pairSearch{first.edits[0], round}
			if s.searched[key] {
				continue
			}
			s.searched[key] = true
			if found, err := s.trySeconds(ctx, first, round); found || err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *search) trySeconds(ctx context.Context, first candidate, round int) (found bool, _ error) {
	// The cases of a few stages are easily passed by an edit that only offsets a fault, so it must fix a rule too.
	counts := func(c candidate) bool {
		return c.level == passesAll || c.level == passesStages && s.best.level < passesStages && c.held > first.held
	}
	for e, err := range s.source.fixingEdits(ctx, round, first.edits, first.failing, s.passes) {
		if err != nil {
			return false, err
		}
		if s.files.overlap(first.edits[0], e) {
			continue
		}
		if _, err := s.try(ctx, []edit{first.edits[0], e}, counts); err != nil {
			return false, err
		}
		if len(s.best.edits) > 1 {
			return true, s.findSecondFault(ctx, &s.best)
		}
	}
	return false, ctx.Err()
}

// try assesses edits. It keeps them if they count, in exact runs too, and are better than the best so far.
func (s *search) try(ctx context.Context, edits []edit, counts func(candidate) bool) (candidate, error) {
	isBetter := func(c candidate) bool { return counts(c) && compare(c, s.best) > 0 }
	c, err := s.assess(ctx, edits, quickRun)
	if err == nil && isBetter(c) && s.source.hasQuickRuns() {
		c, err = s.assess(ctx, edits, exactRun)
	}
	if c = s.withoutDeletion(c); err == nil && isBetter(c) {
		s.best = c
	}
	return c, err
}

// withoutDeletion lets an edit that deletes a statement count only if every case then passes, since deleting a right
// statement can hide a fault. The same holds for an edit of that statement that achieves no more: it only disables it.
func (s *search) withoutDeletion(c candidate) candidate {
	if c.level <= fixesTrace || c.level == passesAll {
		return c
	}
	last := c.edits[len(c.edits)-1]
	disables := func(deletion candidate) bool {
		return s.files.overlap(deletion.edits[0], last) && compare(c, deletion) <= 0
	}
	if slices.ContainsFunc(c.edits, func(e edit) bool { return e.Change == grader.ChangeRemove }) {
		s.deletions = append(s.deletions, candidate{edits: []edit{last}, level: c.level, held: c.held})
	} else if !slices.ContainsFunc(s.deletions, disables) {
		return c
	}
	c.level = fixesTrace
	return c
}

// findSecondFault finds the fault whose trace the second edit of a pair makes pass alone.
func (s *search) findSecondFault(ctx context.Context, pair *candidate) error {
	for trace := 1; trace < len(s.Faults); trace++ {
		failing, err := s.source.firstRejected(ctx, pair.edits[1:], quickRun, []int{trace}, s.passes)
		if err != nil {
			return err
		}
		if failing == noTrace {
			pair.secondFault = s.Faults[trace]
			break
		}
	}
	return nil
}

func (s *search) locations() []grader.Location {
	var locations []grader.Location
	for i, e := range s.best.edits {
		location := s.files.location(e)
		location.Joint, location.Fault = len(s.best.edits) > 1, s.best.secondFault
		if i == 0 && len(s.Faults) > 0 {
			location.Fault = s.Faults[0]
		}
		switch s.best.level {
		case passesStages:
			location.Scope = &grader.FixScope{Stages: s.Stages}
		case removesFinding:
			location.Scope = &grader.FixScope{Stages: []string{}}
		}
		locations = append(locations, location)
	}
	return locations
}
