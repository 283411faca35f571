package mistakes

import "isrgrade/reference/kafka"

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. A change of the ISR is pending from
// the leader's request (ALTER_PARTITION) until the controller's ANSWER.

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
		Words: metadata{
			ID: "unknown-leo-is-zero", Title: "the program treats an unknown LEO as 0",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program gives LEO 0 to a follower that has never fetched, which equals the leader's LEO " +
				"while the log is empty.",
			Tempting: "New variables start at 0, and a follower that has not fetched seems to have no records.",
			LessonSays: "Replica.resetReplicaState sets UNKNOWN_OFFSET_METADATA, which is -1: smaller than every LEO, " +
				"equal to none. A follower that never fetches is dropped even if the log is empty.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK: Kafka prints ALTER_PARTITION VERSION=1 ISR=5; this " +
				"program prints nothing.",
			Hint:     "This follower has never fetched. Can the leader assume that their LEOs are equal?",
			Replaces: "UnknownLEO",
		},
		Apply: func(r *kafka.Rules) { r.UnknownLEO = 0 },
	}
}

func resetMembersNever() Mistake {
	return Mistake{
		Words: metadata{
			ID: "reset-members-never", Title: "the program counts no follower as caught up at a new epoch",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program gives ISR members a lastCaughtUpTime of 0 at a new leader epoch, like the other " +
				"followers.",
			Tempting: "Times start at 0, and none of the followers has fetched from this leader yet.",
			LessonSays: "Replica.resetReplicaState gives members the current time, so that a new leader does not drop " +
				"them before they can fetch.",
			Shows: "LEADER 5,6 isr 5,6; +5 CHECK: Kafka prints nothing; this program prints ALTER_PARTITION " +
				"VERSION=1 ISR=5.",
			Hint:     "A CHECK comes 5 ms after the election. Should it empty the ISR?",
			Replaces: "Reset",
		},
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
		Words: metadata{
			ID: "isr-at-once", Title: "the program changes the ISR when it proposes the change",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:     "The program changes its ISR as soon as it sends the request.",
			Tempting: "In the lesson the leader decides, and there is no controller.",
			LessonSays: "The leader only proposes. PendingShrinkIsr and PendingExpandIsr keep the committed ISR " +
				"until the controller has written the new one.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; STATUS: Kafka prints LEO=0 HW=0 ISR=5,6 PENDING=-6 " +
				"VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5 PENDING=-6 VERSION=1 " +
				"WRITES=OK.",
			Hint:     "The controller may say no. What is the ISR then, and what was it in between?",
			Replaces: "Propose",
		},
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
		Words: metadata{
			ID: "hw-of-proposed-isr", Title: "the program lets the HW pass a member that is still leaving",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program takes the smallest LEO of the proposed ISR as the HW, even when that ISR is smaller " +
				"than the committed one.",
			Tempting: "For an expansion the proposed ISR counts, so it seems to count for a shrink as well.",
			LessonSays: "PendingShrinkIsr.maximalIsr is the committed ISR: otherwise a refused shrink could leave the HW " +
				"ahead of a member.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; APPEND 1 acks all: Kafka prints nothing; this program " +
				"prints APPEND 0-0 OK.",
			Hint:     "The controller refuses the shrink. Does every member of the ISR hold all records below your HW?",
			Replaces: "MaximalISR",
		},
		Apply: func(r *kafka.Rules) {
			r.MaximalISR = func(s *kafka.State) kafka.Set { // the replicas that limit the HW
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
		Words: metadata{
			ID: "hw-not-at-answer", Title: "the program does not raise the HW at the answer OK",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:     "The program changes the ISR at the answer OK, and leaves the HW for a later command.",
			Tempting: "The answer is about the ISR, and the next fetch will raise the HW anyway.",
			LessonSays: "Partition.handleAlterPartitionUpdate calls maybeIncrementLeaderHW: the slow follower no longer " +
				"counts, and waiting appends are answered now.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks all; +501 CHECK; ANSWER OK: Kafka prints APPEND 0-0 " +
				"OK; this program prints nothing.",
			Hint:     "A slow follower held the HW down and is out now. Which command is the first that can raise it?",
			Replaces: "RaisesAfter",
		},
		Apply: func(r *kafka.Rules) { r.RaisesAfter = func(kafka.Outcome) bool { return false } }, // whether an answer recomputes the HW
	}
}

func versionNotRaised() Mistake {
	return Mistake{
		Words: metadata{
			ID: "version-not-raised", Title: "the program does not raise the version at the answer OK",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:     "The program changes the ISR when the controller agrees, but not the version.",
			Tempting: "The answer OK carries no number, so there seems to be nothing to update.",
			LessonSays: "Each change that the controller writes raises the partition epoch by one, and " +
				"Partition.handleAlterPartitionUpdate stores it. With the old one the next request is refused.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER OK; STATUS: Kafka prints LEO=0 HW=0 ISR=5 " +
				"PENDING=none VERSION=2 WRITES=OK; this program prints LEO=0 HW=0 ISR=5 PENDING=none " +
				"VERSION=1 WRITES=OK.",
			Hint:     "How does the controller tell a request about the present ISR from one about an older one?",
			Replaces: "VersionAfter",
		},
		Apply: func(r *kafka.Rules) { r.VersionAfter = func(version int64) int64 { return version } },
	}
}

func leoNeverBack() Mistake {
	return Mistake{
		Words: metadata{
			ID: "leo-never-back", Title: "the program never lowers a follower's LEO at a fetch",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:     "The program keeps the greatest offset that a follower ever asked for as its LEO.",
			Tempting: "Logs only grow, and a smaller offset looks like an old message that comes late.",
			LessonSays: "A follower may lose the end of its log in a restart. Replica.updateFetchStateOrThrow takes the " +
				"offset as it is, even when it is smaller than before.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 2 acks 1; FETCH 6 2; +1 FETCH 6 1; +501 CHECK: Kafka prints " +
				"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
			Hint:     "The follower restarted and asks for offset 1 after it asked for 2. Does it have record 1?",
			Replaces: "LEOAfter",
		},
		Apply: func(r *kafka.Rules) {
			r.LEOAfter = func(s *kafka.State, follower int, offset int64) int64 {
				return max(s.Followers[follower].LEO, offset)
			}
		},
	}
}
