package kafka

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/kafka" // the track's rules
)

// The exam tests a program on every transition of a few finite state machines, the exam models.
// This file defines the models and their moves: the commands that are tried in each state.
// exam_graph.go enumerates the states, and exam_tour.go turns them into traces.
//
// The exam does not cover the first records of an empty log, offsets further behind the leader's log
// end offset (LEO) than maxBehind allows, more than two followers, fetches from more than one epoch
// ago, controller errors that behave like one of the tested errors, batches of several records, or
// interactions between the features of two models.

// examModel is a version of the exercise with small numbers and a subset of the commands.
type examModel struct {
	name      string
	followers int
	minISR    int64
	maxBehind int64          // how many records the high watermark or a follower may be behind the leader's LEO
	answers   []kafka.Answer // the controller's possible answers
	delays    []int64        // the possible times between two commands, in ms, ascending from 0
	emptyLog  bool           // omit APPEND, so that the log stays empty
	restarts  bool           // include BROKER commands, and fetches with wrong broker epochs
	elections bool           // vary the epoch and version of LEADER, and a FETCH's leader epoch and last record's epoch
}

func examModels() []examModel {
	eachOutcome := []kafka.Answer{kafka.OK, kafka.IneligibleReplica, kafka.InvalidUpdateVersion, kafka.UnknownServerError}
	okOrRefusal := []kafka.Answer{kafka.OK, kafka.IneligibleReplica}
	okOrRetry := []kafka.Answer{kafka.OK, kafka.UnknownServerError}
	fine, coarse := []int64{0, modelLagMax, pastLagMax}, []int64{0, pastLagMax} // two choices for the delays between commands
	return []examModel{
		{name: "one-follower", followers: 1, minISR: 1, maxBehind: 2, answers: eachOutcome, delays: fine},
		{name: "min-isr", followers: 1, minISR: 3, maxBehind: 2, answers: okOrRefusal, delays: coarse},
		{name: "brokers", followers: 1, minISR: 1, maxBehind: 1, answers: okOrRefusal, delays: coarse, restarts: true},
		{name: "two-epochs", followers: 1, minISR: 1, maxBehind: 1, answers: okOrRetry, delays: coarse, elections: true},
		{name: "two-followers", followers: 2, minISR: 1, maxBehind: 1, answers: okOrRefusal, delays: coarse},
		{name: "empty-log", followers: 1, minISR: 1, answers: okOrRefusal, delays: coarse, emptyLog: true, restarts: true, elections: true},
	}
}

// exam returns the exam models in the form that package gen takes.
func exam() []gen.ExamModel {
	var models []gen.ExamModel
	for _, m := range examModels() {
		generate := func(ctx context.Context) (gen.TourStats, [][]reference.Command, error) {
			t, err := m.tour(ctx)
			if err != nil {
				return gen.TourStats{}, nil, err
			}
			return t.Stats(m.name), t.Commands(kafka.ToGeneric), nil
		}
		models = append(models, gen.ExamModel{
			Name: m.name, Config: *m.config().ToGeneric(), Intro: "the world " + m.name, Tour: generate,
		})
	}
	return models
}

// config returns the header of the model's traces. The log starts with maxBehind records, so that
// no offset that a follower can fetch is negative.
func (m *examModel) config() *kafka.Config {
	return &kafka.Config{LagMax: modelLagMax, MinISR: m.minISR, Brokers: modelBrokers(m.followers), Log: m.maxBehind, HW: m.maxBehind}
}

// firstCommand returns the LEADER command that begins every trace. It puts all brokers in the ISR.
func (m *examModel) firstCommand() kafka.Command {
	command := leaderCommand(firstEpoch, firstVersion, allBrokers(m.followers), allBrokers(m.followers))
	command.Time = pastLagMax
	return command
}

