package mistakes

import "isrgrade/reference/kafka"

// This file continues shrink.go with more mistakes of the stage 4-shrink. In their texts, a change of the ISR is
// "pending" from the leader's request (ALTER_PARTITION) until the controller's ANSWER.

// shrinkState returns the mistakes of stage 4-shrink that concern the leader's stored state, such as
// the initial values for each follower and the ISR change that is waiting for the controller.
func shrinkState() []Mistake {
	return []Mistake{
		unknownLEOIsZero(), resetMembersNever(), isrAtOnce(), hwOfProposedISR(), hwNotAtAnswer(),
		versionNotRaised(), leoNeverBack(),
	}
}

func unknownLEOIsZero() Mistake {
	return Mistake{
		ID: "unknown-leo-is-zero", Title: "the program treats an unknown LEO as 0",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program gives LEO 0 to a follower that has never fetched, which equals the leader's LEO " +
			"while the log is empty.",
		Tempting: "New variables start at 0, and a follower that has not fetched seems to have no records.",
		LessonSays: "A follower's LEO is unknown until it fetches (Replica.resetReplicaState). An unknown LEO is " +
			"smaller than every other LEO, even 0. So a member that never fetches becomes late, even if the " +
			"log is empty.",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK: Kafka prints ALTER_PARTITION VERSION=1 ISR=5; this " +
			"program prints nothing.",
		Hint:     "A follower's LEO is unknown until it fetches, and unknown is not equal to 0. Do you set it to 0 at the start?",
		Replaces: "UnknownLEO",
		Apply:    func(r *kafka.Rules) { r.UnknownLEO = 0 },
	}
}

func resetMembersNever() Mistake {
	return Mistake{
		ID: "reset-members-never", Title: "the program sets a member's lastCaughtUpTime to 0 at a new epoch",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program gives ISR members a lastCaughtUpTime of 0 at a new leader epoch, like the other " +
			"followers.",
		Tempting: "Times start at 0, and none of the followers has fetched from this leader yet.",
		LessonSays: "At a new leader epoch, a member's lastCaughtUpTime becomes the time of the LEADER command " +
			"(Replica.resetReplicaState). So it has LAG_MAX to fetch.",
		Shows: "LEADER 5,6 isr 5,6; +5 CHECK: Kafka prints nothing; this program prints ALTER_PARTITION " +
			"VERSION=1 ISR=5.",
		Hint: "At a new leader epoch, a member's lastCaughtUpTime becomes the time of the LEADER command. Do " +
			"you set it to 0?",
		Replaces: "Reset",
		Apply: func(r *kafka.Rules) {
			correct := r.Reset
			r.Reset = func(rules *kafka.Rules, s *kafka.State, follower int, now int64) {
				correct(rules, s, follower, now)
				s.Followers[follower].LastCaughtUpTime = 0
			}
		},
	}
}

func isrAtOnce() Mistake {
	return Mistake{
		ID: "isr-at-once", Title: "the program changes the ISR when it proposes the change",
		Topic: topicShrinking, Stage: "4-shrink",
		Does:     "The program changes its ISR as soon as it sends the request.",
		Tempting: "In the lesson the leader decides, and there is no controller.",
		LessonSays: "The leader only proposes a change. The committed ISR stays the same while the change is pending " +
			"(PendingShrinkIsr, PendingExpandIsr).",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; STATUS: Kafka prints LEO=0 HW=0 ISR=5,6 PENDING=-6 " +
			"VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5 PENDING=-6 VERSION=1 " +
			"WRITES=OK.",
		Hint: "A proposed change is only pending; ANSWER OK makes it the ISR. Do you change the ISR when you " +
			"print ALTER_PARTITION?",
		Replaces: "Propose",
		Apply: func(r *kafka.Rules) {
			r.Propose = func(s *kafka.State, change kafka.Change) {
				s.Pending = change
				if change.Kind == kafka.Expand {
					s.ISR |= change.Brokers
				} else {
					s.ISR = s.ISR.Without(change.Brokers)
				}
			}
		},
	}
}

