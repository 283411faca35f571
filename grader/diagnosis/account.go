package diagnosis

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// An Account describes what a program does when the mistakes of the catalogue cannot explain its output. It
// is a hypothesis that reproduces every run with the help of one or two edits. An edit is a small change to
// the correct rules that has no name, but has a description that a report can print.
type Account struct {
	// Set holds the edits, and any mistakes and equivalent rewrites that go with them.
	Set Hypothesis
	// Changes has one element for each edit in Set that changes the output even on its own. The element
	// lists that edit and the edits that could replace it with the same output. The first in the list
	// describes the effect best; the others are ordered by how plausible they are.
	Changes [][]reference.Edit
	// Edits holds the edit that each element of Changes describes.
	Edits Hypothesis
	// NotBegun is set by [Session.Restate] to the stage whose absence has the same output.
	NotBegun string
}

// Bounds of the search for an account.
const (
	maxEdits       = 2
	rankedRuns     = 24 // the number of runs used to rank the choices for the first mutation
	firstMutations = 24 // how many of the best choices are tried with every second mutation
	accountRounds  = 4  // how often search and experiments alternate
	freshTraces    = 8  // random traces that an account must predict
	maxAccounts    = 200
)

// Account searches for an account, after Explain and Approximate have found no mistakes that the diagnosis
// can call "certain". It returns nil if there is none, or if any run is Noisy.
func (s *Session) Account(ctx context.Context) (*Account, error) {
	if !slices.ContainsFunc(s.engine.Entries, func(e Entry) bool { return e.Edit }) {
		return nil, nil
	}
	for range accountRounds {
		if slices.ContainsFunc(s.search.Runs, func(run Run) bool { return run.Noisy }) {
			return nil, nil
		}
		sets := s.search.accounts(s.engine.WithoutDecoys(s.best))
		if len(sets) == 0 {
			return nil, nil
		}
		sets, err := s.confirmAccounts(ctx, sets)
		if err != nil {
			return nil, err
		}
		if len(sets) > 0 {
			return s.describe(sets), nil
		}
	}
	return nil, nil
}

// mutations returns all edits. If the argument listed is true, it also returns the mistakes and the
// equivalent rewrites.
func (t *Track) mutations(listed bool) []Mutation {
	var all []Mutation
	for entry, e := range t.Entries {
		if e.Edit || listed && !e.Unlisted && !e.Blank() {
			for way := range e.Ways {
				all = append(all, Mutation{entry, way})
			}
		}
	}
	return all
}

func (t *Track) editCount(set Hypothesis) int { return len(set) - len(t.WithoutDecoys(set)) }

// extended returns set plus one mutation, and whether they are compatible. Two edits may change the
// same rule.
func (t *Track) extended(set Hypothesis, made Mutation) (Hypothesis, bool) {
	isEdit := t.Entries[made.Entry].Edit
	clashes := func(m Mutation) bool {
		return m == made || !(isEdit && t.Entries[m.Entry].Edit) && (m.Entry == made.Entry || !t.Compatible(m.Entry, made.Entry))
	}
	if slices.ContainsFunc(set, clashes) || len(set) > MaxMistakes || isEdit && t.editCount(set) == maxEdits {
		return nil, false
	}
	return set.With(made), true
}

// accounts returns the simplest hypotheses with edits that reproduce every run. It adds one or two mutations
// to each of these starting points: the empty hypothesis, the set of mistakes found so far, and that set with
// any one mistake left out.
func (s *Search) accounts(found Hypothesis) []Hypothesis {
	bases := []Hypothesis{nil}
	if len(found) > 0 {
		bases = append(bases, found)
	}
	if len(found) > 1 {
		bases = append(bases, found.thinned(1)...)
	}
	right := s.Score(nil)
	sieve := s.sieveAround(&right)
	var exact []Hypothesis
	for _, base := range bases {
		exact = append(exact, sieve.completions(base, s.mutations(false))...)
	}
	// Also try adding two mutations, even if adding one was enough for some starting point. A hypothesis of
	// just two mutations may be simpler than one that has an edit and several mistakes.
	for _, base := range bases[:min(2, len(bases))] {
		if !slices.ContainsFunc(exact, func(set Hypothesis) bool { return len(s.Faults(set)) < len(s.Faults(base))+2 }) {
			for _, first := range s.promising(base) {
				exact = append(exact, sieve.completions(first, s.mutations(s.editCount(first) > 0))...)
			}
		}
	}
	return s.simplest(exact)
}

// completions returns the extensions of base by one mutation that reproduce every run.
func (s sieve) completions(base Hypothesis, pool []Mutation) []Hypothesis {
	var exact []Hypothesis
	for _, made := range pool {
		if set, ok := s.extended(base, made); ok && len(exact) < maxAccounts && s.passes(set) {
			exact = append(exact, set)
		}
	}
	return exact
}

