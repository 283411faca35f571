package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// This file defines the mistakes about followers that join the ISR. A join is pending from the leader's request
// (ALTER_PARTITION) until the controller's ANSWER. Several mistakes change the rule Reached, which decides whether a
// follower has fetched enough records to join.

// expand returns the mistakes about when a follower joins the ISR.
func expand() []Mistake {
	return []Mistake{
		joinNeedsLeaderLEO(), joinNeedsTime(), joinIgnoresHW(), joinWhilePending(), resetOutsidersToo(),
	}
}

func joinNeedsLeaderLEO() Mistake {
	return Mistake{
		ID: "join-needs-leader-leo", Title: "the program lets a follower join only at the leader's LEO",
		Topic: topicExpanding, Stage: "5-expand",
		Does:     "The program proposes a follower for the ISR only when it asks for the end of the leader's log.",
		Tempting: "In sync sounds like having everything.",
		LessonSays: "To join, a follower must reach the HW and the offset where the leader epoch began " +
			"(Partition.isFollowerInSync). It does not need the leader's whole log.",
		Shows: "LEADER 5,6,7 isr 5,7; APPEND 1 acks 1; FETCH 6 0: Kafka prints ALTER_PARTITION VERSION=1 " +
			"ISR=5,6,7; this program prints FETCH 6 OK HW=0 alone.",
		Hint: "To join, a follower needs to reach only the HW and the start of the leader epoch. Do you compare " +
			"its LEO with the leader's LEO?",
		Replaces: "Reached",
		Apply: func(r *kafka.Rules) {
			r.Reached = func(_ *kafka.Config, s *kafka.State, follower int, _ int64) bool {
				return s.Followers[follower].LEO >= s.LEO
			}
		},
	}
}

func joinNeedsTime() Mistake {
	return Mistake{
		ID: "join-needs-time", Title: "the program lets a follower join only if it was caught up recently",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program keeps out a follower that has the committed records, unless that follower was also " +
			"caught up within LAG_MAX.",
		Tempting: "It seems pointless to add a follower that the next CHECK would drop.",
		LessonSays: "Time does not decide whether a follower joins. Its LEO is compared with the HW and with the " +
			"start of the leader epoch (Partition.isFollowerInSync).",
		Shows: "LEADER 5,6,7 isr 5,7; APPEND 1 acks 1; FETCH 6 0: Kafka prints ALTER_PARTITION VERSION=1 " +
			"ISR=5,6,7; this program prints FETCH 6 OK HW=0 alone.",
		Hint: "Time does not decide whether a follower joins the ISR. Does your test for joining use " +
			"lastCaughtUpTime or LAG_MAX?",
		Replaces: "Reached",
		Apply: func(r *kafka.Rules) {
			correct := r.Reached
			r.Reached = func(c *kafka.Config, s *kafka.State, follower int, now int64) bool {
				return correct(c, s, follower, now) && now-s.Followers[follower].LastCaughtUpTime <= c.LagMax
			}
		},
	}
}

func joinIgnoresHW() Mistake {
	return Mistake{
		ID: "join-ignores-hw", Title: "the program lets a follower join the ISR at any offset",
		Topic: topicExpanding, Stage: "5-expand",
		Does:     "The program proposes a follower for the ISR at its first fetch, whatever its offset.",
		Tempting: "It is back and fetching, and the HW will wait for it from now on.",
		LessonSays: "To join, a follower's LEO must be at or above the HW (Partition.isFollowerInSync). Otherwise a " +
			"member would miss committed records.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0: Kafka prints FETCH 6 OK HW=1 alone; this " +
			"program prints ALTER_PARTITION VERSION=1 ISR=5,6.",
		Hint:     "To join, a follower's LEO must be at or above the HW. Is that test missing, or always true?",
		Replaces: "Reached",
		Apply: func(r *kafka.Rules) {
			r.Reached = func(*kafka.Config, *kafka.State, int, int64) bool { return true }
		},
	}
}

