package mistakes

import "isrgrade/reference/kafka"

// This file defines the mistakes about the leader epochs in a FETCH: the epoch that the follower believes to be
// current, and the epoch of the follower's last record, from which the leader detects a diverging log.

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
		ID: "old-epoch-served", Title: "the program accepts a fetch with an older leader epoch",
		Topic: topicEpochs, Stage: "8-epochs",
		Does: "The program does not answer FENCED_LEADER_EPOCH to a fetch whose leader epoch is smaller than " +
			"the leader's.",
		Tempting: "It asks the right broker, and the data is there.",
		LessonSays: "A fetch with a smaller leader epoch gets FENCED_LEADER_EPOCH and changes nothing " +
			"(Partition.checkCurrentLeaderEpoch). The follower has missed an election.",
		Shows: "LEADER 5,6,7 isr 5; +255 FETCH 7 5 epoch-1: Kafka prints FETCH 7 FENCED_LEADER_EPOCH; " +
			"this program prints FETCH 7 OFFSET_OUT_OF_RANGE.",
		Hint: "A fetch with a smaller leader epoch than yours gets FENCED_LEADER_EPOCH. Is that test missing from " +
			"the start of your FETCH?",
		Replaces: "WrongEpoch",
		Apply:    epochErrors(kafka.Served, kafka.UnknownEpoch),
	}
}

func newEpochServed() Mistake {
	return Mistake{
		ID: "new-epoch-served", Title: "the program accepts a fetch with a newer leader epoch",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program does not refuse a fetch for having a greater leader epoch than the leader's.",
		Tempting: "Only older epochs seem dangerous.",
		LessonSays: "A fetch with a greater leader epoch gets UNKNOWN_LEADER_EPOCH and changes nothing " +
			"(Partition.checkCurrentLeaderEpoch). Another broker may already be the leader.",
		Shows: "LEADER 5,6,7,8 isr 5,6,7; +1602 FETCH 8 8 epoch+1: Kafka prints FETCH 8 " +
			"UNKNOWN_LEADER_EPOCH; this program prints FETCH 8 OFFSET_OUT_OF_RANGE.",
		Hint: "A fetch with a greater leader epoch than yours gets UNKNOWN_LEADER_EPOCH. Do you test only for a " +
			"smaller one?",
		Replaces: "WrongEpoch",
		Apply:    epochErrors(kafka.FencedEpoch, kafka.Served),
	}
}

func epochErrorsSwapped() Mistake {
	return Mistake{
		ID: "epoch-errors-swapped", Title: "the program swaps the two errors for a wrong leader epoch",
		Topic: topicEpochs, Stage: "8-epochs",
		Does: "The program answers an older leader epoch with UNKNOWN_LEADER_EPOCH, and a newer one with " +
			"FENCED_LEADER_EPOCH.",
		Tempting: "The two names say little about which is which.",
		LessonSays: "A fetch with a smaller leader epoch than the leader's gets FENCED_LEADER_EPOCH. One with a " +
			"greater leader epoch gets UNKNOWN_LEADER_EPOCH (Partition.checkCurrentLeaderEpoch).",
		Shows: "LEADER 5,6,7 isr 5; +255 FETCH 7 5 epoch-1: Kafka prints FETCH 7 FENCED_LEADER_EPOCH; " +
			"this program prints FETCH 7 UNKNOWN_LEADER_EPOCH.",
		Hint: "A smaller leader epoch in a fetch gets FENCED_LEADER_EPOCH, a greater one UNKNOWN_LEADER_EPOCH. " +
			"Did you swap the two?",
		Replaces: "WrongEpoch",
		Apply:    epochErrors(kafka.UnknownEpoch, kafka.FencedEpoch),
	}
}

func strangerServedAsUnknownReplica() Mistake {
	return Mistake{
		ID: "stranger-served-as-unknown-replica", Title: "the program gives the wrong error to a broker that is not a replica",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program answers NOT_LEADER_OR_FOLLOWER to a fetch from a broker that is not a replica.",
		Tempting: "It is not a follower, so the name fits.",
		LessonSays: "A fetch from a broker that is not a replica gets UNKNOWN_LEADER_EPOCH " +
			"(Partition.followerReplicaOrThrow). The leader's list of replicas may be out of date.",
		Shows: "LEADER 5,6 isr 5; +250 FETCH 7@+1 0: Kafka prints FETCH 7 UNKNOWN_LEADER_EPOCH; this " +
			"program prints FETCH 7 NOT_LEADER_OR_FOLLOWER.",
		Hint:     "A broker that is not a replica gets UNKNOWN_LEADER_EPOCH. Do you print NOT_LEADER_OR_FOLLOWER for it?",
		Replaces: "Stranger",
		// The rule Stranger is the error for a fetch by a broker that is not a replica.
		Apply: func(r *kafka.Rules) { r.Stranger = kafka.NotLeaderOrFollower },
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
		ID: "diverging-not-seen", Title: "the program never answers DIVERGING",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program ignores \"last\" in a FETCH, which is the leader epoch of the follower's last record.",
		Tempting: "It is optional, and without it everything works.",
		LessonSays: "If a FETCH has \"last\", the leader finds where that epoch ends in its own log " +
			"(Partition.readRecords). It answers DIVERGING if it finds only a smaller epoch, or an end below " +
			"the offset.",
		Shows: "LEADER 5,6,7 isr 5; +510 FETCH 7 6 last-1: Kafka prints FETCH 7 DIVERGING EPOCH=2 END=0; " +
			"this program prints FETCH 7 OFFSET_OUT_OF_RANGE.",
		Hint: "If a FETCH has \"last\", step 3 decides whether the logs diverge. Is that step missing, or is its " +
			"test never true?",
		Replaces: "Diverges",
		Apply: func(r *kafka.Rules) {
			r.Diverges = func(*kafka.Rules, *kafka.State, int64, int64) bool { return false }
		},
	}
}

