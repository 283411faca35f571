package kafka

import "isrgrade/reference/kafka" // the track's rules

// This file builds the commands of the bounded models in models.go and exam.go. A bounded model is a
// version of the exercise with numbers so small that all its states can be enumerated. Broker 0 is
// the leader, and the followers have the indices from 1 on.

const (
	modelLagMax = 1 // LAG_MAX in all models, in ms
	// The rules compare ages only with LAG_MAX, so all ages from pastLagMax on are equivalent.
	pastLagMax = modelLagMax + 1
	// firstEpoch is the leader epoch that the first LEADER command of a trace sets. The records with which the log starts
	// have epoch 0, so the value 2 leaves one epoch in between that has no records.
	firstEpoch   = 2
	firstVersion = 1 // the first version of the partition's state
)

// leaderOnly is the set of brokers that holds just the leader.
const leaderOnly kafka.Set = 1 << kafka.Leader

// allBrokers returns the set of the leader and its followers.
func allBrokers(followers int) kafka.Set { return 1<<(followers+1) - 1 }

// possibleISRs returns every set of brokers that includes the leader.
func possibleISRs(followers int) []kafka.Set {
	var sets []kafka.Set
	for set := range allBrokers(followers) + 1 {
		if set.Has(kafka.Leader) {
			sets = append(sets, set)
		}
	}
	return sets
}

// modelBrokers returns brokers with the ids and broker epochs that the handout uses: 5@50 for the
// leader, and 6@60, 7@70 and so on for the followers.
func modelBrokers(followers int) []kafka.Broker {
	const leaderID = 5
	var brokers []kafka.Broker
	for id := int64(leaderID); id <= int64(leaderID+followers); id++ {
		brokers = append(brokers, kafka.Broker{ID: id, Epoch: 10 * id})
	}
	return brokers
}

// leaderCommand returns a LEADER command. It sets the field Last to kafka.Unknown, because that field, the epoch of a
// follower's last record, is used only by FETCH.
func leaderCommand(epoch, version int64, replicas, isr kafka.Set) kafka.Command {
	return kafka.Command{Kind: kafka.Lead, Epoch: epoch, Version: version, Replicas: replicas, ISR: isr, Last: kafka.Unknown}
}

// brokerCommand returns a BROKER command, which tells the leader of a broker's epoch and health.
func brokerCommand(follower int, brokerEpoch int64, health kafka.Health) kafka.Command {
	return kafka.Command{Kind: kafka.Register, Broker: follower, BrokerEpoch: brokerEpoch, Health: health}
}

// brokerCommands returns three BROKER commands, which report the follower as alive, as fenced and as shutting down.
func brokerCommands(follower int, brokerEpoch int64) []kafka.Command {
	return []kafka.Command{
		brokerCommand(follower, brokerEpoch, kafka.Alive),
		brokerCommand(follower, brokerEpoch, kafka.Fenced),
		brokerCommand(follower, brokerEpoch, kafka.ShuttingDown),
	}
}

// appendCommands returns an APPEND with acks=1 and one with acks=all.
func appendCommands(records int64) []kafka.Command {
	return []kafka.Command{{Kind: kafka.Append, Records: records}, {Kind: kafka.Append, Records: records, All: true}}
}

// fetchCommand returns a FETCH with the current broker epoch and leader epoch.
func fetchCommand(s *kafka.State, follower int, offset int64) kafka.Command {
	return kafka.Command{
		Kind: kafka.Fetch, Broker: follower, BrokerEpoch: s.Metadata[follower].Epoch, Offset: offset, Epoch: s.Epoch, Last: kafka.Unknown,
	}
}

// withWrongBrokerEpochs returns copies of a fetch with the previous and the next broker epoch.
func withWrongBrokerEpochs(fetch kafka.Command) []kafka.Command {
	older, newer := fetch, fetch
	older.BrokerEpoch--
	newer.BrokerEpoch++
	return []kafka.Command{older, newer}
}

// withWrongLeaderEpochs returns copies of a fetch with the previous and the next leader epoch.
func withWrongLeaderEpochs(fetch kafka.Command) []kafka.Command {
	older, newer := fetch, fetch
	older.Epoch--
	newer.Epoch++
	return []kafka.Command{older, newer}
}

// withLastEpochs returns copies of a fetch whose "last" argument, the epoch of the follower's last
// record, runs from minEpoch to fetch.Epoch.
func withLastEpochs(fetch kafka.Command, minEpoch int64) []kafka.Command {
	var fetches []kafka.Command
	for last := minEpoch; last <= fetch.Epoch; last++ {
		fetch.Last = last
		fetches = append(fetches, fetch)
	}
	return fetches
}
