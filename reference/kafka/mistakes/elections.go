package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0; "epoch+1" and "version+1" are
// relative to the current values. The version counts the controller's changes to the partition. A change of
// the ISR is pending from the leader's request (ALTER_PARTITION) until the controller's ANSWER.

// elections returns the mistakes in handling the LEADER command.
func elections() []Mistake {
	return []Mistake{
		joinIgnoresEpochStart(), oldVersionApplied(), sameVersionIgnored(), leaderKeepsPending(),
		leaderAlwaysResets(), reelectionForgetsLEOs(), reelectionNoReset(), removedReplicaStays(), hwNotAtLeader(),
	}
}

func joinIgnoresEpochStart() Mistake {
	return Mistake{
		Words: metadata{
			ID: "join-ignores-epoch-start", Title: "the program lets a follower join below the epoch's first offset",
			Topic: topicEpochs, Stage: "8-epochs",
			Does: "The program lets a follower join once it reaches the HW, even if the leader epoch began at a " +
				"later offset.",
			Tempting: "In the lesson the HW is the only condition, and it is usually the greater of the two.",
			LessonSays: "A new leader's HW may be behind what is committed. Partition.isFollowerInSync therefore also " +
				"requires every record that existed when the epoch began (leaderEpochStartOffsetOpt).",
			Shows: "MIN_ISR 2; LOG 6 HW 4; LEADER 5,6 isr 5; +1001 FETCH 6 4: Kafka prints FETCH 6 OK HW=4 " +
				"alone; this program prints ALTER_PARTITION VERSION=8 ISR=5,6.",
			Hint:     "A leader was elected a moment ago. Does it know which of its records are committed?",
			Replaces: "Reached",
		},
		Apply: func(r *kafka.Rules) {
			r.Reached = func(_ *kafka.Config, s *kafka.State, follower int, _ int64) bool { // enough records to join
				return s.Followers[follower].LEO >= s.HW
			}
		},
	}
}

func oldVersionApplied() Mistake {
	return Mistake{
		Words: metadata{
			ID: "old-version-applied", Title: "the program applies LEADER with an older version",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program applies every LEADER, whatever its version.",
			Tempting: "Metadata seems to arrive in order.",
			LessonSays: "Partition.makeLeader skips a partition epoch below its own: the answer to a request may " +
				"have overtaken the metadata.",
			Shows: "LEADER 5,6 isr 5,6; +750 LEADER version-1 5,6 isr 5,6; STATUS: Kafka prints LEO=0 HW=0 " +
				"ISR=5,6 PENDING=none VERSION=8 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 " +
				"PENDING=none VERSION=7 WRITES=OK.",
			Hint:     "Two LEADER commands arrive out of order. How can you tell which is newer?",
			Replaces: "Applies",
		},
		Apply: func(r *kafka.Rules) { r.Applies = func(*kafka.State, int64) bool { return true } },
	}
}

func sameVersionIgnored() Mistake {
	return Mistake{
		Words: metadata{
			ID: "same-version-ignored", Title: "the program ignores LEADER with the same version",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program applies LEADER only if its version is greater.",
			Tempting: "The same version seems to say that nothing changed.",
			LessonSays: "Partition.makeLeader skips only smaller versions. An equal one is applied, and cancels the " +
				"pending change.",
			Shows: "LEADER 5,6 isr 5,6; +1850 LEADER version+0 epoch+1 5,6,7 isr 5,7; STATUS: Kafka prints " +
				"LEO=0 HW=0 ISR=5,7 PENDING=none VERSION=8 WRITES=OK; this program prints LEO=0 HW=0 " +
				"ISR=5,6 PENDING=none VERSION=8 WRITES=OK.",
			Hint:     "Is the comparison strict? Try it with two equal numbers.",
			Replaces: "Applies",
		},
		Apply: func(r *kafka.Rules) {
			r.Applies = func(s *kafka.State, version int64) bool { return version > s.Version }
		},
	}
}

func leaderKeepsPending() Mistake {
	return Mistake{
		Words: metadata{
			ID: "leader-keeps-pending", Title: "the program keeps a change pending at a same-epoch LEADER",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program keeps a change pending at LEADER unless a new leader epoch begins.",
			Tempting: "The leader is the same, so its request still seems valid.",
			LessonSays: "LEADER says what is committed. Partition.updateAssignmentAndIsr sets " +
				"CommittedPartitionState whatever the epoch, and the change is gone.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; STATUS: Kafka prints " +
				"LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=9 WRITES=OK; this program prints LEO=0 HW=0 " +
				"ISR=5,6 PENDING=-6,7 VERSION=9 WRITES=OK.",
			Hint:     "The controller has just told you the ISR. What is your proposal based on now?",
			Replaces: "Cancels",
		},
		Apply: func(r *kafka.Rules) {
			r.Cancels = func(s *kafka.State, epoch int64) bool { return epoch > s.Epoch }
		},
	}
}

