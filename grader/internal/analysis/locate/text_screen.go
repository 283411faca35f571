package locate

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"sync"

	"isrgrade/grader/result"
	"isrgrade/internal/sourceedit"
	"isrgrade/runner"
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
			if err == nil {
				batch, err = s.fixing(ctx, batch)
			}
			// Round 0 skips the comparison with removals, because its edits are the likeliest to be real fixes.
			if err == nil && len(batch) > 0 && round > 0 {
				batch, err = s.withRemovals(ctx, batch)
			}
			for _, e := range batch {
				if !yield(e, nil) {
					return
				}
			}
			if err != nil {
				yield(edit{}, err)
				return
			}
		}
	}
}

// A roundPlan says which edits a round tries, by their [sourceedit.Rule.Rank]. An edit that no shared build can hold
// is built alone. That costs as much as a hundred shared edits, so it comes later than the others of its rank. Each
// round continues with those edits where the one before has stopped.
type roundPlan struct{ firstShared, lastShared, lastAlone int }

func (s *screening) plan() roundPlan {
	return [...]roundPlan{
		0: {firstShared: sourceedit.RankTypical, lastShared: sourceedit.RankTypical, lastAlone: sourceedit.RankTypical},
		1: {firstShared: sourceedit.RankLikely, lastShared: sourceedit.RankPossible, lastAlone: sourceedit.RankTypical},
		2: {firstShared: sourceedit.RankUnlikely, lastShared: sourceedit.RankUnlikely, lastAlone: sourceedit.RankLikely},
		3: {lastShared: -1, lastAlone: sourceedit.RankUnlikely}, // no shared edits are left

		lastResortRound: {firstShared: sourceedit.RankLastResort, lastShared: sourceedit.RankLastResort, lastAlone: sourceedit.RankUnlikely},
	}[s.round]
}

// batches yields the edits of the round: one at a time if they are in a shared build, and then the others, one for each runner.
func (s *screening) batches(ctx context.Context) iter.Seq2[[]edit, error] {
	return func(yield func([]edit, error) bool) {
		plan := s.plan()
		for _, e := range s.editsOf(plan.firstShared, plan.lastShared, s.base, s.targets) {
			if err := s.shareIfNeeded(ctx, e); err != nil {
				yield(nil, err)
				return
			}
			if s.isShared(e) && !yield([]edit{e}, nil) {
				return
			}
		}
		if s.shared.isOff {
			plan.lastAlone = s.round // there are no cheaper edits to try first, so each round takes one rank
		}
		baseEdit := cmp.Or(s.base...)
		edits := s.editsOf(s.shared.nextAlone[baseEdit], plan.lastAlone, s.base, s.targets)
		s.shared.nextAlone[baseEdit] = plan.lastAlone + 1
		for batch := range slices.Chunk(slices.DeleteFunc(edits, s.isShared), len(s.runners)) {
			if !yield(batch, nil) {
				return
			}
		}
	}
}

func (s *screening) isShared(e edit) bool { return s.shared.buildWith(s.base, e) != nil }

// shareIfNeeded makes a shared build for e and the edits after it, unless e has one or can have none.
func (s *screening) shareIfNeeded(ctx context.Context, e edit) error {
	isSettled := func(e edit) bool { return s.isShared(e) || s.shared.alone[e] || s.unusable[e] }
	if s.shared.isOff || isSettled(e) {
		return nil
	}
	if s.isOutOfCPU() {
		return errOutOfCPU
	}
	// Most searches end before the unlikely edits, which outnumber all others.
	plan := s.plan()
	return s.share(ctx, s.base, slices.DeleteFunc(s.editsOf(plan.firstShared, max(plan.lastShared, sourceedit.RankPossible), s.base, s.targets), isSettled))
}

// withRemovals takes edits that fix a target, and tests whether removing the edited statement altogether fixes a target too. It
// returns such removals, followed by the given edits. The search thus sees each removal first, and can recognize an edit that
// merely disables its statement; see [search.demoteDeletion].
func (s *screening) withRemovals(ctx context.Context, accepted []edit) ([]edit, error) {
	removals := slices.DeleteFunc(s.editsOf(sourceedit.RankTypical, sourceedit.RankUnlikely, s.base, s.targets), func(removal edit) bool {
		disables := func(e edit) bool { return e.Change == "" && s.files.overlap(e, removal) }
		return removal.Change != result.ChangeRemove || !slices.ContainsFunc(accepted, disables)
	})
	removals, err := s.fixing(ctx, removals)
	return append(removals, accepted...), err
}

// fixing returns the edits that fix a target. It builds those that are in no shared build, one on each runner at a time.
func (s *screening) fixing(ctx context.Context, edits []edit) (accepted []edit, _ error) {
	for len(edits) > 0 {
		if s.isOutOfCPU() {
			return accepted, errOutOfCPU
		}
		batch := edits[:min(len(edits), len(s.runners))]
		if slices.ContainsFunc(batch, s.isShared) {
			batch = batch[:1]
		}
		if !s.isShared(batch[0]) {
			s.stopScreener(ctx)
		}
		edits = edits[len(batch):]
		s.screened += len(batch)
		fixes, errs := make([]bool, len(batch)), make([]error, len(batch))
		inParallel(len(batch), func(i int) { fixes[i], errs[i] = s.fixes(ctx, i, batch[i]) })
		if err := cmp.Or(errs...); err != nil {
			return nil, err
		}
		for i, e := range batch {
			if fixes[i] {
				accepted = append(accepted, e)
			}
		}
	}
	return accepted, nil
}

func (s *screening) fixes(ctx context.Context, worker int, e edit) (bool, error) {
	b := s.shared.buildWith(s.base, e)
	if b == nil {
		if compiles, err := s.build(ctx, worker, append(slices.Clone(s.base), e), quickRun); !compiles {
			return false, err
		}
	}
	for _, target := range s.targets {
		var outcome runner.Outcome
		var err error
		if b != nil {
			outcome, err = s.runShared(ctx, b, e, target, s.limits(true))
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
