package gen

import "isrgrade/reference"

// OwnTour holds exam traces that a track generated with its own algorithm instead of the general
// one in this package. The traces form a tour: together they take the transitions of a bounded
// model, a version of the exercise with finitely many states. C is the track's command type.
type OwnTour[C any] struct {
	States      int
	Transitions int
	Untaken     int // transitions that no trace takes
	Traces      [][]C
}

// Stats returns the tour's statistics.
func (t *OwnTour[C]) Stats(name string) TourStats {
	stats := TourStats{Name: name, States: t.States, Transitions: t.Transitions, Covered: t.Transitions - t.Untaken}
	for _, trace := range t.Traces {
		stats.Commands += len(trace)
	}
	return stats
}

// Commands returns the commands of each trace, converted by the given function to the
// representation that all tracks share.
func (t *OwnTour[C]) Commands(convert func(C) reference.Command) [][]reference.Command {
	all := make([][]reference.Command, len(t.Traces))
	for i, trace := range t.Traces {
		for _, command := range trace {
			all[i] = append(all[i], convert(command))
		}
	}
	return all
}