func hwOfProposedISR() Mistake {
	return Mistake{
		ID: "hw-of-proposed-isr", Title: "the program ignores a member for the HW while its removal is pending",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program takes the smallest LEO of the proposed ISR as the HW, even when that ISR is smaller " +
			"than the committed one.",
		Tempting: "For an expansion the proposed ISR counts, so it seems to count for a shrink as well.",
		LessonSays: "A member counts for the HW while its removal is pending, because the controller may refuse the " +
			"change (PendingShrinkIsr.maximalIsr).",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; APPEND 1 acks all: Kafka prints nothing; this program " +
			"prints APPEND 0-0 OK.",
		Hint: "A member still counts for the HW while its removal is pending. Do you take the smallest LEO of " +
			"the proposed ISR?",
		Replaces: "MaximalISR",
		Apply: func(r *kafka.Rules) {
			// The rule MaximalISR returns the replicas whose LEOs limit the HW.
			r.MaximalISR = func(s *kafka.State) kafka.Set {
				if s.Pending.Kind == kafka.Expand {
					return s.ISR | s.Pending.Brokers
				}
				return s.ISR.Without(s.Pending.Brokers)
			}
		},
	}
}

func hwNotAtAnswer() Mistake {
	return Mistake{
		ID: "hw-not-at-answer", Title: "the program does not raise the HW at ANSWER OK",
		Topic: topicShrinking, Stage: "4-shrink",
		Does:     "The program changes the ISR at ANSWER OK, but raises the HW only at a later command.",
		Tempting: "The answer is about the ISR, and the next fetch will raise the HW anyway.",
		LessonSays: "ANSWER OK changes the ISR and then raises the HW (Partition.handleAlterPartitionUpdate). Waiting " +
			"appends that are now below the HW are answered.",
		Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks all; +501 CHECK; ANSWER OK: Kafka prints APPEND 0-0 " +
			"OK; this program prints nothing.",
		Hint:     "ANSWER OK changes the ISR and then raises the HW. Does your ANSWER leave the HW unchanged?",
		Replaces: "RaisesAfter",
		// The rule RaisesAfter decides whether the leader recomputes the HW after the controller's answer.
		Apply: func(r *kafka.Rules) { r.RaisesAfter = func(kafka.Outcome) bool { return false } },
	}
}

func versionNotRaised() Mistake {
	return Mistake{
		ID: "version-not-raised", Title: "the program does not raise the version at ANSWER OK",
		Topic: topicShrinking, Stage: "4-shrink",
		Does:     "The program changes the ISR when the controller agrees, but not the version.",
		Tempting: "The answer OK carries no number, so there seems to be nothing to update.",
		LessonSays: "ANSWER OK adds 1 to the version (Partition.handleAlterPartitionUpdate). STATUS and the next " +
			"request show the new version.",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER OK; STATUS: Kafka prints LEO=0 HW=0 ISR=5 " +
			"PENDING=none VERSION=2 WRITES=OK; this program prints LEO=0 HW=0 ISR=5 PENDING=none " +
			"VERSION=1 WRITES=OK.",
		Hint:     "ANSWER OK adds 1 to the version. Do you keep the old version when you take the proposed ISR?",
		Replaces: "VersionAfter",
		Apply:    func(r *kafka.Rules) { r.VersionAfter = func(version int64) int64 { return version } },
	}
}

func leoNeverBack() Mistake {
	return Mistake{
		ID: "leo-never-back", Title: "the program never lowers a follower's LEO at a fetch",
		Topic: topicShrinking, Stage: "4-shrink",
		Does:     "The program keeps the greatest offset that a follower ever asked for as its LEO.",
		Tempting: "Logs only grow, and a smaller offset looks like an old message that comes late.",
		LessonSays: "A follower's LEO becomes the offset of its fetch, even if that is smaller than before " +
			"(Replica.updateFetchStateOrThrow). It may have lost records in a restart.",
		Shows: "LEADER 5,6 isr 5,6; APPEND 2 acks 1; FETCH 6 2; +1 FETCH 6 1; +501 CHECK: Kafka prints " +
			"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
		Hint: "A follower's LEO becomes the offset of its fetch, even if that is smaller than before. Do you " +
			"keep the larger value?",
		Replaces: "LEOAfter",
		Apply: func(r *kafka.Rules) {
			r.LEOAfter = func(s *kafka.State, follower int, offset int64) int64 {
				return max(s.Followers[follower].LEO, offset)
			}
		},
	}
}
