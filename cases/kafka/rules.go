package kafka

// These texts are the values of [cases.Stage.Rule]. Each tells a student who has no handout what a program must do to pass
// one stage.
const (
	ruleLog = "LEADER sets the leader epoch, the version, the replicas and the ISR; in this stage the leader is the only " +
		"replica. APPEND adds its records to the LEO, and the HW rises to the LEO. With acks 1, answer at once with the " +
		`first and the last offset, for example "t=1000 APPEND 0-3 OK". STATUS prints a line such as "t=1000 LEO=4 HW=4 ` +
		`ISR=5 PENDING=none VERSION=1 WRITES=OK", with the ids in ascending order.`

	ruleFetch = "A follower's LEO is unknown until it fetches, and a FETCH sets it to the offset, even if that is lower than " +
		"before. At APPEND, and at a FETCH that changes the follower's LEO, raise the HW to the smallest LEO in the ISR; " +
		"it never goes back, and does not move while a member's LEO is unknown. Answer a FETCH with the HW from before " +
		`it, for example "t=1000 FETCH 6 OK HW=2". An offset above the leader's LEO changes nothing and gets "t=1000 ` +
		`FETCH 6 OFFSET_OUT_OF_RANGE".`

	ruleAcks = "An APPEND with acks all is written at once, but answered only when the HW is above its last offset. Whenever the " +
		"HW rises, answer the appends that it has passed, with the time of the current command. Within one command, print " +
		"the answers to APPEND by ascending offset, and the answer to the FETCH after them."

	ruleShrink = "A member's lastCaughtUpTime starts at the time of LEADER; a FETCH at the leader's LEO raises it to the current " +
		"time, and a FETCH that reaches only the LEO that the leader had at the follower's previous fetch raises it to " +
		"the time of that previous fetch. " +
		"A follower is caught up if its LEO is known and equals the leader's, or if the current time minus " +
		"lastCaughtUpTime is at most LAG_MAX. If nothing is pending and some members are not caught up, CHECK proposes " +
		`the ISR without them, for example "t=1501 ALTER_PARTITION VERSION=1 ISR=5". Until the answer they stay in the ` +
		"ISR and count for the HW, and STATUS shows them as PENDING=-6,7. ANSWER OK makes the proposal the ISR, adds 1 to " +
		"the version and raises the HW; CHECK never raises it."

	ruleExpand = "If nothing is pending, a FETCH at or above the HW by a follower outside the ISR proposes the ISR with that " +
		"follower, before the HW is raised. Print the ALTER_PARTITION before the command's other lines; STATUS shows the " +
		"follower as PENDING=+7 until ANSWER OK makes it a member. The HW waits for that follower already, and for every " +
		"other follower outside the ISR that has fetched and is caught up. The lastCaughtUpTime of a follower outside the " +
		"ISR starts at 0, and a FETCH that leaves the follower's LEO unchanged does not raise the HW."

	ruleMinISR = "The partition is below min ISR if the ISR, the leader included, has fewer members than the smaller of MIN_ISR " +
		"and the number of replicas; a pending change does not count. Then the HW does not move, and STATUS prints " +
		`WRITES=NOT_ENOUGH_REPLICAS. An APPEND with acks all then writes nothing and gets "t=1000 APPEND ` +
		`NOT_ENOUGH_REPLICAS". One with acks 1 is still written and answered, and appends that already wait keep waiting.`

	ruleRefusals = "The answers INELIGIBLE_REPLICA and OPERATION_NOT_ATTEMPTED undo the pending change, without raising the HW. " +
		"After UNKNOWN_SERVER_ERROR it stays pending and the same request is printed again; after any other error it " +
		"stays pending until a LEADER sets the ISR and the version and raises the HW. BROKER only stores a broker's state " +
		"and broker epoch. A follower outside the ISR may join, and the HW waits for it, only if it is ALIVE and its last " +
		"fetch had exactly the stored broker epoch. A FETCH with a smaller broker epoch than the stored one changes " +
		"nothing and gets NOT_LEADER_OR_FOLLOWER, unless the broker is FENCED or the offset is out of range."

	ruleEpochs = "Ignore a LEADER with a smaller version; any other sets the replicas and the ISR, drops the pending change and " +
		"raises the HW; if a request is still unanswered then, send no new one until its answer comes, and ignore that " +
		"answer. A greater leader epoch begins at the leader's LEO, and a follower must also reach that offset to join; " +
		"the followers keep their LEOs, and their lastCaughtUpTime and last fetch time become the current time for " +
		"members and 0 for the others. Keep a list of (epoch, first offset), which starts with (0, 0) if LOG has " +
		"records, and drop the epochs without records when a new one begins. " +
		"Before its other checks, a FETCH with an older leader epoch gets FENCED_LEADER_EPOCH, and " +
		`one with a newer epoch or from a broker that is not a replica gets UNKNOWN_LEADER_EPOCH. Then, if it has "last", ` +
		`find the greatest listed epoch that is at most "last" (or "last" itself if there is none) and its end, the first ` +
		`offset of the next epoch or else the LEO: if that epoch is below "last" or the end is below the offset, change ` +
		`nothing and answer with both, for example "t=1010 FETCH 6 DIVERGING EPOCH=0 END=6".`
)
