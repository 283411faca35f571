package gen

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// ShortenPrefix shortens an exam trace, which may have tens of thousands of commands before the one at
// which a program fails. It replaces the prefix trace.Steps[:from] by a shortest path through the
// exam's state graph that brings the correct program to an equivalent state. The remaining commands
// are kept, with their times and offsets shifted to match. If a program's failure depends only on
// that state, the program fails on both traces. ShortenPrefix returns nil if the trace is not from the
// exam, or if its model generates its traces itself (ExamModel.Tour) and thus has no such graph.
func ShortenPrefix(exercise *Exercise, trace *cases.Trace, from int) *cases.Trace {
	if from < 1 || from >= len(trace.Steps) {
		return nil
	}
	for i := range exercise.Exam {
		model := &exercise.Exam[i]
		if model.Tour != nil || !model.matchesHeader(&trace.Config) {
			continue
		}
		graph, err := newExamGraph(context.Background(), exercise.Model, model)
		if err != nil {
			continue
		}
		commands := trace.Commands()
		if shortened := graph.replacePrefix(&trace.Config, commands[:from], commands[from:]); shortened != nil {
			return cases.NewTrace(exercise.Model, trace.Config, shortened)
		}
	}
	return nil
}

// matchesHeader reports whether a trace with this header can be one of the model's. It compares the
// number of brokers and the header's first number, such as a time limit. The broker ids and the later
// numbers may vary between the model's traces; see ExamModel.Configs.
func (m *ExamModel) matchesHeader(config *reference.Config) bool {
	if len(config.Brokers) != len(m.Config.Brokers) {
		return false
	}
	return len(m.Config.Numbers) == 0 || config.Numbers[0] == m.Config.Numbers[0]
}

// replacePrefix returns a shortest sequence of commands that reaches the same state as prefix, followed by suffix with its
// times and offsets shifted to match. It returns nil if the state after prefix is not in the graph.
func (g *examGraph) replacePrefix(config *reference.Config, prefix, suffix []reference.Command) []reference.Command {
	oldEnd := g.replay(config, prefix)
	node := g.Find(oldEnd.state)
	if node == none {
		return nil
	}
	commands := g.shortestCommandsTo(node)
	if commands == nil {
		return nil
	}
	newEnd := g.replay(config, commands)
	for _, command := range suffix {
		command.Time += newEnd.time - oldEnd.time
		for offset := range argsOfKind(g.verbs, &command, reference.Offset) {
			*offset += newEnd.logEnd - oldEnd.logEnd
		}
		commands = append(commands, command)
	}
	numberRequests(g.verbs, commands)
	return commands
}

// replayResult describes the correct program after a sequence of commands. The state holds only
// relative times and offsets, and the other two fields are the values that they are relative to.
type replayResult struct {
	state  stateID
	time   int64 // the time of the last command, in ms
	logEnd int64 // the end of the log (see ExamModel.Anchor), or 0 if the model's offsets are absolute
}

// replay runs the correct program on the commands of a trace with the given header.
func (m *boundedModel) replay(config *reference.Config, commands []reference.Command) replayResult {
	if m.validator.Begin(config) != nil {
		return replayResult{state: outOfBounds}
	}
	m.simulator.Begin(config)
	var result replayResult
	for i := range commands {
		m.validator.Take(&commands[i])
		m.simulator.Step(&commands[i], &m.reply)
		result.time = commands[i].Time
	}
	result.state = m.save(result.time)
	result.logEnd = m.anchor()

	// Go back to the model's own header, which newBoundedModel has already validated.
	_ = m.validator.Begin(&m.Config)
	m.simulator.Begin(&m.Config)
	return result
}

// shortestCommandsTo returns the commands of a shortest path to a node, or nil if there is no path.
// The path always begins with the command that g.Leap selects, which appends enough records for the
// offsets in later commands to exist.
func (g *examGraph) shortestCommandsTo(target int32) []reference.Command {
	firstStep := g.Leap
	steps, found := g.ShortestPath(g.Edges[startNode][firstStep], func(node int32) bool { return node == target })
	if !found {
		return nil
	}
	return g.commands(slices.Insert(steps, 0, firstStep))
}
