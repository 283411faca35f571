package locate

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
)

// This file implements generate-and-validate program repair, limited to two edits. It tries each small edit of the source on
// the traces of the report's first findings (the targets). The few edits that fix one of those traces are then run on the other
// cases. If no single edit makes every case pass, it looks for a second edit to combine with the most helpful ones.

const (
	// rounds is the number of groups into which the edits are divided. The likeliest edits are in round 0, which is tried
	// first.
	rounds = 4
	// lastResortRound follows these rounds and all pairs, if they have led to no line.
	lastResortRound = rounds
	// testRound precedes them if a finding may be missing code. It has at least the edits that change a test, which the
	// other rounds then try again on their own targets.
	testRound = -1
	// removalRound is the round that has the removals of statements.
	removalRound = 1
	// wideRounds is the number of rounds whose edits are tried on all targets. The later rounds have so many edits that they
	// are tried only on the first target.
	wideRounds = 2
	// lastPairRound is the last round that may supply the second edit of a pair. The one after it has more edits than
	// all others together.
	lastPairRound = 2
	// lastAlternativeRound is the last round that is searched for an alternative to a fix on a line of the starter.
	lastAlternativeRound = 2
	// maxPairSearches is how many of the most helpful single edits are kept, to be combined with a second edit.
	maxPairSearches = 2
)

// quickRun and exactRun are the values of the parameter exact. A quick run saves time by sharing an unoptimized build or by
// reusing a process. An exact run builds and starts the program as grading does, and serves to confirm a fix.
const quickRun, exactRun = false, true

// An editSource lists the edits of one program and runs edited copies of it. An error, such as that of a deadline, ends
// the search.
type editSource interface {
	// fixingEdits yields those edits of a round that fix one of the traces in targets. An edit fixes a trace if the program,
	// with the edits in base and this one applied, has a quick run on it for which accept reports true.
	fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error]
	// firstRejected runs an edited program on traces until a run is not accepted, and returns that trace or noTrace.
	// A program that does not compile is rejected at once. Calls of accept do not overlap.
	firstRejected(ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error)
	// hasQuickRuns reports whether quick runs of many traces cost less than exact ones.
	hasQuickRuns() bool
}

const noTrace = -1

// A search looks for one edit, or two, that achieves its goal.
type search struct {
	Goal
	source editSource
	files  sources

	all          []trial.Case // all traces; see Goal.traces
	refuting     []int        // the cases that edited programs have failed, the latest first
	unedited     *ruleVerdicts
	starterLines map[string]map[int]bool // by file; see [search.isStarterLine]

	// best is the best fix so far among those that count (see [Goal]). It is reported even if an error ends the search.
	best candidate
	// helpful holds the best single edits so far, whether or not they count. Each may become the first edit of a pair.
	helpful []candidate
	// deletions holds the edits that would count, except that they delete a statement; see [search.demoteDeletion].
	deletions []candidate
	searched  map[pairSearch]bool
	partial   partialFixes
	// unconfirmed is an edit that had failed no test when the search ended; see [search.keepUnconfirmed].
	unconfirmed candidate
	// removals holds the edits that may remove a statement too many, and surplus the one to show.
	removals []candidate
	surplus  tally
	// neighbor is an edit of the test beside which missing code belongs, or the zero edit.
	neighbor edit
}

type pairSearch struct {
	first edit
	round int
}

