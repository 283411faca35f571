package mistakes

import "isrgrade/reference/kafka"

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. "epoch-1" (the leader epoch that the
// follower knows), "last-1" (the epoch of its last record), "version+1" and "7@+1" (its broker epoch) are
// relative to the leader's current values.

// leaderEpochs returns the mistakes in checking a fetch's leader epoch and sender.
func leaderEpochs() []Mistake {
	return []Mistake{
		oldEpochServed(), newEpochServed(), epochErrorsSwapped(), strangerServedAsUnknownReplica(),
	}
}

// epochErrors returns a mutation that sets the errors for a fetch with the wrong leader epoch. The
// first error is for an epoch that is older than the current one, and the second is for a newer epoch.
func epochErrors(older, newer kafka.FetchError) mutation {
	return func(r *kafka.Rules) {
		r.WrongEpoch = func(s *kafka.State, epoch int64) kafka.FetchError {
			switch {
			case epoch < s.Epoch:
				return older
			case epoch > s.Epoch:
				return newer
			default:
				return kafka.Served
			}
		}
	}
}

func oldEpochServed() Mistake {
	return Mistake{
		Words: metadata{
			ID: "old-epoch-served", Title: "the program serves a fetch with an older leader epoch",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program sends records to a follower that knows an older leader epoch.",
			Tempting: "It asks the right broker, and the data is there.",
			LessonSays: "Partition.checkCurrentLeaderEpoch answers FENCED_LEADER_EPOCH: the follower has not " +
				"heard of the election, and must look for divergence first.",
			Shows: "LEADER 5,6,7 isr 5; +255 FETCH 7 5 epoch-1: Kafka prints FETCH 7 FENCED_LEADER_EPOCH; " +
				"this program prints FETCH 7 OFFSET_OUT_OF_RANGE.",
			Hint:     "This follower has missed an election. Is it safe for it to keep fetching as before?",
			Replaces: "WrongEpoch",
		},
		Apply: epochErrors(kafka.Served, kafka.UnknownEpoch),
	}
}

func newEpochServed() Mistake {
	return Mistake{
		Words: metadata{
			ID: "new-epoch-served", Title: "the program serves a fetch with a newer leader epoch",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program serves a follower that knows a newer leader epoch than this leader.",
			Tempting: "Only older epochs seem dangerous.",
			LessonSays: "Partition.checkCurrentLeaderEpoch answers UNKNOWN_LEADER_EPOCH: another broker may already be " +
				"the leader, and this leader has not heard of it.",
			Shows: "LEADER 5,6,7,8 isr 5,6,7; +1602 FETCH 8 8 epoch+1: Kafka prints FETCH 8 " +
				"UNKNOWN_LEADER_EPOCH; this program prints FETCH 8 OFFSET_OUT_OF_RANGE.",
			Hint:     "The follower knows of an election that you have not heard of. Are you still the leader?",
			Replaces: "WrongEpoch",
		},
		Apply: epochErrors(kafka.FencedEpoch, kafka.Served),
	}
}

func epochErrorsSwapped() Mistake {
	return Mistake{
		Words: metadata{
			ID: "epoch-errors-swapped", Title: "the program swaps the two errors for a wrong leader epoch",
			Topic: topicEpochs, Stage: "8-epochs",
			Does: "The program answers an older leader epoch with UNKNOWN_LEADER_EPOCH, and a newer one with " +
				"FENCED_LEADER_EPOCH.",
			Tempting: "The two names say little about which is which.",
			LessonSays: "FENCED means that the follower is behind; UNKNOWN means that the leader is " +
				"(Partition.checkCurrentLeaderEpoch). In the first case the follower needs new metadata; in the " +
				"second it waits.",
			Shows: "LEADER 5,6,7 isr 5; +255 FETCH 7 5 epoch-1: Kafka prints FETCH 7 FENCED_LEADER_EPOCH; " +
				"this program prints FETCH 7 UNKNOWN_LEADER_EPOCH.",
			Hint:     "Which of the two words is about the follower, and which about the leader's own knowledge?",
			Replaces: "WrongEpoch",
		},
		Apply: epochErrors(kafka.UnknownEpoch, kafka.FencedEpoch),
	}
}

func strangerServedAsUnknownReplica() Mistake {
	return Mistake{
		Words: metadata{
			ID: "stranger-served-as-unknown-replica", Title: "the program gives NOT_LEADER_OR_FOLLOWER to a non-replica",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program answers NOT_LEADER_OR_FOLLOWER to a fetch from a broker that is not in the assignment.",
			Tempting: "It is not a follower, so the name fits.",
			LessonSays: "The leader epoch was right, so this leader's assignment may be out of date: " +
				"Partition.followerReplicaOrThrow answers UNKNOWN_LEADER_EPOCH, and the follower tries again.",
			Shows: "LEADER 5,6 isr 5; +250 FETCH 7@+1 0: Kafka prints FETCH 7 UNKNOWN_LEADER_EPOCH; this " +
				"program prints FETCH 7 NOT_LEADER_OR_FOLLOWER.",
			Hint:     "Which of the two is out of date, the broker that fetches or this leader's list of replicas?",
			Replaces: "Stranger",
		},
		Apply: func(r *kafka.Rules) { r.Stranger = kafka.NotLeaderOrFollower }, // the error for a broker that is not a replica
	}
}

// diverging returns the mistakes in detecting that a follower's log diverges from the leader's.
func diverging() []Mistake {
	return []Mistake{
		divergingNotSeen(), divergingCounted(), divergingEndIsLEO(), divergingEchoesEpoch(), emptyEpochKept(),
	}
}

func divergingNotSeen() Mistake {
	return Mistake{
		Words: metadata{
			ID: "diverging-not-seen", Title: "the program never tells a follower that it diverges",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program reads the leader epoch of the follower's last record but never uses it.",
			Tempting: "It is optional, and without it everything works.",
			LessonSays: "Partition.readRecords compares it with the list of epochs before anything else. Equal " +
				"offsets do not mean equal records.",
			Shows: "LEADER 5,6,7 isr 5; +510 FETCH 7 6 last-1: Kafka prints FETCH 7 DIVERGING EPOCH=2 END=0; " +
				"this program prints FETCH 7 OFFSET_OUT_OF_RANGE.",
			Hint:     "Two logs have the same length. How can you tell whether they hold the same records?",
			Replaces: "Diverges",
		},
		Apply: func(r *kafka.Rules) {
			r.Diverges = func(*kafka.Rules, *kafka.State, int64, int64) bool { return false }
		},
	}
}

func divergingCounted() Mistake {
	return Mistake{
		Words: metadata{
			ID: "diverging-counted", Title: "the program updates the follower at a diverging fetch",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program replies DIVERGING, but records the follower's offset anyway.",
			Tempting: "The answer is right, and the rest of the code runs for every fetch.",
			LessonSays: "Partition.fetchRecords updates the follower only if divergingEpoch is empty: its offset refers " +
				"to a different log.",
			Shows: "LOG 6 HW 6; LEADER 5,6 isr 5; FETCH 6 6 last-1: Kafka prints FETCH 6 DIVERGING EPOCH=0 " +
				"END=6 alone; this program prints ALTER_PARTITION VERSION=8 ISR=5,6.",
			Hint: "The follower is about to truncate its log. Will the offset in its fetch still be true " +
				"afterwards?",
			Replaces: "CountsDiverging",
		},
		Apply: func(r *kafka.Rules) { r.CountsDiverging = true },
	}
}

func divergingEndIsLEO() Mistake {
	return Mistake{
		Words: metadata{
			ID: "diverging-end-is-leo", Title: "the program ends every epoch at the leader's LEO",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program treats every epoch as known and as ending at the end of the log.",
			Tempting: "For the newest epoch that is right, and most followers ask for that one.",
			LessonSays: "An older epoch ended where the next one began, and one that this leader does not know is " +
				"not found at all (LeaderEpochFileCache.endOffsetFor).",
			Shows: "LOG 6 HW 6; LEADER 5,6,7 isr 5; +510 FETCH 7 6 last-1: Kafka prints FETCH 7 DIVERGING " +
				"EPOCH=0 END=6; this program prints ALTER_PARTITION VERSION=8 ISR=5,7 and FETCH 7 OK " +
				"HW=6.",
			Hint: "Epoch 0 has six records here, and then epoch 3 began. Where did epoch 0 end, and where " +
				"epoch 2?",
			Replaces: "EpochEnd",
		},
		Apply: func(r *kafka.Rules) {
			r.EpochEnd = func(s *kafka.State, lastEpoch int64) kafka.EpochStart {
				return kafka.EpochStart{Epoch: lastEpoch, Offset: s.LEO} // here Offset is where the epoch ends
			}
		},
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			correct := r.EpochEnd
			r.EpochEnd = func(s *kafka.State, lastEpoch int64) kafka.EpochStart {
				return kafka.EpochStart{Epoch: correct(s, lastEpoch).Epoch, Offset: s.LEO}
			}
		}},
	}
}

