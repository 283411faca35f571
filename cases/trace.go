// Package cases reads, validates and writes the trace format of all tracks, and loads
// their built-in cases, one folder per stage. It does not run programs (see grader)
// or generate traces (see cases/gen).
//
// Invariants:
//   - A Trace returned by Parse satisfies the track's grammar and input validator. So
//     does its Input, which is all that a program receives.
//   - String(Parse(String(t))) == String(t).
//   - A stage's cases need no rule of a later stage.
package cases

import (
	"io"
	"iter"
	"strings"

	"isrgrade/reference"
)

// Trace is one trace file: a program's input, with comments and expected replies.
type Trace struct {
	Model    *reference.Model // the grammar and rules of the trace's track
	Config   reference.Config
	Intro    []string // comment lines before the first command, without "#"
	Steps    []Step
	Trailing []string // comment lines after the last command
}

// Step is one command with its comments and replies.
type Step struct {
	Comments []string // comment lines before the command, without "#"
	Command  reference.Command
	Replies  []string // the expected output of the command, if the file has it
	Line     int      // line number in the file, from 1; 0 if there is no file
}

// NewTrace makes a trace without comments and replies.
func NewTrace(model *reference.Model, config reference.Config, commands []reference.Command) *Trace {
	trace := &Trace{Model: model, Config: config, Steps: make([]Step, len(commands))}
	for i, command := range commands {
		trace.Steps[i].Command = command
	}
	return trace
}

func parse(model *reference.Model, file string, in io.Reader) (*Trace, error) {
	reader := NewReader(model, file, in)
	config, err := reader.Header()
	if err != nil {
		return nil, err
	}
	trace := &Trace{Model: model}
	for reader.Next() {
		trace.Steps = append(trace.Steps, *reader.Step())
	}
	if err := reader.Err(); err != nil {
		return nil, err
	}
	trace.Config, trace.Intro, trace.Trailing = *config, reader.intro, reader.comments
	if len(trace.Steps) == 0 {
		trace.Intro, trace.Trailing = append(trace.Intro, trace.Trailing...), nil
	}
	return trace, nil
}

// Commands returns the commands without comments and replies.
func (t *Trace) Commands() []reference.Command {
	commands := make([]reference.Command, len(t.Steps))
	for i := range t.Steps {
		commands[i] = t.Steps[i].Command
	}
	return commands
}

// Header returns the header's lines, without line ends. Like all text of a trace, they are in the model's dialect, if
// it has one.
func (t *Trace) Header() []string {
	text := string(t.Model.Grammar.AppendHeader(nil, &t.Config))
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	if t.Model.Dialect == nil {
		return lines
	}
	return t.Model.Dialect.WriteHeader(lines, t.Config.Absent)
}

// Text returns the command of the given step as a line of the program's input, without a line end.
func (t *Trace) Text(step int) string {
	return t.Model.InDialect(string(t.Model.Grammar.AppendCommand(nil, &t.Config, &t.Steps[step].Command)))
}

// Input returns what a program reads: the header and the commands, one per line.
func (t *Trace) Input() []byte {
	if t.Model.Dialect != nil {
		lines := t.Header()
		for i := range t.Steps {
			lines = append(lines, t.Text(i))
		}
		return []byte(strings.Join(lines, "\n") + "\n")
	}
	const usualLineSize = 24
	text := t.Model.Grammar.AppendHeader(make([]byte, 0, usualLineSize*len(t.Steps)), &t.Config)
	for i := range t.Steps {
		text = append(t.Model.Grammar.AppendCommand(text, &t.Config, &t.Steps[i].Command), '\n')
	}
	return text
}

// String returns the whole file.
func (t *Trace) String() string {
	var text strings.Builder
	writeComments(&text, t.Intro)
	for _, line := range t.Header() {
		text.WriteString(line + "\n")
	}
	for i := range t.Steps {
		writeComments(&text, t.Steps[i].Comments)
		text.WriteString(t.Text(i) + "\n")
		for _, reply := range t.Steps[i].Replies {
			text.WriteString("> " + reply + "\n")
		}
	}
	writeComments(&text, t.Trailing)
	return text.String()
}

func writeComments(text *strings.Builder, comments []string) {
	for _, comment := range comments {
		text.WriteString("#" + comment + "\n")
	}
}

// Title returns the first comment line, which describes the trace.
func (t *Trace) Title() string {
	if len(t.Intro) == 0 {
		return ""
	}
	return strings.TrimSpace(t.Intro[0])
}

// Expected returns the correct output lines of each command. NewSimulator() simulates a correct program.
func (t *Trace) Expected() [][]string { return t.RepliesOf(t.Model.NewSimulator()) }

// RepliesOf returns the lines that a simulated program prints for each command.
func (t *Trace) RepliesOf(simulator reference.Simulator) [][]string {
	replies := make([][]string, len(t.Steps))
	for i, reply := range t.Play(simulator) {
		replies[i] = t.linesOf(reply)
	}
	return replies
}

// Play runs a simulated program, and yields the index of each step with its reply, which is valid until the next one.
// Unlike [reference.Play], it needs no copy of the commands.
func (t *Trace) Play(simulator reference.Simulator) iter.Seq2[int, *reference.Reply] {
	return func(yield func(int, *reference.Reply) bool) {
		simulator.Begin(&t.Config)
		var reply reference.Reply
		for i := range t.Steps {
			simulator.Step(&t.Steps[i].Command, &reply)
			if !yield(i, &reply) {
				return
			}
		}
	}
}

// linesOf returns the text of a reply, or nil if it has no lines.
func (t *Trace) linesOf(reply *reference.Reply) []string {
	if len(reply.Lines) == 0 {
		return nil
	}
	lines := t.Model.Grammar.Lines(&t.Config, reply)
	for i, line := range lines {
		lines[i] = t.Model.InDialect(line)
	}
	return lines
}

// Output returns the complete output of a correct program.
func (t *Trace) Output() []byte {
	var text []byte
	for _, reply := range t.Play(t.Model.NewSimulator()) {
		for _, line := range t.linesOf(reply) {
			text = append(append(text, line...), '\n')
		}
	}
	return text
}

// WithReplies returns a copy of t with the correct replies.
func (t *Trace) WithReplies() *Trace { return t.WithRepliesOf(t.Model.NewSimulator()) }

// WithRepliesOf returns a copy of t with the replies of a simulated program.
func (t *Trace) WithRepliesOf(simulator reference.Simulator) *Trace {
	filled := *t
	filled.Steps = append([]Step(nil), t.Steps...)
	for i, reply := range t.Play(simulator) {
		filled.Steps[i].Replies = t.linesOf(reply)
	}
	return &filled
}
