package locate

import (
	"context"
	"iter"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// This file is generate-and-validate program repair, limited to two edits. It tries each small edit of the source on the
// traces of the first findings, and assesses the few that fix one. If none makes every case pass, it looks for a second
// edit on top of those that help most.

const (
	rounds          = 4 // the edits come in rounds, the likeliest first
	wideRounds      = 2 // the later rounds are so large that they aim only at the first target
	maxPairSearches = 2 // for how many first edits a second one is sought
)

// The kinds of run. A quick one saves the optimizer or a new process; an exact one is as for a grade.
const quickRun, exactRun = false, true

// An editSource lists the edits of one program and runs edited copies of it. An error, such as that of a deadline, ends
// the search.
type editSource interface {
	// fixingEdits yields the edits of a round with which, on top of base, a quick run on one of the targets is accepted.
	fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error]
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
	refuting []int        // the cases that edited programs have failed, the latest first
	unedited *ruleVerdicts

	best      candidate   // of those that count; it remains after an error
	helpful   []candidate // the single edits that help most, whether or not they count
	deletions []candidate // those that would count if they were no deletions
	searched  map[pairSearch]bool
	partial   partialFixes
}

type pairSearch struct {
	first edit
	round int
}

// find runs the search, and returns the lines that it has found before any error.
func (s *search) find(ctx context.Context) ([]result.Location, error) {
	s.all, s.searched = s.traces(), map[pairSearch]bool{}
	traces := s.targetCases()
	if traces == nil {
		traces = s.casesOf(s.Stages)
	}
	failing, err := s.source.firstRejected(ctx, nil, exactRun, traces, s.removesFinding)
	if err != nil || failing == noTrace {
		return nil, err
	}
	if s.Targets == nil {
		s.Targets = []Target{{Case: failing}}
	}
	// An edit must not be credited with a trace that the program passes anyway.
	s.Targets = slices.DeleteFunc(slices.Clone(s.Targets), func(t Target) bool {
		if err != nil || t.Case <= failing {
			return t.Case < failing
		}
		var rejected int
		rejected, err = s.source.firstRejected(ctx, nil, exactRun, []int{t.Case}, s.removesFinding)
		return rejected == noTrace
	})
	if err != nil {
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
		helpsFirst := s.best.level > removesFinding || s.best.level == removesFinding && s.best.target == 0
		if helpsFirst && s.Targets[0].Rule == "" { // the rules are a weak test, so a better edit may follow
			break
		}
		if helpsFirst || round == 0 {
			continue
		}
		if err := s.tryPairs(ctx, round); err != nil || s.best.level >= passesStages {
			return err
		}
		if s.partial.best.edits != nil && len(s.Targets) > 1 && s.Targets[0].Rule == "" { // no one edit will fix several faults
			return nil
		}
	}
	if s.best.level == passesStages && slices.Index(s.Faults, result.FaultStep) == 0 { // the later stages are not written
		return nil
	}
	return s.tryPairs(ctx, rounds-2) // the last round has more edits than all others together
}

func (s *search) trySingles(ctx context.Context, round int) error {
	traces := s.targetCases()
	if round >= wideRounds {
		traces = traces[:1]
	}
	for e, err := range s.fixingEdits(ctx, round, nil, traces, s.removesFinding) {
		if err != nil {
			return err
		}
		if err := s.trySingle(ctx, e); err != nil || s.best.level == passesAll {
			return err
		}
	}
	return ctx.Err()
}

func (s *search) trySingle(ctx context.Context, e edit) error {
	edits, target := []edit{e}, 0
	for ; target < len(s.Targets)-1; target++ { // the edit is known to fix one of them
		rejected, err := s.source.firstRejected(ctx, edits, quickRun, []int{s.Targets[target].Case}, s.removesFinding)
		if err != nil {
			return err
		}
		if rejected == noTrace {
			break
		}
	}
	c, err := s.try(ctx, edits, target, func(c candidate) bool { return c.level >= removesFinding })
	if err != nil {
		return err
	}
	if target == 0 { // the search for a pair is too costly to spend on a later finding
		s.remember(c)
	}
	if s.best.edits != nil {
		return nil
	}
	return s.tryAsPartial(ctx, c)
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
	for e, err := range s.fixingEdits(ctx, round, first.edits, []int{first.failing}, s.passes) {
		if err != nil {
			return false, err
		}
		if s.files.overlap(first.edits[0], e) {
			continue
		}
		if _, err := s.try(ctx, []edit{first.edits[0], e}, first.target, counts); err != nil {
			return false, err
		}
		if len(s.best.edits) > 1 {
			return true, s.findSecondFault(ctx, &s.best)
		}
	}
	return false, ctx.Err()
}

// try assesses edits. It keeps them if they count, in exact runs too, and are better than the best so far.
func (s *search) try(ctx context.Context, edits []edit, target int, counts func(candidate) bool) (candidate, error) {
	isBetter := func(c candidate) bool { return counts(c) && compare(c, s.best) > 0 }
	c, err := s.assess(ctx, edits, target, quickRun)
	if err == nil && isBetter(c) && s.source.hasQuickRuns() {
		c, err = s.assess(ctx, edits, target, exactRun)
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
	if slices.ContainsFunc(c.edits, func(e edit) bool { return e.Change == result.ChangeRemove }) {
		s.deletions = append(s.deletions, candidate{edits: []edit{last}, level: c.level, held: c.held, target: c.target})
	} else if !slices.ContainsFunc(s.deletions, disables) {
		return c
	}
	c.level = fixesTrace
	return c
}

// findSecondFault finds the fault whose trace the second edit of a pair makes pass alone.
func (s *search) findSecondFault(ctx context.Context, pair *candidate) error {
	for trace := range s.Faults {
		if trace == s.Targets[pair.target].Case {
			continue
		}
		failing, err := s.source.firstRejected(ctx, pair.edits[1:], quickRun, []int{trace}, s.removesFinding)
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

func (s *search) locations() []result.Location {
	if s.best.edits == nil {
		return s.partialLocations()
	}
	var locations []result.Location
	for i, e := range s.best.edits {
		location := s.files.location(e)
		location.Joint, location.Fault = len(s.best.edits) > 1, s.best.secondFault
		if i == 0 {
			location.Fault = s.faultOf(s.Targets[s.best.target].Case)
		}
		switch s.best.level {
		case passesStages:
			location.Scope = &result.FixScope{Stages: s.Stages}
		case removesFinding:
			location.Scope = &result.FixScope{Stages: []string{}}
		}
		locations = append(locations, location)
	}
	return locations
}
