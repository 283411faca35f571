package mistakes

import "isrgrade/reference/kafka"

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0; "6@-1" gives a broker epoch one below
// the current one. A broker epoch rises at each restart. The rule Eligible says whether the metadata lets a
// follower join the ISR, and OldLife whether a fetch is refused as sent before a restart.

// brokers returns the mistakes about broker metadata.
func brokers() []Mistake {
	return []Mistake{
		fencedMayJoin(), shuttingDownMayJoin(), brokerEpochNotCompared(), oldIncarnationBelieved(),
		newIncarnationRefused(), fencedLeavesAtOnce(), fencedFetchRefused(), waitForEverybody(),
	}
}

func fencedMayJoin() Mistake {
	return Mistake{
		Words: metadata{
			ID: "fenced-may-join", Title: "the program lets a fenced broker join",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program proposes a follower for the ISR although its broker is FENCED.",
			Tempting: "It fetches, so it is obviously alive.",
			LessonSays: "Partition.isReplicaIsrEligible checks the metadata. The controller has lost contact with a " +
				"fenced broker and would refuse it, and clients are not sent to it.",
			Shows: "LEADER 5,6 isr 5; BROKER 6 FENCED; FETCH 6 0: Kafka prints FETCH 6 OK HW=0 alone; this " +
				"program prints ALTER_PARTITION VERSION=1 ISR=5,6.",
			Hint:     "The controller decides on your proposal. Does it consider this broker alive?",
			Replaces: "Eligible",
		},
		Apply: func(r *kafka.Rules) {
			r.Eligible = func(s *kafka.State, follower int) bool {
				return s.Metadata[follower].Health != kafka.ShuttingDown && fetchedWithCurrentEpoch(s, follower)
			}
		},
	}
}

func shuttingDownMayJoin() Mistake {
	return Mistake{
		Words: metadata{
			ID: "shutting-down-may-join", Title: "the program lets a broker that is shutting down join",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program proposes a follower for the ISR although its broker is SHUTTING_DOWN.",
			Tempting: "It is still there and still fetches.",
			LessonSays: "Partition.isReplicaIsrEligible refuses it: the controller is removing that broker from every " +
				"ISR.",
			Shows: "LEADER 5,6 isr 5; BROKER 6 SHUTTING_DOWN; FETCH 6 0: Kafka prints FETCH 6 OK HW=0 alone; " +
				"this program prints ALTER_PARTITION VERSION=1 ISR=5,6.",
			Hint:     "Where will this broker be in a moment?",
			Replaces: "Eligible",
		},
		Apply: func(r *kafka.Rules) {
			r.Eligible = func(s *kafka.State, follower int) bool {
				return s.Metadata[follower].Health != kafka.Fenced && fetchedWithCurrentEpoch(s, follower)
			}
		},
	}
}

func brokerEpochNotCompared() Mistake {
	return Mistake{
		Words: metadata{
			ID: "broker-epoch-not-compared", Title: "the program lets a broker join whatever its broker epoch is",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program lets a follower that is alive join, regardless of the broker epoch in its fetch.",
			Tempting: "The id is the same, and the broker is alive.",
			LessonSays: "Partition.isBrokerEpochIsrEligible requires the broker epoch of the fetch to equal the one in " +
				"the metadata: after a restart the broker may have a different log.",
			Shows: "LEADER 5,6 isr 5; FETCH 6@+1 0: Kafka prints FETCH 6 OK HW=0 alone; this program prints " +
				"ALTER_PARTITION VERSION=1 ISR=5,6.",
			Hint:     "The broker restarted between its fetch and your request. Does it still have the same log?",
			Replaces: "Eligible",
		},
		Apply: func(r *kafka.Rules) {
			r.Eligible = func(s *kafka.State, follower int) bool {
				return s.Metadata[follower].Health == kafka.Alive && s.Followers[follower].BrokerEpoch != kafka.Unknown
			}
		},
	}
}

