package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the mistakes about how followers copy records, and how the high watermarks (HW) of the leader and
// the followers move.

// copies returns the mistakes about replicating records and moving the high watermark.
func copies() []Mistake {
	return []Mistake{
		acksOnAppend(), sentIsReceived(), hwOverAllReplicas(),
		followerHWEarly(), followerHWIsLEO(), followerHWNeverBack(),
	}
}

func acksOnAppend() Mistake {
	return Mistake{
		ID: "acks-on-append", Title: "the program answers PRODUCE once the leader has the record",
		Topic: Copies, Stage: "1-copies", Seen: "acks=1, taken for acks=all",
		Does: "The program answers PRODUCE with NONE when the record is in the leader's log, without waiting " +
			"for followers.",
		Tempting: "The record has its offset; what is there to wait for?",
		LessonSays: "A PRODUCE is answered only when the leader's HW has passed the record. Then every member of the " +
			"ISR has it. A record on only one broker is lost with that broker.",
		Shows: "The first PRODUCE of two brokers prints ERROR=NONE OFFSET=0 at once. A right program prints " +
			"nothing until the second fetch of broker 6.",
		Hint: "A PRODUCE waits until the leader's HW is above its offset. Do you print the answer as soon as " +
			"you append the record?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Produce = steplist.InsertAfter(r.Steps.Produce, failover.AppendRecord, failover.AcknowledgeAll)
		},
	}
}

func sentIsReceived() Mistake {
	return Mistake{
		ID: "sent-is-received", Title: "the program treats sent records as received",
		Topic: Copies, Stage: "1-copies",
		Does: "The program sets a follower's LEO to the leader's LEO at a fetch. So the records that were just " +
			"sent already count as received.",
		Tempting: "The reply is on its way; why wait for the next fetch to believe it?",
		LessonSays: "The leader notes the offset that the follower asks for as its LEO. The records that it has just " +
			"sent count only at the next fetch, because the reply may be lost.",
		Shows: "PRODUCE m1, then the first FETCH 6: this program prints PRODUCE=m1 ERROR=NONE. A right one " +
			"waits for the second FETCH 6.",
		Hint: "The leader notes the follower's LEO from before the fetch. Do you note it after you copy the " +
			"records?",
		Replaces: "KnownAfterFetch",
		Apply: func(r *rules) {
			r.KnownAfterFetch = func(_, leaderLEO int) int { return leaderLEO }
		},
	}
}

func hwOverAllReplicas() Mistake {
	return Mistake{
		ID: "hw-over-all-replicas", Title: "the program makes the HW wait for brokers outside the ISR",
		Topic: Copies, Stage: "2-members", Lesson: true,
		Does: "The program takes the smallest LEO of all replicas as the high watermark, including dead ones " +
			"and those outside the ISR.",
		Tempting: "A record that every broker has is certainly safe.",
		LessonSays: "The HW rises to the smallest LEO in the ISR. A broker outside the ISR does not count, so the HW " +
			"does not wait for it.",
		Shows: "PRODUCE m1, then CRASH 6: the leader is alone in the ISR, and a right program prints PRODUCE=m1 " +
			"ERROR=NONE. This one waits for the dead broker forever.",
		Hint:     "Only members of the ISR count for the HW. Does your loop for the smallest LEO include the other brokers?",
		Replaces: "Counts",
		Apply: func(r *rules) {
			// The rule Counts decides whether a follower's LEO limits the HW.
			r.Counts = func(*failover.Broker) bool { return true }
		},
	}
}

func followerHWEarly() Mistake {
	return Mistake{
		ID: "follower-hw-early", Title: "the program replies to a fetch with the HW after the fetch",
		Topic: Copies, Stage: "1-copies",
		Does: "The program replies to a fetch with the HW that this same fetch has just raised. So the follower " +
			"gets the new HW one fetch too early.",
		Tempting: "Handle the request first, then build the reply: that is how servers are written.",
		LessonSays: "The reply has the HW from before this fetch counts. So a follower always learns the new HW one " +
			"fetch late.",
		Shows: "PRODUCE m1, FETCH 6, FETCH 6, STATUS: both programs have HW=1 at broker 5. Broker 6 has HW=0; " +
			"this program prints HW=1 there.",
		Hint:     "The reply has the leader's HW from before this fetch. Do you raise the HW before you put it in the reply?",
		Replaces: "Steps",
		Apply: func(r *rules) {
			r.Steps.Fetch = steplist.InsertAfter(steplist.Without(r.Steps.Fetch, failover.TellHW), failover.RaiseHW, failover.TellHW)
		},
	}
}

func followerHWIsLEO() Mistake {
	return Mistake{
		ID: "follower-hw-is-leo", Title: "the program prints a follower's LEO as its HW",
		Topic: Copies, Stage: "1-copies", Seen: "KAFKA-14704, which shows the effect of a HW above uncommitted records",
		Does: "The program sets a follower's high watermark to the end of its log after the follower copies " +
			"records.",
		Tempting: "It has just caught up with the leader, and the leader's records are the committed ones.",
		LessonSays: "A follower's HW becomes the HW in the leader's reply, but not more than its own LEO. Only the " +
			"leader knows which records are committed.",
		Shows: "PRODUCE m1, FETCH 6, STATUS: broker 6 has the record and HW=0, like the leader. This " +
			"program prints HW=1 for it.",
		Hint:     "A follower's HW becomes the HW in the reply, but not more than its LEO. Do you use the LEO alone?",
		Replaces: "FollowerHW",
		Apply: func(r *rules) {
			r.FollowerHW = func(_, _, leo int) int { return leo }
		},
	}
}

func followerHWNeverBack() Mistake {
	return Mistake{
		ID: "follower-hw-never-back", Title: "the program keeps a follower's HW when a lower one arrives",
		Topic: Copies, Stage: "3-election",
		Does: "The program only ever raises a follower's high watermark: it keeps the old value when a new " +
			"leader sends a lower one.",
		Tempting: `"The HW never goes back" is the first rule that students learn.`,
		LessonSays: "A follower takes the HW in the reply, even if it is lower than its own. A new leader's HW may be " +
			"lower than the old leader's.",
		Shows: "Broker 5 led with HW=1, died and came back; the new leader still has HW=0 because broker 7 " +
			"has not fetched. After FETCH 5 broker 5 has HW=0; this program prints HW=1.",
		Hint: "A follower takes the HW in the reply, even if that is less than before. Do you keep the larger " +
			"of the old and the new HW?",
		Replaces: "FollowerHW",
		Apply: func(r *rules) {
			correct := r.FollowerHW
			r.FollowerHW = func(hw, replyHW, leo int) int { return max(hw, correct(hw, replyHW, leo)) }
		},
	}
}