func divergingCounted() Mistake {
	return Mistake{
		ID: "diverging-counted", Title: "the program updates the follower although it answers DIVERGING",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program replies DIVERGING, but records the follower's offset anyway.",
		Tempting: "The answer is right, and the rest of the code runs for every fetch.",
		LessonSays: "An answer other than OK changes nothing (Partition.fetchRecords). After DIVERGING, the " +
			"follower's offset says nothing about the leader's records.",
		Shows: "LOG 6 HW 6; LEADER 5,6 isr 5; FETCH 6 6 last-1: Kafka prints FETCH 6 DIVERGING EPOCH=0 " +
			"END=6 alone; this program prints ALTER_PARTITION VERSION=8 ISR=5,6.",
		Hint:     "A fetch that gets DIVERGING changes nothing. Do you store the follower's LEO or times anyway?",
		Replaces: "CountsDiverging",
		Apply:    func(r *kafka.Rules) { r.CountsDiverging = true },
	}
}

func divergingEndIsLEO() Mistake {
	return Mistake{
		ID: "diverging-end-is-leo", Title: "the program ends every epoch at the leader's LEO",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program takes the leader's LEO as the end of every epoch, also of an older one.",
		Tempting: "For the newest epoch that is right, and most followers ask for that one.",
		LessonSays: "Only the newest epoch ends at the LEO. An older one ends at the first offset of the next epoch " +
			"in the list (LeaderEpochFileCache.endOffsetFor).",
		Shows: "LOG 6 HW 6; LEADER 5,6,7 isr 5; +510 FETCH 7 6 last-1: Kafka prints FETCH 7 DIVERGING " +
			"EPOCH=0 END=6; this program prints ALTER_PARTITION VERSION=8 ISR=5,7 and FETCH 7 OK " +
			"HW=6.",
		Hint: "An older epoch ends at the first offset of the next epoch in the list. Do you use the LEO as the " +
			"end of every epoch?",
		Replaces: "EpochEnd",
		Apply: func(r *kafka.Rules) {
			r.EpochEnd = func(s *kafka.State, lastEpoch int64) kafka.EpochStart {
				// In the result of EpochEnd, Offset is the end of the epoch and not its start.
				return kafka.EpochStart{Epoch: lastEpoch, Offset: s.LEO}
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
		ID: "diverging-echoes-epoch", Title: "the program prints the epoch asked for in DIVERGING, not the one found",
		Topic: topicEpochs, Stage: "8-epochs",
		Does: "The program prints the value of \"last\" as EPOCH in DIVERGING, even if the leader found a smaller " +
			"epoch.",
		Tempting: "The answer is about the question, so it seems natural to repeat it.",
		LessonSays: "DIVERGING has the epoch that the leader found, and its end. That is its greatest epoch that is " +
			"not above \"last\", if it has one (LeaderEpochFileCache.endOffsetFor).",
		Shows: "LOG 6 HW 6; LEADER 5,6,7 isr 5; +510 FETCH 7 6 last-1: Kafka prints FETCH 7 DIVERGING " +
			"EPOCH=0 END=6; this program prints FETCH 7 DIVERGING EPOCH=2 END=6.",
		Hint: "DIVERGING has the epoch that the leader found in its own list. Do you print the value of \"last\" " +
			"instead?",
		Replaces: "Names",
		Apply: func(r *kafka.Rules) {
			// The rule Names returns the epoch and end offset that a DIVERGING reply prints.
			r.Names = func(found kafka.EpochStart, lastEpoch int64) kafka.EpochStart {
				return kafka.EpochStart{Epoch: lastEpoch, Offset: found.Offset}
			}
		},
	}
}

func emptyEpochKept() Mistake {
	return Mistake{
		ID: "empty-epoch-kept", Title: "the program keeps an epoch without records in the list",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program adds each new leader epoch to the list, and never takes one out.",
		Tempting: "The list is a history, and history only grows.",
		LessonSays: "When a new leader epoch begins, the epochs that began at or after the LEO leave the list, " +
			"because they have no records (LeaderEpochFileCache.assign).",
		Shows: "LOG 6 HW 1; LEADER 5,6 isr 5,6; +350 LEADER version+1 epoch+2 5,6 isr 5,6; +1750 FETCH 6 " +
			"6 last-2: Kafka prints FETCH 6 DIVERGING EPOCH=0 END=6; this program prints FETCH 6 OK " +
			"HW=1.",
		Hint: "A new leader epoch first removes the epochs without records from the list. Do you keep those that " +
			"began at the LEO?",
		Replaces: "EpochsAfter",
		Apply: func(r *kafka.Rules) {
			r.EpochsAfter = func(s *kafka.State, epoch int64) []kafka.EpochStart {
				return append(s.Epochs, kafka.EpochStart{Epoch: epoch, Offset: s.LEO})
			}
		},
	}
}
