package mistakesearch

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Entry is one kind of mutation, that is, one way to change the reference's rules. It is a mistake from the
// catalogue, an unwritten stage (one that is not implemented at all), a decoy or an equivalent rewrite.
type Entry struct {
	ID    string
	Topic string
	Stage string // id of the stage that teaches the rule
	// Variants is the number of variants of the entry, which are slightly different forms of the same change. It
	// is at least 1.
	Variants int
	// Altered is the number of extra variants that differ from the mistake only in a constant. They are
	// never reported. Experiments must rule them out before the mistake itself is named.
	Altered int
	// Unwritten is set if the entry leaves out a rule or a whole stage. It is the id of that stage.
	Unwritten string
	// Nameless marks an entry that is never named: an unwritten stage, a decoy or an equivalent rewrite.
	Nameless bool
	// IsDecoy marks a decoy: a wrong rule that no student is known to write.
	IsDecoy bool
	// Edit marks a decoy that has a description, which a report can print.
	Edit bool
	// IsRewrite marks an equivalent rewrite: a correct rule that changes the output only in combination
	// with a mistake.
	IsRewrite bool
	// Prior is how often the mistake has been seen, relative to the other entries.
	Prior int
	// Parts is set for a compound mistake. It lists the ids of the entries that together have the same
	// effect.
	Parts []string
}

func (e *Entry) isMissingRule() bool { return e.Unwritten != "" }

// IsUnwrittenStage reports whether the entry represents an entirely unimplemented stage.
func (e *Entry) IsUnwrittenStage() bool { return e.Nameless && !e.IsDecoy && !e.IsRewrite }

// Mutation is one change to the rules. Entry is an index into [Track.Entries], and Variant is the number of
// the entry's variant.
type Mutation = reference.Mutation

func compareMutations(a, b Mutation) int { return cmp.Or(a.Entry-b.Entry, a.Variant-b.Variant) }

// Hypothesis is a list of mutations, sorted by entry. The empty Hypothesis is a correct program.
type Hypothesis []Mutation

// Track is the diagnosis's view of an exercise.
type Track struct {
	Entries []Entry
	// Compatible reports whether one program can have both entries, given by index.
	Compatible func(a, b int) bool
	// Program returns a simulator for a hypothesis.
	Program func(h Hypothesis) Program
	// Reuse changes an existing simulator so that it simulates h, which allocates less than calling
	// Program. It may be nil.
	Reuse func(program Program, h Hypothesis)
}

// With returns a copy of h with a mutation added.
func (h Hypothesis) With(mutation Mutation) Hypothesis {
	longer := append(make(Hypothesis, 0, len(h)+1), h...)
	at, _ := slices.BinarySearchFunc(h, mutation, compareMutations)
	return slices.Insert(longer, at, mutation)
}

// Without returns a copy of h without mutation i.
func (h Hypothesis) Without(i int) Hypothesis { return slices.Delete(slices.Clone(h), i, i+1) }

// subsetsWithout returns every subset of h that omits the given number of mutations.
func (h Hypothesis) subsetsWithout(count int) []Hypothesis {
	if count == 0 {
		return []Hypothesis{h}
	}
	var all []Hypothesis
	for i := range h {
		for _, tail := range h[i+1:].subsetsWithout(count - 1) {
			all = append(all, slices.Concat(h[:i], tail))
		}
	}
	return all
}

// Has reports whether h contains any variant of an entry.
func (h Hypothesis) Has(entry int) bool {
	return slices.ContainsFunc(h, func(m Mutation) bool { return m.Entry == entry })
}

// FirstNotIn returns the first mutation of h that is not in other. There must be such a mutation.
func (h Hypothesis) FirstNotIn(other Hypothesis) Mutation {
	return h[slices.IndexFunc(h, func(m Mutation) bool { return !slices.Contains(other, m) })]
}

// isSubsetOf reports whether h is a subset of other.
func (h Hypothesis) isSubsetOf(other Hypothesis) bool {
	return !slices.ContainsFunc(h, func(m Mutation) bool { return !slices.Contains(other, m) })
}

// SameEntries reports whether two hypotheses are equal apart from their variants.
func (h Hypothesis) SameEntries(other Hypothesis) bool {
	return slices.EqualFunc(h, other, func(a, b Mutation) bool { return a.Entry == b.Entry })
}

// Key returns a string that identifies h, for use as a map key.
func (h Hypothesis) Key() string {
	var key strings.Builder
	for _, mutation := range h {
		key.WriteString(strconv.Itoa(mutation.Entry) + "." + strconv.Itoa(mutation.Variant) + " ")
	}
	return key.String()
}

