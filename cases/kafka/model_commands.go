package kafka

import rules "isrgrade/reference/kafka"

// This file builds the commands of the bounded models in models.go and exam.go. A bounded model is a
// version of the exercise with numbers so small that all its states can be enumerated. Broker 0 is
// the leader, and the followers have the indices from 1 on.

const (
	modelLagMax = 1 // LAG_MAX in all models, in ms
	// The rules compare ages only with LAG_MAX, so all ages from pastLagMax on are equivalent.
	pastLagMax = modelLagMax + 1
	// firstEpoch is the first leader epoch of a trace. One unused epoch lies between it and epoch 0,
	// that of the records with which the log starts.
	firstEpoch   = 2
	firstVersion = 1
)

// leaderOnly is the set of brokers that holds just the leader.
const leaderOnly rules.Set = 1 << rules.Leader

// allBrokers returns the set of the leader and its followers.
func allBrokers(followers int) rules.Set { return 1<<(followers+1) - 1 }

// possibleISRs returns every set of brokers that includes the leader.
func possibleISRs(followers int) []rules.Set {
	var sets []rules.Set
	for set := range allBrokers(followers) + 1 {
		if set.Has(rules.Leader) {
			sets = append(sets, set)
		}
	}
	return sets
}

// modelBrokers returns brokers with the ids and broker epochs that the handout uses: 5@50 for the
// leader, and 6@60, 7@70 and so on for the followers.
func modelBrokers(followers int) []rules.Broker {
	const leaderID = 5
	var brokers []rules.Broker
	for id := int64(leaderID); id <= int64(leaderID+followers); id++ {
		brokers = append(brokers, rules.Broker{ID: id, Epoch: 10 * id})
	}
	return brokers
}

func leaderCommand(epoch, version int64, replicas, isr rules.Set) rules.Command {
	return rules.Command{Kind: rules.Lead, Epoch: epoch, Version: version, Replicas: replicas, ISR: isr, Last: rules.Unknown}
}

func brokerCommand(follower int, brokerEpoch int64, health rules.Health) rules.Command {
	return rules.Command{Kind: rules.Register, Broker: follower, BrokerEpoch: brokerEpoch, Health: health}
}

// brokerCommands returns a BROKER command for each health.
func brokerCommands(follower int, brokerEpoch int64) []rules.Command {
	return []rules.Command{
		brokerCommand(follower, brokerEpoch, rules.Alive),
		brokerCommand(follower, brokerEpoch, rules.Fenced),
		brokerCommand(follower, brokerEpoch, rules.ShuttingDown),
	}
}

// appendCommands returns an APPEND with acks=1 and one with acks=all.
func appendCommands(records int64) []rules.Command {
	return []rules.Command{{Kind: rules.Append, Records: records}, {Kind: rules.Append, Records: records, All: true}}
}

// fetchCommand returns a FETCH with the current broker epoch and leader epoch.
func fetchCommand(s *rules.State, follower int, offset int64) rules.Command {
	return rules.Command{
		Kind: rules.Fetch, Broker: follower, BrokerEpoch: s.Metadata[follower].Epoch, Offset: offset, Epoch: s.Epoch, Last: rules.Unknown,
	}
}

// withWrongBrokerEpochs returns copies of a fetch with the previous and the next broker epoch.
func withWrongBrokerEpochs(fetch rules.Command) []rules.Command {
	older, newer := fetch, fetch
	older.BrokerEpoch--
	newer.BrokerEpoch++
	return []rules.Command{older, newer}
}

// withWrongLeaderEpochs returns copies of a fetch with the previous and the next leader epoch.
func withWrongLeaderEpochs(fetch rules.Command) []rules.Command {
	older, newer := fetch, fetch
	older.Epoch--
	newer.Epoch++
	return []rules.Command{older, newer}
}

// withLastEpochs returns copies of a fetch whose "last" argument, the epoch of the follower's last
// record, runs from oldest to fetch.Epoch.
func withLastEpochs(fetch rules.Command, oldest int64) []rules.Command {
	var fetches []rules.Command
	for last := oldest; last <= fetch.Epoch; last++ {
		fetch.Last = last
		fetches = append(fetches, fetch)
	}
	return fetches
}
