package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records. LOG=0:m1 is a log with m1 in
// epoch 0, and LOG=- an empty one. r.Steps lists the actions of each command or event: Up for START, Lead for
// a new leader, and Diverge for a fetch whose log differs from the leader's.

// truncationToHW returns the mistakes in which a follower truncates its log to its high watermark, or
// does not truncate at all.
func truncationToHW() []Mistake {
	return []Mistake{truncateToHW(), truncateToHWOnStart(), noTruncation()}
}

func truncateToHW() Mistake {
	return Mistake{
		Words: metadata{
			ID: "truncate-to-hw", Title: "the program cuts a follower's log to its HW",
			Topic: Truncation, Stage: "4-truncation", Seen: "Kafka before 0.11 (KIP-101, both scenarios; KAFKA-1211)",
			Does: "The program truncates a follower's log to the follower's own high watermark when it starts and " +
				"when the leader changes, and never compares epochs.",
			Tempting: "Everything below the HW is committed and everything above it is doubtful, so it looks like a " +
				"safe place to truncate.",
			LessonSays: `Before 0.11 a follower "cut its log back to its own (stale) HW", and KIP-101 showed "two ways ` +
				`that loses data". It hears of the HW too late.`,
			Shows: "PRODUCE m1, CRASH 5, START 5, STATUS: broker 5 still has LOG=0:m1, since it has not yet learned " +
				"where epoch 0 ended. This program prints LOG=-.",
			Hint:     "How old is the HW that a follower knows? What may have been acknowledged since?",
			Replaces: "Steps",
		},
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
		Words: metadata{
			ID: "truncate-to-hw-on-start", Title: "the program cuts a broker's log to its HW when it starts",
			Topic: Truncation, Stage: "4-truncation", Seen: "KIP-101, its first scenario",
			Does: "The program truncates a broker's log to the broker's own high watermark at START and RESTART. At " +
				"a fetch it compares epochs as it should.",
			Tempting: "After a crash the end of the log is suspect, so removing it seems safe.",
			LessonSays: `A returning follower asks where its last epoch ended and "truncates only past that point". ` +
				`Above its HW may lie records that were acknowledged.`,
			Shows:    "PRODUCE m1, CRASH 5, START 5, STATUS: broker 5 still has LOG=0:m1. This program prints LOG=-.",
			Hint:     "Which of your records may have been acknowledged without your hearing of it?",
			Replaces: "Steps",
		},
		Apply: addTruncationAtStart,
	}
}

func noTruncation() Mistake {
	return Mistake{
		Words: metadata{
			ID: "no-truncation", Title: "the program never cuts a follower's log",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program never truncates a follower's log: it copies what comes next and keeps what the " +
				"leader does not have.",
			Tempting: "Logs are append-only; deleting records feels wrong.",
			LessonSays: `It "truncates everything after that point. Those writes are gone": otherwise two brokers hold ` +
				`different records at one offset.`,
			Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: a right program prints LOG=- for broker 5; " +
				"this one prints LOG=0:m1.",
			Hint:     "Broker 6 has led without m1. What is at offset 0 now?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, failover.CompareLogs)
		},
		Variants: []func(*rules){func(r *rules) {
			r.Steps.Diverge = steplist.Without(r.Steps.Diverge, failover.Truncate)
		}},
	}
}

// truncationOffsets returns the remaining mistakes about truncation. In most of them, a follower
// whose log diverges from the leader's log truncates to the wrong offset.
func truncationOffsets() []Mistake {
	return []Mistake{
		truncateToLeaderLEO(), truncateToHWOnDivergence(), truncateEverything(),
		truncateWholeEpoch(), truncateOneRecord(), truncateAndFetch(),
	}
}