func leaderAlwaysResets() Mistake {
	return Mistake{
		Words: metadata{
			ID: "leader-always-resets", Title: "the program resets the followers at a same-epoch LEADER",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program sets the members' lastCaughtUpTime to the current time at every LEADER.",
			Tempting: "It is the same command and the same function.",
			LessonSays: "Partition.makeLeader resets only if isNewLeaderEpoch. A change of the ISR under the same leader " +
				"does not give late followers more time.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +1480 LEADER version+1 5,6,7 isr 5,6,7; +250 CHECK: Kafka prints " +
				"ALTER_PARTITION VERSION=9 ISR=5; this program prints nothing.",
			Hint:     "A member is late, and the controller removes another one. Why should the first get more time?",
			Replaces: "Resets",
		},
		Apply: func(r *kafka.Rules) { r.Resets = func(*kafka.State, int64) bool { return true } },
	}
}

func reelectionForgetsLEOs() Mistake {
	return Mistake{
		Words: metadata{
			ID: "reelection-forgets-leos", Title: "the program forgets the LEOs when the leader is re-elected",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program makes all LEOs unknown at each new leader epoch, as it does at the first.",
			Tempting: "A new epoch begins with a new state.",
			LessonSays: "Replica.resetReplicaState with isNewLeader false keeps the LEO and broker epoch, because this " +
				"broker received those fetches itself.",
			Shows: "LEADER 5,6 isr 5,6; FETCH 6 0; +1255 LEADER version+1 epoch+1 5,6 isr 5,6; +605 CHECK: " +
				"Kafka prints nothing; this program prints ALTER_PARTITION VERSION=9 ISR=5.",
			Hint:     "The leader was the leader before. What does it know that a new one would not?",
			Replaces: "Reset",
		},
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
		Words: metadata{
			ID: "reelection-no-reset", Title: "the program resets nothing when the leader is re-elected",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program keeps the followers' times when a new leader epoch begins under the same leader.",
			Tempting: "The leader is the same and knows its followers.",
			LessonSays: "Partition.makeLeader resets at every new leader epoch, since the controller may have changed the " +
				"ISR: members count as caught up now, and other followers as never caught up.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +2101 LEADER version+1 epoch+1 5,6,7 isr 5,6; +250 CHECK: Kafka " +
				"prints nothing; this program prints ALTER_PARTITION VERSION=9 ISR=5.",
			Hint: "After an election, what should lastCaughtUpTime be for a member, and for a follower outside the " +
				"ISR?",
			Replaces: "Resets",
		},
		Apply: func(r *kafka.Rules) {
			r.Resets = func(s *kafka.State, _ int64) bool { return s.Version == kafka.Unknown } // only at the first LEADER
		},
	}
}

func removedReplicaStays() Mistake {
	return Mistake{
		Words: metadata{
			ID: "removed-replica-stays", Title: "the program keeps a replica that LEADER no longer lists",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program adds new replicas, but keeps those that are no longer listed.",
			Tempting: "Adding unknown replicas is the obvious step, and no command says to remove one.",
			LessonSays: "Partition.updateAssignmentAndIsr removes them from remoteReplicasMap. A removed replica gets " +
				"UNKNOWN_LEADER_EPOCH, does not hold the HW back, and does not count toward the cap on min ISR.",
			Shows: "LEADER 5,6,7 isr 5; +1605 LEADER version+2 epoch+1 5,6 isr 5; +1605 FETCH 7 9: Kafka " +
				"prints FETCH 7 UNKNOWN_LEADER_EPOCH; this program prints FETCH 7 OFFSET_OUT_OF_RANGE.",
			Hint:     "After a reassignment, what is the reply to a fetch from the removed replica?",
			Replaces: "ReplicasAfter",
		},
		Apply: func(r *kafka.Rules) {
			r.ReplicasAfter = func(s *kafka.State, listed kafka.Set) kafka.Set { return s.Replicas | listed }
		},
	}
}

