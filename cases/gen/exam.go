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
	Cases  []cases.Case // the traces, without replies; their Stage is cases.OwnStage
	Worlds []TourStats  // one for each bounded model
}

// TourStats holds the statistics of one bounded model of an exam.
type TourStats struct {
	Name        string
	States      int // the number of reachable states, with times and offsets taken as relative
	Transitions int // the number of valid combinations of a state, a delay and a command
	Covered     int // the number of transitions that the traces take
	Commands    int // the total number of commands in the model's traces
}

// examTraceLength is the number of commands per trace. It is large enough that the exam needs only
// a few runs of a program, and small enough that each run takes well under a second.
const examTraceLength = 50_000

// The generation of a model's exam traces (a tour) fails if it exceeds these limits, because it would probably never end.
// That can happen if the tour still has to expose a simulated fault, but can no longer reach a state in which the fault
// would affect a reply.
const maxExamTraces, maxExamCommands = 1_000, 5_000_000

// NewExam generates the exam. It fails if the context ends, or if one of the track's
// models is invalid or too large.
func NewExam(ctx context.Context, exercise *Exercise) (Exam, error) {
	var exam Exam
	for i := range exercise.Exam {
		model, generate := &exercise.Exam[i], runTour
		if model.Tour != nil { // the model has its own algorithm
			generate = runCustomTour
		}
		stats, traces, err := generate(ctx, exercise.Model, model)
		if err != nil {
			return Exam{}, err
		}
		exam.Worlds = append(exam.Worlds, stats)
		for n, trace := range traces {
			trace.Intro = []string{fmt.Sprintf(" isrgrade exam/1, %d of %s: part of a tour through every step of every situation.", n+1, model.Intro)}
			exam.Cases = append(exam.Cases, cases.Case{Name: fmt.Sprintf("exam-%s-%02d", model.Name, n+1), Stage: cases.OwnStage, Trace: trace})
		}
	}
	return exam, nil
}

// runCustomTour generates the traces of a model that supplies its own algorithm in ExamModel.Tour.
func runCustomTour(ctx context.Context, track *reference.Model, model *ExamModel) (TourStats, []*cases.Trace, error) {
	stats, commandsByTrace, err := model.Tour(ctx)
	if err != nil {
		return TourStats{}, nil, err
	}
	var traces []*cases.Trace
	for _, commands := range commandsByTrace {
		traces = append(traces, cases.NewTrace(track, model.Config, commands))
	}
	return stats, traces, nil
}

// runTour generates the traces of a model with this package's general algorithm; see [tour].
func runTour(ctx context.Context, track *reference.Model, model *ExamModel) (TourStats, []*cases.Trace, error) {
	graph, err := newExamGraph(ctx, track, model)
	if err != nil {
		return TourStats{}, nil, err
	}
	stats := TourStats{Name: model.Name, States: len(graph.Nodes), Transitions: graph.CountEdges()}
	t := newTour(graph)
	var traces []*cases.Trace
	for !t.done() {
		if len(traces) == maxExamTraces || stats.Commands > maxExamCommands {
			return TourStats{}, nil, endlessTourError(t, stats.Commands)
		}
		steps, err := t.nextTrace(ctx, examTraceLength)
		if err != nil {
			return TourStats{}, nil, err
		}
		stats.Commands += len(steps)
		header := model.Configs(len(traces))
		traces = append(traces, cases.NewTrace(track, header, graph.commands(steps)))
	}
	stats.Covered = stats.Transitions - t.edges.Untaken()
	return stats, traces, nil
}

func endlessTourError(t *tour, commands int) error {
	return fmt.Errorf("the exam's world %s: the tour has %d traces with %d commands and does not end: %d steps are not taken and %d more faults must show; "+
		"give the world a way back to its start or ask for fewer faults (PerMille is %d)",
		t.graph.Name, t.numTraces, commands, t.edges.Untaken(), max(t.faults.needed, 0), t.graph.PerMille)
}
