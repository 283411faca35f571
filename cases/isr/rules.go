package isr

// These texts are the values of [cases.Stage.Rule]. Each tells a student who has no handout what a program must do to pass
// one stage.
const (
	ruleLog = "APPEND adds its number of records to the leader's LEO (log end offset), which starts at 0. At the start the HW " +
		"(high watermark) is 0, and every broker of REPLICAS is in the ISR; the first one is the leader. STATUS prints " +
		"one line with its time, the leader's LEO, the HW, the ISR in the order of REPLICAS, and whether writes are " +
		`accepted, for example "t=130 LEO=4 HW=0 ISR=5,6,7 WRITES=OK". In this stage the HW stays 0 and writes are always ` +
		"accepted."

	ruleFetch = "Keep a LEO (log end offset) for each follower, which starts at 0. A FETCH sets that follower's LEO to the offset " +
		"that it asks for, even if that is lower than before. Then raise the HW: take the smallest LEO among the members " +
		"of the ISR, the leader included, and make it the HW if it is larger than the HW."

	ruleShrink = "Keep a lastCaughtUpTime for each follower, which starts at 0. A FETCH whose offset is at or above the leader's " +
		"LEO sets it to the time of that FETCH. At STATUS, before you print, remove from the ISR each follower for which " +
		"the current time minus lastCaughtUpTime is greater than LAG_MAX; at exactly LAG_MAX it stays. The leader never " +
		"leaves, and no other command removes a follower."

	ruleCaughtUp = "Keep two more numbers for each follower, which start at 0: lastFetchTime, the time of its previous fetch, and " +
		"lastFetchLeaderLEO, the leader's LEO at that fetch. If the offset of a FETCH is below the leader's LEO but at or " +
		"above lastFetchLeaderLEO, the follower was caught up at its previous fetch: set lastCaughtUpTime to the larger " +
		"of lastCaughtUpTime and lastFetchTime. After this test, every FETCH stores its time in lastFetchTime and the " +
		"leader's LEO in lastFetchLeaderLEO, whether or not the follower was caught up. If you store them before the test, " +
		"it has no effect."

	ruleRejoin = "A follower outside the ISR rejoins it at its own FETCH, if the offset is at or above the HW. It rejoins even if it " +
		"is late, and rejoining changes none of its times. Its LEO and times are updated by every FETCH, also while it is " +
		"outside. Raise the HW after the follower has rejoined, and count only the members of the ISR for it."

	ruleHighWatermark = "To raise the HW, take the smallest LEO among the members of the ISR, the leader included, and make it the HW if " +
		"it is larger. The HW never goes back, even if a follower fetches from a lower offset than before. Raise it at " +
		"the end of APPEND and FETCH, and at STATUS after the late followers are removed and before you print. So the HW " +
		"can jump when a slow follower leaves, and it equals the leader's LEO when the leader is alone."

	ruleMinISR = "STATUS prints WRITES=OK if the ISR has at least MIN_ISR members, the leader included, and " +
		"WRITES=NOT_ENOUGH_REPLICAS otherwise. Count the members after the late followers are removed. MIN_ISR decides " +
		"nothing else: with too few members APPEND still adds its records, and the HW still rises."
)
