package kafka

import "isrgrade/reference"

// unchanged returns the value of [reference.Model.Unchanged]. The notes on STATUS always explain WRITES.
func unchanged() []reference.Unchanged {
	return []reference.Unchanged{
		{Field: "ISR", Verbs: "CHECK FETCH",
			Why: "the leader only proposes a change, and the ISR changes when the controller's ANSWER is OK"},
		{Field: "ISR", Verbs: "ANSWER", Why: "only the ANSWER OK to a change that is still pending commits it"},
		{Field: "ISR", Verbs: "LEADER", Why: "LEADER sets exactly the ISR that it lists, unless its version is older"},
		{Field: "ISR", Why: "only LEADER and the controller's ANSWER OK change it"},

		{Field: "PENDING", Verbs: "FETCH",
			Why: "a fetch proposes only to add an outsider that may join, " +
				"and only if nothing is pending or unanswered"},
		{Field: "PENDING", Verbs: "CHECK",
			Why: "CHECK proposes only to remove members that are not caught up, if nothing is pending or unanswered"},
		{Field: "PENDING", Verbs: "ANSWER",
			Why: "only OK, INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED end a pending change"},
		{Field: "PENDING", Verbs: "LEADER", Why: "LEADER proposes nothing, and ends a change unless it is ignored"},
		{Field: "PENDING", Why: "only FETCH and CHECK propose a change, and only ANSWER and LEADER end it"},

		{Field: "VERSION", Verbs: "LEADER", Why: "LEADER sets exactly its own version, unless that is older"},
		{Field: "VERSION", Why: "only LEADER and the ANSWER OK to a change that is still pending set it"},

		{Field: "HW", Verbs: "CHECK BROKER", Why: "neither CHECK nor BROKER raises it"},
		{Field: "HW", Verbs: "FETCH", Why: "a fetch raises it only if it is served and changes the follower's LEO, " +
			"and then to the smallest LEO that counts"},
		{Field: "HW", Verbs: "ANSWER",
			Why: "only the ANSWER OK to a pending change raises it, to the smallest LEO that counts"},
		{Field: "HW", Why: "it never falls, and rises only to the smallest LEO that counts, if all are known"},

		{Field: "LEO", Why: "only an APPEND that is not refused changes it"},
	}
}
