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
	Parts  int     `json:"parts"`
	Causes []Cause `json:"causes"` // the mistakes at that step
	// Refusal says why the mistakes cannot be played, or is "".
	Refusal string `json:"refusal"`
	// Remarks says how exactly the mistakes are played, where their descriptions leave that open.
	Remarks []string `json:"remarks"`
	// HeaderLines is the number of lines before the first command and its comments, if there is a command.
	HeaderLines int `json:"headerLines"`
}

// Problem is what is wrong with a line of a trace.
type Problem struct {
	Line int    `json:"line"` // from 1
	Text string `json:"text"`
}

// Step is one command and its results.
type Step struct {
	Line    int      `json:"line"` // the number, from 1, of the command's last reply line, or of its own line if it has no reply
	Command string   `json:"command"`
	Time    int64    `json:"time"`  // ms
	Notes   []string `json:"notes"` // the paragraphs of the comments before the command
	Replies []string `json:"replies"`
	Because []string `json:"because"` // the reasoning of the correct program
	View    *Moment  `json:"view"`    // the state after the command
	Other   *Other   `json:"other"`   // nil if no mistake is enabled
}

// Other is the result of the same command in the program with mistakes.
type Other struct {
	Replies []string `json:"replies"`
	View    *Moment  `json:"view"`
}

// Play simulates a correct program on a trace file and, if names is not empty, a program
// with all those mistakes. The names are those of [reference.Model.ParseMutations].
func Play(track *cases.Track, text string, names []string) Session {
	return playFrom(track, text, names, 0)
}

// playFrom is like Play, but leaves out the steps before the index from, which the page has already. Describing a step
// costs far more than simulating it.
func playFrom(track *cases.Track, text string, names []string, from int) Session {
	session := Session{Problems: []Problem{}, Steps: []Step{}, Parts: -1, Remarks: []string{}}
	mutations, err := track.ParseMutations(names...)
	if err != nil {
		session.Refusal = err.Error()
	}
	for _, mutation := range mutations {
		if remark := track.Metadata(mutation.Entry).Simulated; remark != "" {
			session.Remarks = append(session.Remarks, remark)
		}
	}
	reader := cases.NewReader(track.Model, "trace", strings.NewReader(text))
	config, err := reader.Header()
	if err == nil {
		session.play(track, reader, config, mutations, from)
		err = reader.Err()
	}
	session.HeaderLines = withoutLastComments(strings.Split(text, "\n")[:session.HeaderLines])
	session.Problems = append(session.Problems, problemsOf(err)...)
	if advice := reader.HeaderAdvice(); advice != "" {
		session.Problems[len(session.Problems)-1].Text += "\n" + advice
	}
	return session
}

// withoutLastComments returns the number of lines without the comments and empty lines at their end.
func withoutLastComments(lines []string) int {
	for i, line := range slices.Backward(trimLines(lines)) {
		if line != "" && !strings.HasPrefix(line, "#") {
			return i + 1
		}
	}
	return 0
}

func problemsOf(err error) []Problem {
	if err == nil {
		return nil
	}
	var all cases.Problems
	if !errors.As(err, &all) {
		return []Problem{{0, err.Error()}}
	}
	first, more := all.Shown()
	var problems []Problem
	for _, problem := range first {
		problems = append(problems, Problem{problem.Line, problemText(problem)})
	}
	if more != "" {
		problems = append(problems, Problem{0, more})
	}
	return problems
}

func problemText(problem *cases.SyntaxError) string { return problem.What + "; " + problem.Want }

// simulation is a simulated program, with its reply to the latest command.
type simulation struct {
	reference.Simulator
	config *reference.Config
	reply  reference.Reply
}

func newSimulation(model *reference.Model, config *reference.Config, mutations []reference.Mutation) *simulation {
	s := &simulation{Simulator: model.NewSimulator(mutations...), config: config}
	s.Begin(config)
	return s
}

// output applies a command and returns what the program prints.
func (s *simulation) output(grammar *reference.Grammar, command *reference.Command) []string {
	s.Step(command, &s.reply)
	return grammar.Lines(s.config, &s.reply)
}

// step is like output, and also returns the new state.
func (s *simulation) step(grammar *reference.Grammar, command *reference.Command) ([]string, *Moment) {
	before := s.View()
	lines := s.output(grammar, command)
	return lines, newMoment(s.config, before, s.View())
}

func (s *Session) play(
	track *cases.Track, reader *cases.Reader, config *reference.Config, mutations []reference.Mutation, from int,
) {
	correct := newSimulation(track.Model, config, nil)
	s.Start = newMoment(config, correct.View(), correct.View())
	var faulty *simulation
	if len(mutations) > 0 {
		faulty = newSimulation(track.Model, config, mutations)
		s.OtherStart = newMoment(config, faulty.View(), faulty.View())
	}
	var commands []reference.Command
	for at := 0; reader.Next(); at++ {
		source := reader.Step()
		if at == 0 {
			s.HeaderLines = source.Line - 1
		}
		commands = append(commands, source.Command)
		var differs bool
		if at < from {
			right := correct.output(&track.Grammar, &source.Command)
			differs = faulty != nil && !slices.Equal(right, faulty.output(&track.Grammar, &source.Command))
		} else {
			step := newStep(track, config, source, correct, faulty)
			s.Steps = append(s.Steps, step)
			differs = faulty != nil && !slices.Equal(step.Replies, step.Other.Replies)
		}
		if differs && s.Parts < 0 {
			s.Parts = at
			s.Causes = causes(cases.NewTrace(track.Model, *config, commands), mutations)
		}
	}
}

func newStep(track *cases.Track, config *reference.Config, source *cases.Step, correct, faulty *simulation) Step {
	step := Step{
		Line: source.Line + len(source.Replies), Time: source.Command.Time, Notes: paragraphs(source.Comments),
		Command: string(track.Grammar.AppendCommand(nil, config, &source.Command)),
		Because: orEmpty(correct.Explain(&source.Command)),
	}
	step.Replies, step.View = correct.step(&track.Grammar, &source.Command)
	if faulty != nil {
		step.Other = &Other{}
		step.Other.Replies, step.Other.View = faulty.step(&track.Grammar, &source.Command)
	}
	return step
}

func trimLines(lines []string) []string {
	all := make([]string, len(lines))
	for i, line := range lines {
		all[i] = strings.TrimSpace(line)
	}
	return all
}

// paragraphs joins the lines of a comment, which are wrapped to the width of a file. An empty line ends a paragraph.
func paragraphs(lines []string) []string {
	all := []string{}
	for paragraph := range strings.SplitSeq(strings.Join(trimLines(lines), "\n"), "\n\n") {
		if text := strings.TrimSpace(paragraph); text != "" {
			all = append(all, strings.ReplaceAll(text, "\n", " "))
		}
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
