package produce

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	exercise := gen.Exercise{
		Track: Track(), Write: write, MostFollowers: maxFollowers,
		Bounds: "the seven small worlds of the exercise: one or two followers, LAG_MAX 1, a log of at most 2 records",
	}
	for _, world := range worlds() {
		exercise.Search = append(exercise.Search, world.search())
		exercise.Exam = append(exercise.Exam, world.exam())
	}
	return exercise
}

// oldest is an age in ms. The bounded models treat all stored times that are at least this old as
// equal. The same limit applies to the time left until a deadline. It suffices because LAG_MAX is 1
// and the longest timeout that can expire is 2.
const oldest = 3

func (w *world) header() reference.Config { return isr.Header(w.config()) }

func (w world) search() gen.SearchModel {
	return gen.SearchModel{
		Config: w.header(), Oldest: oldest,
		Commands: func(ledger reference.Validator, commands []reference.Command) []reference.Command {
			if known, ok := ledger.(*produce.Validator); ok {
				commands = w.commands(known, commands)
			}
			return commands
		},
	}
}

// exam returns the model in the form that the exam needs, with offsets measured back from the end
// of the leader's log (its LEO). The rules only compare offsets with each other, so the same states
// recur as the log grows.
func (w world) exam() gen.ExamModel {
	moves := w.relativeMoves()
	return gen.ExamModel{
		Name: w.name, Config: w.header(), Configs: func(int) reference.Config { return w.header() },
		Intro: "the world " + w.name, Moves: moves, Waits: w.pauses,
		Allowed: func(ledger reference.Validator, move *reference.Command) bool {
			known, ok := ledger.(*produce.Validator)
			return ok && w.allows(known.State(), move)
		},
		Anchor: produce.RowLEO, Opening: 0, Leap: 0, Length: w.longest,
		PerMille: w.perMille(), MostStates: 20_000,
	}
}

// relativeMoves lists the moves, the commands that the exam tries in every state. Their offsets are
// distances behind the leader's LEO. The first move is an APPEND, which grows the log without any
// reply.
func (w *world) relativeMoves() []reference.Command {
	moves := []produce.Command{{Kind: produce.Append, Records: 1}, {Kind: produce.Status}}
	for follower := produce.Leader + 1; follower < w.replicas; follower++ {
		for behind := range w.longest + 1 {
			moves = append(moves, produce.Command{Kind: produce.Fetch, Follower: follower, Offset: behind})
		}
	}
	for _, n := range w.records {
		moves = append(moves, w.produces(n)...)
	}
	for _, ask := range w.asks {
		for behind := range w.longest + 1 {
			moves = append(moves, ask.from(behind))
		}
	}
	if w.resigns {
		moves = append(moves, produce.Command{Kind: produce.Resign})
	}
	all := make([]reference.Command, len(moves))
	for i, move := range moves {
		all[i] = move.Uniform()
	}
	return all
}

// allows reports whether a move stays within the model's limits on waiting requests and
// on the distance behind the leader's LEO.
func (w *world) allows(s *produce.State, move *reference.Command) bool {
	switch command := produce.Typed(move); command.Kind {
	case produce.Append:
		return s.LeaderLEO()+command.Records-oldestOffset(s) <= w.longest
	case produce.Produce:
		fits := s.Resigned || s.LeaderLEO()+command.Records-oldestOffset(s) <= w.longest
		return fits && (command.Acks != produce.AcksAll || len(s.Producers) < w.waiting)
	case produce.Consume:
		return command.Timeout == 0 || len(s.Consumers) < w.asking
	case produce.Fetch:
		return !s.Resigned
	default:
		return true
	}
}

// oldestOffset returns the lowest offset in the leader's state.
func oldestOffset(s *produce.State) int64 {
	oldest := s.HW
	for i := range s.Replicas {
		oldest = min(oldest, s.Replicas[i].LEO)
	}
	for i := range s.Producers {
		oldest = min(oldest, s.Producers[i].Base)
	}
	for i := range s.Consumers {
		oldest = min(oldest, s.Consumers[i].Offset)
	}
	return oldest
}

// perMille returns the share of faults, in thousandths, that the exam must expose. A fault is a
// wrong value in one field of a program's state after one transition. The share is 0 for the
// largest model and for the model that cannot return to its start state; there the exam only takes
// every transition.
func (w *world) perMille() int {
	if w.asking > 1 || w.resigns {
		return 0
	}
	return 900
}
