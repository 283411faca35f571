package kafka

import (
	"context"
	"encoding/binary"
	"math"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	rules "isrgrade/reference/kafka"
)

// examModel is a version of the exercise with small numbers, in which the exam takes every
// transition. Versions, leader epochs and the log end offset (LEO) only grow, but the rules depend
// only on their differences. States are therefore compared by a key that holds these numbers
// relative to their newest values, so that the model is finite and every state can be reached
// again.
//
// The exam does not cover the first records of an empty log, offsets further behind the leader's
// LEO than examModel.distance allows, more than two followers, fetches from more than one epoch
// ago, controller errors that behave like one of the tested errors, batches of several records, or
// interactions between the features of two models.
type examModel struct {
	name      string
	followers int
	minISR    int64
	distance  int64 // how far the HW or a follower's LEO may be behind the leader's LEO
	answers   []rules.Answer
	empty     bool // omit APPEND, so that the log stays empty
	brokers   bool // include BROKER commands, and fetches with wrong broker epochs
	elections bool // vary the epoch and version of LEADER, and the "epoch" and "last" of FETCH
	waits     []int64
}

func examWorlds() []gen.ExamModel {
	var all []gen.ExamModel
	for _, w := range examModels() {
		all = append(all, gen.CustomModel(w.name, *w.config().Uniform(), w.ownTour, rules.Uniform))
	}
	return all
}

func (w *examModel) ownTour(ctx context.Context) (gen.OwnTour[rules.Command], error) {
	t, err := w.tour(ctx)
	if err != nil {
		return gen.OwnTour[rules.Command]{}, err
	}
	return t.OwnTour, nil
}

func examModels() []examModel {
	decided := []rules.Answer{rules.OK, rules.IneligibleReplica, rules.InvalidUpdateVersion, rules.UnknownServerError}
	every, long := []int64{0, 1, 2}, []int64{0, 2}
	return []examModel{
		{
			name: "one-follower", followers: 1, minISR: 1, distance: 2, answers: decided, waits: every,
		},
		{
			name: "min-isr", followers: 1, minISR: 3, distance: 2, answers: decided[:2], waits: long,
		},
		{
			name: "brokers", followers: 1, minISR: 1, distance: 1, answers: decided[:2], brokers: true, waits: long,
		},
		{
			name: "two-epochs", followers: 1, minISR: 1, distance: 1, answers: []rules.Answer{rules.OK, rules.UnknownServerError}, elections: true, waits: long,
		},
		{
			name: "two-followers", followers: 2, minISR: 1, distance: 1, answers: decided[:2], waits: long,
		},
		{
			name: "empty-log", followers: 1, minISR: 1, distance: 0, answers: decided[:2], empty: true, brokers: true, elections: true, waits: long,
		},
	}
}

// first returns the LEADER command that begins every trace. It puts all brokers in the ISR.
func (w *examModel) first() rules.Command {
	all := rules.Set(1<<(w.followers+1) - 1)
	return rules.Command{
		Kind: rules.Lead, Time: searchLagMax + 1, Epoch: searchEpoch, Version: searchVersion, Replicas: all, ISR: all, Last: rules.Unknown,
	}
}

func (w *examModel) config() *rules.Config {
	return &rules.Config{LagMax: searchLagMax, MinISR: w.minISR, Brokers: brokersOf(w.followers), Log: w.distance, HW: w.distance}
}

// resetCommands returns commands that lead from the state s back to the start state. One LEADER
// command removes the followers, so that the leader forgets what it knew about them. A second one
// adds them back in the next epoch, with no records written in between.
func (w *examModel) resetCommands(s *rules.State) []rules.Command {
	var all []rules.Command
	for follower := 1; follower <= w.followers; follower++ {
		if known := s.Metadata[follower]; known.Health != rules.Alive {
			all = append(all, rules.Command{Kind: rules.Register, Broker: follower, BrokerEpoch: known.Epoch})
		}
	}
	if s.Request.Open {
		all = append(all, rules.Command{Kind: rules.Respond, Answer: rules.OK})
	}
	alone, together := w.first(), w.first()
	alone.Replicas, alone.ISR = rules.SetOf(rules.Leader), rules.SetOf(rules.Leader)
	alone.Epoch, alone.Version = s.Epoch+1, s.Version+2 // the ANSWER above may have used s.Version+1
	together.Epoch, together.Version = s.Epoch+2, s.Version+3
	alone.Time, together.Time = 0, 0
	return append(all, alone, together)
}

// moves lists the commands that the exam tries in a state. The Time of each is the delay since the
// previous command. STATUS is listed once for each delay in w.waits, and all other commands have no
// delay. States with equal keys have corresponding commands in the same order.
func (w *examModel) moves(s *rules.State) []rules.Command {
	var next []rules.Command
	for _, wait := range w.waits {
		next = append(next, rules.Command{Kind: rules.Status, Time: wait})
	}
	next = append(next, rules.Command{Kind: rules.Check})
	if !w.empty {
		next = append(next, rules.Command{Kind: rules.Append, Records: 1}, rules.Command{Kind: rules.Append, Records: 1, All: true})
	}
	for follower := 1; follower <= w.followers; follower++ {
		next = append(next, w.fetches(s, follower)...)
		if w.brokers {
			next = append(next, w.registers(s, follower)...)
		}
	}
	next = append(next, w.leaders(s)...)
	if s.Request.Open {
		for _, answer := range w.answers {
			next = append(next, rules.Command{Kind: rules.Respond, Answer: answer})
		}
	}
	return next
}