func truncateToLeaderLEO() Mistake {
	return Mistake{
		Words: metadata{
			ID: "truncate-to-leader-leo", Title: "the program cuts a follower's log to the leader's LEO",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program truncates a follower's log to the leader's LEO if it is longer than the leader's, " +
				"and does not compare epochs.",
			Tempting: "The follower must not be ahead of the leader, and afterwards it is not.",
			LessonSays: "The follower truncates to where its last epoch ended in the leader's log, not to where that log " +
				"ends now. The leader may have written at the same offsets.",
			Shows: "PRODUCE m1, CRASH 5, PRODUCE m2, START 5, FETCH 5: both logs have one record, m1 and m2. A right " +
				"program prints LOG=- for broker 5; this one prints LOG=0:m1.",
			Hint:     "Two logs of the same length: are they the same log?",
			Replaces: "EndOf",
		},
		Apply: func(r *rules) {
			r.EndOf = func(_ *failover.State, leader *failover.Broker, epoch int32) failover.EpochEnd { // where the epoch ends in the leader's log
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
		Words: metadata{
			ID: "truncate-to-hw-on-divergence", Title: "the program cuts a diverging log to the follower's HW",
			Topic: Truncation, Stage: "4-truncation", Seen: "the fallback of getOffsetTruncationState where no epoch is known",
			Does: "The program truncates a diverging log to the follower's own high watermark, instead of to the " +
				"end that the leader named.",
			Tempting: "What lies below the HW is agreed upon, so it is a safe place to start again.",
			LessonSays: "The answer names the end of the epoch, and the follower truncates to it. The HW is lower, and " +
				"what lies between may be the only other copy of an acknowledged record.",
			Shows: "PRODUCE m1, FETCH 6, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=0:m1 for " +
				"broker 5; this one prints LOG=-.",
			Hint:     "The reply told you an offset. Did you use it?",
			Replaces: "TruncatesTo",
		},
		Apply: truncatesTo(func(b *failover.Broker, _ failover.EpochEnd) int { return b.HW }),
	}
}

func truncateEverything() Mistake {
	return Mistake{
		Words: metadata{
			ID: "truncate-everything", Title: "the program empties a diverging log",
			Topic: Truncation, Stage: "4-truncation",
			Does:     "The program throws the follower's whole log away when the logs diverge, and copies from offset 0.",
			Tempting: "A fresh copy is always right in the end.",
			LessonSays: `It "truncates only past that point". Until the copy is complete the records have one replica ` +
				`fewer.`,
			Shows: "PRODUCE m1, FETCH 6, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=0:m1 and " +
				"HW=0 for broker 5; this one prints LOG=-.",
			Hint:     "Which records of the follower does the leader have as well?",
			Replaces: "TruncatesTo",
		},
		Apply: truncatesTo(func(*failover.Broker, failover.EpochEnd) int { return 0 }),
	}
}

func truncateWholeEpoch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "truncate-whole-epoch", Title: "the program removes the whole last epoch of a diverging log",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program removes all records of the follower's last epoch when the logs diverge, even those " +
				"that the leader has.",
			Tempting: "The last epoch is the one in doubt, so removing it seems safe.",
			LessonSays: `The question is "where its last epoch ended", not where it began: up to that end the leader has ` +
				`the same records.`,
			Shows: "PRODUCE m1, FETCH 6, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=0:m1 for " +
				"broker 5; this one cuts m1 too and prints LOG=-.",
			Hint:     "An epoch has a beginning and an end. Which of the two is in the leader's reply?",
			Replaces: "TruncatesTo",
		},
		Apply: truncatesTo(func(b *failover.Broker, _ failover.EpochEnd) int {
			return b.EndOf(b.Log[b.LEO()-1].Epoch - 1).End // the end of the epoch before its last
		}),
	}
}

func truncateOneRecord() Mistake {
	return Mistake{
		Words: metadata{
			ID: "truncate-one-record", Title: "the program removes only one record of a diverging log",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program removes only the follower's last record when the logs diverge, and lets the follower " +
				"ask again.",
			Tempting: "Going back one record at a time always finds the point where the logs agree.",
			LessonSays: "A single fetch truncates straight to the end of the epoch that the leader named. That is what " +
				"the epochs are for.",
			Shows: "PRODUCE m1, PRODUCE m2, CRASH 5, START 5, FETCH 5: a right program prints LOG=- for broker 5 after " +
				"one fetch; this one prints LOG=0:m1.",
			Hint:     "If a follower has a million extra records, how many fetches do you need?",
			Replaces: "TruncatesTo",
		},
		Apply: truncatesTo(func(b *failover.Broker, _ failover.EpochEnd) int { return b.LEO() - 1 }),
	}
}

func truncateAndFetch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "truncate-and-fetch", Title: "the program goes on copying in a fetch that diverges",
			Topic: Truncation, Stage: "4-truncation",
			Does: "The program truncates the log at a fetch that finds a divergence, then copies records and counts " +
				"the fetch in the same command.",
			Tempting: "The offset is right now, so why waste the fetch?",
			LessonSays: "The reply has the divergence instead of records. The follower asks again from its new end, and " +
				"only that fetch counts.",
			Shows: "PRODUCE m1, CRASH 5, START 5, FETCH 5, STATUS: a right program prints ISR=6, since broker 5 has " +
				"only truncated. This one prints ISR=5,6.",
			Hint:     "What was in the one reply that the follower got?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			restOfFetch := steplist.Without(r.Steps.Fetch, failover.CompareLogs)
			r.Steps.Diverge = steplist.InsertAfter(r.Steps.Diverge, failover.Truncate, append([]failover.Action{failover.AskAgain}, restOfFetch...)...)
		},
	}
}