func joinWhilePending() Mistake {
	return Mistake{
		ID: "join-while-pending", Title: "the program proposes a join although a change is pending",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program sends a request at every fetch that meets the conditions for joining, even while " +
			"another change is pending.",
		Tempting:   "The follower is still outside the ISR and still meets the conditions.",
		LessonSays: "Only one change can be pending. While it is, a FETCH proposes nothing (Partition.needsExpandIsr).",
		Shows: "LEADER 5,6 isr 5; FETCH 6 0; FETCH 6 0: Kafka prints FETCH 6 OK HW=0 alone; this program " +
			"prints ALTER_PARTITION VERSION=1 ISR=5,6.",
		Hint: "A FETCH proposes a follower only if nothing is pending. Does your FETCH print ALTER_PARTITION while " +
			"a change is pending?",
		Replaces: "Expands",
		// The rule Expands decides whether the leader may now propose adding a follower to the ISR.
		Apply: func(r *kafka.Rules) { r.Expands = func(*kafka.State) bool { return true } },
	}
}

func resetOutsidersToo() Mistake {
	return Mistake{
		ID: "reset-outsiders-too", Title: "the program counts every follower as caught up at a new epoch",
		Topic: topicExpanding, Stage: "5-expand",
		Does:     "The program sets every follower's lastCaughtUpTime to the current time at a new leader epoch.",
		Tempting: "One loop over all followers is simpler, and a fresh start seems fair to all.",
		LessonSays: "At a new leader epoch, lastCaughtUpTime becomes 0 for a follower outside the ISR " +
			"(Replica.resetReplicaState). Only members get the current time.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks all: Kafka prints APPEND 1-1 " +
			"OK; this program prints nothing.",
		Hint: "At a new leader epoch, lastCaughtUpTime becomes 0 for a follower outside the ISR. Do you give " +
			"every follower the current time?",
		Replaces: "Reset",
		Apply: func(r *kafka.Rules) {
			correct := r.Reset
			r.Reset = func(rules *kafka.Rules, s *kafka.State, follower int, now int64) {
				correct(rules, s, follower, now)
				s.Followers[follower].LastCaughtUpTime = now
			}
		},
	}
}

// expandHW returns the mistakes about how followers that are about to join affect the high watermark.
func expandHW() []Mistake {
	return []Mistake{
		hwOfCommittedISR(), noWaitForJoiner(), acksAllByLEOs(), hwBeforeJoin(), hwAtEveryFetch(), hwAtCheck(),
	}
}

func hwOfCommittedISR() Mistake {
	return Mistake{
		ID: "hw-of-committed-isr", Title: "the program lets the HW pass a follower whose join is pending",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program does not count a follower for the HW just because its join is pending. It uses the " +
			"committed ISR instead of the maximal ISR.",
		Tempting: "Nothing has changed until the controller has said so.",
		LessonSays: "A follower counts for the HW as soon as its join is pending (PendingExpandIsr.maximalIsr). The " +
			"controller may already have made it a member.",
		Shows: "LEADER 5,6 isr 5; FETCH 6 0; +501 APPEND 1 acks all: Kafka prints nothing; this program " +
			"prints APPEND 0-0 OK.",
		Hint: "A follower counts for the HW as soon as its join is pending. Do you skip it when you look for " +
			"the smallest LEO?",
		Replaces: "MaximalISR",
		// The rule MaximalISR returns the replicas whose LEOs limit the HW.
		Apply: func(r *kafka.Rules) { r.MaximalISR = func(s *kafka.State) kafka.Set { return s.ISR } },
	}
}

func noWaitForJoiner() Mistake {
	return Mistake{
		ID: "no-wait-for-joiner", Title: "the program lets the HW pass a caught-up follower outside the ISR",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program does not make the HW wait for a follower outside the ISR that is caught up and may " +
			"join, unless its join is pending.",
		Tempting: "The HW is about the ISR, and that is what the lesson says.",
		LessonSays: "The HW also waits for a follower outside the ISR that is caught up and may join " +
			"(Partition.maybeIncrementLeaderHW). Otherwise that follower might never reach the HW.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
			"all: Kafka prints nothing; this program prints APPEND 2-2 OK.",
		Hint: "The HW also waits for followers outside the ISR that are caught up and may join. Do you skip them " +
			"when you look for the smallest LEO?",
		Replaces: "WaitsFor",
		Apply: func(r *kafka.Rules) {
			r.WaitsFor = func(*kafka.Rules, *kafka.Config, *kafka.State, int, int64) bool { return false }
		},
	}
}

