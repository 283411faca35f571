package diagnosis

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
)

// Entry is one kind of mutation.
type Entry struct {
	ID    string
	Topic string
	Stage string // id of the stage that teaches the rule
	// Ways is the number of its variants, at least 1.
	Ways int
	// Altered is the number of extra variants with other constants. They are never named, and must be
	// ruled out before the mistake is named.
	Altered int
	// Unwritten is the stage that a program with this mutation has not begun; "" for none.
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
	// Often is its prior: how often it was seen, relative to the others.
	Often int
	// Parts are the ids of the entries that together equal this one.
	Parts []string
}

// Blank reports whether the entry represents an entirely unimplemented stage.
func (e *Entry) Blank() bool { return e.Nameless && !e.Unlisted && !e.Spelling }

// Made is a mutation: an entry, by its index, in one of its variants.
type Made struct{ Entry, Way int }

func (m Made) compare(other Made) int { return cmp.Or(m.Entry-other.Entry, m.Way-other.Way) }

// Set is a hypothesis: a list of mutations sorted by entry. The empty Set is a correct program.
type Set []Made

// Track is the diagnosis's view of an exercise.
type Track struct {
	Entries []Entry
	// Compatible reports whether one program can have both entries, given by index.
	Compatible func(a, b int) bool
	// Program returns a simulator for a hypothesis.
	Program func(set Set) Program
	// Reuse turns a program into that of another hypothesis, which saves allocations. It may be nil.
	Reuse func(program Program, set Set)
}

// With returns a copy of s with made added.
func (s Set) With(made Made) Set {
	longer := append(make(Set, 0, len(s)+1), s...)
	at, _ := slices.BinarySearchFunc(s, made, Made.compare)
	return slices.Insert(longer, at, made)
}

// Without returns a copy of s without mutation i.
func (s Set) Without(i int) Set { return slices.Delete(slices.Clone(s), i, i+1) }

// thinned returns every subset of s that omits the given number of mutations.
func (s Set) thinned(members int) []Set {
	if members == 0 {
		return []Set{s}
	}
	var all []Set
	for i := range s {
		for _, behind := range s[i+1:].thinned(members - 1) {
			all = append(all, slices.Concat(s[:i], behind))
		}
	}
	return all
}

// Has reports whether s contains any variant of an entry.
func (s Set) Has(entry int) bool {
	return slices.ContainsFunc(s, func(m Made) bool { return m.Entry == entry })
}

// Beyond returns the first mutation of s that other lacks. There must be one.
func (s Set) Beyond(other Set) Made {
	return s[slices.IndexFunc(s, func(m Made) bool { return !slices.Contains(other, m) })]
}

// within reports whether s is a subset of other.
func (s Set) within(other Set) bool {
	return !slices.ContainsFunc(s, func(m Made) bool { return !slices.Contains(other, m) })
}

// SameEntries reports whether two hypotheses are equal apart from their variants.
func (s Set) SameEntries(other Set) bool {
	return slices.EqualFunc(s, other, func(a, b Made) bool { return a.Entry == b.Entry })
}

// Key returns a string that identifies s, for use as a map key.
func (s Set) Key() string {
	var key strings.Builder
	for _, made := range s {
		key.WriteString(strconv.Itoa(made.Entry) + "." + strconv.Itoa(made.Way) + " ")
	}
	return key.String()
}

// identity is a cheaper Key, for hypotheses of the sizes that a search visits.
type identity [MostMistakes + 2]struct{ entry, way uint16 }

func (s Set) identity() identity {
	var id identity
	for i, made := range s {
		id[i].entry, id[i].way = uint16(made.Entry+1), uint16(made.Way)
	}
	return id
}

// Allows reports whether an entry can be added to s.
func (t *Track) Allows(s Set, entry int) bool {
	return !slices.ContainsFunc(s, func(m Made) bool { return m.Entry == entry || !t.Compatible(m.Entry, entry) })
}

// HasUnlisted reports whether a hypothesis has a decoy.
func (t *Track) HasUnlisted(set Set) bool {
	return slices.ContainsFunc(set, func(m Made) bool { return t.Entries[m.Entry].Unlisted })
}

// Faults returns s without its equivalent rewrites.
func (t *Track) Faults(s Set) Set {
	return slices.DeleteFunc(slices.Clone(s), func(m Made) bool { return t.Entries[m.Entry].Spelling })
}

// Listed returns s without its decoys.
func (t *Track) Listed(s Set) Set {
	return slices.DeleteFunc(slices.Clone(s), func(m Made) bool { return t.Entries[m.Entry].Unlisted })
}

// Often returns the prior of a hypothesis.
func (t *Track) Often(s Set) int {
	often := 0
	for _, made := range s {
		often += t.Entries[made.Entry].Often
	}
	return often
}

// otherVariants counts the mistakes that are not in their first variant. Other variants often contain
// a second mistake, which may be the only one that shows.
func (t *Track) otherVariants(s Set) int {
	return len(slices.DeleteFunc(t.Named(s), func(m Made) bool { return m.Way == 0 }))
}

// Begun reports whether s has no blank stage.
func (t *Track) Begun(s Set) bool {
	return !slices.ContainsFunc(s, func(m Made) bool { return t.Entries[m.Entry].Blank() })
}

// Named returns the mutations of s that are named mistakes.
func (t *Track) Named(s Set) Set {
	return slices.DeleteFunc(slices.Clone(s), func(m Made) bool { return t.Entries[m.Entry].Nameless })
}

// Written counts the mistakes in written code; a hypothesis with fewer is preferred. A missing rule
// counts if another mistake shows that its stage is begun.
func (t *Track) Written(s Set) int {
	written := 0
	for _, made := range t.Faults(s) {
		stage := t.Entries[made.Entry].Unwritten
		writtenIn := func(m Made) bool { return t.Entries[m.Entry].Unwritten == "" && t.Entries[m.Entry].Stage == stage }
		if stage == "" || slices.ContainsFunc(s, writtenIn) {
			written++
		}
	}
	return written
}

// IDs returns the ids of a set's entries.
func (t *Track) IDs(s Set) []string {
	ids := make([]string, len(s))
	for i, made := range s {
		ids[i] = t.Entries[made.Entry].ID
	}
	return ids
}

// Lines returns the output of a hypothesis for a trace.
func (t *Track) Lines(s Set, trace *cases.Trace) []string {
	program := t.Program(s)
	program.Begin(trace)
	var lines []string
	for line := program.Next(); line != nil; line = program.Next() {
		lines = append(lines, string(AppendText(nil, trace, line)))
	}
	return lines
}

// unbegun is 1 for a hypothesis with a blank stage, which is less likely, and else 0.
func (t *Track) unbegun(s Set) int {
	if t.Begun(s) {
		return 0
	}
	return 1
}
