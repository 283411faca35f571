package mistakes

import (
	"slices"

	"isrgrade/reference/produce"
)

// waiting returns the mistakes about acks all. Such a request should wait until the high watermark (HW) reaches
// Producer.Need, the offset after its last record.
func waiting() []Mistake {
	return slices.Concat(whichReplicas(), requiredOffset(), answerOrder())
}

// whichReplicas returns the mistakes about which replicas must have a producer's records before its acks=all request is
// answered.
func whichReplicas() []Mistake {
	return []Mistake{
		acksAllAtOnce(),
		acksAllMinISR(),
		acksAllMajority(),
		acksAllAnyFollower(),
		acksAllWholeLog(),
	}
}

// answeredWhen returns two functions that replace Rules.Reached, which decides whether a producer
// can stop waiting. The second function also makes the program check waiting requests only when the
// HW has risen.
func answeredWhen(reached func(c *produce.Config, s *produce.State, p *produce.Producer) bool) (apply, ifHWRose func(*produce.Rules)) {
	apply = func(r *produce.Rules) { r.Reached = reached }
	return apply, compose(apply, checkOnlyIfHWRose)
}

func acksAllAtOnce() Mistake {
	return Mistake{
		ID: "acks-all-at-once", Title: "the program answers acks all without waiting for the HW",
		Topic: waitTopic, Stage: "2-wait",
		Does:     "The program answers a request with acks all as soon as the leader has its records.",
		Tempting: "The append has worked, and the followers will fetch the records soon enough.",
		LessonSays: "acks all is answered only when all members of the ISR have the records. Otherwise an " +
			"acknowledged record would be lost if the leader failed.",
		Shows: "PRODUCE 1 acks all at t=0 with a follower in the ISR. A right program prints nothing yet; " +
			"this one prints t=0 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "With acks all, a producer waits until the HW is at base + n. Do you answer it at once, as with acks 1?",
		Replaces: "WaitsForHW",
		Apply:    func(r *produce.Rules) { r.WaitsForHW = func(produce.Acks) bool { return false } },
	}
}

