// Package play is the back end of the playground and the quiz. For each command of a
// trace it returns the output, the reasoning and the state, both for a correct program
// and for one with mistakes. A web page sends requests in JSON (see Desk.Answer) and does
// all the drawing.
//
// Invariants:
//   - The same request always gets the same response.
//   - Replies and reasoning match `isrgrade expect` and `isrgrade explain`.
package play

import (
	"errors"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Session is the result of simulating a trace, up to its end or its first invalid line.
type Session struct {
	Problems []Problem `json:"problems"`
	// Start is the state before the first command. It is nil if the trace's header is invalid.
	Start *Moment `json:"start"`
	// OtherStart is the initial state of the program with mistakes. It is nil if no mistake is
	// enabled.
	OtherStart *Moment `json:"otherStart"`
	Steps      []Step  `json:"steps"`
	// Parts is the index of the first step at which the program with mistakes prints something
	// other than the correct program, or -1 if there is no such step.
	Parts int `json:"parts"`
}

// Problem is what is wrong with a line of a trace.
type Problem struct {
	Line int    `json:"line"` // from 1
	Text string `json:"text"`
}

// Step is one command and its results.
type Step struct {
	Line    int      `json:"line"` // the line of the command or its last reply, from 1
	Command string   `json:"command"`
	Time    int64    `json:"time"` // ms
	Notes   []string `json:"notes"`
	Replies []string `json:"replies"`
	Because []string `json:"because"`
	View    *Moment  `json:"view"`
	Other   *Other   `json:"other"`
}

// Other is the result of the same command in the program with mistakes.
type Other struct {
	Replies []string `json:"replies"`
	View    *Moment  `json:"view"`
}

// Play simulates a correct program on a trace file and, if ids is not empty, a program
// with all those mistakes. An unknown id is reported as a problem on line 0.
func Play(track *cases.Track, text string, ids []string) Session {
	session := Session{Problems: []Problem{}, Steps: []Step{}, Parts: -1}
	made, unknown := madeFrom(track.Model, ids)
	if unknown != "" {
		session.Problems = append(session.Problems, Problem{0, "unknown mistake " + unknown})
		return session
	}
	reader := cases.NewReader(track.Model, "trace", strings.NewReader(text))
	config, err := reader.Header()
	if err == nil {
		session.play(track, config, reader, made)
		err = reader.Err()
	}
	session.Problems = append(session.Problems, problemsOf(err)...)
	return session
}

// madeFrom looks up the mistakes with these ids, choosing the first variant of each. If an id is
// not in the catalogue, the function returns that id as its second result.
func madeFrom(model *reference.Model, ids []string) (made []reference.Mutation, unknown string) {
	for _, id := range ids {
		entry := model.Find(id)
		if entry < 0 {
			return nil, id
		}
		made = append(made, reference.Mutation{Entry: entry})
	}
	return made, ""
}

func problemsOf(err error) []Problem {
	if err == nil {
		return nil
	}
	var all cases.Problems
	if !errors.As(err, &all) {
		return []Problem{{0, err.Error()}}
	}
	problems := make([]Problem, len(all))
	for i, one := range all {
		problems[i] = Problem{one.Line, one.What + "; " + one.Want}
	}
	return problems
}

// simulation is a simulated program, with a snapshot of its state after the latest command.
type simulation struct {
	reference.Simulator
	config *reference.Config
	reply  reference.Reply
	last   reference.View
}

func newSimulation(model *reference.Model, config *reference.Config, made []reference.Mutation) *simulation {
	p := &simulation{Simulator: model.NewPlayer(made...), config: config}
	p.Begin(config)
	p.last = p.View()
	return p
}

// step applies a command and returns the output and the new state.
func (p *simulation) step(grammar *reference.Grammar, command *reference.Command) ([]string, *Moment) {
	p.Step(command, &p.reply)
	before := p.last
	p.last = p.View()
	return grammar.Lines(p.config, &p.reply), newMoment(p.config, before, p.last)
}

func (s *Session) play(track *cases.Track, config *reference.Config, reader *cases.Reader, made []reference.Mutation) {
	right := newSimulation(track.Model, config, nil)
	s.Start = newMoment(config, right.last, right.last)
	var wrong *simulation
	if len(made) > 0 {
		wrong = newSimulation(track.Model, config, made)
		s.OtherStart = newMoment(config, wrong.last, wrong.last)
	}
	for reader.Next() {
		s.Steps = append(s.Steps, newStep(track, config, reader.Step(), right, wrong))
		if last := &s.Steps[len(s.Steps)-1]; s.Parts < 0 && last.Other != nil && !slices.Equal(last.Replies, last.Other.Replies) {
			s.Parts = len(s.Steps) - 1
		}
	}
}

func newStep(track *cases.Track, config *reference.Config, from *cases.Step, right, wrong *simulation) Step {
	step := Step{
		Line: from.Line + len(from.Replies), Time: from.Command.Time, Notes: trimmed(from.Comments),
		Command: string(track.Grammar.AppendCommand(nil, config, &from.Command)),
		Because: orEmpty(right.Explain(&from.Command)),
	}
	step.Replies, step.View = right.step(&track.Grammar, &from.Command)
	if wrong != nil {
		step.Other = &Other{}
		step.Other.Replies, step.Other.View = wrong.step(&track.Grammar, &from.Command)
	}
	return step
}

func trimmed(lines []string) []string {
	all := make([]string, len(lines))
	for i, line := range lines {
		all[i] = strings.TrimSpace(line)
	}
	return all
}

// orEmpty replaces nil by an empty slice. A nil slice would be encoded as null in JSON, and the
// page's JavaScript expects an array.
func orEmpty(lines []string) []string {
	if lines == nil {
		return []string{}
	}
	return lines
}
