package gen

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Shortcut shortens an exam trace. It replaces the commands trace.Steps[:from] by a shortest
// sequence that brings the reference to an equivalent state. The remaining commands are kept, with
// their times and offsets shifted to match. If a program's failure depends only on that state, the
// program fails on both traces. Shortcut returns nil if the trace is not from the exam.
func Shortcut(exercise *Exercise, trace *cases.Trace, from int) *cases.Trace {
	if from < 1 || from >= len(trace.Steps) {
		return nil
	}
	for i := range exercise.Exam {
		if short := exercise.Exam[i].shortcut(exercise, trace, from); short != nil {
			return short
		}
	}
	return nil
}

func (world *ExamModel) shortcut(exercise *Exercise, trace *cases.Trace, from int) *cases.Trace {
	numbers := min(1, len(world.Config.Numbers))
	if len(trace.Config.Brokers) != len(world.Config.Brokers) || !slices.Equal(trace.Config.Numbers[:numbers], world.Config.Numbers[:numbers]) {
		return nil
	}
	g, err := worldGraph(context.Background(), exercise, world)
	if err != nil {
		return nil
	}
	commands := trace.Commands()
	target, anchor, now := g.follow(&trace.Config, commands[:from])
	if g.Find(target) == absent {
		return nil
	}
	way := g.commandsTo(g.Find(target))
	if way == nil {
		return nil
	}
	_, reached, arrived := g.follow(&trace.Config, way)
	for _, command := range commands[from:] {
		command.Time += arrived - now
		if g.Anchor != NoAnchor {
			g.moveOffsets(&command, reached-anchor)
		}
		way = append(way, command)
	}
	numberIDs(g.verbs, way)
	return cases.NewTrace(exercise.Model, trace.Config, way)
}

func (w *boundedModel) moveOffsets(command *reference.Command, by int64) {
	for i, arg := range w.verbs[command.Verb].Args {
		if arg.Kind == reference.Offset {
			command.Args[i] += by
		}
	}
}

// follow runs the reference on the commands. It returns the final state, the final value of the
// field from which offsets are measured (see ExamModel.Anchor), and the time of the last command.
func (w *boundedModel) follow(config *reference.Config, commands []reference.Command) (s stateID, anchor, now int64) {
	if w.validator.Begin(config) != nil {
		return outside, 0, 0
	}
	w.player.Begin(config)
	for i := range commands {
		now = commands[i].Time
		w.validator.Take(&commands[i])
		w.player.Step(&commands[i], &w.reply)
	}
	s = w.present(now)
	if w.Anchor != NoAnchor {
		anchor = w.rows[1][w.Anchor]
	}
	// The error is ignored because newBoundedModel has already validated this header.
	_ = w.validator.Begin(&w.Config)
	w.player.Begin(&w.Config)
	return s, anchor, now
}

// commandsTo returns the commands of a shortest path to a state, or nil if there is no path. The
// first command is g.Moves[g.Leap], which appends enough records for the offsets in later commands
// to exist.
func (g *graph) commandsTo(target int32) []reference.Command {
	// The edges for commands without a delay come first, so g.Leap is also an edge number.
	path, found := g.ShortestPath(g.Edges[0][g.Leap], func(state int32) bool { return state == target })
	if !found {
		return nil
	}
	return g.commands(slices.Insert(path, 0, g.Leap))
}