// The method promising returns the hypotheses with the lowest loss among those that add one mutation to base.
// Many edits produce the same output, so it keeps only one variant of an [Entry] if several variants fit the
// runs equally well.
func (s *Search) promising(base Hypothesis) []Hypothesis {
	type ranked struct {
		set  Hypothesis
		loss int
	}
	short, _ := s.byLength()
	runs := slices.DeleteFunc(slices.Clone(s.scattered()), func(i int) bool { return !slices.Contains(short, i) })
	var all []ranked
	seen := map[answer]bool{}
	for _, made := range s.mutations(true) {
		set, ok := s.extended(base, made)
		if !ok {
			continue
		}
		loss, fits := 0, answer(0)
		for _, i := range runs[:min(len(runs), rankedRuns)] {
			fit := follow(s.borrow(set), &s.Runs[i])
			loss, fits = loss+int(fit.loss), fits.with(int64(fit.divergence), int64(fit.loss))
		}
		// Include the entry in the key. An edit of another rule may fit equally well now, and yet be the only
		// one that reproduces every run once a second mutation is added.
		if fits = fits.with(int64(made.Entry)); !seen[fits] {
			seen[fits], all = true, append(all, ranked{set, loss})
		}
	}
	slices.SortStableFunc(all, func(a, b ranked) int { return a.loss - b.loss })
	var sets []Hypothesis
	for _, one := range all[:min(len(all), firstMutations)] {
		sets = append(sets, one.set)
	}
	return sets
}

// simplest keeps the distinct hypotheses with the fewest faults, those with fewer edits first.
func (t *Track) simplest(sets []Hypothesis) []Hypothesis {
	slices.SortFunc(sets, func(a, b Hypothesis) int {
		return cmp.Or(len(t.Faults(a))-len(t.Faults(b)), t.editCount(a)-t.editCount(b), len(a)-len(b), slices.CompareFunc(a, b, Mutation.compare))
	})
	sets = slices.CompactFunc(sets, slices.Equal)
	if at := slices.IndexFunc(sets, func(set Hypothesis) bool { return len(t.Faults(set)) > len(t.Faults(sets[0])) }); at >= 0 {
		sets = sets[:at]
	}
	return sets[:min(len(sets), maxAccounts)]
}

// confirmAccounts runs experiments that could refute the accounts, as [Session.verify] does for named
// mistakes, and returns the surviving accounts. It also tests them against decoys (unnamed wrong rules) that
// have no description, since such a decoy may fit better.
func (s *Session) confirmAccounts(ctx context.Context, sets []Hypothesis) ([]Hypothesis, error) {
	long, err := s.engine.long()
	if err != nil {
		return nil, err
	}
	rare, err := s.engine.rare()
	if err != nil {
		return nil, err
	}
	if sets, err = s.surviving(ctx, sets, slices.Concat(long, s.showing(sets[0]))...); err != nil || len(sets) == 0 {
		return nil, err
	}
	all := slices.Concat(sets, s.search.replacements(sets[0], sets))
	for _, traces := range [][]*cases.Trace{s.engine.Random(0), rare} {
		if all, err = s.distinguish(ctx, all, traces); err != nil {
			return nil, err
		}
	}
	undescribed := func(m Mutation) bool { return s.engine.Entries[m.Entry].Unlisted && !s.engine.Entries[m.Entry].Edit }
	all = slices.DeleteFunc(all, func(set Hypothesis) bool {
		return slices.ContainsFunc(set, undescribed) || s.engine.editCount(set) == 0
	})
	return s.engine.simplest(all), nil
}

// The method showing returns random traces on which each mutation of a hypothesis changes the output.
func (s *Session) showing(set Hypothesis) []*cases.Trace {
	var chosen []*cases.Trace
	traces := s.nextRandom()
	for i := range set {
		with, without, count := s.engine.Program(set), s.engine.Program(set.Without(i)), 0
		for _, trace := range traces {
			if count < freshTraces/len(set) && !slices.Contains(chosen, trace) && Differ(with, without, trace) {
				chosen, count = append(chosen, trace), count+1
			}
		}
	}
	return chosen
}

// replacements returns the hypotheses, other than the known ones, that replace one edit with a decoy
// and reproduce every run.
func (s *Search) replacements(set Hypothesis, known []Hypothesis) []Hypothesis {
	right := s.Score(nil)
	sieve := s.sieveAround(&right)
	var decoys []Mutation
	for entry, e := range s.Entries {
		for way := 0; e.Unlisted && way < e.Ways; way++ {
			decoys = append(decoys, Mutation{entry, way})
		}
	}
	var found []Hypothesis
	for i, made := range set {
		if s.Entries[made.Entry].Edit {
			found = append(found, sieve.completions(set.Without(i), decoys)...)
		}
	}
	return slices.DeleteFunc(found, func(one Hypothesis) bool {
		return slices.ContainsFunc(known, func(other Hypothesis) bool { return slices.Equal(one, other) })
	})
}
