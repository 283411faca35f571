package locate

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"sync"

	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner"
	"isrgrade/runner/source/sourceedit"
)

// A screening is one call of [textSource.fixingEdits]. It selects the edits that, together with base, fix one of the targets.
type screening struct {
	*textSource
	round   int
	base    []edit
	targets []int
	accept  func(run) bool
	lock    sync.Mutex // calls of accept must not overlap
}

func (t *textSource) fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error] {
	s := &screening{textSource: t, round: round, base: base, targets: targets, accept: accept}
	return func(yield func(edit, error) bool) {
		for batch, err := range s.batches(ctx) {
			if err != nil {
				yield(edit{}, err)
				return
			}
			if round == testRound {
				batch = lists.Filter(batch, t.files.changesTest)
			}
			if !s.yieldFixing(ctx, batch, yield) {
				return
			}
		}
	}
}

// yieldFixing yields those of the edits that fix a target and were not tried before. It reports whether to go on.
//
// If removing an edited statement altogether fixes a target too, that removal is yielded first. The search can then recognize
// an edit that merely disables its statement; see [search.demoteDeletion].
func (s *screening) yieldFixing(ctx context.Context, edits []edit, yield func(edit, error) bool) bool {
	for {
		e, err := s.firstFixing(ctx, edits)
		if err != nil {
			yield(edit{}, err)
			return false
		}
		if e == (edit{}) {
			return true
		}
		if !s.yieldFixing(ctx, s.removalsOf(e), yield) || !yield(e, nil) {
			return false
		}
	}
}

// affords reports whether the search may do some work, whose cost is counted in runs, and if so, records that cost.
// Only the late work of a brief search is limited; see [Goal.Brief].
func (s *screening) affords(cost int) bool {
	if !s.Brief || !isLate(s.round, s.base) {
		return true
	}
	if s.lateCost+cost > s.lateBudget() {
		return false
	}
	s.lateCost += cost
	return true
}

// A roundPlan says which edits a round tries, by their [sourceedit.Rule.Rank]. An edit that no shared build can hold
// is built alone. That costs as much as a hundred shared edits, so it comes later than the others of its rank. Each
// round continues with those edits where the one before has stopped.
type roundPlan struct{ firstShared, lastShared, lastAlone int }

func (s *screening) plan() roundPlan {
	if s.round == testRound {
		return roundPlan{firstShared: sourceedit.RankTypical, lastShared: sourceedit.RankPossible}
	}
	return [...]roundPlan{
		0: {firstShared: sourceedit.RankTypical, lastShared: sourceedit.RankTypical, lastAlone: sourceedit.RankTypical},
		1: {firstShared: sourceedit.RankLikely, lastShared: sourceedit.RankPossible, lastAlone: sourceedit.RankTypical},
		2: {firstShared: sourceedit.RankUnlikely, lastShared: sourceedit.RankUnlikely, lastAlone: sourceedit.RankLikely},
		3: {lastShared: -1, lastAlone: sourceedit.RankUnlikely}, // no shared edits are left

		lastResortRound: {firstShared: sourceedit.RankLastResort, lastShared: sourceedit.RankLastResort, lastAlone: sourceedit.RankUnlikely},
	}[s.round]
}

// batches yields the edits of the round: first those of each shared build, and then those that are built alone.
func (s *screening) batches(ctx context.Context) iter.Seq2[[]edit, error] {
	return func(yield func([]edit, error) bool) {
		plan := s.plan()
		pending := s.editsOf(plan.firstShared, plan.lastShared, s.base, s.targets)
		for len(pending) > 0 && !s.shared.isOff {
			// The typical edits that round 0 has left are likelier than those of another shared build.
			if s.round == 1 && !s.isSettled(pending[0]) && !yield(s.aloneUpTo(sourceedit.RankTypical), nil) {
				return
			}
			// A schema is usually built twice, because the compiler rejects some of its edits.
			if !s.isSettled(pending[0]) && !s.affords(2*s.syntax.BuildCost) {
				break
			}
			if err := s.shareIfNeeded(ctx, pending[0]); err != nil {
				yield(nil, err)
				return
			}
			var batch []edit
			for ; len(pending) > 0 && s.isSettled(pending[0]); pending = pending[1:] {
				if s.isShared(pending[0]) && s.affords(1) {
					batch = append(batch, pending[0])
				}
			}
			if !yield(batch, nil) {
				return
			}
		}
		if s.round == testRound {
			if s.shared.isOff {
				yield(s.editsOf(plan.firstShared, plan.lastShared, nil, s.targets), nil)
			}
			return
		}
		if s.shared.isOff {
			plan.lastAlone = s.round // there are no cheaper edits to try first, so each round takes one rank
		}
		// If builds are slow, a few would use up the time before the other edits of the shared build have run.
		if s.round == 0 && s.syntax.HasSlowErrors && !s.shared.isOff {
			return
		}
		yield(s.aloneUpTo(plan.lastAlone), nil)
	}
}

