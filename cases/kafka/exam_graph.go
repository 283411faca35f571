package kafka

import (
	"context"
	"encoding/binary"
	"math"

	"isrgrade/cases/internal/stategraph"
	"isrgrade/reference"
	"isrgrade/reference/kafka" // the track's rules
)

// This file builds the state graph of an [examModel] by breadth-first search. Times, epochs and the
// leader's log end offset (LEO) only grow, but the rules depend only on their differences. States are
// therefore identified by a key that holds these numbers relative to their newest values. That makes
// the graph finite, and every state can be reached again.

// graph is the state graph of a model. A state has one edge for each of its moves, the commands that
// [examModel.moves] lists.
type graph = stategraph.Graph[timedState, string]

// timedState is the leader's state together with the current time.
type timedState struct {
	state kafka.State
	now   int64 // in ms
}

func (t *timedState) clone() timedState { return timedState{t.state.Clone(), t.now} }

// step executes a move, whose Time is the delay since the previous command. It returns the command
// with its absolute time, and the correct reply.
func (t *timedState) step(c *kafka.Config, move kafka.Command) (command kafka.Command, reply kafka.Reply) {
	t.now += move.Time
	command = move
	command.Time = t.now
	correct := kafka.CorrectRules()
	correct.Step(c, &t.state, command, &reply)
	return command, reply
}

func (m *examModel) explore(ctx context.Context) (*graph, error) {
	return stategraph.Explore(ctx, stategraph.Model[timedState, string]{
		Start: m.startState(), Key: m.stateKey, Successors: m.successors, MaxStates: stategraph.NoLimit,
	})
}

// startState returns the state after the first command.
func (m *examModel) startState() timedState {
	correct := kafka.CorrectRules()
	start := timedState{state: correct.Begin(m.config())}
	start.step(m.config(), m.firstCommand())
	return start
}

func (m *examModel) successors(from timedState) []timedState {
	moves := m.moves(&from.state)
	next := make([]timedState, len(moves))
	for i, move := range moves {
		next[i] = from.clone()
		next[i].step(m.config(), move)
	}
	return next
}

// stateKey returns the key that identifies a state in the graph, and reports whether the state is within the model's bounds.
// A state is out of bounds if the HW or a follower is more than m.maxBehind records behind the LEO. For states with equal
// keys, m.moves lists corresponding commands in the same order. The key omits the partition's version, because no rule
// compares it with the version in an unanswered request to the controller.
func (m *examModel) stateKey(t timedState) (key string, inBounds bool) {
	const separator = math.MinInt64
	s := &t.state
	if s.LEO-s.HW > m.maxBehind {
		return "", false
	}
	numbers := []int64{
		s.LEO - s.HW, m.recordsInEpoch(s), epochGap(s), int64(s.Replicas), int64(s.ISR),
		int64(s.Pending.Kind), int64(s.Pending.Brokers), reference.Bit(s.Request.Open), reference.Bit(s.Request.Current),
	}
	for _, waiting := range s.Waiting {
		numbers = append(numbers, s.LEO-waiting.Last) // the last offset of an unanswered append
	}
	for follower := 1; follower <= m.followers; follower++ {
		if leo := s.Followers[follower].LEO; s.Replicas.Has(follower) && leo != kafka.Unknown && s.LEO-leo > m.maxBehind {
			return "", false
		}
		numbers = append(numbers, separator)
		numbers = append(numbers, m.followerKey(s, follower, t.now)...)
	}
	return encodeKey(numbers), true
}

// recordsInEpoch returns the number of records appended in the current leader epoch. The number is
// capped, because it stops mattering once the epoch began before every offset that the model can
// fetch.
func (m *examModel) recordsInEpoch(s *kafka.State) int64 {
	epochStart := s.Start
	if m.elections {
		return min(s.LEO-epochStart, m.maxBehind+1)
	}
	return min(s.LEO-epochStart, m.maxBehind)
}

// epochGap returns the difference between the current leader epoch and the previous epoch in the
// log, or 0 if there is none. The result is capped at 2, because the models' fetches never name an
// epoch that is more than one behind the current epoch.
func epochGap(s *kafka.State) int64 {
	if len(s.Epochs) < 2 {
		return 0
	}
	previous := s.Epochs[len(s.Epochs)-2]
	return min(s.Epoch-previous.Epoch, 2)
}

// followerKey returns the numbers that describe one follower in the key that stateKey builds.
func (m *examModel) followerKey(s *kafka.State, follower int, now int64) []int64 {
	f, metadata := s.Followers[follower], s.Metadata[follower]
	if !s.Replicas.Has(follower) {
		return []int64{int64(metadata.Health)}
	}
	age := func(time int64) int64 { return min(now-time, pastLagMax) }
	numbers := []int64{int64(metadata.Health), age(f.LastCaughtUpTime)}
	if f.LEO == kafka.Unknown { // the follower has never fetched, so the other fields do not matter
		return numbers
	}
	brokerEpoch := max(-1, f.BrokerEpoch-metadata.Epoch) // all outdated broker epochs are equivalent
	return append(numbers, brokerEpoch, s.LEO-f.LEO, min(s.LEO-f.LastFetchLeaderLEO, m.maxBehind), age(f.LastFetchTime))
}

// encodeKey packs numbers into a string that can be a map key.
func encodeKey(numbers []int64) string {
	key := make([]byte, 0, 2*len(numbers))
	for _, n := range numbers {
		key = binary.AppendVarint(key, n)
	}
	return string(key)
}
