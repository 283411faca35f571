package gen

import (
	"context"

	"isrgrade/reference"
)

// OwnTour holds exam traces that a track generated with its own algorithm instead of the general
// one in this package. The traces form a tour: together they take the transitions of a bounded
// model, a version of the exercise with finitely many states. C is the track's command type.
type OwnTour[C any] struct {
	States      int
	Transitions int
	Untaken     int // transitions that no trace takes
	Traces      [][]C
}

// CustomModel returns an [ExamModel] whose traces come from calling the function tour. The last
// argument converts one of the track's commands to the representation that all tracks share.
func CustomModel[C any](
	name string, config reference.Config, tour func(context.Context) (OwnTour[C], error), uniform func(C) reference.Command,
) ExamModel {
	return ExamModel{
		Name: name, Config: config, Intro: "the world " + name,
		Tour: func(ctx context.Context) (TourStats, [][]reference.Command, error) {
			made, err := tour(ctx)
			if err != nil {
				return TourStats{}, nil, err
			}
			return made.Stats(name), made.Commands(uniform), nil
		},
	}
}

// Stats returns the tour's statistics.
func (t *OwnTour[C]) Stats(name string) TourStats {
	toured := TourStats{Name: name, States: t.States, Transitions: t.Transitions, Covered: t.Transitions - t.Untaken}
	for _, trace := range t.Traces {
		toured.Commands += len(trace)
	}
	return toured
}

// Commands returns the commands of each trace, converted by the given function to the
// representation that all tracks share.
func (t *OwnTour[C]) Commands(uniform func(C) reference.Command) [][]reference.Command {
	all := make([][]reference.Command, len(t.Traces))
	for i, trace := range t.Traces {
		for _, command := range trace {
			all[i] = append(all[i], uniform(command))
		}
	}
	return all
}
