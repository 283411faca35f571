package mistakesearch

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
	// Hypothesis has the edits, and any mistakes and equivalent rewrites that go with them.
	Hypothesis Hypothesis
	// Changes[i] holds the descriptions of Edits[i] and of the edits that could replace it with the same
	// output. The first describes the effect best; the others are ordered by how plausible they are.
	Changes [][]reference.Edit
	// Edits holds those edits in Hypothesis that change the output even on their own.
	Edits Hypothesis
	// NotBegun is set by [Session.Restate] to the id of a stage, if a program that leaves that stage unimplemented has the
	// same output as the account.
	NotBegun string
}

// Bounds of the search for an account.
const (
	maxEdits = 2
	// When the search adds two mutations, it ranks the choices for the first one on at most rankedRuns runs.
	rankedRuns = 24
	// Only this many of the best choices for the first mutation are combined with each possible second one.
	firstMutations = 48
	accountRounds  = 4 // how often search and experiments alternate
	freshTraces    = 8 // the number of new random traces on which an account is tested
	maxAccounts    = 200
)

// Account searches for an account, after Explain and Approximate have found no mistakes that the diagnosis
// can call "certain". It returns nil if there is none, or if any run is noisy, for example because of a crash.
func (s *Session) Account(ctx context.Context) (*Account, error) {
	if !slices.ContainsFunc(s.engine.Entries, func(e Entry) bool { return e.Edit }) {
		return nil, nil
	}
	for range accountRounds {
		if slices.ContainsFunc(s.search.Runs, func(run Observation) bool { return run.Noisy }) {
			return nil, nil
		}
		hypotheses := s.search.accounts(s.engine.WithoutDecoys(s.best))
		if len(hypotheses) == 0 {
			return nil, nil
		}
		hypotheses, err := s.confirmAccounts(ctx, hypotheses)
		if err != nil {
			return nil, err
		}
		if len(hypotheses) > 0 {
			return s.describe(hypotheses), nil
		}
	}
	return nil, nil
}

// Values for the argument of accountMutations.
const editsOnly, editsAndMistakes = false, true

// accountMutations returns every variant (Entry.Variants counts them) of every edit. If withMistakes is set, it
// also returns the mistakes and the equivalent rewrites.
func (t *Track) accountMutations(withMistakes bool) []Mutation {
	return t.Mutations(func(e Entry) bool { return e.Edit || withMistakes && !e.IsDecoy && !e.IsUnwrittenStage() })
}

func (t *Track) editCount(h Hypothesis) int { return len(h) - len(t.WithoutDecoys(h)) }

// tryWith returns h with one mutation added. It reports false if the mutation is incompatible with h, or if h already has the
// maximum number of mutations or edits. Unlike other mutations, two edits are compatible even if they change the same rule.
func (t *Track) tryWith(h Hypothesis, mutation Mutation) (Hypothesis, bool) {
	isEdit := t.Entries[mutation.Entry].Edit
	clashes := func(m Mutation) bool {
		return m == mutation || !(isEdit && t.Entries[m.Entry].Edit) && (m.Entry == mutation.Entry || !t.Compatible(m.Entry, mutation.Entry))
	}
	if slices.ContainsFunc(h, clashes) || len(h) > MaxMistakes || isEdit && t.editCount(h) == maxEdits {
		return nil, false
	}
	return h.With(mutation), true
}

// accounts returns the simplest hypotheses with edits that reproduce every run. It adds one or two mutations
// to each of these starting points: the empty hypothesis, the mistakes found so far, and those mistakes with
// any one left out.
func (s *Search) accounts(found Hypothesis) []Hypothesis {
	bases := []Hypothesis{nil}
	if len(found) > 0 {
		bases = append(bases, found)
	}
	if len(found) > 1 {
		bases = append(bases, found.subsetsWithout(1)...)
	}
	sieve := s.newSieve()
	var exact []Hypothesis
	for _, base := range bases {
		exact = append(exact, sieve.completions(base, s.accountMutations(editsOnly))...)
	}
	// Also try adding two mutations, even if adding one was enough for some starting point. A hypothesis of
	// just two mutations may be simpler than one that has an edit and several mistakes.
	for _, base := range bases[:min(2, len(bases))] { // the empty hypothesis, and the mistakes found
		if !slices.ContainsFunc(exact, func(h Hypothesis) bool { return len(s.Faults(h)) < len(s.Faults(base))+2 }) {
			for _, first := range s.bestExtensions(base) {
				exact = append(exact, sieve.completions(first, s.accountMutations(s.editCount(first) > 0))...)
			}
		}
	}
	return s.simplest(exact)
}

// completions returns the hypotheses that add one mutation of the pool to base and reproduce every run.
func (s sieve) completions(base Hypothesis, pool []Mutation) []Hypothesis {
	var exact []Hypothesis
	for _, mutation := range pool {
		if h, ok := s.tryWith(base, mutation); ok && len(exact) < maxAccounts && s.isExact(h) {
			exact = append(exact, h)
		}
	}
	return exact
}

