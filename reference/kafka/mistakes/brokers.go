package mistakes

import "isrgrade/reference/kafka"

// This file defines the mistakes about a broker's health and its broker epoch, which increases at each restart. Most of
// them change one of two rules: Eligible, which decides whether a follower's metadata lets it join the ISR, and
// OldLife, which refuses a fetch that was sent before the follower restarted.

// brokers returns the mistakes about broker metadata.
func brokers() []Mistake {
	return []Mistake{
		fencedMayJoin(), shuttingDownMayJoin(), brokerEpochNotCompared(), oldIncarnationBelieved(),
		newIncarnationRefused(), fencedLeavesAtOnce(), fencedFetchRefused(), waitForEverybody(),
	}
}

func fencedMayJoin() Mistake {
	return Mistake{
		ID: "fenced-may-join", Title: "the program lets a FENCED broker join",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program proposes a follower for the ISR although its broker is FENCED.",
		Tempting: "It fetches, so it is obviously alive.",
		LessonSays: "Only a broker that is ALIVE in the metadata may join (Partition.isReplicaIsrEligible). A FENCED " +
			"broker may fetch, but not join.",
		Shows: "LEADER 5,6 isr 5; BROKER 6 FENCED; FETCH 6 0: Kafka prints FETCH 6 OK HW=0 alone; this " +
			"program prints ALTER_PARTITION VERSION=1 ISR=5,6.",
		Hint:     "Only an ALIVE broker may join. Does your test for joining accept a FENCED broker?",
		Replaces: "Eligible",
		Apply: func(r *kafka.Rules) {
			r.Eligible = func(s *kafka.State, follower int) bool {
				return s.Metadata[follower].Health != kafka.ShuttingDown && fetchedWithCurrentEpoch(s, follower)
			}
		},
	}
}

func shuttingDownMayJoin() Mistake {
	return Mistake{
		ID: "shutting-down-may-join", Title: "the program lets a SHUTTING_DOWN broker join",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program proposes a follower for the ISR although its broker is SHUTTING_DOWN.",
		Tempting: "It is still there and still fetches.",
		LessonSays: "Only a broker that is ALIVE in the metadata may join (Partition.isReplicaIsrEligible). A " +
			"SHUTTING_DOWN broker may fetch, but not join.",
		Shows: "LEADER 5,6 isr 5; BROKER 6 SHUTTING_DOWN; FETCH 6 0: Kafka prints FETCH 6 OK HW=0 alone; " +
			"this program prints ALTER_PARTITION VERSION=1 ISR=5,6.",
		Hint:     "Only an ALIVE broker may join. Does your test exclude only FENCED?",
		Replaces: "Eligible",
		Apply: func(r *kafka.Rules) {
			r.Eligible = func(s *kafka.State, follower int) bool {
				return s.Metadata[follower].Health != kafka.Fenced && fetchedWithCurrentEpoch(s, follower)
			}
		},
	}
}

func brokerEpochNotCompared() Mistake {
	return Mistake{
		ID: "broker-epoch-not-compared", Title: "the program lets a broker join whatever its broker epoch is",
		Topic: topicRefusals, Stage: "7-refusals",
		Does: "The program lets an ALIVE follower join even if the broker epoch of its fetch differs from the " +
			"one in the metadata.",
		Tempting: "The id is the same, and the broker is alive.",
		LessonSays: "A follower may join only if the broker epoch of its last fetch equals the one in the metadata " +
			"(Partition.isBrokerEpochIsrEligible). After a restart it may have a different log.",
		Shows: "LEADER 5,6 isr 5; FETCH 6@+1 0: Kafka prints FETCH 6 OK HW=0 alone; this program prints " +
			"ALTER_PARTITION VERSION=1 ISR=5,6.",
		Hint: "To join, the broker epoch of the follower's last fetch must equal the one in the metadata. Do you " +
			"let it join when the two differ?",
		Replaces: "Eligible",
		Apply: func(r *kafka.Rules) {
			r.Eligible = func(s *kafka.State, follower int) bool {
				return s.Metadata[follower].Health == kafka.Alive && s.Followers[follower].BrokerEpoch != kafka.Unknown
			}
		},
	}
}

