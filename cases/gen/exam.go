package gen

import (
	"context"
	"fmt"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Exam is a transition tour of a track's bounded models. Rules compare only differences
// of times and of offsets, and all ages beyond a bound are equivalent, so each model has
// finitely many states. The traces take every command, after every relevant wait, in
// every state.
//
// A program that passes printed the correct output on each transition. Had one field of
// its hidden state been wrong after a transition, a later reply would have shown it, for
// the share of such faults given by ExamWorld.PerMille. Each track documents what its
// models do not cover.
type Exam struct {
	Cases  []cases.Case // long traces, without replies; stage cases.OwnStage
	Worlds []Toured
}

// Toured holds the statistics of one bounded model of an exam.
type Toured struct {
	Name        string
	States      int // reachable states of the reference, times and offsets relative
	Transitions int // every command at every time step in every state
	Covered     int // transitions that the traces take
	Commands    int // in the traces of this model
}

// examTrace is the number of commands per trace: enough that a few runs suffice, and few
// enough that a program answers in well under a second.
const examTrace = 50_000

// A tour beyond these limits is assumed never to end, for instance because the state in
// which a required fault would show is no longer reachable.
const maxExamTraces, maxExamCommands = 1_000, 5_000_000

// NewExam generates the exam. It fails if the context ends, or if one of the track's
// models is invalid or too large.
func NewExam(ctx context.Context, exercise *Exercise) (Exam, error) {
	var exam Exam
	for i := range exercise.Exam {
		tour := examine
		if exercise.Exam[i].Tour != nil {
			tour = takeTour
		}
		toured, traces, err := tour(ctx, exercise, &exercise.Exam[i])
		if err != nil {
			return Exam{}, err
		}
		exam.Worlds = append(exam.Worlds, toured)
		exam.Cases = append(exam.Cases, traces...)
	}
	return exam, nil
}

// takeTour runs a model's own tour.
func takeTour(ctx context.Context, exercise *Exercise, world *ExamWorld) (Toured, []cases.Case, error) {
	toured, tours, err := world.Tour(ctx)
	if err != nil {
		return Toured{}, nil, err
	}
	var traces []cases.Case
	for _, commands := range tours {
		traces = append(traces, newExamCase(exercise, world, world.Config, len(traces), commands))
	}
	return toured, traces, nil
}

func worldGraph(ctx context.Context, exercise *Exercise, world *ExamWorld) (*graph, error) {
	small, err := newBoundedModel(exercise.Model, world)
	if err != nil {
		return nil, err
	}
	return newGraph(ctx, small)
}

// examine runs the general tour on one model.
func examine(ctx context.Context, exercise *Exercise, world *ExamWorld) (Toured, []cases.Case, error) {
	graph, err := worldGraph(ctx, exercise, world)
	if err != nil {
		return Toured{}, nil, err
	}
	toured := Toured{Name: world.Name, States: len(graph.Nodes), Transitions: graph.CountEdges()}
	t := newTour(newDifferences(graph), world.PerMille)
	var traces []cases.Case
	for !t.done() {
		if len(traces) == maxExamTraces || toured.Commands > maxExamCommands {
			return Toured{}, nil, t.endless(world, len(traces), toured.Commands)
		}
		steps, err := t.trace(ctx, examTrace)
		if err != nil {
			return Toured{}, nil, err
		}
		toured.Commands += len(steps)
		traces = append(traces, examCase(exercise, graph, len(traces), steps))
	}
	toured.Covered = toured.Transitions - t.coverage.Untaken()
	return toured, traces, nil
}

func (t *tour) endless(world *ExamWorld, traces, commands int) error {
	return fmt.Errorf("the exam's world %s: the tour has %d traces with %d commands and does not end: %d steps are not taken and %d more faults must show; "+
		"give the world a way back to its start or ask for fewer faults (PerMille is %d)",
		world.Name, traces, commands, t.coverage.Untaken(), max(t.wanted, 0), world.PerMille)
}

func examCase(exercise *Exercise, g *graph, number int, steps []int) cases.Case {
	return newExamCase(exercise, g.ExamWorld, g.Configs(number), number, g.commands(steps))
}

func newExamCase(
	exercise *Exercise, world *ExamWorld, config reference.Config, number int, commands []reference.Command,
) cases.Case {
	trace := cases.NewTrace(exercise.Model, config, commands)
	trace.Intro = []string{fmt.Sprintf(" isrgrade exam/1, %d of %s: part of a tour through every step of every situation.", number+1, world.Intro)}
	return cases.Case{
		Name:  fmt.Sprintf("exam-%s-%02d", world.Name, number+1),
		Stage: cases.OwnStage,
		Trace: trace,
	}
}

// commands converts a path from the start into commands with absolute times and offsets.
func (g *graph) commands(steps []int) []reference.Command {
	commands := make([]reference.Command, len(steps))
	now, anchor, id, state := int64(0), int64(0), int64(1), int32(0)
	for i, step := range steps {
		now += g.Waits[g.waitOf(step)]
		commands[i] = g.command(g.moveOf(step), now, anchor)
		if g.Allowed != nil {
			g.setUp(g.stateAt[int(state)*len(g.Waits)+g.waitOf(step)])
			g.Allowed(g.validator, &commands[i])
		}
		id = g.setIDs(&commands[i], id)
		anchor += g.growth(state, step)
		state = g.Edges[state][step]
	}
	return commands
}
