package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// This file defines the mistakes about the LEADER command, with which the controller tells the leader the partition's
// replicas, ISR, leader epoch and version.

// elections returns the mistakes in handling the LEADER command.
func elections() []Mistake {
	return []Mistake{
		joinIgnoresEpochStart(), oldVersionApplied(), sameVersionIgnored(), leaderKeepsPending(),
		leaderAlwaysResets(), reelectionForgetsLEOs(), reelectionNoReset(), removedReplicaStays(), hwNotAtLeader(),
	}
}

func joinIgnoresEpochStart() Mistake {
	return Mistake{
		ID: "join-ignores-epoch-start", Title: "the program lets a follower join below the epoch's first offset",
		Topic: topicEpochs, Stage: "8-epochs",
		Does: "The program lets a follower join once it reaches the HW, even if the leader epoch began at a " +
			"later offset.",
		Tempting: "In the lesson the HW is the only condition, and it is usually the greater of the two.",
		LessonSays: "To join, a follower must reach both the HW and the offset where the leader epoch began " +
			"(Partition.isFollowerInSync). A new leader may have committed records above its own HW.",
		Shows: "MIN_ISR 2; LOG 6 HW 4; LEADER 5,6 isr 5; +1001 FETCH 6 4: Kafka prints FETCH 6 OK HW=4 " +
			"alone; this program prints ALTER_PARTITION VERSION=8 ISR=5,6.",
		Hint: "To join, a follower must reach the HW and also the offset where the leader epoch began. Do you " +
			"check only the HW?",
		Replaces: "Reached",
		Apply: func(r *kafka.Rules) {
			// The rule Reached decides whether a follower has fetched enough records to join the ISR.
			r.Reached = func(_ *kafka.Config, s *kafka.State, follower int, _ int64) bool {
				return s.Followers[follower].LEO >= s.HW
			}
		},
	}
}

func oldVersionApplied() Mistake {
	return Mistake{
		ID: "old-version-applied", Title: "the program applies LEADER with an older version",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program applies every LEADER, whatever its version.",
		Tempting: "Metadata seems to arrive in order.",
		LessonSays: "A LEADER with a smaller version than the known one is out of date, and is ignored " +
			"(Partition.makeLeader).",
		Shows: "LEADER 5,6 isr 5,6; +750 LEADER version-1 5,6 isr 5,6; STATUS: Kafka prints LEO=0 HW=0 " +
			"ISR=5,6 PENDING=none VERSION=8 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 " +
			"PENDING=none VERSION=7 WRITES=OK.",
		Hint:     "A LEADER with a smaller version than the known one is ignored. Do you apply every LEADER, whatever its version?",
		Replaces: "Applies",
		Apply:    func(r *kafka.Rules) { r.Applies = func(*kafka.State, int64) bool { return true } },
	}
}

func sameVersionIgnored() Mistake {
	return Mistake{
		ID: "same-version-ignored", Title: "the program ignores LEADER with the same version",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program applies LEADER only if its version is greater.",
		Tempting: "The same version seems to say that nothing changed.",
		LessonSays: "Only a LEADER with a smaller version is ignored (Partition.makeLeader). One with an equal " +
			"version is applied, and nothing is pending after it.",
		Shows: "LEADER 5,6 isr 5,6; +1850 LEADER version+0 epoch+1 5,6,7 isr 5,7; STATUS: Kafka prints " +
			"LEO=0 HW=0 ISR=5,7 PENDING=none VERSION=8 WRITES=OK; this program prints LEO=0 HW=0 " +
			"ISR=5,6 PENDING=none VERSION=8 WRITES=OK.",
		Hint: "A LEADER is ignored only if its version is smaller than the known one. Does your comparison also " +
			"ignore an equal version?",
		Replaces: "Applies",
		Apply: func(r *kafka.Rules) {
			r.Applies = func(s *kafka.State, version int64) bool { return version > s.Version }
		},
	}
}

func leaderKeepsPending() Mistake {
	return Mistake{
		ID: "leader-keeps-pending", Title: "the program keeps a change pending at a LEADER with the same epoch",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program keeps a change pending at LEADER unless a new leader epoch begins.",
		Tempting: "The leader is the same, so its request still seems valid.",
		LessonSays: "After every LEADER that is not ignored, nothing is pending, also if the leader epoch is the same " +
			"(Partition.updateAssignmentAndIsr).",
		Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; STATUS: Kafka prints " +
			"LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=9 WRITES=OK; this program prints LEO=0 HW=0 " +
			"ISR=5,6 PENDING=-6,7 VERSION=9 WRITES=OK.",
		Hint: "After a LEADER that is not ignored, nothing is pending. Do you clear the pending change only " +
			"when the leader epoch is new?",
		Replaces: "Cancels",
		Apply: func(r *kafka.Rules) {
			r.Cancels = func(s *kafka.State, epoch int64) bool { return epoch > s.Epoch }
		},
	}
}

