package mistakesearch

import (
	"cmp"
	"slices"

	"isrgrade/reference"
)

// An edit is a small change to the correct rules that has a description but no name. An [Account] tells the
// student what a program does in terms of such edits. This file chooses their descriptions.

// describe builds an Account from hypotheses that no experiment could tell apart. The account holds the best of
// them (Hypothesis), its edits that change the output (Edits), and the possible descriptions of each edit (Changes).
func (s *Session) describe(hypotheses []Hypothesis) *Account {
	best := slices.MinFunc(hypotheses, func(a, b Hypothesis) int {
		return cmp.Or(s.countDoubtfulMistakes(a, hypotheses)-s.countDoubtfulMistakes(b, hypotheses), s.engine.editCount(a)-s.engine.editCount(b),
			len(a)-len(b), s.engine.editPrior(b)-s.engine.editPrior(a))
	})
	account := &Account{Hypothesis: best}
	for i, mutation := range best {
		if s.engine.Entries[mutation.Entry].Edit && !s.sameOutput(Hypothesis{mutation}, nil) {
			account.Changes = append(account.Changes, s.equivalents(best, i, hypotheses))
			account.Edits = append(account.Edits, mutation)
		}
	}
	return account
}

// Restate returns an account in place of a certain verdict whose only fault is one unimplemented stage. If all
// other stages work, the student has probably written this one too, and a small bug disables it. An edit such
// as "it never removed a follower" then helps more than "not begun". Restate returns nil if no edit describes
// the program in this way. It runs no experiments.
func (s *Session) Restate(verdict Verdict) *Account {
	faults := s.engine.Faults(verdict.Named)
	if !verdict.Certain || len(faults) != 1 || !s.engine.Entries[faults[0].Entry].IsUnwrittenStage() {
		return nil
	}
	// Find the edits that reproduce every run on their own. At least one of them must be described by its effect on the
	// program's behavior, and not as a change to the code.
	hypotheses := s.search.newSieve().completions(nil, s.engine.accountMutations(editsOnly))
	describesEffect := func(h Hypothesis) bool { return s.engine.edit(h[0]).Effect }
	if !slices.ContainsFunc(hypotheses, describesEffect) {
		return nil
	}
	account := s.describe(hypotheses)
	account.NotBegun = s.engine.Entries[faults[0].Entry].Unwritten // the id of the stage
	return account
}

func (e *Engine) edit(mutation Mutation) reference.Edit {
	return e.exercise.Metadata(mutation.Entry).Describe(mutation.Variant)
}

// editPrior returns how plausible the edits of a hypothesis are, as the sum of their priors.
func (e *Engine) editPrior(h Hypothesis) int {
	sum := 0
	for _, mutation := range h {
		if e.Entries[mutation.Entry].Edit {
			sum += e.edit(mutation).Prior
		}
	}
	return sum
}

// countDoubtfulMistakes counts the mistakes of h that are missing from at least one hypothesis in all. The hypotheses fit the
// runs equally well, so the program may not make such a mistake. A mistake is not missing from a hypothesis that has another
// mutation with the same output, such as an edit.
func (s *Session) countDoubtfulMistakes(h Hypothesis, all []Hypothesis) int {
	doubtful := 0
	for _, name := range s.engine.Named(h) {
		matches := func(m Mutation) bool { return m.Entry == name.Entry || s.sameOutput(Hypothesis{m}, Hypothesis{name}) }
		if slices.ContainsFunc(all, func(other Hypothesis) bool { return !slices.ContainsFunc(other, matches) }) {
			doubtful++
		}
	}
	return doubtful
}

// sameOutput reports whether two hypotheses have the same output on the traces of all runs so far.
func (s *Session) sameOutput(a, b Hypothesis) bool {
	first, second := s.engine.Program(a), s.engine.Program(b)
	return !slices.ContainsFunc(s.search.Runs, func(run Observation) bool { return Differ(first, second, run.Trace) })
}

// equivalents returns the ways in which a report can describe the edit h[i]. Different edits of a rule can give the same
// output, so the result also has each edit that takes the place of h[i] in another of the hypotheses in all. The best
// description comes first: one that says what the program does and not how it is written, then the likelier, then the shorter.
func (s *Session) equivalents(h Hypothesis, i int, all []Hypothesis) []reference.Edit {
	rest := h.Without(i)
	var edits []reference.Edit
	for _, other := range all {
		if len(other) != len(h) || !rest.isSubsetOf(other) {
			continue
		}
		// If the budget of runs ran out, the experiments may have left hypotheses whose output differs from
		// that of h. Compare them on random traces, and keep only the edits that give the same output.
		mutation := other.FirstNotIn(rest)
		outputs := s.engine.simulate([]Hypothesis{h, other}, s.engine.Random(firstBatch))
		if s.engine.Entries[mutation.Entry].Edit && outputs.Refuting(h, []Hypothesis{other}) == nil {
			edits = append(edits, s.engine.edit(mutation))
		}
	}
	slices.SortStableFunc(edits, func(a, b reference.Edit) int {
		return cmp.Or(int(reference.Bit(b.Effect)-reference.Bit(a.Effect)), b.Prior-a.Prior, len(a.Does)-len(b.Does))
	})
	return slices.CompactFunc(edits, func(a, b reference.Edit) bool { return a.Does == b.Does })
}
