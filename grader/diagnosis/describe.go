package diagnosis

import (
	"cmp"
	"slices"

	"isrgrade/reference"
)

// describe builds an Account from hypotheses that no experiment could tell apart.
func (s *Session) describe(sets []Hypothesis) *Account {
	best := slices.MinFunc(sets, func(a, b Hypothesis) int {
		return cmp.Or(s.doubtfulNames(a, sets)-s.doubtfulNames(b, sets), s.engine.editCount(a)-s.engine.editCount(b),
			len(a)-len(b), s.engine.prior(b)-s.engine.prior(a))
	})
	account := &Account{Set: best}
	for i, made := range best {
		if s.engine.Entries[made.Entry].Edit && !s.printSame(Hypothesis{made}, nil) {
			account.Changes = append(account.Changes, s.equivalents(best, i, sets))
			account.Edits = append(account.Edits, made)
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
	right := s.search.Score(nil)
	sets := s.search.sieveAround(&right).completions(nil, s.engine.mutations(false))
	if !slices.ContainsFunc(sets, func(set Hypothesis) bool { return s.engine.edit(set[0]).Effect }) {
		return nil
	}
	account := s.describe(sets)
	account.NotBegun = s.engine.Entries[faults[0].Entry].Unwritten
	return account
}

func (e *Engine) edit(made Mutation) reference.Edit {
	return e.exercise.Metadata(made.Entry).Describe(made.Way)
}

// prior returns how plausible the edits of a hypothesis are, as the sum of their priors. An edit is a small
// change to the correct rules that has a description but no name.
func (e *Engine) prior(set Hypothesis) int {
	sum := 0
	for _, made := range set {
		if e.Entries[made.Entry].Edit {
			sum += e.edit(made).Prior
		}
	}
	return sum
}

// doubtfulNames counts the mistakes of a hypothesis that some other hypothesis lacks. An edit with the
// same output as a mistake counts as that mistake.
func (s *Session) doubtfulNames(set Hypothesis, all []Hypothesis) int {
	doubtful := 0
	for _, name := range s.engine.Named(set) {
		isIt := func(m Mutation) bool { return m.Entry == name.Entry || s.printSame(Hypothesis{m}, Hypothesis{name}) }
		if slices.ContainsFunc(all, func(other Hypothesis) bool { return !slices.ContainsFunc(other, isIt) }) {
			doubtful++
		}
	}
	return doubtful
}

// printSame reports whether two hypotheses have the same output on the traces of all runs so far.
func (s *Session) printSame(a, b Hypothesis) bool {
	first, second := s.engine.Program(a), s.engine.Program(b)
	return !slices.ContainsFunc(s.search.Runs, func(run Run) bool { return Differ(first, second, run.Trace) })
}

// equivalents describes edit i of a hypothesis and the edits that can replace it.
func (s *Session) equivalents(set Hypothesis, i int, all []Hypothesis) []reference.Edit {
	rest := set.Without(i)
	var edits []reference.Edit
	for _, other := range all {
		if len(other) != len(set) || !rest.within(other) {
			continue
		}
		// If the budget of runs ran out, the experiments may have left hypotheses whose output differs from
		// that of set. Compare them on random traces, and keep only the edits that give the same output.
		made := other.Beyond(rest)
		answers := s.engine.Answers(&s.engine.answers, []Hypothesis{set, other}, s.engine.Random(0))
		if s.engine.Entries[made.Entry].Edit && answers.Refuting(set, []Hypothesis{other}) == nil {
			edits = append(edits, s.engine.edit(made))
		}
	}
	slices.SortStableFunc(edits, func(a, b reference.Edit) int {
		return cmp.Or(int(reference.Bit(b.Effect)-reference.Bit(a.Effect)), b.Prior-a.Prior, len(a.Does)-len(b.Does))
	})
	return slices.CompactFunc(edits, func(a, b reference.Edit) bool { return a.Does == b.Does })
}