func leaderAlwaysResets() Mistake {
	return Mistake{
		ID: "leader-always-resets", Title: "the program resets followers' times at a LEADER with the same epoch",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program sets the members' lastCaughtUpTime to the current time at every LEADER.",
		Tempting: "It is the same command and the same function.",
		LessonSays: "LEADER resets the followers' times only if the leader epoch is greater than before " +
			"(Partition.makeLeader). With the same epoch, a late follower stays late.",
		Shows: "LEADER 5,6,7 isr 5,6,7; +1480 LEADER version+1 5,6,7 isr 5,6,7; +250 CHECK: Kafka prints " +
			"ALTER_PARTITION VERSION=9 ISR=5; this program prints nothing.",
		Hint: "LEADER resets lastCaughtUpTime only if the leader epoch is greater than before. Do you reset it " +
			"at every LEADER?",
		Replaces: "Resets",
		Apply:    func(r *kafka.Rules) { r.Resets = func(*kafka.State, int64) bool { return true } },
	}
}

func reelectionForgetsLEOs() Mistake {
	return Mistake{
		ID: "reelection-forgets-leos", Title: "the program forgets the followers' LEOs when it is elected again",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program makes all LEOs unknown at each new leader epoch, as it does at the first.",
		Tempting: "A new epoch begins with a new state.",
		LessonSays: "A leader that is elected again keeps each follower's LEO and broker epoch " +
			"(Replica.resetReplicaState). They are unknown only for a new follower, or at the first LEADER.",
		Shows: "LEADER 5,6 isr 5,6; FETCH 6 0; +1255 LEADER version+1 epoch+1 5,6 isr 5,6; +605 CHECK: " +
			"Kafka prints nothing; this program prints ALTER_PARTITION VERSION=9 ISR=5.",
		Hint: "A leader that is elected again keeps the followers' LEOs and broker epochs. Do you make them " +
			"unknown at every new leader epoch?",
		Replaces: "Reset",
		Apply: func(r *kafka.Rules) {
			correct := r.Reset
			r.Reset = func(rules *kafka.Rules, s *kafka.State, follower int, now int64) {
				correct(rules, s, follower, now)
				f := &s.Followers[follower]
				*f = kafka.Follower{LEO: rules.UnknownLEO, LastCaughtUpTime: f.LastCaughtUpTime, BrokerEpoch: kafka.Unknown}
			}
		},
	}
}

func reelectionNoReset() Mistake {
	return Mistake{
		ID: "reelection-no-reset", Title: "the program keeps the followers' times when it is elected again",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program keeps the followers' times when a new leader epoch begins under the same leader.",
		Tempting: "The leader is the same and knows its followers.",
		LessonSays: "At every new leader epoch, lastCaughtUpTime and lastFetchTime are reset (Partition.makeLeader). " +
			"A leader that is elected again sets both to the current time for members, and to 0 for other " +
			"followers.",
		Shows: "LEADER 5,6,7 isr 5,6,7; +2101 LEADER version+1 epoch+1 5,6,7 isr 5,6; +250 CHECK: Kafka " +
			"prints nothing; this program prints ALTER_PARTITION VERSION=9 ISR=5.",
		Hint: "Every new leader epoch sets lastCaughtUpTime: the current time for members, 0 for the others. Do " +
			"you do that only at the first LEADER?",
		Replaces: "Resets",
		Apply: func(r *kafka.Rules) {
			// The version is Unknown only until the first LEADER, so no later LEADER resets the followers.
			r.Resets = func(s *kafka.State, _ int64) bool { return s.Version == kafka.Unknown }
		},
	}
}

func removedReplicaStays() Mistake {
	return Mistake{
		ID: "removed-replica-stays", Title: "the program keeps a replica that LEADER no longer lists",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program adds new replicas, but keeps those that are no longer listed.",
		Tempting: "Adding unknown replicas is the obvious step, and no command says to remove one.",
		LessonSays: "The leader forgets followers that LEADER no longer lists (Partition.updateAssignmentAndIsr). " +
			"Their fetches get UNKNOWN_LEADER_EPOCH, and they count neither for the HW nor as replicas.",
		Shows: "LEADER 5,6,7 isr 5; +1605 LEADER version+2 epoch+1 5,6 isr 5; +1605 FETCH 7 9: Kafka " +
			"prints FETCH 7 UNKNOWN_LEADER_EPOCH; this program prints FETCH 7 OFFSET_OUT_OF_RANGE.",
		Hint: "The leader forgets followers that LEADER no longer lists in replicas. Do you only add new " +
			"followers, and never remove one?",
		Replaces: "ReplicasAfter",
		Apply: func(r *kafka.Rules) {
			r.ReplicasAfter = func(s *kafka.State, listed kafka.Set) kafka.Set { return s.Replicas | listed }
		},
	}
}