// bestExtensions returns the hypotheses with the lowest loss among those that add one mutation to base.
// Many edits produce the same output, so it keeps only one variant of an [Entry] if several variants fit the
// runs equally well.
func (s *Search) bestExtensions(base Hypothesis) []Hypothesis {
	type ranked struct {
		hypothesis Hypothesis
		loss       int
	}
	short, _ := s.runsByLength()
	runs := slices.DeleteFunc(slices.Clone(s.scatteredRuns()), func(i int) bool { return !slices.Contains(short, i) })
	var all []ranked
	seen := map[outputHash]bool{}
	for _, mutation := range s.accountMutations(editsAndMistakes) {
		h, ok := s.tryWith(base, mutation)
		if !ok {
			continue
		}
		loss, signature := 0, outputHash(0)
		for _, i := range runs[:min(len(runs), rankedRuns)] {
			fit := computeFit(s.sharedProgram(h), &s.Runs[i])
			loss, signature = loss+int(fit.loss), signature.mix(int64(fit.divergence), int64(fit.loss))
		}
		// The signature is a hash of how the hypothesis fits each run, and of several hypotheses with the same signature only
		// the first is kept. Mix in which wrong rule the mutation is, so that only variants of one wrong rule can share a
		// signature. Another wrong rule may fit equally well now, and yet be the only one that reproduces every run once a
		// second mutation is added.
		if signature = signature.mix(int64(mutation.Entry)); !seen[signature] {
			seen[signature], all = true, append(all, ranked{h, loss})
		}
	}
	slices.SortStableFunc(all, func(a, b ranked) int { return a.loss - b.loss })
	var hypotheses []Hypothesis
	for _, extension := range all[:min(len(all), firstMutations)] {
		hypotheses = append(hypotheses, extension.hypothesis)
	}
	return hypotheses
}

// simplest keeps the distinct hypotheses with the fewest faults, those with fewer edits first.
func (t *Track) simplest(hypotheses []Hypothesis) []Hypothesis {
	slices.SortFunc(hypotheses, func(a, b Hypothesis) int {
		return cmp.Or(len(t.Faults(a))-len(t.Faults(b)), t.editCount(a)-t.editCount(b), len(a)-len(b),
			slices.CompareFunc(a, b, compareMutations))
	})
	hypotheses = slices.CompactFunc(hypotheses, slices.Equal)
	if at := slices.IndexFunc(hypotheses, func(h Hypothesis) bool { return len(t.Faults(h)) > len(t.Faults(hypotheses[0])) }); at >= 0 {
		hypotheses = hypotheses[:at]
	}
	return hypotheses[:min(len(hypotheses), maxAccounts)]
}

// confirmAccounts runs experiments that could refute the accounts, as [Session.verify] does for named mistakes, and
// returns the surviving accounts. It also tests them against decoys that have no description, since such a decoy may
// fit better.
func (s *Session) confirmAccounts(ctx context.Context, hypotheses []Hypothesis) ([]Hypothesis, error) {
	long, err := s.engine.long()
	if err != nil {
		return nil, err
	}
	rare, err := s.engine.rare()
	if err != nil {
		return nil, err
	}
	if hypotheses, err = s.survivors(ctx, hypotheses, slices.Concat(long, s.exposingTraces(hypotheses[0]))...); err != nil || len(hypotheses) == 0 {
		return nil, err
	}
	all := slices.Concat(hypotheses, s.search.replacements(hypotheses[0], hypotheses))
	for _, traces := range [][]*cases.Trace{s.engine.Random(firstBatch), rare} {
		if all, err = s.distinguish(ctx, all, traces); err != nil {
			return nil, err
		}
	}
	undescribed := func(m Mutation) bool { return s.engine.Entries[m.Entry].IsDecoy && !s.engine.Entries[m.Entry].Edit }
	all = slices.DeleteFunc(all, func(h Hypothesis) bool {
		return slices.ContainsFunc(h, undescribed) || s.engine.editCount(h) == 0
	})
	return s.engine.simplest(all), nil
}

// exposingTraces returns random traces on which each mutation of a hypothesis changes the output.
func (s *Session) exposingTraces(h Hypothesis) []*cases.Trace {
	var chosen []*cases.Trace
	traces := s.nextRandomBatch()
	for i := range h {
		with, without, count := s.engine.Program(h), s.engine.Program(h.Without(i)), 0
		for _, trace := range traces {
			if count < freshTraces/len(h) && !slices.Contains(chosen, trace) && Differ(with, without, trace) {
				chosen, count = append(chosen, trace), count+1
			}
		}
	}
	return chosen
}

// replacements returns the hypotheses, other than the known ones, that replace one edit with a decoy
// and reproduce every run.
func (s *Search) replacements(h Hypothesis, known []Hypothesis) []Hypothesis {
	sieve := s.newSieve()
	decoys := s.Mutations(func(e Entry) bool { return e.IsDecoy })
	var found []Hypothesis
	for i, mutation := range h {
		if s.Entries[mutation.Entry].Edit {
			found = append(found, sieve.completions(h.Without(i), decoys)...)
		}
	}
	return slices.DeleteFunc(found, func(replacement Hypothesis) bool {
		return slices.ContainsFunc(known, func(other Hypothesis) bool { return slices.Equal(replacement, other) })
	})
}
