package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the mistakes about when and where a follower truncates its log.
//
// Of the lists of actions in r.Steps, Up is for START, Lead is for a broker that becomes leader, and Diverge is for a
// fetch by a follower whose log diverges from the leader's.

// truncationToHW returns the mistakes in which a follower truncates its log to its high watermark, or
// does not truncate at all.
func truncationToHW() []Mistake {
	return []Mistake{truncateToHW(), truncateToHWOnStart(), noTruncation()}
}

func truncateToHW() Mistake {
	return Mistake{
		ID: "truncate-to-hw", Title: "the program cuts a follower's log to its HW",
		Topic: Truncation, Stage: "4-truncation", Seen: "Kafka before 0.11 (KIP-101, both scenarios; KAFKA-1211)",
		Does: "The program cuts a follower's log to the follower's own HW when it starts and when the leader " +
			"changes. It never compares epochs.",
		Tempting: "Everything below the HW is committed and everything above it is doubtful, so it looks like a " +
			"safe place to truncate.",
		LessonSays: "A follower cuts its log in step 1 of FETCH, where the epochs show that the logs diverge. Its own " +
			"HW is one fetch late, so a cut there can remove acknowledged records.",
		Shows: "PRODUCE m1, CRASH 5, START 5, STATUS: broker 5 still has LOG=0:m1, since it has not yet learned " +
			"where epoch 0 ended. This program prints LOG=-.",
		Hint: "A follower cuts its log in step 1 of FETCH, by comparing epochs. Do you cut it to its HW at " +
			"START or at an election instead?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			addTruncationAtStart(r)
			addTruncationAtElection(r)
		},
		Variants: []func(*rules){func(r *rules) {
			r.Steps.Up = steplist.InsertAfter(r.Steps.Up, failover.ElectIfVacant, failover.TruncateToHW)
			r.Steps.Restart = steplist.InsertAfter(r.Steps.Restart, failover.LoseTail, failover.TruncateToHW)
			addTruncationAtElection(r)
		}},
	}
}

func addTruncationAtStart(r *rules) {
	r.Steps.Up = steplist.InsertAfter(r.Steps.Up, failover.ReadHW, failover.TruncateToHW)
	r.Steps.Restart = steplist.InsertAfter(r.Steps.Restart, failover.LoseTail, failover.TruncateToHW)
}

func addTruncationAtElection(r *rules) {
	r.Steps.Fetch = steplist.Without(r.Steps.Fetch, failover.CompareLogs)
	r.Steps.Lead = steplist.InsertAfter(r.Steps.Lead, failover.BeginEpoch, failover.TruncateFollowers)
}

func truncateToHWOnStart() Mistake {
	return Mistake{
		ID: "truncate-to-hw-on-start", Title: "the program cuts a broker's log to its HW when it starts",
		Topic: Truncation, Stage: "4-truncation", Seen: "KIP-101, its first scenario",
		Does: "The program cuts a broker's log to the broker's own HW at START and RESTART. At a fetch it " +
			"compares epochs as it should.",
		Tempting: "After a crash the end of the log is suspect, so removing it seems safe.",
		LessonSays: "START cuts nothing, and RESTART cuts only the number of records after \"lost\". Records above a " +
			"broker's HW may already be acknowledged.",
		Shows: "PRODUCE m1, CRASH 5, START 5, STATUS: broker 5 still has LOG=0:m1. This program prints LOG=-.",
		Hint: "START cuts nothing, and RESTART cuts only the lost records. Do you also cut the log to the " +
			"broker's HW there?",
		Replaces: "Steps",
		Apply:    addTruncationAtStart,
	}
}

func noTruncation() Mistake {
	return Mistake{
		ID: "no-truncation", Title: "the program never cuts a follower's log at a fetch",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program never cuts a follower's log at a fetch. The follower keeps records that the leader " +
			"does not have.",
		Tempting: "Logs are append-only; deleting records feels wrong.",
		LessonSays: "If the logs diverge, the follower cuts its log in step 1 of FETCH. Otherwise two brokers would " +
			"have different records at the same offset.",
		Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: a right program prints LOG=- for broker 5; " +
			"this one prints LOG=0:m1.",
		Hint: "If the logs diverge, the follower cuts its log in step 1 of FETCH. Is that step missing, or does " +
			"it leave the log unchanged?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, failover.CompareLogs)
		},
		Variants: []func(*rules){func(r *rules) {
			r.Steps.Diverge = steplist.Without(r.Steps.Diverge, failover.Truncate)
		}},
	}
}

// truncationOffsets returns the mistakes about truncation that truncationToHW does not cover. In most of them, a
// follower whose log diverges from the leader's log truncates to the wrong offset.
func truncationOffsets() []Mistake {
	return []Mistake{
		truncateToLeaderLEO(), truncateToHWOnDivergence(), truncateEverything(),
		truncateWholeEpoch(), truncateOneRecord(), truncateAndFetch(),
	}
}

func truncateToLeaderLEO() Mistake {
	return Mistake{
		ID: "truncate-to-leader-leo", Title: "the program cuts a follower's log to the leader's LEO",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program cuts a follower's log only if it is longer than the leader's, and then to the " +
			"leader's LEO. It does not compare epochs.",
		Tempting: "The follower must not be ahead of the leader, and afterwards it is not.",
		LessonSays: "An epoch ends at the first record of a later epoch. It ends at the leader's LEO only if there is " +
			"no such record. Two logs of the same length can still diverge.",
		Shows: "PRODUCE m1, CRASH 5, PRODUCE m2, START 5, FETCH 5: both logs have one record, m1 and m2. A right " +
			"program prints LOG=- for broker 5; this one prints LOG=0:m1.",
		Hint: "An epoch ends at the first record of a later epoch, if there is one. Do you always use the " +
			"leader's LEO as its end?",
		Replaces: "EndOf",
		Apply: func(r *rules) {
			// The rule EndOf returns the offset at which the follower's last epoch ends in the leader's log.
			r.EndOf = func(_ *failover.State, leader *failover.Broker, epoch int32) failover.EpochEnd {
				return failover.EpochEnd{Epoch: epoch, End: leader.LEO()}
			}
		},
	}
}