func hwNotAtLeader() Mistake {
	return Mistake{
		ID: "hw-not-at-leader", Title: "the program does not raise the HW at LEADER",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program does not raise the HW at LEADER, but only at a later APPEND, FETCH or ANSWER.",
		Tempting: "LEADER is about roles, and the HW about data.",
		LessonSays: "The last step of LEADER raises the HW and answers waiting appends (Partition.makeLeader). The " +
			"new ISR may no longer have the slowest follower.",
		Shows: "LOG 6 HW 3; LEADER 5,6,7 isr 5; +600 STATUS: Kafka prints LEO=6 HW=6 ISR=5 PENDING=none " +
			"VERSION=8 WRITES=OK; this program prints LEO=6 HW=3 ISR=5 PENDING=none VERSION=8 " +
			"WRITES=OK.",
		Hint:     "The last step of LEADER is to raise the HW. Is that step missing?",
		Replaces: "Steps",
		Apply:    func(r *kafka.Rules) { r.Steps.Lead = steplist.Without(r.Steps.Lead, kafka.RaiseHW) },
	}
}

// answersAfterLeader returns the mistakes in handling a request to the controller that is still
// unanswered when a LEADER command cancels the requested change.
func answersAfterLeader() []Mistake {
	return []Mistake{lateAnswerCounts(), askWhileUnanswered(), retryLateAnswer()}
}

func lateAnswerCounts() Mistake {
	return Mistake{
		ID: "late-answer-counts", Title: "the program applies an answer although a LEADER came in between",
		Topic: topicEpochs, Stage: "8-epochs",
		Does: "The program takes the proposed ISR at ANSWER OK, even if a LEADER came between the request and " +
			"the answer.",
		Tempting: "The controller agreed, so it must be so.",
		LessonSays: "If a LEADER came between a request and its answer, the change is no longer pending and the " +
			"answer is ignored (Partition.submitAlterPartition).",
		Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; ANSWER OK; STATUS: " +
			"Kafka prints LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=9 WRITES=OK; this program prints " +
			"LEO=0 HW=0 ISR=5 PENDING=none VERSION=10 WRITES=OK.",
		Hint: "An answer is ignored if a LEADER has dropped the change that it is for. Does your ANSWER OK take the " +
			"proposed ISR anyway?",
		Replaces: "Void",
		// The rule Void decides whether the controller's answer is ignored. The main form of this mistake ignores no
		// answer. The variant ignores an error, but not an OK, that arrives after LEADER has cancelled the change.
		Apply: func(r *kafka.Rules) { r.Void = func(*kafka.State, kafka.Answer) bool { return false } },
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.Void = func(s *kafka.State, answer kafka.Answer) bool { return !s.Request.Current && answer != kafka.OK }
		}},
	}
}

func askWhileUnanswered() Mistake {
	return Mistake{
		ID: "ask-while-unanswered", Title: "the program sends a new request while one is unanswered",
		Topic: topicEpochs, Stage: "8-epochs",
		Does:     "The program sends another request at the next CHECK or fetch after LEADER has cancelled a change.",
		Tempting: "Nothing is pending, so a new request seems allowed.",
		LessonSays: "Only one request can be unanswered, even after LEADER has dropped its change " +
			"(DefaultAlterPartitionManager.submit). Until the answer comes, a new change is undone at once " +
			"and nothing is sent.",
		Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; CHECK: Kafka prints " +
			"nothing; this program prints ALTER_PARTITION VERSION=9 ISR=5.",
		Hint: "No request is sent while an older one is unanswered, even after a LEADER. Do you forget that request " +
			"when LEADER drops the pending change?",
		Replaces: "Blocked",
		Apply:    func(r *kafka.Rules) { r.Blocked = func(*kafka.State) bool { return false } },
	}
}

func retryLateAnswer() Mistake {
	return Mistake{
		ID: "retry-late-answer", Title: "the program sends a request again although a LEADER came in between",
		Topic: topicEpochs, Stage: "8-epochs",
		Does: "The program sends the same request again after UNKNOWN_SERVER_ERROR, even if LEADER has " +
			"cancelled the change.",
		Tempting: "The rule says that it is sent again at once.",
		LessonSays: "If LEADER has dropped a change, every answer to it is ignored, also UNKNOWN_SERVER_ERROR " +
			"(Partition.submitAlterPartition).",
		Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; ANSWER " +
			"UNKNOWN_SERVER_ERROR: Kafka prints nothing; this program prints ALTER_PARTITION " +
			"VERSION=8 ISR=5.",
		Hint:     "If LEADER has dropped a change, even UNKNOWN_SERVER_ERROR is ignored. Do you send the request again anyway?",
		Replaces: "Void",
		Apply: func(r *kafka.Rules) {
			r.Void = func(s *kafka.State, answer kafka.Answer) bool {
				return !s.Request.Current && answer != kafka.UnknownServerError
			}
		},
	}
}