func acksAllByLEOs() Mistake {
	return Mistake{
		ID: "acks-all-by-leos", Title: "the program answers acks all by the members' LEOs, not by the HW",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program answers an append when every member of the ISR holds it, even if the HW has not " +
			"passed it.",
		Tempting: "All members hold it: that is what acks all means in most books.",
		LessonSays: "Only the HW decides when acks all is answered (Partition.checkEnoughReplicasReachOffset). The HW " +
			"may stay lower than the members' LEOs, for example while a follower is joining.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
			"all: Kafka prints nothing; this program prints APPEND 2-2 OK.",
		Hint: "An APPEND with acks all is answered when the HW is above its last offset. Do you look at the " +
			"members' LEOs instead of the HW?",
		Replaces: "Answered",
		Apply: func(r *kafka.Rules) {
			// p.All is true for an append with acks=all, and p.Last is the offset of the append's last record.
			r.Answered = func(s *kafka.State, p kafka.Produced) bool { return !p.All || allMembersHave(s, p.Last) }
		},
	}
}

func hwBeforeJoin() Mistake {
	return Mistake{
		ID: "hw-before-join", Title: "the program raises the HW before it decides whether a follower joins",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program raises the HW at a fetch first, and only then tests whether the follower has reached " +
			"the HW.",
		Tempting: "With the newest HW the test seems safer.",
		LessonSays: "A FETCH first decides whether the follower joins, and then raises the HW " +
			"(Partition.updateFollowerFetchState). A follower whose join is pending already counts for that " +
			"HW.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
			"all; +501 FETCH 6 2: Kafka prints ALTER_PARTITION VERSION=1 ISR=5,6; this program prints " +
			"APPEND 2-2 OK.",
		Hint: "A FETCH first decides whether the follower joins (step 8), and then raises the HW (step 9). Do you " +
			"raise the HW first?",
		Replaces: "Steps",
		Apply: func(r *kafka.Rules) {
			r.Steps.Fetch = steplist.InsertBefore(steplist.Without(r.Steps.Fetch, kafka.RaiseHWIfMoved), kafka.ProposeJoin, kafka.RaiseHWIfMoved)
		},
	}
}

func hwAtEveryFetch() Mistake {
	return Mistake{
		ID: "hw-at-every-fetch", Title: "the program raises the HW at a fetch that changes no LEO",
		Topic: topicExpanding, Stage: "5-expand",
		Does: "The program recomputes the HW at every fetch that it serves, even when the follower asks for the " +
			"same offset as before.",
		Tempting: "It looks harmless: where no LEO changed, the smallest LEO did not change either.",
		LessonSays: "A FETCH raises the HW only if the follower's LEO has changed " +
			"(Partition.updateFollowerFetchState). After a fetch from the same offset the HW stays, even if " +
			"it could rise.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
			"all; +501 FETCH 6 1: Kafka prints FETCH 6 OK HW=2 alone; this program prints APPEND 2-2 " +
			"OK.",
		Hint: "A FETCH raises the HW only if it changes the follower's LEO. Do you also raise it when the offset " +
			"equals the old LEO?",
		Replaces: "Steps",
		Apply: func(r *kafka.Rules) {
			r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, kafka.RaiseHWIfMoved, kafka.RaiseHW)
		},
	}
}

func hwAtCheck() Mistake {
	return Mistake{
		ID: "hw-at-check", Title: "the program raises the HW at CHECK",
		Topic: topicExpanding, Stage: "5-expand",
		Does:     "The program raises the HW at CHECK, which should only propose to remove late members.",
		Tempting: "In the lesson the check raises it, since followers leave there.",
		LessonSays: "CHECK only sends a request, and does not change the HW (Partition.maybeShrinkIsr). ANSWER OK " +
			"raises the HW later.",
		Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
			"all; +501 CHECK: Kafka prints nothing; this program prints APPEND 2-2 OK.",
		Hint:     "CHECK never changes the HW. Do you raise the HW in CHECK, or after every command?",
		Replaces: "Steps",
		Apply: func(r *kafka.Rules) {
			r.Steps.Check = []kafka.Action{kafka.ProposeShrink, kafka.RaiseHW, kafka.AnswerAppends}
		},
	}
}

func allMembersHave(s *kafka.State, offset int64) bool {
	for follower := range s.ISR.Without(kafka.SetOf(kafka.Leader)).Each() {
		if s.Followers[follower].LEO <= offset {
			return false
		}
	}
	return true
}
