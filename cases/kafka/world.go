package kafka

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	rules "isrgrade/reference/kafka"
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	return gen.Exercise{
		Track: Track(), Write: write, MostFollowers: maxFollowers,
		Search: searchWorlds(), Bounds: bounds, Exam: examWorlds(),
	}
}

// bounds describes the limits of the search for shortest traces to the user, in a phrase that can
// end a sentence.
const bounds = "LAG_MAX 1, one or two followers, a LEO of at most 3, in five kinds of worlds: one LEADER and the answer OK, " +
	"with any MIN_ISR; all answers and broker epochs; several LEADERs and leader epochs; two followers; a log with records at the start"

// Constants of the searched models. Rules compare ages only with LAG_MAX, so all larger
// ages are equivalent.
const (
	searchLagMax = 1
	searchOldest = searchLagMax + 1
	// searchEpoch is the first leader epoch of a trace. It is chosen so that one unused epoch lies
	// between it and the epoch of the records that the log starts with.
	searchEpoch   = 2
	searchVersion = 1
)

// searchModel is a bounded model: a version of the exercise that is small enough for the search for
// shortest traces to visit all its states.
type searchModel struct {
	followers  int
	minISR     int64
	log, hw    int64 // the initial length of the log and the initial high watermark
	maxLEO     int64
	maxChanges int64 // how many times the partition's version may increase
	answers    []rules.Answer
	brokers    bool // include BROKER commands, and fetches with wrong broker epochs
	elections  bool // include further LEADER commands, and vary the "epoch" and "last" of FETCH
	waits      []int64
}

func searchWorlds() []gen.SearchModel {
	agreed := []rules.Answer{rules.OK}
	decided := []rules.Answer{rules.OK, rules.IneligibleReplica, rules.InvalidUpdateVersion, rules.UnknownServerError}
	all := []int64{0, 1, 2}
	long := []int64{0, 2}
	kinds := []searchModel{
		{followers: 1, minISR: 1, maxLEO: 3, maxChanges: 1, answers: agreed, waits: all},
		{followers: 1, minISR: 2, maxLEO: 2, maxChanges: 2, answers: agreed, waits: long},
		{followers: 1, minISR: 3, maxLEO: 1, maxChanges: 1, answers: agreed, waits: long},
		{followers: 1, minISR: 1, maxLEO: 2, maxChanges: 1, answers: decided, brokers: true, waits: long},
		{followers: 2, minISR: 1, maxLEO: 1, maxChanges: 1, answers: agreed, waits: long},
		{followers: 1, minISR: 1, maxLEO: 0, maxChanges: 2, answers: []rules.Answer{rules.OK, rules.UnknownServerError}, elections: true, waits: long},
		{followers: 1, minISR: 1, log: 2, hw: 1, maxLEO: 2, maxChanges: 1, answers: agreed, elections: true, waits: long},
		{followers: 1, minISR: 2, log: 2, hw: 1, maxLEO: 2, maxChanges: 1, answers: agreed, waits: long},
	}
	worlds := make([]gen.SearchModel, len(kinds))
	for i := range kinds {
		worlds[i] = kinds[i].world()
	}
	return worlds
}

func (k *searchModel) world() gen.SearchModel {
	config := rules.Config{LagMax: searchLagMax, MinISR: k.minISR, Brokers: brokersOf(k.followers), Log: k.log, HW: k.hw}
	return gen.SearchModel{Config: *config.Uniform(), Oldest: searchOldest, Commands: k.commands}
}

// brokersOf returns brokers with the ids that the handout uses: 5 for the leader, and 6, 7 and so
// on for the followers.
func brokersOf(followers int) []rules.Broker {
	var brokers []rules.Broker
	for id := int64(5); id <= int64(5+followers); id++ {
		brokers = append(brokers, rules.Broker{ID: id, Epoch: 10 * id})
	}
	return brokers
}

// commands appends the possible next commands, smaller waits first.
func (k *searchModel) commands(ledger reference.Validator, all []reference.Command) []reference.Command {
	s := rules.StateOf(ledger)
	if s.Version == rules.Unknown {
		for _, first := range k.leaders(searchEpoch, searchVersion) {
			first.Time = searchLagMax + 1
			all = append(all, rules.Uniform(first))
		}
		return all
	}
	next := k.next(s)
	for _, wait := range k.waits {
		for _, command := range next {
			command.Time = wait
			all = append(all, rules.Uniform(command))
		}
	}
	return all
}