// find runs the search, and returns the lines that it has found before any error.
func (s *search) find(ctx context.Context) ([]result.Location, error) {
	s.all, s.searched = s.traces(), map[pairSearch]bool{}
	s.starterLines = map[string]map[int]bool{}
	traces := s.targetCases()
	if traces == nil {
		traces = s.casesOf(s.Stages)
	}
	failing, err := s.source.firstRejected(ctx, nil, exactRun, traces, s.passes)
	if err != nil || failing == noTrace {
		return nil, err
	}
	if s.Targets == nil {
		s.Targets = []Target{{Case: failing}}
	}
	// Drop the targets whose finding the unedited program does not show in these runs, because any edit would seem to fix them.
	// The traces before the failing one are already known not to show theirs.
	s.Targets = slices.DeleteFunc(slices.Clone(s.Targets), func(t Target) bool {
		if err != nil || t.Case <= failing {
			return t.Case < failing
		}
		var rejected int
		rejected, err = s.source.firstRejected(ctx, nil, exactRun, []int{t.Case}, s.passes)
		return rejected == noTrace
	})
	if err != nil {
		return nil, err
	}
	if err = s.findNeighbor(ctx); err == nil {
		err = s.run(ctx)
	}
	if err == nil && s.locations() == nil {
		err = s.tryLastResort(ctx)
	}
	found := s.locations()
	found = append(found, s.surplusLocations(found)...)
	found = append(found, s.neighborLocations(found)...)
	if s.OutputFault != "" {
		for i := range found {
			found[i].Fault = s.OutputFault
		}
	}
	return found, err
}

// run tries single edits round by round. What the best one achieves decides how the search goes on.
func (s *search) run(ctx context.Context) error {
	// A wrong edit can satisfy a single rule too. If the first target is a rule, a later round may have a better edit.
	firstIsRule := s.Targets[0].Rule != ""
	for round := range rounds {
		err := s.trySingles(ctx, round)
		// The removal is chosen now, because the later rounds often use up the time.
		if round == removalRound && (err == nil || errors.Is(err, errOutOfCPU)) {
			err = cmp.Or(s.chooseRemoval(ctx), err)
		}
		if err != nil {
			return err
		}
		fixesFirst := s.best.level > removesFinding || s.best.level == removesFinding && s.best.target == 0
		switch {
		case s.best.level == passesAll:
			return s.tryAlternatives(ctx, round+1)
		case fixesFirst && !firstIsRule:
			return s.completeFix(ctx)
		case !fixesFirst && round > 0:
			// With several targets the program has several faults, which no single edit will fix.
			partialIsEnough := s.partial.best.edits != nil && len(s.Targets) > 1 && !firstIsRule
			if err := s.tryPairs(ctx, round); err != nil || s.best.level >= passesStages || partialIsEnough {
				return err
			}
		}
	}
	return s.completeFix(ctx)
}

// tryLastResort tries edits that are many and rarely right. One counts only if it makes the stages in progress pass.
func (s *search) tryLastResort(ctx context.Context) error {
	counts := func(c candidate) bool { return c.level >= passesStages }
	for e, err := range s.fixingEdits(ctx, lastResortRound, nil, s.targetCases()[:1], s.passes) {
		if err != nil {
			return err
		}
		if _, err := s.try(ctx, []edit{e}, 0, counts); err != nil || s.best.edits != nil {
			return err
		}
	}
	return ctx.Err()
}

// tryAlternatives looks for a fix in the student's own lines, if the best one is on a line of the starter.
func (s *search) tryAlternatives(ctx context.Context, firstRound int) (err error) {
	for round := firstRound; round <= lastAlternativeRound && err == nil && !s.isDone(); round++ {
		err = s.trySingles(ctx, round)
	}
	return err
}

// completeFix looks for a second edit that fixes the cases that still fail.
func (s *search) completeFix(ctx context.Context) error {
	// If the first finding is the next stage to write, those cases need unwritten code, so no edit will help.
	if s.best.level == passesStages && slices.Index(s.Faults, result.FaultStep) == 0 {
		return nil
	}
	return s.tryPairs(ctx, lastPairRound)
}

// isDone reports whether no edit can be better than the best one so far.
func (s *search) isDone() bool { return s.best.level == passesAll && !s.best.isStarters }

func (s *search) trySingles(ctx context.Context, round int) error {
	traces := s.targetCases()
	if round >= wideRounds {
		traces = traces[:1]
	}
	for e, err := range s.fixingEdits(ctx, round, nil, traces, s.passes) {
		if err != nil {
			return err
		}
		if err := s.trySingle(ctx, e); err != nil || s.isDone() {
			return err
		}
	}
	return ctx.Err()
}

