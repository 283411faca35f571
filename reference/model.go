package reference

import (
	"fmt"
	"slices"
)

// Model combines a track's [Machine] and its catalogue of mistakes in a type without type
// parameters, so that other packages can work with any track. It is safe for concurrent use.
type Model struct {
	Grammar Grammar
	// Dialect is the text format of traces and replies. If it is nil, the format is the one that
	// Grammar describes.
	Dialect Dialect
	// Catalogue describes the named mistakes. An entry is an element of Catalogue or of Nameless,
	// and a [Mutation] identifies one variant of one entry.
	Catalogue []Metadata
	// EffectOnly describes the named mistakes that only their effect defines. Each is simulated by its plainest form,
	// under a Mutation.Entry after those of Nameless. They are not in Catalogue, because the diagnosis must name them
	// in any form, and because the traces of a seed depend on Catalogue.
	EffectOnly []Metadata
	// NewValidator returns an input validator. Call its Begin method before any other.
	NewValidator func() Validator
	// NewSimulator returns a simulator of a program with these mistakes, or of a correct program if
	// there are none. The mistakes are applied in catalogue order, except that those that wrap a
	// rule (Metadata.Wraps) come last.
	NewSimulator func(mutations ...Mutation) Simulator
	// Remake replaces the mistakes of a simulator that NewSimulator returned, which is much cheaper
	// than creating a new one. Call the simulator's Begin method afterwards.
	Remake func(sim Simulator, mutations ...Mutation)
	// Variants holds the number of variants of each entry, including the main form, Mistake.Apply. It is indexed by
	// Mutation.Entry.
	Variants []int
	// Nameless describes the entries that are never reported as a mistake; see Metadata.Nameless. The
	// Mutation.Entry of Nameless[i] is len(Catalogue)+i.
	Nameless []Metadata
	// Altered holds the length of Mistake.Altered for each entry: the number of versions of the mistake in which a
	// constant is changed too. It is indexed by Mutation.Entry.
	Altered []int
	// Fields describes the numbers into which Simulator.Row flattens a state, for the given header.
	Fields func(config *Config) []Field
	// CheckInvariants runs the commands with the correct rules and returns the first violation
	// of an invariant.
	CheckInvariants func(config *Config, commands []Command) error
	// Broken, if not nil, checks a program's output against the track's invariants. It returns the
	// lines of a message that tells the student about a violation, or no lines if it finds none.
	// The program's output is untrusted, so the message must not quote it.
	Broken func(commands []Command, printed []string) []string
	// Unchanged is optional; see [Model.WhyUnchanged].
	Unchanged []Unchanged

	modifiedRules []string // the rules that several mistakes can change at once; see NewModel
}

// NewModel builds a model from the parts of a track. modifiedRules names the fields of R that
// mistakes modify instead of replacing, such as a list of steps. Several mistakes that modify such
// a field can be combined. In catalogue, the nameless entries follow the named ones, and those with a Form come last.
func NewModel[C, S, R any](
	grammar Grammar, newValidator func() Validator, machine Machine[C, S, R], catalogue []Mistake[R], modifiedRules ...string,
) *Model {
	model := &Model{Grammar: grammar, NewValidator: newValidator, modifiedRules: modifiedRules}
	model.Unchanged = machine.Unchanged
	for _, mistake := range catalogue {
		if mistake.Form != "" {
			model.EffectOnly = append(model.EffectOnly, mistake.Metadata)
			continue
		}
		if mistake.Nameless {
			model.Nameless = append(model.Nameless, mistake.Metadata)
		} else {
			model.Catalogue = append(model.Catalogue, mistake.Metadata)
		}
		model.Variants = append(model.Variants, 1+len(mistake.Variants))
		model.Altered = append(model.Altered, len(mistake.Altered))
	}
	model.NewSimulator = func(mutations ...Mutation) Simulator {
		p := &simulator[C, S, R]{machine: &machine, rules: machine.Right()}
		applyAll(&p.rules, catalogue, mutations)
		return p
	}
	model.Remake = func(sim Simulator, mutations ...Mutation) {
		p := sim.(*simulator[C, S, R])
		p.rules = machine.Right()
		applyAll(&p.rules, catalogue, mutations)
	}
	model.Fields = func(config *Config) []Field {
		c := machine.Read(config)
		return machine.Fields(&c)
	}
	model.CheckInvariants = func(config *Config, commands []Command) error {
		return checkInvariants(&machine, config, commands)
	}
	return model
}