func oldIncarnationBelieved() Mistake {
	return Mistake{
		ID: "old-incarnation-believed", Title: "the program accepts a fetch with an old broker epoch",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program accepts a fetch whose broker epoch is smaller than the one in the metadata.",
		Tempting: "A fetch is a fetch; the broker epoch seems to matter for joining only.",
		LessonSays: "A fetch with a smaller broker epoch than in the metadata gets NOT_LEADER_OR_FOLLOWER, unless the " +
			"broker is FENCED (Replica.updateFetchStateOrThrow). It was sent before the broker restarted.",
		Shows: "LEADER 5,6 isr 5,6; +750 FETCH 6@-1 0: Kafka prints FETCH 6 NOT_LEADER_OR_FOLLOWER; this " +
			"program prints FETCH 6 OK HW=0.",
		Hint: "A smaller broker epoch than in the metadata gets NOT_LEADER_OR_FOLLOWER, unless the broker is " +
			"FENCED. Is that test missing from your FETCH?",
		Replaces: "OldLife",
		Apply:    func(r *kafka.Rules) { r.OldLife = func(*kafka.State, int, int64) bool { return false } },
	}
}

func newIncarnationRefused() Mistake {
	return Mistake{
		ID: "new-incarnation-refused", Title: "the program refuses a fetch with a newer broker epoch",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program refuses a fetch whose broker epoch is greater than the one in the metadata.",
		Tempting: "Anything but equality looks suspicious.",
		LessonSays: "A fetch with a greater broker epoch is accepted, because the metadata is out of date " +
			"(Replica.updateFetchStateOrThrow). The follower may join only when the metadata has that broker " +
			"epoch too.",
		Shows: "LEADER 5,6 isr 5,6; +250 FETCH 6@+1 0: Kafka prints FETCH 6 OK HW=0; this program prints " +
			"FETCH 6 NOT_LEADER_OR_FOLLOWER.",
		Hint: "A fetch with a greater broker epoch than in the metadata is accepted. Do you refuse every broker " +
			"epoch that is not equal?",
		Replaces: "OldLife",
		Apply: func(r *kafka.Rules) {
			correct := r.OldLife
			r.OldLife = func(s *kafka.State, broker int, epoch int64) bool {
				return correct(s, broker, epoch) || epoch > s.Metadata[broker].Epoch
			}
		},
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.OldLife = func(s *kafka.State, broker int, epoch int64) bool {
				return s.Metadata[broker].Health != kafka.Fenced && epoch != s.Metadata[broker].Epoch
			}
		}},
	}
}

func fencedLeavesAtOnce() Mistake {
	return Mistake{
		ID: "fenced-leaves-at-once", Title: "the program removes a FENCED broker from the ISR at once",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program removes a member from the ISR as soon as BROKER marks it as FENCED.",
		Tempting: "The broker is gone, and a dead member holds the HW back.",
		LessonSays: "BROKER only updates the metadata. The controller removes a FENCED broker from the ISR, and then " +
			"sends a LEADER (ReplicationControlManager.handleBrokerFenced).",
		Shows: "LEADER 5,6,7 isr 5,6,7; +250 BROKER 7 FENCED; STATUS: Kafka prints LEO=0 HW=0 ISR=5,6,7 " +
			"PENDING=none VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 PENDING=none " +
			"VERSION=1 WRITES=OK.",
		Hint: "BROKER only updates the metadata; no follower leaves the ISR. Does your BROKER command change " +
			"the ISR?",
		Replaces: "TakeMetadata",
		Apply:    leavesWhen(func(health kafka.Health) bool { return health == kafka.Fenced }),
		Variants: []func(*kafka.Rules){
			leavesWhen(func(health kafka.Health) bool { return health != kafka.Alive }),
		},
	}
}

