package mistakes

import "isrgrade/reference/failover"

// This file defines the mistakes about a follower whose log diverges from the leader's.
//
// In the rules, followerEnd holds the epoch of the follower's last record and the follower's log end offset. leaderEnd
// holds the greatest epoch of the leader that is not above the follower's, and the offset at which that epoch ends in
// the leader's log.

// divergence returns the mistakes about detecting and handling diverging logs.
func divergence() []Mistake {
	return []Mistake{
		divergenceByOffsetOnly(), divergenceByEpochOnly(), leaderEndOnly(), divergenceCountsAsFetch(),
	}
}

func divergenceByOffsetOnly() Mistake {
	return Mistake{
		ID: "divergence-by-offset-only", Title: "the program keeps records of an epoch that the leader never had",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program finds that the logs diverge only if the epoch ends below the follower's LEO. It does " +
			"not test whether the leader has the follower's last epoch.",
		Tempting: "Usually the old leader just has extra records in an epoch that every broker knows.",
		LessonSays: "The logs diverge in two cases. The epoch that the leader finds is smaller than the follower's " +
			"last epoch, or it ends below the follower's LEO. The first case is enough.",
		Shows: "Broker 6 led alone and wrote m2 at offset 0, where 7 has m1. 7 leads, FETCH 6: a right program " +
			"prints LOG=- for broker 6; this one prints LOG=1:m2 and lets it join.",
		Hint: "The logs also diverge if the leader finds a smaller epoch than the follower's last one. Do you " +
			"compare only the offsets?",
		Replaces: "Diverges",
		Apply: func(r *rules) {
			r.Diverges = func(followerEnd, leaderEnd failover.EpochEnd) bool { return leaderEnd.End < followerEnd.End }
		},
	}
}

func divergenceByEpochOnly() Mistake {
	return Mistake{
		ID: "divergence-by-epoch-only", Title: "the program keeps extra records of an epoch that the leader knows",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program finds that the logs diverge only if the leader does not know the follower's last " +
			"epoch. If the leader knows it, the follower keeps its extra records.",
		Tempting: "Same epoch, same leader, same records: what could differ?",
		LessonSays: "The logs diverge in two cases. The epoch that the leader finds is smaller than the follower's " +
			"last epoch, or it ends below the follower's LEO. The second case is enough.",
		Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: epoch 0 ended at 0 < 1. A right program prints LOG=- " +
			"for broker 5; this one prints LOG=0:m1.",
		Hint: "The logs also diverge if the epoch ends below the follower's LEO in the leader's log. Do you " +
			"compare only the epochs?",
		Replaces: "Diverges",
		Apply: func(r *rules) {
			r.Diverges = func(followerEnd, leaderEnd failover.EpochEnd) bool { return leaderEnd.Epoch < followerEnd.Epoch }
		},
	}
}

func leaderEndOnly() Mistake {
	return Mistake{
		ID: "leader-end-only", Title: "the program ignores where the epoch ends in the follower's own log",
		Topic: Truncation, Stage: "4-truncation", Seen: "KAFKA-6361 and KIP-279",
		Does: "The program cuts the follower's log where the epoch ends in the leader's log. It does so even if " +
			"that epoch ends earlier in the follower's own log, or is not in it.",
		Tempting: "The leader named an offset, and the follower just obeys.",
		LessonSays: "The follower cuts where the epoch ends in the leader's log, or in its own log if that comes " +
			"first. If it does not have that epoch, it keeps only its earlier epochs.",
		Shows: "Broker 6 led alone and wrote m2 in epoch 1; 7 leads with m1 of epoch 0 and names epoch 0, end 1. A " +
			"right program prints LOG=- for broker 6; this one prints LOG=1:m2.",
		Hint: "The follower also drops its records of any epoch after the one that the leader found, even if that " +
			"empties its log. Do you cut only at the offset that the leader names?",
		Replaces: "TruncatesTo",
		Apply:    truncatesTo(func(_ *failover.Broker, leaderEnd failover.EpochEnd) int { return leaderEnd.End }),
	}
}

func divergenceCountsAsFetch() Mistake {
	return Mistake{
		ID: "divergence-counts-as-fetch", Title: "the program counts a fetch although the logs diverge",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program uses the offset of a fetch although the logs diverge: it notes the follower's LEO, " +
			"lets the follower join and raises the HW.",
		Tempting: "Every fetch tells how far the follower is; that is the whole protocol.",
		LessonSays: "If the logs diverge, the leader does not count the fetch. The follower's offset includes records " +
			"that the leader does not have.",
		Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: a right program prints ISR=6, this one ISR=5,6.",
		Hint: "If the logs diverge, the leader does not count the fetch. Do you note the follower's LEO, or let " +
			"it join, before you compare the logs?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Diverge = append(
				[]failover.Action{failover.CountFetch, failover.JoinISR, failover.RaiseHW}, r.Steps.Diverge...,
			)
		},
	}
}

// copiedLogs returns the mistakes that leave a broker in a wrong state after it has copied records or truncated its
// log.
func copiedLogs() []Mistake { return []Mistake{recordsRestamped(), hwAboveLog()} }

func recordsRestamped() Mistake {
	return Mistake{
		ID: "records-restamped", Title: "the program gives copied records the current epoch",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program gives copied records the current leader's epoch, even those that an earlier leader " +
			"wrote.",
		Tempting: "They come from this leader, in this epoch.",
		LessonSays: "A follower appends the records with the epochs that they have. A record has the same epoch in " +
			"every log, so that the logs can be compared.",
		Shows: "Brokers 5, 6, 7: PRODUCE m1, FETCH 6, CRASH 5, FETCH 7: a right program prints LOG=0:m1 for broker " +
			"7; this one prints LOG=1:m1.",
		Hint: "A copied record keeps the epoch in which it was written. Do you give it the current epoch when " +
			"you copy it?",
		Replaces: "CopiedEpoch",
		Apply: func(r *rules) {
			r.CopiedEpoch = func(_ failover.Entry, current int) int32 { return int32(current) }
		},
	}
}

func hwAboveLog() Mistake {
	return Mistake{
		ID: "hw-above-log", Title: "the program leaves the HW above the end of a log it cuts",
		Topic: Truncation, Stage: "4-truncation", Seen: "KAFKA-9491, a similar bug at the start of the log",
		Does: "The program leaves a broker's high watermark where it was when the log gets shorter, above the " +
			"end of the log.",
		Tempting: "What is committed is committed; the HW does not go back.",
		LessonSays: "If a broker's HW is above the new end of its log after a cut, the HW is lowered to that end. No " +
			"broker's HW is above its LEO.",
		Shows: "CRASH 6, PRODUCE m1, CRASH 5 lost 1, STATUS: a right program prints HW=0 LOG=- for broker 5; " +
			"this one prints HW=1.",
		Hint: "After a cut, a HW above the end of the log is lowered to that end. Is that step missing from CRASH, " +
			"RESTART or FETCH?",
		Replaces: "HWAfterCut",
		Apply: func(r *rules) {
			r.HWAfterCut = func(hw, _ int) int { return hw }
		},
	}
}