// applyAll applies the mutations to rules in catalogue order, except that those that wrap a rule come last. A mutation
// that replaces a rule would otherwise discard the wrapper around it.
func applyAll[R any](rules *R, catalogue []Mistake[R], mutations []Mutation) {
	rank := func(mutation Mutation) int {
		if catalogue[mutation.Entry].Wraps {
			return mutation.Entry + len(catalogue)
		}
		return mutation.Entry
	}
	inOrder := append(make([]Mutation, 0, 10), mutations...) // a constant capacity avoids a heap allocation
	slices.SortFunc(inOrder, func(a, b Mutation) int { return rank(a) - rank(b) })
	for _, mutation := range inOrder {
		catalogue[mutation.Entry].apply(mutation.Variant, rules)
	}
}

// apply changes rules according to one variant of the mistake. Variant 0 is m.Apply. The next numbers select the
// elements of m.Variants, and then those of m.Altered.
func (m *Mistake[R]) apply(variant int, rules *R) {
	switch {
	case variant == 0:
		m.Apply(rules)
	case variant <= len(m.Variants):
		m.Variants[variant-1](rules)
	default:
		m.Altered[variant-1-len(m.Variants)](rules)
	}
}

func checkInvariants[C, S, R any](machine *Machine[C, S, R], config *Config, commands []Command) error {
	c, rules := machine.Read(config), machine.Right()
	state := machine.Begin(&c, &rules)
	var reply Reply
	for i := range commands {
		before := machine.Clone(&state)
		reply.Reset()
		machine.Step(&c, &state, &rules, &commands[i], &reply)
		if err := machine.Invariants(&c, &before, &state, &commands[i]); err != nil {
			return fmt.Errorf("command %d: %w", i+1, err)
		}
	}
	return nil
}

// Find returns the index of a mistake in the catalogue, or -1.
func (m *Model) Find(id string) int {
	return slices.IndexFunc(m.Catalogue, func(entry Metadata) bool { return entry.ID == id })
}

// EntryOf returns the Mutation.Entry of the one of [Model.Names] that has this id, or -1.
func (m *Model) EntryOf(id string) int {
	if at := slices.IndexFunc(m.EffectOnly, func(mistake Metadata) bool { return mistake.ID == id }); at >= 0 {
		return len(m.Catalogue) + len(m.Nameless) + at
	}
	return m.Find(id)
}

// Compatible reports whether a program can make both mistakes. That is so if they change different
// rules, if one of them only wraps the rule, or if the rule is one that mistakes modify instead of
// replacing (see [NewModel]).
func (m *Model) Compatible(a, b int) bool {
	first, second := m.Metadata(a), m.Metadata(b)
	return a != b && (first.Replaces != second.Replaces || first.Wraps || second.Wraps ||
		slices.Contains(m.modifiedRules, first.Replaces))
}

// Metadata returns the description of the entry with this number, as in Mutation.Entry.
func (m *Model) Metadata(entry int) *Metadata {
	if entry < len(m.Catalogue) {
		return &m.Catalogue[entry]
	}
	entry -= len(m.Catalogue)
	if entry < len(m.Nameless) {
		return &m.Nameless[entry]
	}
	return &m.EffectOnly[entry-len(m.Nameless)]
}

// Play runs the commands from the initial state and passes each reply to onReply. It stops
// early if onReply returns false. The reply is valid only during the call.
func Play(sim Simulator, config *Config, commands []Command, onReply func(i int, reply *Reply) bool) {
	sim.Begin(config)
	var reply Reply
	for i := range commands {
		sim.Step(&commands[i], &reply)
		if !onReply(i, &reply) {
			return
		}
	}
}

// Names returns all mistakes that a report can name, grouped by topic.
func (m *Model) Names() []Metadata {
	all := slices.Clone(m.Catalogue)
	for _, mistake := range m.EffectOnly {
		first := slices.IndexFunc(all, func(other Metadata) bool { return other.Topic == mistake.Topic })
		all = slices.Insert(all, first+1, mistake)
	}
	return all
}

// Named returns the one of [Model.Names] that has this id.
func (m *Model) Named(id string) (Metadata, bool) {
	entry := m.EntryOf(id)
	if entry < 0 {
		return Metadata{}, false
	}
	return *m.Metadata(entry), true
}

// Classic returns the classic mistakes, which are those with a common name. Most tracks have none.
func (m *Model) Classic() []Metadata {
	return slices.DeleteFunc(m.Names(), func(mistake Metadata) bool { return mistake.CommonName == "" })
}
