package mistakes

import "isrgrade/reference/isr"

// logAndOffsets returns the mistakes about log end offsets (LEO). Under the correct rules, APPEND n adds n to the
// leader's LEO, and a follower's LEO is the offset of its latest fetch.
func logAndOffsets() []Mistake {
	return []Mistake{
		appendSetsLEO(),
		appendAddsOne(),
		offsetIsLastHeld(),
		offsetLessOne(),
		followerLEONeverBack(),
		sentIsReceived(),
		offsetsIn32Bits(),
	}
}

func appendSetsLEO() Mistake {
	return Mistake{
		ID: "append-sets-leo", Title: "the program prints the size of the last APPEND as the LEO",
		Topic: LogAndOffsets, Stage: "1-log",
		Does:     "The program sets the leader's LEO to n at APPEND n, instead of moving it by n.",
		Tempting: "The first APPEND of a trace looks the same either way.",
		LessonSays: "The LEO is the number of records in the log, and APPEND 4 adds four records to those that are " +
			"there.",
		Shows: "APPEND 4 at t=0 and APPEND 2 at t=10. At t=20 a right program prints LEO=6; this one prints " +
			"LEO=2.",
		Hint:     "APPEND adds its number to the LEO. Do you replace the LEO instead?",
		Replaces: "Grow",
		Apply: func(r *isr.Rules) {
			r.Grow = func(_, n int64) int64 {
				return n
			}
		},
	}
}

func appendAddsOne() Mistake {
	return Mistake{
		ID: "append-adds-one", Title: "the program adds one record at every APPEND",
		Topic: LogAndOffsets, Stage: "1-log",
		Does:       "The program adds a single record at every APPEND, whatever its number says.",
		Tempting:   "One command looks like one record, just as a list grows by one element at each push.",
		LessonSays: "The number after APPEND counts records, so APPEND 4 raises the leader's LEO by 4.",
		Shows:      "APPEND 4 at t=0. At t=10 a right program prints LEO=4; this one prints LEO=1.",
		Hint:       "APPEND 4 adds four records. Do you always add just one?",
		Replaces:   "Grow",
		Apply: func(r *isr.Rules) {
			r.Grow = func(leo, _ int64) int64 {
				return leo + 1
			}
		},
	}
}

func offsetIsLastHeld() Mistake {
	return Mistake{
		ID: "offset-is-last-held", Title: "the program counts a follower's LEO as one too high",
		Topic: LogAndOffsets, Stage: "2-fetch", Seen: 5,
		Does:     "The program treats the fetch offset as the follower's last record, so it stores a LEO that is one too high.",
		Tempting: "Offsets count from 0 and one gets used to adding one somewhere.",
		LessonSays: "A follower's LEO is the offset that it fetches. If it fetches offset 7, it already has the " +
			"seven records 0 to 6, so its LEO is 7.",
		Shows: "The leader has 4 records, broker 6 asks for offset 2 at t=10. At t=20 a right program prints " +
			"HW=2; this one prints HW=3.",
		Hint:     "A follower's LEO is exactly the offset of its fetch. Do you add 1?",
		Replaces: "FollowerLEO",
		Apply: func(r *isr.Rules) {
			r.FollowerLEO = func(s *isr.State, follower int, offset int64) int64 {
				return offset + 1
			}
		},
		Variants: []func(*isr.Rules){shiftFetchOffset(1)},
	}
}

func offsetLessOne() Mistake {
	return Mistake{
		ID: "offset-less-one", Title: "the program counts a follower's LEO as one too low",
		Topic: LogAndOffsets, Stage: "2-fetch",
		Does:     "The program stores the follower's LEO as one less than its fetch offset.",
		Tempting: "Asking for 7 means that the last one held is 6, and 6 slips in as the LEO.",
		LessonSays: "The LEO is one more than the offset of the last record. A follower that fetches offset 7 " +
			"already has the records 0 to 6, and its LEO is 7.",
		Shows: "The leader has 4 records and broker 6 asks for offset 4 at t=10: it has them all. At t=20 a " +
			"right program prints HW=4; this one prints HW=3.",
		Hint:     "A follower's LEO is exactly the offset of its fetch. Do you subtract 1?",
		Replaces: "FollowerLEO",
		Apply: func(r *isr.Rules) {
			r.FollowerLEO = func(s *isr.State, follower int, offset int64) int64 {
				return offset - 1
			}
		},
		Variants: []func(*isr.Rules){shiftFetchOffset(-1)},
	}
}

