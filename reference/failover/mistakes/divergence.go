package mistakes

import "isrgrade/reference/failover"

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records. LOG=0:m1 is a log with m1 in
// epoch 0, and LOG=- an empty one. In the rules, followerEnd is the epoch of the follower's last record with
// its LEO, and leaderEnd is where that epoch, or the latest one before it, ends in the leader's log.

// divergence returns the mistakes about detecting and handling diverging logs.
func divergence() []Mistake {
	return []Mistake{
		divergenceByOffsetOnly(), divergenceByEpochOnly(), leaderEndOnly(), divergenceCountsAsFetch(),
	}
}

func divergenceByOffsetOnly() Mistake {
	return Mistake{
		Words: metadata{
			ID: "divergence-by-offset-only", Title: "the program overlooks an epoch that the leader never had",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program detects a divergence only if the follower's epoch ended earlier in the leader's log. " +
				"It overlooks an epoch that the leader never had.",
			Tempting: "Usually the old leader just has extra records in an epoch that every broker knows.",
			LessonSays: "The condition has two halves: the leader names an earlier epoch, or an earlier end. The first " +
				"catches a former leader whose epoch never reached the current one.",
			Shows: "Broker 6 led alone and wrote m2 at offset 0, where 7 has m1. 7 leads, FETCH 6: a right program " +
				"prints LOG=- for broker 6; this one prints LOG=1:m2 and lets it join.",
			Hint:     "Both logs are one record long. Which number in the answer differs from the one in the question?",
			Replaces: "Diverges",
		},
		Apply: func(r *rules) {
			r.Diverges = func(followerEnd, leaderEnd failover.EpochEnd) bool { return leaderEnd.End < followerEnd.End }
		},
	}
}

func divergenceByEpochOnly() Mistake {
	return Mistake{
		Words: metadata{
			ID: "divergence-by-epoch-only", Title: "the program overlooks extra records in a known epoch",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program detects a divergence only if the leader does not know the follower's epoch. It keeps " +
				"extra records in a known epoch.",
			Tempting: "Same epoch, same leader, same records: what could differ?",
			LessonSays: "The condition has two halves: the leader names an earlier epoch, or an earlier end. The second " +
				"catches an old leader whose last records were never fetched.",
			Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: epoch 0 ended at 0 < 1. A right program prints LOG=- " +
				"for broker 5; this one prints LOG=0:m1.",
			Hint:     "Did the new leader see all that was written in the old epoch?",
			Replaces: "Diverges",
		},
		Apply: func(r *rules) {
			r.Diverges = func(followerEnd, leaderEnd failover.EpochEnd) bool { return leaderEnd.Epoch < followerEnd.Epoch }
		},
	}
}

func leaderEndOnly() Mistake {
	return Mistake{
		Words: metadata{
			ID: "leader-end-only", Title: "the program cuts a log by the leader's epochs alone",
			Topic: Truncation, Stage: "4-truncation", Seen: "KAFKA-6361 and KIP-279",
			Does: "The program truncates the follower's log to the end that the leader named, even if the " +
				"follower's own records of that epoch end earlier or it has none.",
			Tempting: "The leader named an offset, and the follower just obeys.",
			LessonSays: `It truncates to the smaller of the leader's end and "the end of that epoch as the follower ` +
				`itself knows it". Beyond it lie records of another epoch.`,
			Shows: "Broker 6 led alone and wrote m2 in epoch 1; 7 leads with m1 of epoch 0 and names epoch 0, end 1. A " +
				"right program prints LOG=- for broker 6; this one prints LOG=1:m2.",
			Hint:     "Does the follower have the epoch that the leader named, and up to where?",
			Replaces: "TruncatesTo",
		},
		Apply: truncatesTo(func(_ *failover.Broker, leaderEnd failover.EpochEnd) int { return leaderEnd.End }),
	}
}

func divergenceCountsAsFetch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "divergence-counts-as-fetch", Title: "the program counts a fetch that diverges",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program trusts the offset of a diverging fetch: it records the offset, raises the high " +
				"watermark and lets the broker join.",
			Tempting: "Every fetch tells how far the follower is; that is the whole protocol.",
			LessonSays: `With a divergence "the follower's state isn't updated either": its offset counts records that ` +
				`the leader does not have.`,
			Shows:    "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: a right program prints ISR=6, this one ISR=5,6.",
			Hint:     "The follower asks for offset 1. Is its record at offset 0 the same as the leader's?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Diverge = append(
				[]failover.Action{failover.CountFetch, failover.JoinISR, failover.RaiseHW}, r.Steps.Diverge...,
			)
		},
	}
}

// copiedLogs returns the mistakes about a log's state after a copy or a truncation.
func copiedLogs() []Mistake { return []Mistake{recordsRestamped(), hwAboveLog()} }

func recordsRestamped() Mistake {
	return Mistake{
		Words: metadata{
			ID: "records-restamped", Title: "the program stamps copied records with the current epoch",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program gives copied records the current leader's epoch, even those that an earlier leader " +
				"wrote.",
			Tempting: "They come from this leader, in this epoch.",
			LessonSays: `Batches are copied "byte for byte", epoch included. Two brokers with the same record must have ` +
				`it under the same epoch, or they cannot compare.`,
			Shows: "Brokers 5, 6, 7: PRODUCE m1, FETCH 6, CRASH 5, FETCH 7: a right program prints LOG=0:m1 for broker " +
				"7; this one prints LOG=1:m1.",
			Hint:     "Which leader first wrote the record, and in which epoch?",
			Replaces: "CopiedEpoch",
		},
		Apply: func(r *rules) {
			r.CopiedEpoch = func(_ failover.Entry, current int) int32 { return int32(current) }
		},
	}
}

func hwAboveLog() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-above-log", Title: "the program leaves the HW above the end of a log it cuts",
			Topic: Truncation, Stage: "4-truncation", Seen: "KAFKA-9491, a similar bug at the start of the log",
			Does: "The program leaves a broker's high watermark where it was when the log gets shorter, above the " +
				"end of the log.",
			Tempting: "What is committed is committed; the HW does not go back.",
			LessonSays: `When truncation drops the LEO below the HW, "the HW is lowered to the LEO". The HW must not ` +
				`cover records that the broker does not have.`,
			Shows: "CRASH 6, PRODUCE m1, CRASH 5 lost 1, STATUS: a right program prints HW=0 LOG=- for broker 5; " +
				"this one prints HW=1.",
			Hint:     "Which record would a reader get just below that HW?",
			Replaces: "HWAfterCut",
		},
		Apply: func(r *rules) {
			r.HWAfterCut = func(hw, _ int) int { return hw }
		},
	}
}
