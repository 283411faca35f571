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
	// Altered is the number of further variants with other constants. They are never named, and
	// must be ruled out before the mistake is.
	Altered int
	// Unwritten is the stage that a program with this mutation has not begun; "" for none.
	Unwritten string
	// Nameless says that it is never named: it is a blank stage, a decoy or an equivalent rewrite.
	Nameless bool
	// Unlisted marks a decoy: a wrong rule that nobody is known to write.
	Unlisted bool
	// Edit marks a decoy that can be put into words.
	Edit bool
	// Spelling marks an equivalent rewrite: a right rule that shows only beside a mistake.
	Spelling bool
	// Often is its prior: how often it was seen, relative to the others.
	Often int
	// Parts are the ids of the entries that together equal this one.
	Parts []string
}

// Blank says that it stands for a stage of which nothing is written.
func (e *Entry) Blank() bool { return e.Nameless && !e.Unlisted && !e.Spelling }

// Made is a mutation: an entry, by its index, in one of its variants.
type Made struct{ Entry, Way int }

func (m Made) compare(other Made) int { return cmp.Or(m.Entry-other.Entry, m.Way-other.Way) }

// Set is a hypothesis: mutations in the order of their entries. The empty one is a right program.
type Set []Made

// Track is what a diagnosis knows of an exercise.
type Track struct {
	Entries []Entry
	// Compatible says whether a program can make both, entries by their index.
	Compatible func(a, b int) bool
	// Program gives the program that makes the mistakes of a set.
	Program func(set Set) Program
	// Reuse turns a program into that of another hypothesis, which saves allocations. It may be nil.
	Reuse func(program Program, set Set)
}

// With gives s and one more.
func (s Set) With(made Made) Set {
	longer := append(make(Set, 0, len(s)+1), s...)
	at, _ := slices.BinarySearchFunc(s, made, Made.compare)
	return slices.Insert(longer, at, made)
}

// Without gives s without its member i.
func (s Set) Without(i int) Set { return slices.Delete(slices.Clone(s), i, i+1) }

// thinned gives s without so many of its mutations, in every combination.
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

// Has says whether an entry is in s, in any way.
func (s Set) Has(entry int) bool {
	return slices.ContainsFunc(s, func(m Made) bool { return m.Entry == entry })
}

// Beyond gives the first member of s that the other set lacks; there must be one.
func (s Set) Beyond(other Set) Made {
	return s[slices.IndexFunc(s, func(m Made) bool { return !slices.Contains(other, m) })]
}

// within says that all members of s are in the other set.
func (s Set) within(other Set) bool {
	return !slices.ContainsFunc(s, func(m Made) bool { return !slices.Contains(other, m) })
}

// SameEntries says that two hypotheses differ in variants at most.
func (s Set) SameEntries(other Set) bool {
	return slices.EqualFunc(s, other, func(a, b Made) bool { return a.Entry == b.Entry })
}

// Key is a text for maps.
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

// Allows says whether an entry can be made beside all of s.
func (t *Track) Allows(s Set, entry int) bool {
	return !slices.ContainsFunc(s, func(m Made) bool { return m.Entry == entry || !t.Compatible(m.Entry, entry) })
}

// HasUnlisted says whether a hypothesis has a decoy.
func (t *Track) HasUnlisted(set Set) bool {
	return slices.ContainsFunc(set, func(m Made) bool { return t.Entries[m.Entry].Unlisted })
}

// Faults leaves out the equivalent rewrites.
func (t *Track) Faults(s Set) Set {
	return slices.DeleteFunc(slices.Clone(s), func(m Made) bool { return t.Entries[m.Entry].Spelling })
}

// Listed leaves out the decoy.
func (t *Track) Listed(s Set) Set {
	return slices.DeleteFunc(slices.Clone(s), func(m Made) bool { return t.Entries[m.Entry].Unlisted })
}

// Often gives the prior of a hypothesis.
func (t *Track) Often(s Set) int {
	often := 0
	for _, made := range s {
		often += t.Entries[made.Entry].Often
	}
	return often
}

// otherWays counts the mistakes that are not in their first variant. Another variant often contains a
// second mistake, which may be all that shows.
func (t *Track) otherWays(s Set) int {
	return len(slices.DeleteFunc(t.Named(s), func(m Made) bool { return m.Way == 0 }))
}

// Begun says that no member of a set stands for a stage of which nothing is written.
func (t *Track) Begun(s Set) bool {
	return !slices.ContainsFunc(s, func(m Made) bool { return t.Entries[m.Entry].Blank() })
}

// Named gives the members of a set that are mistakes with a name.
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

// IDs gives the ids of a set's entries.
func (t *Track) IDs(s Set) []string {
	ids := make([]string, len(s))
	for i, made := range s {
		ids[i] = t.Entries[made.Entry].ID
	}
	return ids
}

// Lines gives all that the program of a set prints for a trace.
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
