package mistakes

import (
	"slices"

	"isrgrade/reference/kafka"
)

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. A change of the ISR is pending from
// the leader's request (ALTER_PARTITION) until the controller's ANSWER. The answer's outcome is to Commit or
// Undo the change, to Retry the request, or to let the change Stay pending.

// refusals returns the mistakes in handling the controller's errors.
func refusals() []Mistake {
	return []Mistake{
		refusalKeepsPending(), badVersionReverts(), unknownErrorReverts(), unknownErrorWaits(), hwAtRefusal(),
	}
}

func refusalKeepsPending() Mistake {
	return Mistake{
		Words: metadata{
			ID: "refusal-keeps-pending", Title: "the program keeps a change pending after INELIGIBLE_REPLICA",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program goes on after INELIGIBLE_REPLICA as if the controller had not decided.",
			Tempting: "Errors look alike, and most of them do leave the change pending.",
			LessonSays: "With INELIGIBLE_REPLICA the controller has decided, and nothing else will come: " +
				"Partition.handleAlterPartitionError goes back to lastCommittedState, so that a later fetch can " +
				"propose again.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER INELIGIBLE_REPLICA; STATUS: Kafka prints LEO=0 " +
				"HW=0 ISR=5,6 PENDING=none VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 " +
				"PENDING=-6 VERSION=1 WRITES=OK.",
			Hint:     "After this answer, will the controller send anything more about the request?",
			Replaces: "OutcomeOf",
		},
		Apply: func(r *kafka.Rules) { r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Stay, kafka.IneligibleReplica) },
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Stay, kafka.IneligibleReplica, kafka.OperationNotAttempted)
		}},
	}
}

func badVersionReverts() Mistake {
	return Mistake{
		Words: metadata{
			ID: "bad-version-reverts", Title: "the program undoes a change when told that it is behind",
			Topic: topicRefusals, Stage: "7-refusals",
			Does: "The program takes its change back after INVALID_UPDATE_VERSION or FENCED_LEADER_EPOCH, the " +
				"errors that say that the leader is behind.",
			Tempting: "The controller refused, so nothing seems to be pending any more.",
			LessonSays: "The leader's view is out of date, and the change may even have been made. " +
				"Partition.handleAlterPartitionError leaves it pending until the next LEADER settles it.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER INVALID_UPDATE_VERSION; STATUS: Kafka prints " +
				"LEO=0 HW=0 ISR=5,6 PENDING=-6 VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 " +
				"ISR=5,6 PENDING=none VERSION=1 WRITES=OK.",
			Hint:     "The controller says that you are not up to date. Do you know what the ISR is?",
			Replaces: "OutcomeOf",
		},
		Apply: func(r *kafka.Rules) {
			r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Undo, kafka.InvalidUpdateVersion, kafka.FencedLeaderEpoch)
		},
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Undo, kafka.InvalidUpdateVersion, kafka.FencedLeaderEpoch,
				kafka.UnknownTopicOrPartition, kafka.UnknownTopicID, kafka.InvalidRequest, kafka.NewLeaderElected)
		}},
	}
}

func unknownErrorReverts() Mistake {
	return Mistake{
		Words: metadata{
			ID: "unknown-error-reverts", Title: "the program undoes a change after UNKNOWN_SERVER_ERROR",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program leaves nothing pending after UNKNOWN_SERVER_ERROR, and does not send the request again.",
			Tempting: "Rolling back seems the natural response to any error.",
			LessonSays: "Such an error says nothing about the change, which may have been made. " +
				"Partition.handleAlterPartitionError keeps it pending and sends the same request again.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER UNKNOWN_SERVER_ERROR: Kafka prints " +
				"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
			Hint:     "Did the controller decide anything when it failed?",
			Replaces: "OutcomeOf",
		},
		Apply: func(r *kafka.Rules) { r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Undo, kafka.UnknownServerError) },
	}
}

func unknownErrorWaits() Mistake {
	return Mistake{
		Words: metadata{
			ID: "unknown-error-waits", Title: "the program does not ask again after UNKNOWN_SERVER_ERROR",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program keeps the change pending after UNKNOWN_SERVER_ERROR, but sends nothing.",
			Tempting: "The other errors that leave a change pending do not retry.",
			LessonSays: "After those errors a LEADER is on its way. After an unknown error none is, so " +
				"Partition.handleAlterPartitionError sends the same request again at once.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER UNKNOWN_SERVER_ERROR: Kafka prints " +
				"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
			Hint:     "If the leader does not retry, what will ever settle this change?",
			Replaces: "OutcomeOf",
		},
		Apply: func(r *kafka.Rules) { r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Stay, kafka.UnknownServerError) },
	}
}

func hwAtRefusal() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-at-refusal", Title: "the program raises the HW when the controller refuses",
			Topic: topicRefusals, Stage: "7-refusals",
			Does:     "The program undoes the change after a refusal and then raises the HW, as it does after an OK.",
			Tempting: "The refused follower no longer counts, so the HW can move.",
			LessonSays: "It could, but Partition.handleAlterPartitionError does not recompute it: only " +
				"handleAlterPartitionUpdate calls maybeIncrementLeaderHW. The next append, fetch or LEADER will.",
			Shows: "LEADER 5,6 isr 5; FETCH 6 0; +501 APPEND 1 acks all; ANSWER INELIGIBLE_REPLICA: Kafka " +
				"prints nothing; this program prints APPEND 0-0 OK.",
			Hint:     "Does Kafka recompute the HW when the controller accepts, when it refuses, or both?",
			Replaces: "RaisesAfter",
		},
		Apply: func(r *kafka.Rules) {
			r.RaisesAfter = func(outcome kafka.Outcome) bool { return outcome == kafka.Commit || outcome == kafka.Undo }
		},
	}
}

// withOutcome returns a rule that maps each of the given answers to outcome, and leaves the others to correct.
func withOutcome(correct func(kafka.Answer) kafka.Outcome, outcome kafka.Outcome, answers ...kafka.Answer) func(kafka.Answer) kafka.Outcome {
	return func(answer kafka.Answer) kafka.Outcome {
		if slices.Contains(answers, answer) {
			return outcome
		}
		return correct(answer)
	}
}
