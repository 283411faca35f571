package mistakes

import (
	"slices"

	"isrgrade/reference/kafka"
)

// This file defines the mistakes about the errors with which the controller can answer a request to change the ISR.
// Most of them change the rule OutcomeOf, which maps an answer to its effect on the requested change: the leader
// commits the change (kafka.Commit), drops it (Undo), requests it again (Retry), or leaves it pending (Stay).

// refusals returns the mistakes in handling the controller's errors.
func refusals() []Mistake {
	return []Mistake{
		refusalKeepsPending(), badVersionReverts(), unknownErrorReverts(), unknownErrorWaits(), hwAtRefusal(),
	}
}

func refusalKeepsPending() Mistake {
	return Mistake{
		ID: "refusal-keeps-pending", Title: "the program keeps a change pending after INELIGIBLE_REPLICA",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program leaves the change pending after the answer INELIGIBLE_REPLICA, instead of undoing it.",
		Tempting: "Errors look alike, and most of them do leave the change pending.",
		LessonSays: "INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED undo the change " +
			"(Partition.handleAlterPartitionError). Nothing is pending then, so a later command can propose " +
			"again.",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER INELIGIBLE_REPLICA; STATUS: Kafka prints LEO=0 " +
			"HW=0 ISR=5,6 PENDING=none VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 ISR=5,6 " +
			"PENDING=-6 VERSION=1 WRITES=OK.",
		Hint:     "INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED undo the change. Do you leave it pending after one of them?",
		Replaces: "OutcomeOf",
		Apply:    func(r *kafka.Rules) { r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Stay, kafka.IneligibleReplica) },
		Variants: []func(*kafka.Rules){func(r *kafka.Rules) {
			r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Stay, kafka.IneligibleReplica, kafka.OperationNotAttempted)
		}},
	}
}

func badVersionReverts() Mistake {
	return Mistake{
		ID: "bad-version-reverts", Title: "the program undoes a change that should stay pending after an error",
		Topic: topicRefusals, Stage: "7-refusals",
		Does: "The program undoes the pending change after errors such as INVALID_UPDATE_VERSION and " +
			"FENCED_LEADER_EPOCH.",
		Tempting: "The controller refused, so nothing seems to be pending any more.",
		LessonSays: "Only INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED undo a change. After INVALID_UPDATE_VERSION " +
			"or FENCED_LEADER_EPOCH it stays pending until the next LEADER " +
			"(Partition.handleAlterPartitionError).",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER INVALID_UPDATE_VERSION; STATUS: Kafka prints " +
			"LEO=0 HW=0 ISR=5,6 PENDING=-6 VERSION=1 WRITES=OK; this program prints LEO=0 HW=0 " +
			"ISR=5,6 PENDING=none VERSION=1 WRITES=OK.",
		Hint: "Only INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED undo a change. Do you also clear the pending " +
			"change after other errors?",
		Replaces: "OutcomeOf",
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
		ID: "unknown-error-reverts", Title: "the program undoes a change after UNKNOWN_SERVER_ERROR",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program leaves nothing pending after UNKNOWN_SERVER_ERROR, and does not send the request again.",
		Tempting: "Rolling back seems the natural response to any error.",
		LessonSays: "After UNKNOWN_SERVER_ERROR the change stays pending, and the same request is sent again " +
			"(Partition.handleAlterPartitionError). The controller may have made the change.",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER UNKNOWN_SERVER_ERROR: Kafka prints " +
			"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
		Hint: "After UNKNOWN_SERVER_ERROR the change stays pending, and the request is sent again. Do you clear " +
			"the pending change instead?",
		Replaces: "OutcomeOf",
		Apply:    func(r *kafka.Rules) { r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Undo, kafka.UnknownServerError) },
	}
}

func unknownErrorWaits() Mistake {
	return Mistake{
		ID: "unknown-error-waits", Title: "the program does not ask again after UNKNOWN_SERVER_ERROR",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program keeps the change pending after UNKNOWN_SERVER_ERROR, but sends nothing.",
		Tempting: "The other errors that leave a change pending do not retry.",
		LessonSays: "After UNKNOWN_SERVER_ERROR the leader sends the same request again at once " +
			"(Partition.handleAlterPartitionError). No other error does that.",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; ANSWER UNKNOWN_SERVER_ERROR: Kafka prints " +
			"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
		Hint: "After UNKNOWN_SERVER_ERROR the same request is sent again at once. Do you wait instead of printing " +
			"ALTER_PARTITION again?",
		Replaces: "OutcomeOf",
		Apply:    func(r *kafka.Rules) { r.OutcomeOf = withOutcome(r.OutcomeOf, kafka.Stay, kafka.UnknownServerError) },
	}
}

func hwAtRefusal() Mistake {
	return Mistake{
		ID: "hw-at-refusal", Title: "the program raises the HW when the controller refuses",
		Topic: topicRefusals, Stage: "7-refusals",
		Does:     "The program undoes the change after a refusal and then raises the HW, as it does after an OK.",
		Tempting: "The refused follower no longer counts, so the HW can move.",
		LessonSays: "Of all answers, only OK raises the HW. After an error the HW stays, even if it could rise " +
			"(Partition.handleAlterPartitionError).",
		Shows: "LEADER 5,6 isr 5; FETCH 6 0; +501 APPEND 1 acks all; ANSWER INELIGIBLE_REPLICA: Kafka " +
			"prints nothing; this program prints APPEND 0-0 OK.",
		Hint:     "Of all answers, only OK raises the HW. Do you also raise it after you undo a change?",
		Replaces: "RaisesAfter",
		Apply: func(r *kafka.Rules) {
			r.RaisesAfter = func(outcome kafka.Outcome) bool { return outcome == kafka.Commit || outcome == kafka.Undo }
		},
	}
}

// withOutcome returns a wrong version of the rule OutcomeOf. It maps each of the given answers of the controller to
// outcome, and passes every other answer to the function correct.
func withOutcome(correct func(kafka.Answer) kafka.Outcome, outcome kafka.Outcome, answers ...kafka.Answer) func(kafka.Answer) kafka.Outcome {
	return func(answer kafka.Answer) kafka.Outcome {
		if slices.Contains(answers, answer) {
			return outcome
		}
		return correct(answer)
	}
}
