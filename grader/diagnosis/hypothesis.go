package diagnosis

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
)

// Entry is one kind of mutation, that is, one way to change the reference's rules. It is a mistake from the
// catalogue, a stage that is not implemented at all (a blank stage), a decoy or an equivalent rewrite. The
// fields Unlisted and Spelling define the last two.
type Entry struct {
	ID    string
	Topic string
	Stage string // id of the stage that teaches the rule
	// Ways is the number of variants of the entry, which are slightly different forms of the same change. It
	// is at least 1.
	Ways int
	// Altered is the number of extra variants that differ from the mistake only in a constant. They are
	// never reported. Experiments must rule them out before the mistake itself is named.
	Altered int
	// Unwritten is the stage that a program with this mutation has not begun, or "" if there is none.
	Unwritten string
	// Nameless marks an entry that is never named: a blank stage, a decoy or an equivalent rewrite.
	Nameless bool
	// Unlisted marks a decoy: a wrong rule that no student is known to write.
	Unlisted bool
	// Edit marks a decoy that has a description.
	Edit bool
	// Spelling marks an equivalent rewrite: a correct rule that changes the output only in combination
	// with a mistake.
	Spelling bool
	// Often is the entry's prior: how often the mistake has been seen, relative to the other entries.
	Often int
	// Parts is set for a compound mistake. It lists the ids of the entries that together have the same
	// effect.
	Parts []string
}

// Blank reports whether the entry represents an entirely unimplemented stage.
func (e *Entry) Blank() bool { return e.Nameless && !e.Unlisted && !e.Spelling }

// Mutation is a mutation: an entry, by its index, in one of its variants.
type Mutation struct{ Entry, Way int }

func (m Mutation) compare(other Mutation) int { return cmp.Or(m.Entry-other.Entry, m.Way-other.Way) }

// Hypothesis is a hypothesis: a list of mutations sorted by entry. The empty Set is a correct program.
type Hypothesis []Mutation

// Track is the diagnosis's view of an exercise.
type Track struct {
	Entries []Entry
	// Compatible reports whether one program can have both entries, given by index.
	Compatible func(a, b int) bool
	// Program returns a simulator for a hypothesis.
	Program func(set Hypothesis) Program
	// Reuse changes an existing simulator so that it simulates set, which allocates less than calling
	// Program. It may be nil.
	Reuse func(program Program, set Hypothesis)
}

// With returns a copy of s with made added.
func (s Hypothesis) With(made Mutation) Hypothesis {
	longer := append(make(Hypothesis, 0, len(s)+1), s...)
	at, _ := slices.BinarySearchFunc(s, made, Mutation.compare)
	return slices.Insert(longer, at, made)
}

// Without returns a copy of s without mutation i.
func (s Hypothesis) Without(i int) Hypothesis { return slices.Delete(slices.Clone(s), i, i+1) }

// thinned returns every subset of s that omits the given number of mutations.
func (s Hypothesis) thinned(members int) []Hypothesis {
	if members == 0 {
		return []Hypothesis{s}
	}
	var all []Hypothesis
	for i := range s {
		for _, behind := range s[i+1:].thinned(members - 1) {
			all = append(all, slices.Concat(s[:i], behind))
		}
	}
	return all
}

// Has reports whether s contains any variant of an entry.
func (s Hypothesis) Has(entry int) bool {
	return slices.ContainsFunc(s, func(m Mutation) bool { return m.Entry == entry })
}

// Beyond returns the first mutation of s that is not in the given set. There must be such a mutation.
func (s Hypothesis) Beyond(other Hypothesis) Mutation {
	return s[slices.IndexFunc(s, func(m Mutation) bool { return !slices.Contains(other, m) })]
}

// within reports whether s is a subset of the given set.
func (s Hypothesis) within(other Hypothesis) bool {
	return !slices.ContainsFunc(s, func(m Mutation) bool { return !slices.Contains(other, m) })
}

// SameEntries reports whether two hypotheses are equal apart from their variants.
func (s Hypothesis) SameEntries(other Hypothesis) bool {
	return slices.EqualFunc(s, other, func(a, b Mutation) bool { return a.Entry == b.Entry })
}

