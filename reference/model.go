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
	// Catalogue describes the named mistakes. Made.Entry is an index into it.
	Catalogue []Metadata
	// NewLedger returns an input validator. Call its Begin method before any other.
	NewLedger func() Validator
	// NewSimulator returns a simulated program with these mistakes, or a correct program if there are
	// none. The mistakes are applied in catalogue order, except that those that wrap a rule
	// (Words.Bends) come last.
	NewPlayer func(made ...Mutation) Simulator
	// Remake replaces the mistakes of a player that NewSimulator returned, which is much cheaper than
	// creating a new player. Call the player's Begin method afterwards.
	Remake func(player Simulator, made ...Mutation)
	// Ways holds the number of variants of each entry, counting the main form in Mistake.Apply.
	Ways []int
	// Nameless describes the entries that are never reported as a mistake; see Words.Nameless. The
	// Made.Entry of Nameless[i] is len(Catalogue)+i.
	Nameless []Metadata
	// Altered holds, for each entry, the number of versions with different constants (see
	// Mistake.Altered). It is indexed by Made.Entry.
	Altered []int
	// Fields describes the numbers that Player.Row returns for a trace with the given header.
	Fields func(config *Config) []Field
	// CheckLaws runs the commands with the correct rules and returns the first violation
	// of an invariant.
	CheckLaws func(config *Config, commands []Command) error
	// Broken, if not nil, checks a program's output against the track's invariants. It returns the
	// lines of a message that tells the student about a violation, or no lines if it finds none.
	// The program's output is untrusted, so the message must not quote it.
	Broken func(commands []Command, printed []string) []string

	edited []string
}

// NewModel builds a model from the parts of a track. The final arguments name the fields of R that
// mistakes modify instead of replacing, such as a list of steps. Several mistakes that modify such
// a field can be combined.
func NewModel[C, S, R any](
	grammar Grammar, newLedger func() Validator, machine Machine[C, S, R], catalogue []Mistake[R], edited ...string,
) *Model {
	model := &Model{Grammar: grammar, NewLedger: newLedger, edited: edited}
	for _, mistake := range catalogue {
		if mistake.Nameless {
			model.Nameless = append(model.Nameless, mistake.Words)
		} else {
			model.Catalogue = append(model.Catalogue, mistake.Words)
		}
		model.Ways = append(model.Ways, 1+len(mistake.Variants))
		model.Altered = append(model.Altered, len(mistake.Altered))
	}
	model.NewPlayer = func(made ...Mutation) Simulator {
		p := &player[C, S, R]{machine: &machine, rules: machine.Right()}
		applyAll(&p.rules, catalogue, made)
		return p
	}
	model.Remake = func(used Simulator, made ...Mutation) {
		p := used.(*player[C, S, R])
		p.rules = machine.Right()
		applyAll(&p.rules, catalogue, made)
	}
	model.Fields = func(config *Config) []Field {
		c := machine.Read(config)
		return machine.Fields(&c)
	}
	model.CheckLaws = func(config *Config, commands []Command) error {
		return checkInvariants(&machine, config, commands)
	}
	return model
}

func applyAll[R any](rules *R, catalogue []Mistake[R], made []Mutation) {
	place := func(one Mutation) int {
		if catalogue[one.Entry].Bends {
			return one.Entry + len(catalogue)
		}
		return one.Entry
	}
	inOrder := append(make([]Mutation, 0, 10), made...) // a constant capacity avoids a heap allocation
	slices.SortFunc(inOrder, func(a, b Mutation) int { return place(a) - place(b) })
	for _, one := range inOrder {
		catalogue[one.Entry].apply(one.Variant, rules)
	}
}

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
		if err := machine.Laws(&c, &before, &state, &commands[i]); err != nil {
			return fmt.Errorf("command %d: %w", i+1, err)
		}
	}
	return nil
}

// Find returns the index of a mistake in the catalogue, or -1.
func (m *Model) Find(id string) int {
	return slices.IndexFunc(m.Catalogue, func(words Metadata) bool { return words.ID == id })
}

// Compatible reports whether a program can make both mistakes. That is so if they change different
// rules, if one of them only wraps the rule, or if the rule is one that mistakes modify instead of
// replacing (see [NewModel]).
func (m *Model) Compatible(a, b int) bool {
	first, second := m.Metadata(a), m.Metadata(b)
	return a != b && (first.Replaces != second.Replaces || first.Bends || second.Bends || slices.Contains(m.edited, first.Replaces))
}

// Metadata returns the description of an entry, which may be nameless.
func (m *Model) Metadata(entry int) *Metadata {
	if entry < len(m.Catalogue) {
		return &m.Catalogue[entry]
	}
	return &m.Nameless[entry-len(m.Catalogue)]
}

// Play runs the commands from the initial state and passes each reply to the callback. It stops
// early if the callback returns false. The reply is valid only during the call.
func Play(player Simulator, config *Config, commands []Command, hear func(i int, reply *Reply) bool) {
	player.Begin(config)
	var reply Reply
	for i := range commands {
		player.Step(&commands[i], &reply)
		if !hear(i, &reply) {
			return
		}
	}
}
