package mistakesearch

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// NewTrack returns the diagnosis's view of a track. Its list of possible mutations, [Track.Entries], holds
// the mistakes of the catalogue, followed by the mutations that have no name, such as decoys (wrong rules
// that are never reported).
func NewTrack(track *cases.Track) *Track {
	d := &Track{Program: func(h Hypothesis) Program { return &simulatedProgram{simulator: track.NewSimulator(h...)} }}
	d.Reuse = func(program Program, h Hypothesis) { track.Remake(program.(*simulatedProgram).simulator, h...) }
	entries := len(track.Catalogue) + len(track.Nameless)
	compatible := make([][]bool, entries)
	for i := range entries {
		metadata := track.Metadata(i)
		d.Entries = append(d.Entries, Entry{
			ID: metadata.ID, Topic: metadata.Topic, Stage: metadata.Stage, Nameless: metadata.Nameless,
			Unwritten: unwrittenStage(track, metadata),
			Variants:  track.Variants[i],
			Altered:   track.Altered[i],
			IsDecoy:   metadata.IsDecoy,
			Edit:      metadata.IsEdit(),
			IsRewrite: metadata.IsRewrite,
			Prior:     metadata.Prior,
			Parts:     metadata.Parts,
		})
		for k := range entries {
			compatible[i] = append(compatible[i], track.Compatible(i, k))
		}
	}
	d.Compatible = func(a, b int) bool { return compatible[a][b] }
	return d
}

// unwrittenStage returns the id of the stage whose rule is missing in a program with this mistake, or "" if the mistake is not
// a missing rule. A stage lists such mistakes in its field LeftOut. In addition, a nameless entry with the stage's id stands
// for omitting all of the stage's rules.
func unwrittenStage(track *cases.Track, metadata *reference.Metadata) string {
	for _, stage := range track.Stages {
		if slices.Contains(stage.LeftOut, metadata.ID) || metadata.Nameless && stage.ID == metadata.ID {
			return stage.ID
		}
	}
	return ""
}

// simulatedProgram implements Program by running the reference's simulator with the mutations of a
// hypothesis applied.
type simulatedProgram struct {
	simulator reference.Simulator
	reply     reference.Reply
	trace     *cases.Trace
	step      int // the index of the next command in the trace
	line      int // the index of the next line in reply
}

func (p *simulatedProgram) Begin(trace *cases.Trace) {
	p.simulator.Begin(&trace.Config)
	p.reply.Reset()
	p.trace, p.step, p.line = trace, 0, 0
}

func (p *simulatedProgram) Next() *reference.Line {
	for p.line == len(p.reply.Lines) {
		if p.step == len(p.trace.Steps) {
			return nil
		}
		p.simulator.Step(&p.trace.Steps[p.step].Command, &p.reply)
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
func (t *Track) Shows(h Hypothesis, trace *cases.Trace) bool {
	return Differ(t.Program(h), t.Program(nil), trace)
}