func acksAllMinISR() Mistake {
	apply, ifHWRose := answeredWhen(func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
		return replicasWithRecords(s, p) >= c.MinISR
	})
	return Mistake{
		ID: "acks-all-min-isr", Title: "the program makes acks all wait for MIN_ISR replicas",
		Topic: waitTopic, Stage: "2-wait",
		Seen: "IBM/sarama issue 793, librdkafka pull 2132, and Kafka's own documentation until " +
			"apache/kafka pull 19973",
		Does:     "The program answers a request with acks all as soon as MIN_ISR replicas have its records.",
		Tempting: `"Minimum in-sync replicas" sounds like the number of copies that an answer needs, and much documentation has said so.`,
		LessonSays: "acks all waits for all members of the ISR, and not for a fixed number of copies. MIN_ISR " +
			"only says how large the ISR must be.",
		Shows: "MIN_ISR 1. PRODUCE 1 acks all at t=0 with a follower in the ISR. A right program prints " +
			"nothing yet; this one prints t=0 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint: "A producer with acks all waits for the HW, not for MIN_ISR copies. Do you count the replicas that " +
			"have its records?",
		Replaces: "Reached",
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func acksAllMajority() Mistake {
	apply, ifHWRose := answeredWhen(func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
		return replicasWithRecords(s, p) > len(s.Replicas)/2
	})
	return Mistake{
		ID: "acks-all-majority", Title: "the program makes acks all wait for a majority",
		Topic: waitTopic, Stage: "2-wait",
		Seen:     "Kafka's own documentation, whose sentence about a majority apache/kafka pull 19016 took out",
		Does:     "The program answers a request with acks all when more than half of the replicas have its records.",
		Tempting: "Raft, Paxos and most databases commit by majority, and three brokers suggest two out of three.",
		LessonSays: "acks all waits until all members of the ISR have the records. Any of them may become the " +
			"leader, so each must have them.",
		Shows: "REPLICAS 5 6 7, all in sync. PRODUCE 1 acks all at t=0, then broker 6 fetches it all at t=10. " +
			"A right program prints nothing; this one prints t=10 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "A producer with acks all waits for the HW, not for a majority. Do you count the replicas that have its records?",
		Replaces: "Reached",
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func acksAllAnyFollower() Mistake {
	apply, ifHWRose := answeredWhen(func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
		return countReplicas(s, func(i int) bool { return i != produce.Leader && s.Replicas[i].LEO >= p.Need }) > 0
	})
	return Mistake{
		ID: "acks-all-any-follower", Title: "the program makes acks all wait for only one follower",
		Topic: waitTopic, Stage: "2-wait",
		Does:     "The program answers a request with acks all as soon as one follower has its records.",
		Tempting: "A fetch shows that the follower has the records, so it seems the moment to answer the waiting request.",
		LessonSays: "acks all waits for the slowest member of the ISR, and the high watermark says how far that " +
			"member is.",
		Shows: "REPLICAS 5 6 7 8, all in sync. PRODUCE 1 acks all at t=0, broker 6 fetches it all at t=10. " +
			"A right program prints nothing; this one prints t=10 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint: "A producer with acks all waits until the HW is at base + n. Do you compare with one follower's " +
			"offset instead of the HW?",
		Replaces: "Reached",
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func acksAllWholeLog() Mistake {
	return Mistake{
		ID: "acks-all-whole-log", Title: "the program makes acks all wait for the whole log",
		Topic: waitTopic, Stage: "2-wait",
		Does:     "The program answers a waiting request only when the high watermark reaches the leader's current LEO.",
		Tempting: `"Everyone has everything" is easy to test, and as long as nothing more is appended it is the same.`,
		LessonSays: "A request waits for its own records: until the HW is at its base offset plus its number of " +
			"records, which was fixed at the append.",
		Shows: "PRODUCE 1 acks all at t=0, APPEND 1 at t=1, then broker 6 fetches from offset 1 at t=2. " +
			"A right program prints t=2 PRODUCE=1 ERROR=NONE OFFSET=0; this one prints nothing.",
		Hint: "A producer waits until the HW is at base + n, not for records that came later. Do you compare the " +
			"HW with the current LEO?",
		Replaces: "Reached",
		Apply: func(r *produce.Rules) {
			r.Reached = func(_ *produce.Config, s *produce.State, _ *produce.Producer) bool { return s.HW >= s.LeaderLEO() }
		},
	}
}

// requiredOffset returns the mistakes about the offset that the HW must reach before a waiting producer is answered.
func requiredOffset() []Mistake {
	return []Mistake{requiredIsLast(), requiredIsFirst(), requiredStrict()}
}

func requiredIsLast() Mistake {
	return Mistake{
		ID: "required-is-last", Title: "the program answers when the HW is at the last record",
		Topic: waitTopic, Stage: "2-wait",
		Does:     "The program answers a request as soon as the high watermark is at the offset of its last record.",
		Tempting: "The last record is the one to wait for, and its offset is reached.",
		LessonSays: "The records below the HW are safe, but the record at the HW is not. The HW must be above the offset " +
			"of the last record.",
		Shows: "PRODUCE 1 acks all records 1 into an empty log at t=0: the HW is 0, and so is the record's " +
			"offset. A right program waits; this one prints t=0 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "A producer needs the HW at base + n: HW 4 says that records 0 to 3 are safe. Do you wait only for base + n - 1?",
		Replaces: "Need",
		Apply:    func(r *produce.Rules) { r.Need = func(leo, n int64) int64 { return leo + n - 1 } },
	}
}

func requiredIsFirst() Mistake {
	return Mistake{
		ID: "required-is-first", Title: "the program answers when the HW passes the first record",
		Topic: waitTopic, Stage: "2-wait",
		Does:       "The program answers a request as soon as the high watermark has passed the first of its records.",
		Tempting:   "The answer contains the offset of the first record, so it is natural to compare with that.",
		LessonSays: "acks all waits until all members of the ISR have all records of the request.",
		Shows: "PRODUCE 1 acks all records 3 at t=0, broker 6 fetches from offset 1 at t=10. A right program " +
			"waits; this one prints t=10 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "A producer needs the HW at base + n, so that all its records are safe. Do you compare the HW with base alone?",
		Replaces: "Need",
		Apply:    func(r *produce.Rules) { r.Need = func(leo, _ int64) int64 { return leo + 1 } },
	}
}

func requiredStrict() Mistake {
	return Mistake{
		ID: "required-strict", Title: "the program makes acks all wait for a HW that is one too high",
		Topic: waitTopic, Stage: "2-wait",
		Does: "The program answers a request only when the high watermark is larger than its base offset plus " +
			"its number of records.",
		Tempting: `"Once the HW has passed them" reads like a comparison with greater than.`,
		LessonSays: "A HW equal to the base offset plus the number of records has passed the last record, because it is " +
			"the offset of the next one.",
		Shows: "PRODUCE 1 acks all records 1 at t=0, broker 6 fetches from offset 1 at t=10: HW 1. A right " +
			"program prints t=10 PRODUCE=1 ERROR=NONE OFFSET=0; this one keeps waiting.",
		Hint:     "A HW of exactly base + n is enough for a producer. Does your test ask for a greater HW?",
		Replaces: "Need",
		Apply:    func(r *produce.Rules) { r.Need = func(leo, n int64) int64 { return leo + n + 1 } },
	}
}
