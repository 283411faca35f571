package produce

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/isr"     // for isr.Header: this track's traces have the same header as those of isr
	"isrgrade/reference/produce" // the track's rules
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	exercise := gen.Exercise{
		Track: Track(), Write: generateTrace, MaxFollowers: maxFollowers, MaxCommands: maxCommands,
		Untargeted: "they are not aimed at the mistakes of the first exercise (isr), and may pass them; use the built-in cases too",
	}
	for _, model := range boundedModels() {
		exercise.Search = append(exercise.Search, model.searchModel())
		exercise.Exam = append(exercise.Exam, model.examModel())
	}
	return exercise
}

// maxAge is an age in ms. The bounded models treat all stored times that are at least this old as
// equal. The same limit applies to the time left until a deadline. It suffices because LAG_MAX is 1
// and the longest timeout that can expire is 2.
const maxAge = 3

func (m *boundedModel) header() reference.Config { return isr.Header(m.config()) }

func (m boundedModel) searchModel() gen.SearchModel {
	return gen.SearchModel{
		Config: m.header(), Oldest: maxAge,
		Commands: func(validator reference.Validator, commands []reference.Command) []reference.Command {
			return m.appendCommands(validator.(*produce.Validator), commands)
		},
	}
}

// examModel returns the model in the form that the exam needs, with offsets measured back from the end
// of the leader's log (its LEO). The rules only compare offsets with each other, so the same states
// recur as the log grows.
func (m boundedModel) examModel() gen.ExamModel {
	moves := m.relativeMoves()
	return gen.ExamModel{
		Name: m.name, Config: m.header(),
		Configs: func(int) reference.Config { return m.header() }, // every trace has the same header
		Intro:   "the world " + m.name, Moves: moves, Waits: m.delays,
		Allowed: func(validator reference.Validator, move *reference.Command) bool {
			return m.allows(validator.(*produce.Validator).State(), move)
		},
		Anchor: produce.RowLEO, // offsets are relative to the leader's LEO
		// Every trace begins by appending until the log has Length records.
		Opening: moveAppend, Leap: moveAppend, Length: m.maxLogLength,
		PerMille: m.faultsPerMille(), MaxStates: 20_000,
	}
}

// moveAppend is the index of an APPEND in relativeMoves. It grows the log without any reply.
const moveAppend = 0

// relativeMoves lists the moves, the commands that the exam tries in every state. Their offsets are
// distances behind the leader's LEO.
func (m *boundedModel) relativeMoves() []reference.Command {
	moves := []produce.Command{moveAppend: {Kind: produce.Append, Records: 1}, {Kind: produce.Status}}
	for follower := produce.Leader + 1; follower < m.replicas; follower++ {
		for behind := range m.maxLogLength + 1 {
			moves = append(moves, produce.Command{Kind: produce.Fetch, Follower: follower, Offset: behind})
		}
	}
	for _, n := range m.records { // the sizes of a PRODUCE
		moves = append(moves, m.produceCommands(n)...)
	}
	for _, args := range m.consumes {
		for behind := range m.maxLogLength + 1 {
			moves = append(moves, args.command(behind))
		}
	}
	if m.resigns {
		moves = append(moves, produce.Command{Kind: produce.Resign})
	}
	all := make([]reference.Command, len(moves))
	for i, move := range moves {
		all[i] = move.ToGeneric()
	}
	return all
}

// allows reports whether the exam may send a command (move) in the state s. The command must not exceed the model's limits
// on waiting requests, or leave any offset in the state more than m.maxLogLength records behind the leader's LEO. No FETCH
// is allowed after the leader has resigned.
func (m *boundedModel) allows(s *produce.State, move *reference.Command) bool {
	switch command := produce.FromGeneric(move); command.Kind {
	case produce.Append:
		return s.LeaderLEO()+command.Records-lowestOffset(s) <= m.maxLogLength
	case produce.Produce:
		fits := s.Resigned || s.LeaderLEO()+command.Records-lowestOffset(s) <= m.maxLogLength
		return fits && (command.Acks != produce.AcksAll || len(s.Producers) < m.maxProducers)
	case produce.Consume:
		return command.Timeout == 0 || len(s.Consumers) < m.maxConsumers
	case produce.Fetch:
		return !s.Resigned
	default:
		return true
	}
}

// lowestOffset returns the lowest offset in the leader's state.
func lowestOffset(s *produce.State) int64 {
	lowest := s.HW
	for i := range s.Replicas {
		lowest = min(lowest, s.Replicas[i].LEO)
	}
	for i := range s.Producers {
		lowest = min(lowest, s.Producers[i].Base) // the offset of a waiting request's first record
	}
	for i := range s.Consumers {
		lowest = min(lowest, s.Consumers[i].Offset)
	}
	return lowest
}

// faultsPerMille returns the share of faults, in thousandths, that the exam must expose. A fault is a wrong value in one
// field of a program's state after one transition. The share is 0 for the largest model, which has two waiting consumers,
// and for the model in which the leader resigns, which cannot return to its start state. In these two models the exam only
// takes every transition.
func (m *boundedModel) faultsPerMille() int {
	if m.maxConsumers > 1 || m.resigns {
		return 0
	}
	return 900
}
