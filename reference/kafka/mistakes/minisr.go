package mistakes

import "isrgrade/reference/kafka"

// This file defines the mistakes about min.insync.replicas, which a trace's header calls MIN_ISR.

// minISR returns the mistakes about min.insync.replicas.
func minISR() []Mistake {
	return []Mistake{
		hwBelowMinISR(), minISRNotCapped(), minISROfMaximal(), minISRForAcks1(),
	}
}

func hwBelowMinISR() Mistake {
	return Mistake{
		ID: "hw-below-min-isr", Title: "the program moves the HW although the ISR is below min ISR",
		Topic: topicMinISR, Stage: "6-min-isr",
		Does: "The program raises the HW even while the committed ISR has too few members (below min ISR).",
		Tempting: "min.insync.replicas is known as a limit for writes, and in older versions of Kafka the " +
			"HW did move.",
		LessonSays: "The HW does not move while the committed ISR has fewer members than min ISR, the smaller of " +
			"MIN_ISR and the number of replicas (Partition.isUnderMinIsr).",
		Shows: "MIN_ISR 2; LEADER 5,6 isr 5; APPEND 1 acks 1; STATUS: Kafka prints LEO=1 HW=0 ISR=5 " +
			"PENDING=none VERSION=1 WRITES=NOT_ENOUGH_REPLICAS; this program prints LEO=1 HW=1 ISR=5 " +
			"PENDING=none VERSION=1 WRITES=NOT_ENOUGH_REPLICAS.",
		Hint:     "Below min ISR the HW does not move. Do you raise it whatever the size of the committed ISR?",
		Replaces: "HWStands",
		Apply: func(r *kafka.Rules) {
			// The rule HWStands decides whether the HW must stay where it is, regardless of the LEOs.
			r.HWStands = func(*kafka.Rules, *kafka.Config, *kafka.State) bool { return false }
		},
	}
}

func minISRNotCapped() Mistake {
	return Mistake{
		ID: "min-isr-not-capped", Title: "the program does not limit MIN_ISR to the number of replicas",
		Topic: topicMinISR, Stage: "6-min-isr",
		Does: "The program uses MIN_ISR even if it is greater than the number of replicas. With MIN_ISR 3 and " +
			"two replicas, it refuses every APPEND with acks all.",
		Tempting: "The setting says 3, so 3 it is.",
		LessonSays: "The ISR needs only the smaller of MIN_ISR and the number of replicas " +
			"(Partition.effectiveMinIsr). MIN_ISR 3 with two replicas counts as 2.",
		Shows: "MIN_ISR 3; LEADER 5,6 isr 5,6; +750 STATUS: Kafka prints LEO=0 HW=0 ISR=5,6 PENDING=none " +
			"VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=1 " +
			"WRITES=NOT_ENOUGH_REPLICAS.",
		Hint: "The ISR needs only the smaller of MIN_ISR and the number of replicas. Do you compare its size " +
			"with MIN_ISR alone?",
		Replaces: "MinISR",
		Apply: func(r *kafka.Rules) {
			r.MinISR = func(c *kafka.Config, _ *kafka.State) int64 { return c.MinISR }
		},
	}
}

func minISROfMaximal() Mistake {
	return Mistake{
		ID: "min-isr-of-maximal", Title: "the program counts a follower for MIN_ISR while its join is pending",
		Topic: topicMinISR, Stage: "6-min-isr",
		Does: "The program counts a follower for MIN_ISR as soon as it proposes that follower. So it accepts " +
			"acks all, and moves the HW, too early.",
		Tempting: "The HW already counts the joining follower, so it seems to count here too.",
		LessonSays: "Only the committed ISR counts for MIN_ISR (Partition.isUnderMinIsr). A follower whose join is " +
			"pending counts for the HW, but not yet for MIN_ISR.",
		Shows: "MIN_ISR 2; LEADER 5,6 isr 5; FETCH 6 0; STATUS: Kafka prints LEO=0 HW=0 ISR=5 PENDING=+6 " +
			"VERSION=1 WRITES=NOT_ENOUGH_REPLICAS; this program prints LEO=0 HW=0 ISR=5 PENDING=+6 " +
			"VERSION=1 WRITES=OK.",
		Hint:     "Only the committed ISR counts for MIN_ISR. Do you also count a follower whose join is pending?",
		Replaces: "InSync",
		Apply: func(r *kafka.Rules) {
			// The rule InSync returns the number of replicas that is compared with MIN_ISR.
			r.InSync = func(s *kafka.State) int64 {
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
		ID: "min-isr-for-acks-1", Title: "the program also refuses acks 1 below min ISR",
		Topic: topicMinISR, Stage: "6-min-isr",
		Does:     "The program refuses every APPEND below min ISR, also one with acks 1.",
		Tempting: "The partition seems closed to all writes.",
		LessonSays: "Below min ISR only acks all is refused (Partition.appendRecordsToLeader). An APPEND with acks 1 " +
			"is still written and answered.",
		Shows: "MIN_ISR 2; LEADER 5,6,7 isr 5; +505 APPEND 1 acks 1: Kafka prints APPEND 0-0 OK; this " +
			"program prints APPEND NOT_ENOUGH_REPLICAS.",
		Hint:     "Below min ISR, an APPEND with acks 1 is still written. Do you answer NOT_ENOUGH_REPLICAS for acks 1 too?",
		Replaces: "Refuses",
		Apply: func(r *kafka.Rules) {
			r.Refuses = func(rules *kafka.Rules, c *kafka.Config, s *kafka.State, _ bool) bool {
				return rules.InSync(s) < rules.MinISR(c, s)
			}
		},
	}
}