// leavesWhen returns a mutation in which a BROKER command removes the broker from the ISR if the given
// function returns true for the broker's new health.
func leavesWhen(leaves func(kafka.Health) bool) func(*kafka.Rules) {
	return func(r *kafka.Rules) {
		correct := r.TakeMetadata
		r.TakeMetadata = func(s *kafka.State, broker int, update kafka.Broker) {
			correct(s, broker, update)
			if leaves(update.Health) {
				s.ISR = s.ISR.Without(kafka.SetOf(broker))
			}
		}
	}
}

func fencedFetchRefused() Mistake {
	return Mistake{
		ID: "fenced-fetch-refused", Title: "the program refuses a FENCED broker's fetch",
		Topic: topicRefusals, Stage: "7-refusals",
		Does: "The program answers fetches from a FENCED broker with NOT_LEADER_OR_FOLLOWER: either all of " +
			"them, or those with an older broker epoch.",
		Tempting: "Fenced sounds like shut out.",
		LessonSays: "A FENCED broker never gets NOT_LEADER_OR_FOLLOWER, even with an older broker epoch " +
			"(Replica.updateFetchStateOrThrow). It must fetch to catch up.",
		Shows: "LEADER 5,6,7 isr 5,6,7; +250 BROKER 6 FENCED; +501 FETCH 6@-1 0: Kafka prints FETCH 6 OK " +
			"HW=0; this program prints FETCH 6 NOT_LEADER_OR_FOLLOWER.",
		Hint:     "A FENCED broker never gets NOT_LEADER_OR_FOLLOWER, whatever its broker epoch. Can your FETCH give it that error?",
		Replaces: "OldLife",
		Apply: func(r *kafka.Rules) {
			correct := r.OldLife
			r.OldLife = func(s *kafka.State, broker int, epoch int64) bool {
				return s.Metadata[broker].Health == kafka.Fenced || correct(s, broker, epoch)
			}
		},
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.OldLife = func(s *kafka.State, broker int, epoch int64) bool { return epoch < s.Metadata[broker].Epoch }
		}},
	}
}

func waitForEverybody() Mistake {
	return Mistake{
		ID: "wait-for-everybody", Title: "the program makes the HW wait for a follower that may not join",
		Topic: topicRefusals, Stage: "7-refusals",
		Does: "The program makes the HW wait for every caught-up follower outside the ISR, even one that is not " +
			"ALIVE or fetched with another broker epoch.",
		Tempting: "The caught-up test is easy to remember, and eligibility is checked elsewhere.",
		LessonSays: "The HW waits for a caught-up follower outside the ISR only if it may join: it is ALIVE, and its " +
			"last fetch had the broker epoch of the metadata (Partition.maybeIncrementLeaderHW).",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; BROKER 6 " +
			"FENCED; APPEND 1 acks all: Kafka prints APPEND 2-2 OK; this program prints nothing.",
		Hint: "The HW waits for a caught-up follower outside the ISR only if it may join. Do you ignore its state " +
			"or its broker epoch there?",
		Replaces: "WaitsFor",
		Apply: func(r *kafka.Rules) {
			r.WaitsFor = func(rules *kafka.Rules, c *kafka.Config, s *kafka.State, follower int, now int64) bool {
				return rules.IsCaughtUp(c, s, follower, now)
			}
		},
	}
}

// fetchedWithCurrentEpoch reports whether the follower's last fetch had the broker
// epoch that is in the metadata.
func fetchedWithCurrentEpoch(s *kafka.State, follower int) bool {
	fetched := s.Followers[follower].BrokerEpoch
	return fetched != kafka.Unknown && fetched == s.Metadata[follower].Epoch
}