// An identity identifies a hypothesis as [Hypothesis.Key] does, but without allocating. Besides MaxMistakes
// mistakes, it has room for a decoy and for the one mutation that is being tried.
type identity [MaxMistakes + 2]struct{ entry, variant uint16 }

func (h Hypothesis) identity() identity {
	var id identity // stores each entry's index plus 1, so that 0 marks an unused element
	for i, mutation := range h {
		id[i].entry, id[i].variant = uint16(mutation.Entry+1), uint16(mutation.Variant)
	}
	return id
}

// Allows reports whether an entry can be added to h.
func (t *Track) Allows(h Hypothesis, entry int) bool {
	return !slices.ContainsFunc(h, func(m Mutation) bool { return m.Entry == entry || !t.Compatible(m.Entry, entry) })
}

// Mutations returns every variant of the entries for which wanted reports true.
func (t *Track) Mutations(wanted func(Entry) bool) (all []Mutation) {
	for entry, e := range t.Entries {
		if !wanted(e) {
			continue
		}
		for variant := range e.Variants {
			all = append(all, Mutation{Entry: entry, Variant: variant})
		}
	}
	return all
}

// HasDecoy reports whether a hypothesis has a decoy.
func (t *Track) HasDecoy(h Hypothesis) bool {
	return slices.ContainsFunc(h, func(m Mutation) bool { return t.Entries[m.Entry].IsDecoy })
}

// Faults returns h without its equivalent rewrites.
func (t *Track) Faults(h Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(h), func(m Mutation) bool { return t.Entries[m.Entry].IsRewrite })
}

// WithoutDecoys returns h without its decoys.
func (t *Track) WithoutDecoys(h Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(h), func(m Mutation) bool { return t.Entries[m.Entry].IsDecoy })
}

// Prior returns the prior of a hypothesis, which is the sum of [Entry.Prior] over its mutations.
func (t *Track) Prior(h Hypothesis) int {
	prior := 0
	for _, mutation := range h {
		prior += t.Entries[mutation.Entry].Prior
	}
	return prior
}

// countLaterVariants counts the mistakes in h that are not in their first variant. A hypothesis with fewer is
// preferred. A later variant of mistake A often behaves like A and another mistake B together, so it may fit
// a program that makes only B.
func (t *Track) countLaterVariants(h Hypothesis) int {
	return len(slices.DeleteFunc(t.Named(h), func(m Mutation) bool { return m.Variant == 0 }))
}

// AllStagesBegun reports whether h has no unwritten stage.
func (t *Track) AllStagesBegun(h Hypothesis) bool {
	return !slices.ContainsFunc(h, func(m Mutation) bool { return t.Entries[m.Entry].IsUnwrittenStage() })
}

// Named returns the mutations of h that are named mistakes.
func (t *Track) Named(h Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(h), func(m Mutation) bool { return t.Entries[m.Entry].Nameless })
}

// CountWrittenFaults counts the faults of h that lie in code that the student has written, as opposed to stages that
// are not begun. A hypothesis with fewer is preferred. A missing rule is counted only if another mistake in
// the same stage shows that the student has begun that stage.
func (t *Track) CountWrittenFaults(h Hypothesis) int {
	written := 0
	for _, mutation := range t.Faults(h) {
		stage := t.Entries[mutation.Entry].Unwritten // the stage of a missing rule, or ""
		writtenIn := func(m Mutation) bool { return !t.Entries[m.Entry].isMissingRule() && t.Entries[m.Entry].Stage == stage }
		if stage == "" || slices.ContainsFunc(h, writtenIn) {
			written++
		}
	}
	return written
}

// IDs returns the ids of a hypothesis's entries.
func (t *Track) IDs(h Hypothesis) []string {
	ids := make([]string, len(h))
	for i, mutation := range h {
		ids[i] = t.Entries[mutation.Entry].ID
	}
	return ids
}

// Lines returns the output of a hypothesis for a trace.
func (t *Track) Lines(h Hypothesis, trace *cases.Trace) []string {
	program := t.Program(h)
	program.Begin(trace)
	var lines []string
	for line := program.Next(); line != nil; line = program.Next() {
		lines = append(lines, string(AppendText(nil, trace, line)))
	}
	return lines
}

// unwrittenStageRank returns 1 if h has an unwritten stage, and 0 otherwise. It serves to rank such hypotheses as less
// likely.
func (t *Track) unwrittenStageRank(h Hypothesis) int {
	if t.AllStagesBegun(h) {
		return 0
	}
	return 1
}
