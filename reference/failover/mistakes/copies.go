package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// Words holds a mistake's texts for the student, and Apply changes the rule that Replaces names. In Shows, an
// example of the mistake, 5, 6 and 7 are brokers, and m1 and m2 are records. r.Steps lists the actions of each
// command or event.

// copies returns the mistakes about replicating records and moving the high watermark.
func copies() []Mistake {
	return []Mistake{
		acksOnAppend(), sentIsReceived(), hwOverAllReplicas(),
		followerHWEarly(), followerHWIsLEO(), followerHWNeverBack(),
	}
}

func acksOnAppend() Mistake {
	return Mistake{
		Words: metadata{
			ID: "acks-on-append", Title: "the program answers PRODUCE once the leader has the record",
			Topic: Copies, Stage: "1-copies", Seen: "acks=1, taken for acks=all",
			Does: "The program answers PRODUCE with NONE when the record is in the leader's log, without waiting " +
				"for followers.",
			Tempting: "The record has its offset; what is there to wait for?",
			LessonSays: `With acks=all the leader answers when "Every ISR member has it (the HW passed it)". A record on ` +
				`only one broker is lost with that broker.`,
			Shows: "The first PRODUCE of two brokers prints ERROR=NONE OFFSET=0 at once. A right program prints " +
				"nothing until the second fetch of broker 6.",
			Hint:     "If the leader crashes right after your answer, which brokers still have the record?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Produce = steplist.InsertAfter(r.Steps.Produce, failover.AppendRecord, failover.AcknowledgeAll)
		},
	}
}

func sentIsReceived() Mistake {
	return Mistake{
		Words: metadata{
			ID: "sent-is-received", Title: "the program treats sent records as received",
			Topic: Copies, Stage: "1-copies",
			Does: "The program records the leader's LEO as the follower's after a fetch, so it counts everything " +
				"sent as received.",
			Tempting: "The reply is on its way; why wait for the next fetch to believe it?",
			LessonSays: `"The only way the leader learns how far a follower got is the offset in its next fetch." A reply ` +
				`may be lost, or the follower may crash.`,
			Shows: "PRODUCE m1, then the first FETCH 6: this program prints PRODUCE=m1 ERROR=NONE. A right one " +
				"waits for the second FETCH 6.",
			Hint:     "Which fetch proves that the follower has a record: the one that copies it, or the next?",
			Replaces: "KnownAfterFetch",
		},
		Apply: func(r *rules) {
			r.KnownAfterFetch = func(_, leaderLEO int) int { return leaderLEO }
		},
	}
}

func hwOverAllReplicas() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-over-all-replicas", Title: "the program makes the HW wait for brokers outside the ISR",
			Topic: Copies, Stage: "2-members", Lesson: true,
			Does: "The program takes the smallest LEO of all replicas as the high watermark, including dead ones " +
				"and those outside the ISR.",
			Tempting: "A record that every broker has is certainly safe.",
			LessonSays: `HW: "the smallest LEO among the ISR". A broker is removed from the ISR precisely so that it no ` +
				`longer holds the HW back.`,
			Shows: "PRODUCE m1, then CRASH 6: the leader is alone in the ISR, and a right program prints PRODUCE=m1 " +
				"ERROR=NONE. This one waits for the dead broker forever.",
			Hint:     "Which brokers should the partition wait for when one of them is down?",
			Replaces: "Counts",
		},
		Apply: func(r *rules) {
			r.Counts = func(*failover.Broker) bool { return true } // whether the HW waits for the broker
		},
	}
}

func followerHWEarly() Mistake {
	return Mistake{
		Words: metadata{
			ID: "follower-hw-early", Title: "the program replies to a fetch with the HW after the fetch",
			Topic: Copies, Stage: "1-copies",
			Does: "The program replies to a fetch with the high watermark that this very fetch has just raised, so " +
				"the follower hears of it one fetch too early.",
			Tempting: "Handle the request first, then build the reply: that is how servers are written.",
			LessonSays: `"The HW moves one fetch after a copy arrives, and the follower hears the new HW one fetch ` +
				`later still": the leader reads first and counts afterwards.`,
			Shows: "PRODUCE m1, FETCH 6, FETCH 6, STATUS: both programs have HW=1 at broker 5. Broker 6 has HW=0; " +
				"this program prints HW=1 there.",
			Hint:     "What is the leader's HW at the moment when it reads the records for the reply?",
			Replaces: "Steps",
		},
		Apply: func(r *rules) {
			r.Steps.Fetch = steplist.InsertAfter(steplist.Without(r.Steps.Fetch, failover.TellHW), failover.RaiseHW, failover.TellHW)
		},
	}
}

func followerHWIsLEO() Mistake {
	return Mistake{
		Words: metadata{
			ID: "follower-hw-is-leo", Title: "the program prints a follower's LEO as its HW",
			Topic: Copies, Stage: "1-copies", Seen: "KAFKA-14704, which shows the effect of a HW above uncommitted records",
			Does: "The program sets a follower's high watermark to the end of its log after the follower copies " +
				"records.",
			Tempting: "It has just caught up with the leader, and the leader's records are the committed ones.",
			LessonSays: `A follower's HW is "min(the HW the leader sent, my LEO)". What it copied may well be lost ` +
				`again; only the leader knows what is committed.`,
			Shows: "PRODUCE m1, FETCH 6, STATUS: broker 6 has the record and HW=0, like the leader. This " +
				"program prints HW=1 for it.",
			Hint:     "Can a follower know more about what is committed than the leader that told it?",
			Replaces: "FollowerHW",
		},
		Apply: func(r *rules) {
			r.FollowerHW = func(_, _, leo int) int { return leo }
		},
	}
}

func followerHWNeverBack() Mistake {
	return Mistake{
		Words: metadata{
			ID: "follower-hw-never-back", Title: "the program keeps a follower's HW when a lower one arrives",
			Topic: Copies, Stage: "3-election",
			Does: "The program only ever raises a follower's high watermark: it keeps the old value when a new " +
				"leader sends a lower one.",
			Tempting: `"The HW never goes back" is the first rule that students learn.`,
			LessonSays: "That holds for a leader. A follower adopts the HW that it is sent, and a new leader's HW may be " +
				"lower than the old leader's.",
			Shows: "Broker 5 led with HW=1, died and came back; the new leader still has HW=0 because broker 7 " +
				"has not fetched. After FETCH 5 broker 5 has HW=0; this program prints HW=1.",
			Hint:     "For which broker does the HW never go back, and for how long?",
			Replaces: "FollowerHW",
		},
		Apply: func(r *rules) {
			correct := r.FollowerHW
			r.FollowerHW = func(hw, replyHW, leo int) int { return max(hw, correct(hw, replyHW, leo)) }
		},
	}
}