// fetches returns a follower's FETCH commands for every offset in the model. Depending on the
// model, it adds fetches with wrong broker epochs or leader epochs.
func (w *examModel) fetches(s *rules.State, follower int) []rules.Command {
	var all []rules.Command
	last := s.LEO - w.distance
	for offset := s.LEO + 1; offset >= last; offset-- {
		all = append(all, brokerEpochFetches(s, follower, offset, w.brokers)...)
		if w.elections {
			all = append(all, lasts(plainFetch(s, follower, offset), s.Epoch-1)...)
		}
	}
	if w.elections {
		all = append(all, wrongEpochs(plainFetch(s, follower, last))...)
	}
	return all
}

func (w *examModel) registers(s *rules.State, follower int) []rules.Command {
	var all []rules.Command
	for _, health := range []rules.Health{rules.Alive, rules.Fenced, rules.ShuttingDown} {
		all = append(all, rules.Command{Kind: rules.Register, Broker: follower, BrokerEpoch: s.Metadata[follower].Epoch, Health: health})
	}
	return append(all, rules.Command{Kind: rules.Register, Broker: follower, BrokerEpoch: s.Metadata[follower].Epoch + 1})
}

// leaders returns a LEADER command with the next version for each possible ISR. If w.elections is
// set, it adds commands with a new epoch, with versions that are not new, and without followers.
func (w *examModel) leaders(s *rules.State) []rules.Command {
	lead := w.first()
	lead.Time, lead.Epoch, lead.Version = 0, s.Epoch, s.Version+1
	var all []rules.Command
	for members := range 1 << w.followers {
		lead.ISR = rules.SetOf(rules.Leader) | rules.Set(members)<<1
		all = append(all, lead)
		if !w.elections {
			continue
		}
		elected, same, older := lead, lead, lead
		elected.Epoch++
		same.Version--
		older.Version -= 2
		all = append(all, elected, same, older)
	}
	if w.elections {
		lead.Replicas = rules.SetOf(rules.Leader)
		lead.ISR = lead.Replicas
		all = append(all, lead)
	}
	return all
}

// stateKey encodes a state relative to the current time, the leader's LEO and the newest epochs,
// and reports whether the state is within the model's bounds. The key omits the partition's
// version, because no rule compares that version with the version of an open request.
func (w *examModel) stateKey(s *rules.State, now int64) (key string, inside bool) {
	if s.LEO-s.HW > w.distance {
		return "", false
	}
	numbers := []int64{
		s.LEO - s.HW, w.sinceStart(s), epochBefore(s), int64(s.Replicas), int64(s.ISR),
		int64(s.Pending.Kind), int64(s.Pending.Brokers), reference.Bit(s.Request.Open), reference.Bit(s.Request.Current),
	}
	for _, waits := range s.Waiting {
		numbers = append(numbers, s.LEO-waits.Last)
	}
	for follower := 1; follower <= w.followers; follower++ {
		numbers = append(numbers, math.MinInt64) // a separator
		if s.Replicas.Has(follower) && s.Followers[follower].LEO != rules.Unknown && s.LEO-s.Followers[follower].LEO > w.distance {
			return "", false
		}
		numbers = append(numbers, w.followerNumbers(s, follower, now)...)
	}
	var code []byte
	for _, n := range numbers {
		code = binary.AppendVarint(code, n)
	}
	return string(code), true
}

// sinceStart returns the number of records appended in the current leader epoch. The number is
// capped, because it stops mattering once the epoch began before every offset that the model can
// fetch.
func (w *examModel) sinceStart(s *rules.State) int64 {
	if w.elections {
		return min(s.LEO-s.Start, w.distance+1)
	}
	return min(s.LEO-s.Start, w.distance)
}

// epochBefore returns the difference between the current leader epoch and the previous epoch in the
// log. The result is capped at 2, because the fetches in these models never name an epoch that is
// more than one behind the current epoch.
func epochBefore(s *rules.State) int64 {
	if len(s.Epochs) < 2 {
		return 0
	}
	return min(s.Epoch-s.Epochs[len(s.Epochs)-2].Epoch, 2)
}

// followerNumbers returns a follower's part of the key. For the broker epoch of the follower's last
// fetch, the key records only whether it is older than, equal to or newer than the epoch in the
// metadata.
func (w *examModel) followerNumbers(s *rules.State, follower int, now int64) []int64 {
	f, known := s.Followers[follower], s.Metadata[follower]
	if !s.Replicas.Has(follower) {
		return []int64{int64(known.Health)}
	}
	age := func(time int64) int64 { return min(now-time, searchOldest) }
	numbers := []int64{int64(known.Health), age(f.LastCaughtUpTime)}
	if f.LEO == rules.Unknown { // the follower has never fetched, so the other fields do not matter
		return numbers
	}
	return append(numbers, max(-1, f.BrokerEpoch-known.Epoch), s.LEO-f.LEO,
		min(s.LEO-f.LastFetchLeaderLEO, w.distance), age(f.LastFetchTime))
}