// aloneUpTo returns the edits up to a rank that need a build of their own, except those that it has returned before.
func (s *screening) aloneUpTo(rank int) []edit {
	baseEdit := cmp.Or(s.base...)
	first := s.shared.nextAlone[baseEdit]
	s.shared.nextAlone[baseEdit] = max(first, rank+1)
	isSkipped := func(e edit) bool { return s.isShared(e) || !s.affords(max(startCost, s.syntax.BuildCost)) }
	return slices.DeleteFunc(s.editsOf(first, rank, s.base, s.targets), isSkipped)
}

func (s *screening) isShared(e edit) bool { return s.shared.buildWith(s.base, e) != nil }

// isSettled reports whether an edit has a shared build, or can have none.
func (s *screening) isSettled(e edit) bool {
	return s.isShared(e) || s.shared.alone[e] || s.unusable[e]
}

// shareIfNeeded makes a shared build for e and the edits after it, unless e is settled.
func (s *screening) shareIfNeeded(ctx context.Context, e edit) error {
	if s.isSettled(e) {
		return nil
	}
	if s.isOutOfCPU() {
		return errOutOfCPU
	}
	// Most searches end before the unlikely edits, which outnumber all others.
	plan := s.plan()
	edits := s.editsOf(plan.firstShared, max(plan.lastShared, sourceedit.RankPossible), s.base, s.targets)
	edits = slices.DeleteFunc(edits, s.isSettled)
	// The edits before the first broad one are few, fix most slips, and nearly always compile.
	broad := slices.IndexFunc(edits, func(e edit) bool { return e.isBroad })
	if s.syntax.HasSlowErrors && s.shared.builds == nil && broad > 0 {
		isOther := func(e edit) bool { return !e.isDeletion() }
		edits = slices.Concat(edits[:broad], slices.DeleteFunc(edits[broad:], isOther))
	}
	return s.share(ctx, s.base, edits)
}

// removalsOf returns the edits that remove a statement or a test that e changes. In the earlier rounds it returns none,
// because their edits are the likeliest to be real fixes.
func (s *screening) removalsOf(e edit) []edit {
	if s.round < removalRound || e.Change != "" {
		return nil
	}
	return slices.DeleteFunc(s.editsOf(sourceedit.RankTypical, sourceedit.RankUnlikely, s.base, s.targets), func(removal edit) bool {
		return !removal.isDeletion() && removal.Change != result.ChangeUnwrap || !s.files.overlap(e, removal)
	})
}

// firstFixing returns the first of the untried edits that fixes a target, or the zero edit. It uses all runners.
func (s *screening) firstFixing(ctx context.Context, edits []edit) (found edit, _ error) {
	base := cmp.Or(s.base...)
	if s.round == testRound {
		base = edit{ID: testRound} // so that the other rounds do not take these edits for tried
	}
	keyOf := func(e edit) [2]edit { return [2]edit{base, e} }
	edits = slices.DeleteFunc(slices.Clone(edits), func(e edit) bool { return s.screened[keyOf(e)] })
	work := func(worker, i int) (bool, error) { return s.fixes(ctx, worker, edits[i]) }
	err := inOrder(len(s.runners), len(edits), work, func(i int, fixes bool) bool {
		s.screened[keyOf(edits[i])] = true
		if fixes {
			found = edits[i]
		}
		return !fixes
	})
	return found, err
}

func (s *screening) fixes(ctx context.Context, worker int, e edit) (bool, error) {
	if s.isOutOfCPU() {
		return false, errOutOfCPU
	}
	b := s.shared.buildWith(s.base, e)
	if b == nil {
		s.slots[worker].stop(ctx)
		if compiles, err := s.build(ctx, worker, append(slices.Clone(s.base), e), quickRun); !compiles {
			return false, err
		}
	}
	for _, target := range s.targets {
		var outcome runner.Outcome
		var err error
		if b != nil {
			outcome, err = s.runShared(ctx, worker, b, e, target, true)
		} else {
			outcome, err = s.runners[worker].Run(ctx, s.copies[worker].Spec, s.all[target].Input, s.limits(true))
		}
		// Skip the other targets after a run that reached a limit, because the edited program would probably reach it again.
		if err != nil || reachedLimit(outcome) {
			return false, err
		}
		s.lock.Lock()
		isAccepted := s.accept(runOf(target, outcome))
		s.lock.Unlock()
		if isAccepted {
			return true, nil
		}
	}
	return false, nil
}
