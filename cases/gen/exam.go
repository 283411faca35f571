package gen

import (
	"context"
	"fmt"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Exam is a set of long traces that test a program exhaustively on a track's bounded models, which
// are versions of the exercise with small numbers. Each model has finitely many states, because the
// rules depend only on differences between times and between offsets, and treat all sufficiently
// old times alike. The traces form a transition tour: in every state they try every command, after
// every delay that can matter.
//
// A program that passes has printed the correct output on each transition. A transition could still
// leave a wrong value in the program's internal state without printing it. The traces therefore
// also test for faults in which one transition corrupts one field: they continue with commands
// whose replies would reveal the wrong value. ExamModel.PerMille sets the share of these faults
// that must be revealed. Each track documents what its models do not cover.
type Exam struct {
	Cases  []cases.Case // the traces, without replies, all in the stage cases.OwnStage
	Worlds []TourStats
}

// TourStats holds the statistics of one bounded model of an exam.
type TourStats struct {
	Name        string
	States      int // the number of reachable states, with times and offsets taken as relative
	Transitions int // the number of valid combinations of a state, a delay and a command
	Covered     int // the number of transitions that the traces take
	Commands    int // the total number of commands in the model's traces
}

// examTrace is the number of commands per trace. It is large enough that the exam needs only a few
// runs of a program, and small enough that each run takes well under a second.
const examTrace = 50_000

// A tour that exceeds these limits is assumed never to end. That can happen if it still has to
// expose a fault but can no longer reach a state in which the fault would affect a reply.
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

// takeTour generates the traces of a model that supplies its own algorithm in ExamModel.Tour.
func takeTour(ctx context.Context, exercise *Exercise, world *ExamModel) (TourStats, []cases.Case, error) {
	toured, tours, err := world.Tour(ctx)
	if err != nil {
		return TourStats{}, nil, err
	}
	var traces []cases.Case
	for _, commands := range tours {
		traces = append(traces, newExamCase(exercise, world, world.Config, len(traces), commands))
	}
	return toured, traces, nil
}

func worldGraph(ctx context.Context, exercise *Exercise, world *ExamModel) (*graph, error) {
	small, err := newBoundedModel(exercise.Model, world)
	if err != nil {
		return nil, err
	}
	return newGraph(ctx, small)
}

// examine generates the traces of a model with this package's general algorithm; see [tour].
func examine(ctx context.Context, exercise *Exercise, world *ExamModel) (TourStats, []cases.Case, error) {
	graph, err := worldGraph(ctx, exercise, world)
	if err != nil {
		return TourStats{}, nil, err
	}
	toured := TourStats{Name: world.Name, States: len(graph.Nodes), Transitions: graph.CountEdges()}
	t := newTour(newDifferences(graph), world.PerMille)
	var traces []cases.Case
	for !t.done() {
		if len(traces) == maxExamTraces || toured.Commands > maxExamCommands {
			return TourStats{}, nil, t.endless(world, len(traces), toured.Commands)
		}
		steps, err := t.trace(ctx, examTrace)
		if err != nil {
			return TourStats{}, nil, err
		}
		toured.Commands += len(steps)
		traces = append(traces, examCase(exercise, graph, len(traces), steps))
	}
	toured.Covered = toured.Transitions - t.coverage.Untaken()
	return toured, traces, nil
}

func (t *tour) endless(world *ExamModel, traces, commands int) error {
	return fmt.Errorf("the exam's world %s: the tour has %d traces with %d commands and does not end: %d steps are not taken and %d more faults must show; "+
		"give the world a way back to its start or ask for fewer faults (PerMille is %d)",
		world.Name, traces, commands, t.coverage.Untaken(), max(t.wanted, 0), world.PerMille)
}

func examCase(exercise *Exercise, g *graph, number int, steps []int) cases.Case {
	return newExamCase(exercise, g.ExamModel, g.Configs(number), number, g.commands(steps))
}

func newExamCase(
	exercise *Exercise, world *ExamModel, config reference.Config, number int, commands []reference.Command,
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
