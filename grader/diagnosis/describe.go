package diagnosis

import (
	"cmp"
	"slices"

	"isrgrade/reference"
)

// describe builds an Account from hypotheses that no experiment could tell apart.
func (s *Session) describe(hypotheses []Hypothesis) *Account {
	best := slices.MinFunc(hypotheses, func(a, b Hypothesis) int {
		return cmp.Or(s.doubtfulNames(a, hypotheses)-s.doubtfulNames(b, hypotheses), s.engine.editCount(a)-s.engine.editCount(b),
			len(a)-len(b), s.engine.editPrior(b)-s.engine.editPrior(a))
	})
	account := &Account{Set: best}
	for i, mutation := range best {
		if s.engine.Entries[mutation.Entry].Edit && !s.sameOutput(Hypothesis{mutation}, nil) {
			account.Changes = append(account.Changes, s.equivalents(best, i, hypotheses))
			account.Edits = append(account.Edits, mutation)
		}
	}
	return account
}

// Restate returns an account in place of a certain verdict whose only fault is one blank stage. Such a
// program has most likely lost that stage's effect to a slip, so an edit that describes the effect says more
// than "not begun". Restate returns nil if there is no such edit. It runs no experiments.
func (s *Session) Restate(verdict Verdict) *Account {
	faults := s.engine.Faults(verdict.Named)
	if !verdict.Certain || len(faults) != 1 || !s.engine.Entries[faults[0].Entry].Blank() {
		return nil
	}
	correct := s.search.Score(nil)
	hypotheses := s.search.sieveAround(&correct).completions(nil, s.engine.accountMutations(false))
	if !slices.ContainsFunc(hypotheses, func(h Hypothesis) bool { return s.engine.edit(h[0]).Effect }) {
		return nil
	}
	account := s.describe(hypotheses)
	account.NotBegun = s.engine.Entries[faults[0].Entry].Unwritten
	return account
}

func (e *Engine) edit(mutation Mutation) reference.Edit {
	return e.exercise.Metadata(mutation.Entry).Describe(mutation.Way)
}

// editPrior returns how plausible the edits of a hypothesis are, as the sum of their priors. An edit is a
// small change to the correct rules that has a description but no name.
func (e *Engine) editPrior(h Hypothesis) int {
	sum := 0
	for _, mutation := range h {
		if e.Entries[mutation.Entry].Edit {
			sum += e.edit(mutation).Prior
		}
	}
	return sum
}

// doubtfulNames counts the mistakes of a hypothesis that some other hypothesis lacks. An edit with the
// same output as a mistake counts as that mistake.
func (s *Session) doubtfulNames(h Hypothesis, all []Hypothesis) int {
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
	return !slices.ContainsFunc(s.search.Runs, func(run Run) bool { return Differ(first, second, run.Trace) })
}

// equivalents describes edit i of a hypothesis and the edits that can replace it.
func (s *Session) equivalents(h Hypothesis, i int, all []Hypothesis) []reference.Edit {
	rest := h.Without(i)
	var edits []reference.Edit
	for _, other := range all {
		if len(other) != len(h) || !rest.isSubsetOf(other) {
			continue
		}
		// If the budget of runs ran out, the experiments may have left hypotheses whose output differs from
		// that of h. Compare them on random traces, and keep only the edits that give the same output.
		mutation := other.Beyond(rest)
		answers := s.engine.Answers(&s.engine.outputs, []Hypothesis{h, other}, s.engine.Random(0))
		if s.engine.Entries[mutation.Entry].Edit && answers.Refuting(h, []Hypothesis{other}) == nil {
			edits = append(edits, s.engine.edit(mutation))
		}
	}
	slices.SortStableFunc(edits, func(a, b reference.Edit) int {
		return cmp.Or(int(reference.Bit(b.Effect)-reference.Bit(a.Effect)), b.Prior-a.Prior, len(a.Does)-len(b.Does))
	})
	return slices.CompactFunc(edits, func(a, b reference.Edit) bool { return a.Does == b.Does })
}