func followerLEONeverBack() Mistake {
	return Mistake{
		ID: "follower-leo-never-back", Title: "the program never lowers a follower's LEO",
		Topic: LogAndOffsets, Stage: "6-high-watermark", Seen: 5,
		Does:     "The program keeps the largest offset that a follower ever asked for as its LEO.",
		Tempting: "Logs only grow, and the HW never goes back, so it seems that a follower's LEO cannot go back either.",
		LessonSays: "A follower's LEO is the offset of its latest fetch, even if that is lower than before: it may " +
			"have lost records. Only the HW never decreases.",
		Shows: "The leader has 8. Broker 6 asks for offset 8 at t=10, then for 3 at t=20; broker 7 asks for " +
			"8 at t=30. At t=40 a right program prints HW=3; this one prints HW=8.",
		Hint:     "After a restart, a follower may fetch at a lower offset. Do you keep the larger, older offset as its LEO?",
		Replaces: "FollowerLEO", Wraps: true,
		Apply: keepLargestOffset,
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) { // in this variant, the caught-up rule also uses the largest offset so far
				original := r.CaughtUp
				r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
					return original(s, follower, t, max(offset, s.Replicas[follower].LEO))
				}
				keepLargestOffset(r)
			},
		},
	}
}

func keepLargestOffset(r *isr.Rules) {
	followerLEO := r.FollowerLEO
	r.FollowerLEO = func(s *isr.State, follower int, offset int64) int64 {
		return max(s.Replicas[follower].LEO, followerLEO(s, follower, offset))
	}
}

func sentIsReceived() Mistake {
	return Mistake{
		ID: "sent-is-received", Title: "the program gives a follower the leader's LEO at every fetch",
		Topic: LogAndOffsets, Stage: "2-fetch", Seen: 4,
		Does:     "The program assumes after a fetch that the follower has every record that the leader has.",
		Tempting: "The leader has just answered with those records, so they must have arrived.",
		LessonSays: "The leader learns what a follower has only from its next fetch, so the follower's LEO is the " +
			"offset of its latest fetch.",
		Shows: "The leader has 4 records, broker 6 asks for offset 1 at t=10. At t=20 a right program prints " +
			"HW=1; this one prints HW=4.",
		Hint:     "A follower's LEO is the offset that it asks for. Do you store the leader's LEO instead?",
		Replaces: "FollowerLEO",
		Apply: func(r *isr.Rules) {
			r.FollowerLEO = func(s *isr.State, follower int, offset int64) int64 {
				// The follower gets the leader's LEO. The fetch offset is larger than that only if another mistake has
				// made the leader's LEO too small, and the follower then gets the offset.
				return max(offset, s.LeaderLEO())
			}
		},
	}
}

func offsetsIn32Bits() Mistake {
	return Mistake{
		ID: "offsets-in-32-bits", Title: "the program cuts offsets to 32 bits",
		Topic: LogAndOffsets, Stage: "1-log",
		Does:     "The program keeps offsets in 32 bits, so they wrap round beyond 2147483647.",
		Tempting: "int is the first type that comes to mind, and small traces never notice.",
		LessonSays: "Every number of the exercise fits a signed 64-bit integer, and some traces go beyond 32 " +
			"bits: real partitions do.",
		Shows: "APPEND 3000000000 at t=0. At t=10 a right program prints LEO=3000000000; this one prints " +
			"LEO=-1294967296.",
		Hint:     "Offsets need 64 bits. Do you store or parse one with a 32-bit type?",
		Replaces: "Represent", // the rule that converts an offset to the program's integer type
		Apply: func(r *isr.Rules) {
			r.Represent = func(offset int64) int64 {
				return int64(int32(offset))
			}
		},
	}
}

// shiftFetchOffset returns a variant that adds delta to every fetch offset, both in the caught-up
// rule and when it stores the follower's LEO.
func shiftFetchOffset(delta int64) mutator {
	return func(r *isr.Rules) {
		shiftCaughtUpOffset(delta)(r)
		r.FollowerLEO = func(_ *isr.State, _ int, offset int64) int64 { return offset + delta }
	}
}