// truncatesTo returns a mutation in which a diverging log is truncated to the offset that the given
// function returns.
func truncatesTo(offset func(b *failover.Broker, leaderEnd failover.EpochEnd) int) func(*rules) {
	return func(r *rules) { r.TruncatesTo = offset }
}

func truncateToHWOnDivergence() Mistake {
	return Mistake{
		ID: "truncate-to-hw-on-divergence", Title: "the program cuts a diverging log to the follower's HW",
		Topic: Truncation, Stage: "4-truncation", Seen: "the fallback of getOffsetTruncationState where no epoch is known",
		Does: "The program cuts a diverging log to the follower's own HW, not to the end of the epoch that the " +
			"leader found.",
		Tempting: "What lies below the HW is agreed upon, so it is a safe place to start again.",
		LessonSays: "The follower cuts its log where the epoch that the leader found ends: in the leader's log or in " +
			"its own, whichever comes first. Its HW does not decide this.",
		Shows: "PRODUCE m1, FETCH 6, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=0:m1 for " +
			"broker 5; this one prints LOG=-.",
		Hint: "A diverging log is cut at the end of the epoch that the leader found. Do you cut it at the " +
			"follower's HW instead?",
		Replaces: "TruncatesTo",
		Apply:    truncatesTo(func(b *failover.Broker, _ failover.EpochEnd) int { return b.HW }),
	}
}

func truncateEverything() Mistake {
	return Mistake{
		ID: "truncate-everything", Title: "the program empties a diverging log",
		Topic: Truncation, Stage: "4-truncation",
		Does:     "The program removes the follower's whole log when the logs diverge, and later copies from offset 0.",
		Tempting: "A fresh copy is always right in the end.",
		LessonSays: "The follower cuts its log at the end of the epoch that the leader found. It keeps the records " +
			"before that end.",
		Shows: "PRODUCE m1, FETCH 6, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=0:m1 and " +
			"HW=0 for broker 5; this one prints LOG=-.",
		Hint: "A diverging log is cut at the end of the epoch that the leader found. Do you always cut it to " +
			"offset 0?",
		Replaces: "TruncatesTo",
		Apply:    truncatesTo(func(*failover.Broker, failover.EpochEnd) int { return 0 }),
	}
}

func truncateWholeEpoch() Mistake {
	return Mistake{
		ID: "truncate-whole-epoch", Title: "the program removes the whole last epoch of a diverging log",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program removes all records of the follower's last epoch when the logs diverge, even those " +
			"that the leader has.",
		Tempting: "The last epoch is the one in doubt, so removing it seems safe.",
		LessonSays: "The follower cuts its log where the epoch that the leader found ends, not where it begins. The " +
			"leader also has the records before that end.",
		Shows: "PRODUCE m1, FETCH 6, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=0:m1 for " +
			"broker 5; this one cuts m1 too and prints LOG=-.",
		Hint: "A diverging log is cut at the end of the epoch that the leader found. Do you cut where the " +
			"follower's last epoch begins?",
		Replaces: "TruncatesTo",
		Apply: truncatesTo(func(b *failover.Broker, _ failover.EpochEnd) int {
			// The follower's last epoch begins where all earlier epochs end.
			return b.EndOf(b.Log[b.LEO()-1].Epoch - 1).End
		}),
	}
}

func truncateOneRecord() Mistake {
	return Mistake{
		ID: "truncate-one-record", Title: "the program removes only one record of a diverging log",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program removes only the follower's last record when the logs diverge, and lets the follower " +
			"ask again.",
		Tempting: "Going back one record at a time always finds the point where the logs agree.",
		LessonSays: "One fetch cuts the log to the end of the epoch that the leader found. That may remove many " +
			"records at once.",
		Shows: "PRODUCE m1, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=- for broker 5 after " +
			"one fetch; this one prints LOG=0:m1.",
		Hint: "One fetch cuts a diverging log to the end of the epoch that the leader found. Do you remove only " +
			"the last record?",
		Replaces: "TruncatesTo",
		Apply:    truncatesTo(func(b *failover.Broker, _ failover.EpochEnd) int { return b.LEO() - 1 }),
	}
}

func truncateAndFetch() Mistake {
	return Mistake{
		ID: "truncate-and-fetch", Title: "the program still copies records in a fetch whose logs diverge",
		Topic: Truncation, Stage: "4-truncation",
		Does: "The program cuts the log when the logs diverge, and then copies records and counts the fetch in " +
			"the same command.",
		Tempting: "The offset is right now, so why waste the fetch?",
		LessonSays: "If the logs diverge, the follower only cuts its log. Nothing is copied, and the leader does not " +
			"count this fetch. The next fetch continues from there.",
		Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: a right program prints ISR=6, since broker 5 has " +
			"only truncated. This one prints ISR=5,6.",
		Hint:     "If the logs diverge, nothing is copied and the fetch does not count. Does your FETCH continue after the cut?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			restOfFetch := steplist.Without(r.Steps.Fetch, failover.CompareLogs)
			r.Steps.Diverge = steplist.InsertAfter(r.Steps.Diverge, failover.Truncate, append([]failover.Action{failover.AskAgain}, restOfFetch...)...)
		},
	}
}