func (s *search) trySingle(ctx context.Context, e edit) error {
	edits, target := []edit{e}, 0
	// Find the first target that the edit fixes. It is known to fix at least one, so the last target need not be run.
	for ; target < len(s.Targets)-1; target++ {
		rejected, err := s.source.firstRejected(ctx, edits, quickRun, []int{s.Targets[target].Case}, s.passes)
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
	if c.isHarmlessRemoval() && !s.hasOneFault() {
		s.removals = append(s.removals, c)
	}
	// Looking for a second edit is costly, so it is done only for edits that fix the first target.
	if target == 0 {
		s.remember(c)
	}
	if s.best.edits != nil || s.hasOneFault() {
		return nil
	}
	return s.tryAsPartial(ctx, c)
}

// remember adds a single edit to s.helpful, the edits that may become the first of a pair. It skips the edit if one on the same
// line is at least as good, and keeps only the best maxPairSearches edits.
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

// tryPairs combines each edit in s.helpful with a second edit from the rounds up to and including lastRound. It stops at the
// first pair that counts as a fix.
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
	// A pair counts if every case passes. Passing only the stages in progress is weaker evidence, because a second edit that
	// merely compensates for a fault can achieve that. Such a pair must therefore also keep more rules than its first edit
	// alone.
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
			return true, s.confirmPair(ctx, first)
		}
	}
	return false, ctx.Err()
}

// confirmPair drops the second edit of s.best if the first does as well alone. On a busy machine, a run of the first edit
// may have failed by chance, and then any second edit seems to help.
func (s *search) confirmPair(ctx context.Context, first candidate) error {
	failing, err := s.source.firstRejected(ctx, first.edits, quickRun, []int{first.failing}, s.passes)
	if err != nil {
		return err
	}
	if failing == noTrace {
		alone, err := s.assess(ctx, first.edits, first.target, exactRun)
		if err != nil {
			return err
		}
		if alone.level >= s.best.level {
			s.best = alone
			return nil
		}
	}
	return s.findSecondFault(ctx, &s.best)
}

// try assesses the program with the given edits. It stores them in s.best if the function counts accepts them and they are
// better than the best fix so far. Before that, it confirms the result of quick runs with exact runs.
func (s *search) try(ctx context.Context, edits []edit, target int, counts func(candidate) bool) (candidate, error) {
	isBetter := func(c candidate) bool { return counts(c) && compare(c, s.best) > 0 }
	exact := !s.source.hasQuickRuns()
	c, err := s.assess(ctx, edits, target, exact)
	c = s.demoteDeletion(c)
	if err == nil && isBetter(c) {
		if brings, err := s.bringsMistake(ctx, c); brings || err != nil {
			c.level = fixesTrace // it may still be the first edit of a pair
			return c, err
		}
	}
	first := c
	if err == nil && isBetter(c) && !exact {
		c, err = s.confirm(ctx, c)
	}
	if err != nil {
		s.keepUnconfirmed(first, c)
		return candidate{}, err
	}
	if c = s.demoteDeletion(c); isBetter(c) {
		s.best = c
		debuglog.Log(ctx, "best edit", "line", edits[0].Line, "edits", len(edits), "level", c.level)
	}
	return c, nil
}

// findSecondFault finds out which finding the second edit of a pair belongs to. It applies that edit alone, and sets
// pair.secondFault to the first fault, other than the pair's target, whose trace no longer shows it.
func (s *search) findSecondFault(ctx context.Context, pair *candidate) error {
	for trace := range s.Faults {
		if trace == s.Targets[pair.target].Case {
			continue
		}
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

// hasLine reports whether one of the shown edits corrects the example with the given index in s.Cases.
func (s *search) hasLine(example int, shown []result.Location) bool {
	isOwn := func(l result.Location) bool { return l.Fault == s.faultOf(example) }
	return s.best.passed[example] || slices.ContainsFunc(shown, isOwn)
}

// locations returns the lines of the best fix, or else of the best partial one.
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