// Key returns a string that identifies s, for use as a map key.
func (s Hypothesis) Key() string {
	var key strings.Builder
	for _, made := range s {
		key.WriteString(strconv.Itoa(made.Entry) + "." + strconv.Itoa(made.Way) + " ")
	}
	return key.String()
}

// An identity identifies a hypothesis as [Hypothesis.Key] does, but without allocating. It is large enough for
// every hypothesis that a search visits.
type identity [MaxMistakes + 2]struct{ entry, way uint16 }

func (s Hypothesis) identity() identity {
	var id identity
	for i, made := range s {
		id[i].entry, id[i].way = uint16(made.Entry+1), uint16(made.Way)
	}
	return id
}

// Allows reports whether an entry can be added to s.
func (t *Track) Allows(s Hypothesis, entry int) bool {
	return !slices.ContainsFunc(s, func(m Mutation) bool { return m.Entry == entry || !t.Compatible(m.Entry, entry) })
}

// HasDecoy reports whether a hypothesis has a decoy.
func (t *Track) HasDecoy(set Hypothesis) bool {
	return slices.ContainsFunc(set, func(m Mutation) bool { return t.Entries[m.Entry].Unlisted })
}

// Faults returns s without its equivalent rewrites.
func (t *Track) Faults(s Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(s), func(m Mutation) bool { return t.Entries[m.Entry].Spelling })
}

// WithoutDecoys returns s without its decoys.
func (t *Track) WithoutDecoys(s Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(s), func(m Mutation) bool { return t.Entries[m.Entry].Unlisted })
}

// Prior returns the prior of a hypothesis, which is the sum of [Entry.Often] over its mutations.
func (t *Track) Prior(s Hypothesis) int {
	often := 0
	for _, made := range s {
		often += t.Entries[made.Entry].Often
	}
	return often
}

// otherVariants counts the mistakes in s that are not in their first variant. A hypothesis with fewer is
// preferred, because the later variants often include a second mistake, and the program may make only that
// second one.
func (t *Track) otherVariants(s Hypothesis) int {
	return len(slices.DeleteFunc(t.Named(s), func(m Mutation) bool { return m.Way == 0 }))
}

// Begun reports whether s has no blank stage.
func (t *Track) Begun(s Hypothesis) bool {
	return !slices.ContainsFunc(s, func(m Mutation) bool { return t.Entries[m.Entry].Blank() })
}

// Named returns the mutations of s that are named mistakes.
func (t *Track) Named(s Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(s), func(m Mutation) bool { return t.Entries[m.Entry].Nameless })
}

// Written counts the faults of s that lie in code that the student has written, as opposed to stages that
// are not begun. A hypothesis with fewer is preferred. A missing rule is counted only if another mistake in
// the same stage shows that the student has begun that stage.
func (t *Track) Written(s Hypothesis) int {
	written := 0
	for _, made := range t.Faults(s) {
		stage := t.Entries[made.Entry].Unwritten
		writtenIn := func(m Mutation) bool { return t.Entries[m.Entry].Unwritten == "" && t.Entries[m.Entry].Stage == stage }
		if stage == "" || slices.ContainsFunc(s, writtenIn) {
			written++
		}
	}
	return written
}

// IDs returns the ids of a set's entries.
func (t *Track) IDs(s Hypothesis) []string {
	ids := make([]string, len(s))
	for i, made := range s {
		ids[i] = t.Entries[made.Entry].ID
	}
	return ids
}

// Lines returns the output of a hypothesis for a trace.
func (t *Track) Lines(s Hypothesis, trace *cases.Trace) []string {
	program := t.Program(s)
	program.Begin(trace)
	var lines []string
	for line := program.Next(); line != nil; line = program.Next() {
		lines = append(lines, string(AppendText(nil, trace, line)))
	}
	return lines
}

// unbegun returns 1 if s has a blank stage, and 0 otherwise. It serves to rank such hypotheses as less
// likely.
func (t *Track) unbegun(s Hypothesis) int {
	if t.Begun(s) {
		return 0
	}
	return 1
}
