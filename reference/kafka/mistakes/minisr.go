package mistakes

import "isrgrade/reference/kafka"

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. A change of the ISR is pending from
// the leader's request (ALTER_PARTITION) until the controller's ANSWER.

// minISR returns the mistakes about min.insync.replicas.
func minISR() []Mistake {
	return []Mistake{
		hwBelowMinISR(), minISRNotCapped(), minISROfMaximal(), minISRForAcks1(),
	}
}

func hwBelowMinISR() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-below-min-isr", Title: "the program moves the HW although the ISR is below min ISR",
			Topic: topicMinISR, Stage: "6-min-isr",
			Does: "The program advances the HW however small the ISR is.",
			Tempting: "min.insync.replicas is known as a limit for writes, and in older versions of Kafka the " +
				"HW did move.",
			LessonSays: "Partition.maybeIncrementLeaderHW returns at once while isUnderMinIsr. A record on too few " +
				"replicas is not committed, even if it was written with acks 1.",
			Shows: "MIN_ISR 2; LEADER 5,6 isr 5; APPEND 1 acks 1; STATUS: Kafka prints LEO=1 HW=0 ISR=5 " +
				"PENDING=none VERSION=1 WRITES=NOT_ENOUGH_REPLICAS; this program prints LEO=1 HW=1 ISR=5 " +
				"PENDING=none VERSION=1 WRITES=NOT_ENOUGH_REPLICAS.",
			Hint:     "The operator asked for two copies of everything that counts as safe. How many are there?",
			Replaces: "HWStands",
		},
		Apply: func(r *kafka.Rules) {
			r.HWStands = func(*kafka.Rules, *kafka.Config, *kafka.State) bool { return false } // whether the HW is frozen
		},
	}
}

func minISRNotCapped() Mistake {
	return Mistake{
		Words: metadata{
			ID: "min-isr-not-capped", Title: "the program does not cap MIN_ISR by the number of replicas",
			Topic: topicMinISR, Stage: "6-min-isr",
			Does:     "The program refuses every write with acks all when MIN_ISR is 3 and there are two replicas.",
			Tempting: "The setting says 3, so 3 it is.",
			LessonSays: "Partition.effectiveMinIsr takes the smaller of the setting and the number of replicas: the ISR " +
				"cannot have more members than there are replicas.",
			Shows: "MIN_ISR 3; LEADER 5,6 isr 5,6; +750 STATUS: Kafka prints LEO=0 HW=0 ISR=5,6 PENDING=none " +
				"VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=1 " +
				"WRITES=NOT_ENOUGH_REPLICAS.",
			Hint:     "How could a partition with two replicas ever have three of them in sync?",
			Replaces: "MinISR",
		},
		Apply: func(r *kafka.Rules) {
			r.MinISR = func(c *kafka.Config, _ *kafka.State) int64 { return c.MinISR }
		},
	}
}

func minISROfMaximal() Mistake {
	return Mistake{
		Words: metadata{
			ID: "min-isr-of-maximal", Title: "the program counts a pending joiner towards min ISR",
			Topic: topicMinISR, Stage: "6-min-isr",
			Does:     "The program accepts writes, and moves the HW, as soon as it proposes a follower for the ISR.",
			Tempting: "The HW already counts the joining follower, so it seems to count here too.",
			LessonSays: "Partition.isUnderMinIsr counts partitionState.isr, the committed ISR. Both rules are cautious: " +
				"until the controller agrees, a joining follower holds the HW back but does not count toward min " +
				"ISR.",
			Shows: "MIN_ISR 2; LEADER 5,6 isr 5; FETCH 6 0; STATUS: Kafka prints LEO=0 HW=0 ISR=5 PENDING=+6 " +
				"VERSION=1 WRITES=NOT_ENOUGH_REPLICAS; this program prints LEO=0 HW=0 ISR=5 PENDING=+6 " +
				"VERSION=1 WRITES=OK.",
			Hint:     "If the controller refuses the joining follower, how many in-sync copies does the record have?",
			Replaces: "InSync",
		},
		Apply: func(r *kafka.Rules) {
			r.InSync = func(s *kafka.State) int64 { // the number that min ISR is compared with
				if s.Pending.Kind == kafka.Expand {
					return (s.ISR | s.Pending.Brokers).Size()
				}
				return s.ISR.Size()
			}
		},
	}
}

func minISRForAcks1() Mistake {
	return Mistake{
		Words: metadata{
			ID: "min-isr-for-acks-1", Title: "the program also refuses acks 1 below min ISR",
			Topic: topicMinISR, Stage: "6-min-isr",
			Does:     "The program accepts no write at all below min ISR.",
			Tempting: "The partition seems closed to all writes.",
			LessonSays: "Partition.appendRecordsToLeader refuses only if requiredAcks == -1. A producer that uses acks 1 " +
				"asks for no copies, so its record is written.",
			Shows: "MIN_ISR 2; LEADER 5,6,7 isr 5; +505 APPEND 1 acks 1: Kafka prints APPEND 0-0 OK; this " +
				"program prints APPEND NOT_ENOUGH_REPLICAS.",
			Hint:     "What does a producer with acks 1 ask the leader to wait for?",
			Replaces: "Refuses",
		},
		Apply: func(r *kafka.Rules) {
			r.Refuses = func(rules *kafka.Rules, c *kafka.Config, s *kafka.State, _ bool) bool {
				return rules.InSync(s) < rules.MinISR(c, s)
			}
		},
	}
}