func divergingEchoesEpoch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "diverging-echoes-epoch", Title: "the program names the epoch asked for, not the one found",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program repeats the follower's own epoch in DIVERGING.",
			Tempting: "The answer is about the question, so it seems natural to repeat it.",
			LessonSays: "The follower needs to know where to truncate: LeaderEpochFileCache.endOffsetFor returns the " +
				"leader's greatest epoch that is not above the requested one, and its end.",
			Shows: "LOG 6 HW 6; LEADER 5,6,7 isr 5; +510 FETCH 7 6 last-1: Kafka prints FETCH 7 DIVERGING " +
				"EPOCH=0 END=6; this program prints FETCH 7 DIVERGING EPOCH=2 END=6.",
			Hint: "The follower asks about an epoch that you do not have. What does it learn if you repeat " +
				"its number?",
			Replaces: "Names",
		},
		Apply: func(r *kafka.Rules) {
			// Names returns the epoch and end offset that a DIVERGING reply prints.
			r.Names = func(found kafka.EpochStart, lastEpoch int64) kafka.EpochStart {
				return kafka.EpochStart{Epoch: lastEpoch, Offset: found.Offset}
			}
		},
	}
}

func emptyEpochKept() Mistake {
	return Mistake{
		Words: metadata{
			ID: "empty-epoch-kept", Title: "the program keeps an epoch without records in the list",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program adds each new leader epoch to the list, and never takes one out.",
			Tempting: "The list is a history, and history only grows.",
			LessonSays: "LeaderEpochFileCache.assign removes entries that began at or after the new one's offset: an " +
				"epoch that wrote nothing cannot appear in any follower's log.",
			Shows: "LOG 6 HW 1; LEADER 5,6 isr 5,6; +350 LEADER version+1 epoch+2 5,6 isr 5,6; +1750 FETCH 6 " +
				"6 last-2: Kafka prints FETCH 6 DIVERGING EPOCH=0 END=6; this program prints FETCH 6 OK " +
				"HW=1.",
			Hint:     "A leader epoch began and ended without a record. Can a follower's last record belong to it?",
			Replaces: "EpochsAfter",
		},
		Apply: func(r *kafka.Rules) {
			r.EpochsAfter = func(s *kafka.State, epoch int64) []kafka.EpochStart {
				return append(s.Epochs, kafka.EpochStart{Epoch: epoch, Offset: s.LEO})
			}
		},
	}
}