func hwNotAtLeader() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-not-at-leader", Title: "the program does not raise the HW at LEADER",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program leaves the HW alone at LEADER, until the next append, fetch or answer.",
			Tempting: "LEADER is about roles, and the HW about data.",
			LessonSays: "LEADER may shrink the ISR, or make this broker the only member: Partition.makeLeader ends with " +
				"maybeIncrementLeaderHW and answers the waiting appends.",
			Shows: "LOG 6 HW 3; LEADER 5,6,7 isr 5; +600 STATUS: Kafka prints LEO=6 HW=6 ISR=5 PENDING=none " +
				"VERSION=8 WRITES=OK; this program prints LEO=6 HW=3 ISR=5 PENDING=none VERSION=8 " +
				"WRITES=OK.",
			Hint:     "LEADER says that you are alone in the ISR. What is the HW then?",
			Replaces: "Steps",
		},
		Apply: func(r *kafka.Rules) { r.Steps.Lead = steplist.Without(r.Steps.Lead, kafka.RaiseHW) },
	}
}

// answersAfterLeader returns the mistakes in handling a request to the controller that is still
// unanswered when a LEADER command cancels the requested change.
func answersAfterLeader() []Mistake {
	return []Mistake{lateAnswerCounts(), askWhileUnanswered(), retryLateAnswer()}
}

func lateAnswerCounts() Mistake {
	return Mistake{
		Words: metadata{
			ID: "late-answer-counts", Title: "the program applies an answer that LEADER has made void",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program commits the proposed ISR at ANSWER OK, even if a LEADER came in between.",
			Tempting: "The controller agreed, so it must be so.",
			LessonSays: "Partition.submitAlterPartition compares the state with the one that it proposed, and " +
				"ignores the answer if that is gone. LEADER has said what is committed.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; ANSWER OK; STATUS: " +
				"Kafka prints LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=9 WRITES=OK; this program prints " +
				"LEO=0 HW=0 ISR=5 PENDING=none VERSION=10 WRITES=OK.",
			Hint:     "Which proposal does this answer belong to, and is that proposal still pending?",
			Replaces: "Void",
		},
		// Void reports whether an answer is ignored. A request is Current unless LEADER has cancelled its change.
		Apply: func(r *kafka.Rules) { r.Void = func(*kafka.State, kafka.Answer) bool { return false } },
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.Void = func(s *kafka.State, answer kafka.Answer) bool { return !s.Request.Current && answer != kafka.OK }
		}},
	}
}

func askWhileUnanswered() Mistake {
	return Mistake{
		Words: metadata{
			ID: "ask-while-unanswered", Title: "the program sends a new request while one is unanswered",
			Topic: topicEpochs, Stage: "8-epochs",
			Does:     "The program sends another request at the next CHECK or fetch after LEADER has cancelled a change.",
			Tempting: "Nothing is pending, so a new request seems allowed.",
			LessonSays: "DefaultAlterPartitionManager.submit allows one unanswered request per partition, and fails the " +
				"next with OperationNotAttemptedException: the new change is undone at once and nothing is sent.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; CHECK: Kafka prints " +
				"nothing; this program prints ALTER_PARTITION VERSION=9 ISR=5.",
			Hint:     "No change is pending, but has every request been answered?",
			Replaces: "Blocked",
		},
		Apply: func(r *kafka.Rules) { r.Blocked = func(*kafka.State) bool { return false } },
	}
}

func retryLateAnswer() Mistake {
	return Mistake{
		Words: metadata{
			ID: "retry-late-answer", Title: "the program retries a request from before LEADER",
			Topic: topicEpochs, Stage: "8-epochs",
			Does: "The program sends the same request again after UNKNOWN_SERVER_ERROR, even if LEADER has " +
				"cancelled the change.",
			Tempting: "The rule says that it is sent again at once.",
			LessonSays: "Partition.submitAlterPartition first checks whether the change is still pending. Any answer to a " +
				"cancelled change is ignored.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK; LEADER version+1 5,6,7 isr 5,6; ANSWER " +
				"UNKNOWN_SERVER_ERROR: Kafka prints nothing; this program prints ALTER_PARTITION " +
				"VERSION=8 ISR=5.",
			Hint:     "Would you still want what this request asked for?",
			Replaces: "Void",
		},
		Apply: func(r *kafka.Rules) {
			r.Void = func(s *kafka.State, answer kafka.Answer) bool {
				return !s.Request.Current && answer != kafka.UnknownServerError
			}
		},
	}
}
