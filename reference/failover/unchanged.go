package failover

import "isrgrade/reference"

// unchanged returns the value of [reference.Model.Unchanged]. The rows for STATUS apply before any other command.
func unchanged() []reference.Unchanged {
	return []reference.Unchanged{
		{Field: "LOG", Verbs: "CRASH RESTART", IsOwn: true,
			Why: "with lost 0, a broker keeps its whole log, also the records above its HW"},
		{Field: "LOG", Verbs: "STOP", IsOwn: true, Why: "a clean shutdown loses no record, not even above the HW"},
		{Field: "LOG", Verbs: "START", IsOwn: true, Why: "a broker that starts cuts nothing; only its next fetch can"},
		{Field: "LOG", Verbs: "FETCH", IsOwn: true, Why: "this fetch copies no record, and cuts none"},
		{Field: "LOG", Verbs: "PRODUCE", Leads: true, Why: "a refused record is not appended"},
		{Field: "LOG", Leads: true, Why: "a leader keeps its whole log, also when it takes office"},
		{Field: "LOG", Why: "the log of a follower changes only by its own FETCH, CRASH or RESTART"},

		{Field: "HW", Leads: true, Why: "a leader keeps its own HW, and raises it only to the smallest LEO " +
			"in the ISR, if all are known and the ISR has MIN_ISR members"},
		{Field: "HW", Verbs: "CRASH RESTART STOP START", IsOwn: true,
			Why: "a broker keeps its HW, and lowers it only to the end of a shorter log"},
		{Field: "HW", Verbs: "FETCH", IsOwn: true,
			Why: "a follower takes the leader's HW from before the fetch, at most its LEO, unless the logs diverge"},
		{Field: "HW", Why: "a follower learns the HW only from the reply to its own FETCH"},

		{Field: "ISR", Verbs: "START", Why: "a broker rejoins by a FETCH, and not by starting"},
		{Field: "ISR", Verbs: "RESTART", Why: "a RESTART removes a member only with ELR on, and adds none"},
		{Field: "ISR", Verbs: "CRASH STOP", Why: "only a broker that goes down leaves; with ELR off, not the last"},
		{Field: "ISR", Verbs: "FETCH", Why: "a fetch removes nobody, and adds its follower only if the logs do not " +
			"diverge and the offset has reached both the HW and the epoch's start"},
		{Field: "ISR", Verbs: "ELECT", Why: "only an unclean election that chooses a leader changes it"},
		{Field: "ISR", Verbs: "STATUS", Why: "every broker begins as a member"},
		{Field: "ISR", Why: "a member does not leave for being behind"},

		{Field: "ELR", Why: "with ELR on, a member enters it only by going down below MIN_ISR; a broker leaves it by " +
			"joining the ISR, by a START after a CRASH or by a RESTART, or when the ISR has MIN_ISR members"},
		{Field: "LAST", Why: "with ELR on, it is set when the last member goes down, and cleared by the next leader"},
		{Field: "LEADER", Why: "a leader that is up is replaced only by ELECT preferred; without one, a broker leads " +
			"only if an election may choose it"},
		{Field: "EPOCH", Why: "it goes up only when the leader changes"},
		{Field: "LOST", Why: "an acknowledged record is lost, for good, when a broker without it takes office"},
		{Field: "STATE", Why: "a broker is down only from its own CRASH or STOP until its START"},
	}
}