func oldIncarnationBelieved() Mistake {
	return Mistake{
		Words: metadata{
			ID: "old-incarnation-believed", Title: "the program serves a fetch with an old broker epoch",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program serves a fetch whatever broker epoch it carries.",
			Tempting: "A fetch is a fetch; the broker epoch seems to matter for joining only.",
			LessonSays: "Replica.updateFetchStateOrThrow refuses it with NOT_LEADER_OR_FOLLOWER: it was sent " +
				"before the broker restarted, and says nothing about the log that it has now.",
			Shows: "LEADER 5,6 isr 5,6; +750 FETCH 6@-1 0: Kafka prints FETCH 6 NOT_LEADER_OR_FOLLOWER; this " +
				"program prints FETCH 6 OK HW=0.",
			Hint:     "A fetch sent before a restart arrives late. Which log does its offset describe?",
			Replaces: "OldLife",
		},
		Apply: func(r *kafka.Rules) { r.OldLife = func(*kafka.State, int, int64) bool { return false } },
	}
}

func newIncarnationRefused() Mistake {
	return Mistake{
		Words: metadata{
			ID: "new-incarnation-refused", Title: "the program refuses a fetch with a newer broker epoch",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program serves a fetch only if its broker epoch equals the one in the metadata.",
			Tempting: "Anything but equality looks suspicious.",
			LessonSays: "The metadata can lag behind the follower. Replica.updateFetchStateOrThrow refuses only smaller " +
				"broker epochs. A greater one is served, and the follower can join once the metadata catches up.",
			Shows: "LEADER 5,6 isr 5,6; +250 FETCH 6@+1 0: Kafka prints FETCH 6 OK HW=0; this program prints " +
				"FETCH 6 NOT_LEADER_OR_FOLLOWER.",
			Hint:     "A broker has just restarted. Which reaches the leader first, its fetch or the new metadata?",
			Replaces: "OldLife",
		},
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
		Words: metadata{
			ID: "fenced-leaves-at-once", Title: "the program drops a fenced broker from the ISR at once",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program drops a member from the ISR as soon as BROKER marks it as FENCED.",
			Tempting: "The broker is gone, and a dead member holds the HW back.",
			LessonSays: "BROKER only updates the metadata. The controller removes a fenced broker from the ISR itself " +
				"(ReplicationControlManager.handleBrokerFenced) and announces that with a LEADER.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +250 BROKER 7 FENCED; STATUS: Kafka prints LEO=0 HW=0 ISR=5,6,7 " +
				"PENDING=none VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 PENDING=none " +
				"VERSION=1 WRITES=OK.",
			Hint:     "Who may change the committed ISR, and by which command does this leader hear of it?",
			Replaces: "TakeMetadata",
		},
		Apply: leavesWhen(func(health kafka.Health) bool { return health == kafka.Fenced }),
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
		Words: metadata{
			ID: "fenced-fetch-refused", Title: "the program refuses a fenced broker's fetch",
			Topic: topicRefusals, Stage: "7-refusals",
			Does: "The program answers fetches from a FENCED broker with NOT_LEADER_OR_FOLLOWER: either all of " +
				"them, or those with an older broker epoch.",
			Tempting: "Fenced sounds like shut out.",
			LessonSays: "A fenced broker must fetch to recover. Replica.updateFetchStateOrThrow compares with " +
				"getAliveBrokerEpoch, which has no epoch for a fenced broker, so even a fetch with an older " +
				"broker epoch is served.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +250 BROKER 6 FENCED; +501 FETCH 6@-1 0: Kafka prints FETCH 6 OK " +
				"HW=0; this program prints FETCH 6 NOT_LEADER_OR_FOLLOWER.",
			Hint:     "How could a fenced broker catch up if its fetches were refused?",
			Replaces: "OldLife",
		},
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
		Words: metadata{
			ID: "wait-for-everybody", Title: "the program holds the HW for an outsider that may not join",
			Topic: topicRefusals, Stage: "7-refusals",
			Does: "The program holds the HW back for every caught-up follower outside the ISR, even one that is " +
				"fenced or fetched with another broker epoch.",
			Tempting: "The caught-up test is easy to remember, and eligibility is checked elsewhere.",
			LessonSays: "shouldWaitForReplicaToJoinIsr in Partition.maybeIncrementLeaderHW also checks " +
				"isReplicaIsrEligible: waiting for a follower that cannot join would delay the HW for no reason.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; BROKER 6 " +
				"FENCED; APPEND 1 acks all: Kafka prints APPEND 2-2 OK; this program prints nothing.",
			Hint:     "The HW waits for followers that are about to join. Can this one join?",
			Replaces: "WaitsFor",
		},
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