func (k *searchModel) next(s *rules.State) []rules.Command {
	next := []rules.Command{{Kind: rules.Status}, {Kind: rules.Check}}
	for records := int64(1); s.LEO+records <= k.maxLEO; records++ {
		next = append(next, rules.Command{Kind: rules.Append, Records: records}, rules.Command{Kind: rules.Append, Records: records, All: true})
	}
	for follower := 1; follower <= k.followers; follower++ {
		next = append(next, k.fetches(s, follower)...)
		if k.brokers {
			next = append(next, k.registers(s, follower)...)
		}
	}
	for _, answer := range k.answers {
		if s.Version < searchVersion+k.maxChanges || answer != rules.OK {
			next = append(next, rules.Command{Kind: rules.Respond, Answer: answer})
		}
	}
	if k.elections {
		next = append(next, k.leadsAgain(s)...)
	}
	return next
}

// fetches returns a follower's FETCH commands for every offset. Depending on the model, each is
// followed by variants that change one of its epoch arguments.
func (k *searchModel) fetches(s *rules.State, follower int) []rules.Command {
	var all []rules.Command
	for offset := int64(0); offset <= s.LEO+1; offset++ {
		all = append(all, brokerEpochFetches(s, follower, offset, k.brokers)...)
		if k.elections {
			plain := plainFetch(s, follower, offset)
			all = append(all, wrongEpochs(plain)...)
			all = append(all, lasts(plain, 0)...)
		}
	}
	return all
}

// plainFetch returns a fetch with the current broker epoch and leader epoch.
func plainFetch(s *rules.State, follower int, offset int64) rules.Command {
	return rules.Command{
		Kind: rules.Fetch, Broker: follower, BrokerEpoch: s.Metadata[follower].Epoch, Offset: offset, Epoch: s.Epoch, Last: rules.Unknown,
	}
}

// brokerEpochFetches returns a fetch with the current epochs. If the last argument is true, it also
// returns the same fetch with the previous and the next broker epoch.
func brokerEpochFetches(s *rules.State, follower int, offset int64, others bool) []rules.Command {
	plain := plainFetch(s, follower, offset)
	if !others {
		return []rules.Command{plain}
	}
	earlier, later := plain, plain
	earlier.BrokerEpoch--
	later.BrokerEpoch++
	return []rules.Command{plain, earlier, later}
}

// wrongEpochs returns the fetch with the previous and the next leader epoch.
func wrongEpochs(plain rules.Command) []rules.Command {
	behind, ahead := plain, plain
	behind.Epoch--
	ahead.Epoch++
	return []rules.Command{behind, ahead}
}

// lasts returns copies of a fetch with different values of its "last" argument, the epoch of the
// follower's last record. The values cover the range [from, plain.Epoch].
func lasts(plain rules.Command, from int64) []rules.Command {
	var all []rules.Command
	for last := from; last <= plain.Epoch; last++ {
		plain.Last = last
		all = append(all, plain)
	}
	return all
}

// registers returns the BROKER commands for the follower's first two broker epochs.
func (k *searchModel) registers(s *rules.State, follower int) []rules.Command {
	first := brokersOf(k.followers)[follower].Epoch
	var all []rules.Command
	for epoch := s.Metadata[follower].Epoch; epoch <= first+1; epoch++ {
		for _, health := range []rules.Health{rules.Alive, rules.Fenced, rules.ShuttingDown} {
			all = append(all, rules.Command{Kind: rules.Register, Broker: follower, BrokerEpoch: epoch, Health: health})
		}
	}
	return all
}

func (k *searchModel) leadsAgain(s *rules.State) []rules.Command {
	var all []rules.Command
	for version := s.Version - 1; version <= min(s.Version+1, searchVersion+k.maxChanges); version++ {
		for epoch := s.Epoch; epoch <= searchEpoch+1; epoch++ {
			all = append(all, k.leaders(epoch, version)...)
		}
	}
	return all
}

// leaders returns all LEADER commands: one without followers, and one with all followers
// for each possible ISR.
func (k *searchModel) leaders(epoch, version int64) []rules.Command {
	alone := rules.SetOf(rules.Leader)
	lead := rules.Command{Kind: rules.Lead, Epoch: epoch, Version: version, Replicas: alone, ISR: alone, Last: rules.Unknown}
	all := []rules.Command{lead}
	lead.Replicas = 1<<(k.followers+1) - 1
	for members := range 1 << k.followers {
		lead.ISR = alone | rules.Set(members)<<1
		all = append(all, lead)
	}
	return all
}
