package diagnosis

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// NewTrack returns the diagnosis's view of a track. Its list of possible mutations, [Track.Entries], holds
// the mistakes of the catalogue, followed by the mutations that have no name, such as decoys (wrong rules
// that are never reported).
func NewTrack(track *cases.Track) *Track {
	d := &Track{Program: func(set Hypothesis) Program { return programOfSet(track.Model, set) }}
	d.Reuse = func(program Program, set Hypothesis) { program.(*setPlayer).remake(track.Model, set) }
	entries := len(track.Catalogue) + len(track.Nameless)
	fits := make([][]bool, entries)
	for i := range entries {
		words := track.Metadata(i)
		d.Entries = append(d.Entries, Entry{
			ID: words.ID, Topic: words.Topic, Stage: words.Stage, Ways: track.Ways[i], Altered: track.Altered[i],
			Unwritten: unwritten(track, words), Nameless: words.Nameless, Unlisted: words.Unlisted, Spelling: words.Spelling,
			Edit: words.Describe != nil, Often: words.Often, Parts: words.Parts,
		})
		for k := range entries {
			fits[i] = append(fits[i], track.Compatible(i, k))
		}
	}
	d.Compatible = func(a, b int) bool { return fits[a][b] }
	return d
}

// unwritten returns the stage that a program with this mistake has not begun, or "".
func unwritten(track *cases.Track, words *reference.Metadata) string {
	for _, stage := range track.Stages {
		if slices.Contains(stage.LeftOut, words.ID) || words.Nameless && stage.ID == words.ID {
			return stage.ID
		}
	}
	return ""
}

// setPlayer implements Program by running the reference's simulator (a reference.Player) with the mutations
// of a Set applied.
type setPlayer struct {
	player reference.Simulator
	made   []reference.Mutation // buffer for remake
	reply  reference.Reply
	trace  *cases.Trace
	// The field step is the index of the next command in the trace, and the field line is the index of the
	// next line in the current reply.
	step, line int
}

func programOfSet(model *reference.Model, set Hypothesis) Program {
	return &setPlayer{player: model.NewPlayer(set.Mutations()...)}
}

func (p *setPlayer) remake(model *reference.Model, set Hypothesis) {
	p.made = appendMade(p.made[:0], set)
	model.Remake(p.player, p.made...)
}

func (p *setPlayer) Begin(trace *cases.Trace) {
	p.player.Begin(&trace.Config)
	p.reply.Reset()
	p.trace, p.step, p.line = trace, 0, 0
}

func (p *setPlayer) Next() *reference.Line {
	for p.line == len(p.reply.Lines) {
		if p.step == len(p.trace.Steps) {
			return nil
		}
		p.player.Step(&p.trace.Steps[p.step].Command, &p.reply)
		p.step, p.line = p.step+1, 0
	}
	p.line++
	return &p.reply.Lines[p.line-1]
}

// Differ reports whether two simulated programs have different output for a trace.
func Differ(a, b Program, trace *cases.Trace) bool {
	a.Begin(trace)
	b.Begin(trace)
	for line := a.Next(); line != nil; line = a.Next() {
		if other := b.Next(); other == nil || !line.Equal(other) {
			return true
		}
	}
	return b.Next() != nil
}

// Shows reports whether a hypothesis's output for a trace differs from the reference's.
func (t *Track) Shows(set Hypothesis, trace *cases.Trace) bool {
	return Differ(t.Program(set), t.Program(nil), trace)
}

// Mutations converts a hypothesis to the type that package reference uses.
func (s Hypothesis) Mutations() []reference.Mutation {
	return appendMade(make([]reference.Mutation, 0, len(s)), s)
}

func appendMade(made []reference.Mutation, set Hypothesis) []reference.Mutation {
	for _, one := range set {
		made = append(made, reference.Mutation{Entry: one.Entry, Variant: one.Way})
	}
	return made
}
