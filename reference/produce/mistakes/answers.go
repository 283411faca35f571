package mistakes

import "isrgrade/reference/produce"

// answers returns the mistakes about which PRODUCE requests are answered at once, and which offset the answer reports.
func answers() []Mistake {
	return []Mistake{
		acksZeroAnswered(),
		acksOneWaits(),
		offsetIsLast(),
		offsetIsEnd(),
		offsetMinusOne(),
	}
}

func acksZeroAnswered() Mistake {
	return Mistake{
		ID: "acks-zero-answered", Title: "the program answers an acks 0 request",
		Topic: answersTopic, Stage: "1-answers",
		Seen:     "grepplabs/kafka-proxy issue 54, which waited for that answer",
		Does:     "The program answers every PRODUCE whose records it appends, even with acks 0.",
		Tempting: "Requests normally get answers, and treating all values of acks alike is the shortest code.",
		LessonSays: "With acks 0 the producer does not wait for an answer. If it got one, it would think that it is the " +
			"answer to another request.",
		Shows: "PRODUCE 1 acks 0 at t=0. A right program prints nothing; this one prints " +
			"t=0 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "A PRODUCE with acks 0 gets no answer. Do you print one anyway?",
		Replaces: "Answered", // the rule that decides, from a request's acks, whether it ever gets an answer
		Apply:    func(r *produce.Rules) { r.Answered = func(produce.Acks) bool { return true } },
	}
}

func acksOneWaits() Mistake {
	return Mistake{
		ID: "acks-one-waits", Title: "the program makes acks 1 wait for the HW",
		Topic: answersTopic, Stage: "1-answers",
		Does: "The program keeps a request with acks 1 until the high watermark has passed its records, like " +
			"one with acks all.",
		Tempting: "An answer seems to promise that the records are safe, and they are safe only below the high watermark.",
		LessonSays: "A request with acks 1 is answered when the leader has written the records to its own log. It does " +
			"not wait for any follower.",
		Shows: "PRODUCE 1 acks 1 at t=0. A right program prints t=0 PRODUCE=1 ERROR=NONE OFFSET=0 at once; " +
			"this one prints nothing before a FETCH.",
		Hint:     "With acks 1, answer NONE at once: the leader has the records. Do you put such a request on the waiting list?",
		Replaces: "WaitsForHW",
		Apply: func(r *produce.Rules) {
			r.WaitsForHW = func(acks produce.Acks) bool { return acks != produce.AcksNone }
		},
	}
}

func offsetIsLast() Mistake {
	return Mistake{
		ID: "offset-is-last", Title: "the program answers with the offset of the last record",
		Topic: answersTopic, Stage: "1-answers",
		Does:       "The program prints the offset of the request's last record as OFFSET.",
		Tempting:   "The last record is the one that the request waited for, so its offset is readily available.",
		LessonSays: "OFFSET is the base offset, that of the request's first record. The producer numbers its records from there.",
		Shows: "PRODUCE 1 acks 1 records 3 into an empty log at t=0. A right program prints " +
			"t=0 PRODUCE=1 ERROR=NONE OFFSET=0; this one prints OFFSET=2.",
		Hint:     "OFFSET is where the first record of the request is in the log. Do you print the offset of the last one?",
		Replaces: "Base", // the rule that computes the OFFSET to report for n records appended at offset leo
		Apply:    func(r *produce.Rules) { r.Base = func(leo, n int64) int64 { return leo + n - 1 } },
	}
}

func offsetIsEnd() Mistake {
	return Mistake{
		ID: "offset-is-end", Title: "the program prints the LEO after the append as OFFSET",
		Topic: answersTopic, Stage: "1-answers",
		Does:     "The program prints the leader's LEO after the append as OFFSET.",
		Tempting: "The append comes first and the answer after it, and by then the LEO has moved on.",
		LessonSays: "OFFSET is the base offset: where the first record went, which is the LEO from before the " +
			"append.",
		Shows: "PRODUCE 1 acks 1 records 3 into an empty log at t=0. A right program prints " +
			"t=0 PRODUCE=1 ERROR=NONE OFFSET=0; this one prints OFFSET=3.",
		Hint:     "OFFSET is the LEO from before the append. Do you print the LEO from after it?",
		Replaces: "Base",
		Apply:    func(r *produce.Rules) { r.Base = func(leo, n int64) int64 { return leo + n } },
	}
}

func offsetMinusOne() Mistake {
	return Mistake{
		ID: "offset-minus-one", Title: "the program prints OFFSET=-1 in a successful answer",
		Topic: answersTopic, Stage: "1-answers",
		Seen:       "clients with acks 0, which report -1 (the producer's documentation)",
		Does:       "The program prints OFFSET=-1 in an answer without an error.",
		Tempting:   "Client libraries show -1 when they do not know a record's offset, so it looks like a harmless default.",
		LessonSays: "-1 means that the records are not in the log. With ERROR=NONE they are, and the answer says where.",
		Shows: "PRODUCE 1 acks 1 at t=0. A right program prints t=0 PRODUCE=1 ERROR=NONE OFFSET=0; this one " +
			"prints OFFSET=-1.",
		Hint:     "OFFSET is -1 only if the records are not in the log. Do you print -1 with ERROR=NONE?",
		Replaces: "OffsetOnSuccess",
		Apply:    func(r *produce.Rules) { r.OffsetOnSuccess = noOffset },
	}
}

func noOffset(int64) int64 { return produce.NoOffset }