// resetCommands returns commands that lead from the state s back to the start state. One LEADER
// command removes the followers, so that the leader forgets what it knew about them. A second one
// adds them back in the next epoch, with no records written in between.
func (m *examModel) resetCommands(s *kafka.State) []kafka.Command {
	var commands []kafka.Command
	for follower := 1; follower <= m.followers; follower++ {
		if metadata := s.Metadata[follower]; metadata.Health != kafka.Alive {
			commands = append(commands, brokerCommand(follower, metadata.Epoch, kafka.Alive))
		}
	}
	if s.Request.Open { // the controller has yet to answer
		commands = append(commands, kafka.Command{Kind: kafka.Respond, Answer: kafka.OK})
	}
	version := s.Version + 2 // the controller's answer above may raise the version to s.Version+1
	return append(commands,
		leaderCommand(s.Epoch+1, version, leaderOnly, leaderOnly),
		leaderCommand(s.Epoch+2, version+1, allBrokers(m.followers), allBrokers(m.followers)))
}

// statusMove is the index, in every state's list of moves, of STATUS without a delay.
const statusMove = 0

// moves lists the commands that the exam tries in a state. The Time of each is the delay since the
// previous command. STATUS is listed once for each of m.delays, and all other commands have no delay.
// exam_walks.txt refers to moves by index, so it must be generated again if their order changes.
func (m *examModel) moves(s *kafka.State) []kafka.Command {
	var moves []kafka.Command
	for _, delay := range m.delays {
		moves = append(moves, kafka.Command{Kind: kafka.Status, Time: delay})
	}
	moves = append(moves, kafka.Command{Kind: kafka.Check})
	if !m.emptyLog {
		moves = append(moves, appendCommands(1)...) // each appends one record
	}
	for follower := 1; follower <= m.followers; follower++ {
		moves = append(moves, m.fetchMoves(s, follower)...)
		if m.restarts {
			epoch := s.Metadata[follower].Epoch
			moves = append(moves, brokerCommands(follower, epoch)...)
			moves = append(moves, brokerCommand(follower, epoch+1, kafka.Alive))
		}
	}
	moves = append(moves, m.leaderMoves(s)...)
	if s.Request.Open {
		for _, answer := range m.answers {
			moves = append(moves, kafka.Command{Kind: kafka.Respond, Answer: answer})
		}
	}
	return moves
}

// fetchMoves returns a follower's FETCH commands for every offset in the model, and for one beyond
// the log. Depending on the model, it adds fetches with wrong broker epochs or leader epochs.
func (m *examModel) fetchMoves(s *kafka.State, follower int) []kafka.Command {
	var moves []kafka.Command
	lowest := s.LEO - m.maxBehind
	for offset := s.LEO + 1; offset >= lowest; offset-- {
		fetch := fetchCommand(s, follower, offset)
		moves = append(moves, fetch)
		if m.restarts {
			moves = append(moves, withWrongBrokerEpochs(fetch)...)
		}
		if m.elections {
			moves = append(moves, withLastEpochs(fetch, s.Epoch-1)...) // the follower's last record is of this epoch or the one before
		}
	}
	if m.elections {
		moves = append(moves, withWrongLeaderEpochs(fetchCommand(s, follower, lowest))...)
	}
	return moves
}

// leaderMoves returns a LEADER command with the next version for each possible ISR. If m.elections
// is set, it adds commands with a new epoch, with versions that are not new, and without followers.
func (m *examModel) leaderMoves(s *kafka.State) []kafka.Command {
	replicas := allBrokers(m.followers)
	var moves []kafka.Command
	for _, isr := range possibleISRs(m.followers) {
		moves = append(moves, leaderCommand(s.Epoch, s.Version+1, replicas, isr))
		if m.elections {
			moves = append(moves,
				leaderCommand(s.Epoch+1, s.Version+1, replicas, isr),
				leaderCommand(s.Epoch, s.Version, replicas, isr),
				leaderCommand(s.Epoch, s.Version-1, replicas, isr))
		}
	}
	if m.elections {
		moves = append(moves, leaderCommand(s.Epoch, s.Version+1, leaderOnly, leaderOnly))
	}
	return moves
}
