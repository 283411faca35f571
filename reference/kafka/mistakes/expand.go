package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. A change of the ISR is pending from
// the leader's request (ALTER_PARTITION) until the controller's ANSWER. An outsider is a follower outside the
// ISR. The rule Reached says whether it has enough records to join.

// expand returns the mistakes about when a follower joins the ISR.
func expand() []Mistake {
	return []Mistake{
		joinNeedsLeaderLEO(), joinNeedsTime(), joinIgnoresHW(), joinWhilePending(), resetOutsidersToo(),
	}
}

func joinNeedsLeaderLEO() Mistake {
	return Mistake{
		Words: metadata{
			ID: "join-needs-leader-leo", Title: "the program readmits a follower only at the leader's LEO",
			Topic: topicExpanding, Stage: "5-expand",
			Does:     "The program proposes a follower for the ISR only when it asks for the very end of the log.",
			Tempting: "In sync sounds like having everything.",
			LessonSays: "The committed records are enough: Partition.isFollowerInSync compares with the HW. On a busy " +
				"leader, followers may never reach the end of the log.",
			Shows: "LEADER 5,6,7 isr 5,7; APPEND 1 acks 1; FETCH 6 0: Kafka prints ALTER_PARTITION VERSION=1 " +
				"ISR=5,6,7; this program prints FETCH 6 OK HW=0 alone.",
			Hint:     "Which records must a member hold so that no acknowledged record can be lost?",
			Replaces: "Reached",
		},
		Apply: func(r *kafka.Rules) {
			r.Reached = func(_ *kafka.Config, s *kafka.State, follower int, _ int64) bool {
				return s.Followers[follower].LEO >= s.LEO
			}
		},
	}
}

func joinNeedsTime() Mistake {
	return Mistake{
		Words: metadata{
			ID: "join-needs-time", Title: "the program keeps out a follower not caught up lately",
			Topic: topicExpanding, Stage: "5-expand",
			Does: "The program keeps out a follower that has the committed records, unless that follower was also " +
				"caught up within LAG_MAX.",
			Tempting: "It seems pointless to add a follower that the next CHECK would drop.",
			LessonSays: "Partition.isFollowerInSync compares only offsets. Time plays no part in whether a follower " +
				"joins.",
			Shows: "LEADER 5,6,7 isr 5,7; APPEND 1 acks 1; FETCH 6 0: Kafka prints ALTER_PARTITION VERSION=1 " +
				"ISR=5,6,7; this program prints FETCH 6 OK HW=0 alone.",
			Hint:     "Joining and leaving the ISR have separate rules. Which of them mentions time?",
			Replaces: "Reached",
		},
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
		Words: metadata{
			ID: "join-ignores-hw", Title: "the program lets an outsider join at any offset",
			Topic: topicExpanding, Stage: "5-expand",
			Does:     "The program proposes a follower for the ISR at its first fetch, whatever its offset.",
			Tempting: "It is back and fetching, and the HW will wait for it from now on.",
			LessonSays: "Partition.isFollowerInSync requires its LEO to be at or above the HW. Otherwise records would " +
				"count as committed although a member lacks them.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0: Kafka prints FETCH 6 OK HW=1 alone; this " +
				"program prints ALTER_PARTITION VERSION=1 ISR=5,6.",
			Hint: "The HW is 1 and the follower asks for offset 0. If the leader died now, who would hold " +
				"record 0?",
			Replaces: "Reached",
		},
		Apply: func(r *kafka.Rules) {
			r.Reached = func(*kafka.Config, *kafka.State, int, int64) bool { return true }
		},
	}
}

func joinWhilePending() Mistake {
	return Mistake{
		Words: metadata{
			ID: "join-while-pending", Title: "the program proposes a join although a change is pending",
			Topic: topicExpanding, Stage: "5-expand",
			Does: "The program sends a request at every fetch that meets the conditions for joining, even while " +
				"another change is pending.",
			Tempting:   "The follower is still outside the ISR and still meets the conditions.",
			LessonSays: "Partition.needsExpandIsr requires !isInflight: one change at a time.",
			Shows: "LEADER 5,6 isr 5; FETCH 6 0; FETCH 6 0: Kafka prints FETCH 6 OK HW=0 alone; this program " +
				"prints ALTER_PARTITION VERSION=1 ISR=5,6.",
			Hint:     "The same follower fetches twice before the controller answers. What would a second request add?",
			Replaces: "Expands",
		},
		Apply: func(r *kafka.Rules) { r.Expands = func(*kafka.State) bool { return true } }, // whether a join may be proposed now
	}
}

func resetOutsidersToo() Mistake {
	return Mistake{
		Words: metadata{
			ID: "reset-outsiders-too", Title: "the program counts outsiders as caught up at a new epoch",
			Topic: topicExpanding, Stage: "5-expand",
			Does:     "The program sets every follower's lastCaughtUpTime to the current time at a new leader epoch.",
			Tempting: "One loop over all followers is simpler, and a fresh start seems fair to all.",
			LessonSays: "Replica.resetReplicaState sets it to 0, meaning never, for followers outside the ISR: the HW " +
				"must not wait for a follower that the leader knows nothing about.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks all: Kafka prints APPEND 1-1 " +
				"OK; this program prints nothing.",
			Hint:     "A follower outside the ISR has never been caught up. Should the HW wait for it?",
			Replaces: "Reset",
		},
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
		Words: metadata{
			ID: "hw-of-committed-isr", Title: "the program lets the HW pass a follower that is joining",
			Topic: topicExpanding, Stage: "5-expand",
			Does: "The program takes the smallest LEO of the committed ISR as the HW, and counts a joining follower " +
				"only after the answer.",
			Tempting: "Nothing has changed until the controller has said so.",
			LessonSays: "PendingExpandIsr.maximalIsr includes the joining follower. The controller may already have " +
				"accepted it, and the HW must never be ahead of a member. Waiting for one more replica is always " +
				"safe.",
			Shows: "LEADER 5,6 isr 5; FETCH 6 0; +501 APPEND 1 acks all: Kafka prints nothing; this program " +
				"prints APPEND 0-0 OK.",
			Hint: "The controller has accepted, but its answer has not arrived yet. Which replicas are really in " +
				"the ISR?",
			Replaces: "MaximalISR",
		},
		Apply: func(r *kafka.Rules) { r.MaximalISR = func(s *kafka.State) kafka.Set { return s.ISR } }, // the replicas that limit the HW
	}
}

func noWaitForJoiner() Mistake {
	return Mistake{
		Words: metadata{
			ID: "no-wait-for-joiner", Title: "the program lets the HW pass a caught-up outsider",
			Topic: topicExpanding, Stage: "5-expand",
			Does:     "The program never holds the HW back for a follower outside the ISR.",
			Tempting: "The HW is about the ISR, and that is what the lesson says.",
			LessonSays: "Partition.maybeIncrementLeaderHW waits for a follower that is caught up and may join " +
				"(shouldWaitForReplicaToJoinIsr). Otherwise the HW of a lone leader would always stay ahead, and " +
				"the follower could never join.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
				"all: Kafka prints nothing; this program prints APPEND 2-2 OK.",
			Hint:     "The leader is alone and writes all the time. At which fetch does a follower reach the HW?",
			Replaces: "WaitsFor",
		},
		Apply: func(r *kafka.Rules) {
			r.WaitsFor = func(*kafka.Rules, *kafka.Config, *kafka.State, int, int64) bool { return false }
		},
	}
}

func acksAllByLEOs() Mistake {
	return Mistake{
		Words: metadata{
			ID: "acks-all-by-leos", Title: "the program answers acks all by members' LEOs, not the HW",
			Topic: topicExpanding, Stage: "5-expand",
			Does: "The program answers an append when every member of the ISR holds it, even if the HW has not " +
				"passed it.",
			Tempting: "All members hold it: that is what acks all means in most books.",
			LessonSays: "Partition.checkEnoughReplicasReachOffset looks only at the HW. When the HW waits, for a joining " +
				"follower or for min ISR, the producer waits too.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
				"all: Kafka prints nothing; this program prints APPEND 2-2 OK.",
			Hint:     "A consumer cannot read the record yet. May the producer be told that it is safe?",
			Replaces: "Answered",
		},
		Apply: func(r *kafka.Rules) {
			r.Answered = func(s *kafka.State, p kafka.Produced) bool { return !p.All || allMembersHave(s, p.Last) } // All means acks=all
		},
	}
}

func hwBeforeJoin() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-before-join", Title: "the program judges a join by the HW after the fetch",
			Topic: topicExpanding, Stage: "5-expand",
			Does: "The program updates the follower at a fetch, raises the HW, and only then asks whether the " +
				"follower has reached it.",
			Tempting: "With the newest HW the test seems safer.",
			LessonSays: "Partition.updateFollowerFetchState calls maybeExpandIsr first and maybeIncrementLeaderHW after " +
				"it. The joining follower counts at once, so the fetch that reaches the HW cannot also move the " +
				"HW past it.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
				"all; +501 FETCH 6 2: Kafka prints ALTER_PARTITION VERSION=1 ISR=5,6; this program prints " +
				"APPEND 2-2 OK.",
			Hint:     "The follower is exactly at the HW. Is it still, after the HW has moved?",
			Replaces: "Steps",
		},
		Apply: func(r *kafka.Rules) {
			r.Steps.Fetch = steplist.InsertBefore(steplist.Without(r.Steps.Fetch, kafka.RaiseHWIfMoved), kafka.ProposeJoin, kafka.RaiseHWIfMoved)
		},
	}
}

func hwAtEveryFetch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-at-every-fetch", Title: "the program raises the HW at a fetch that changes no LEO",
			Topic: topicExpanding, Stage: "5-expand",
			Does: "The program recomputes the HW at every fetch that it serves, even when the follower asks for the " +
				"same offset as before.",
			Tempting: "It looks harmless: where no LEO changed, the smallest LEO did not change either.",
			LessonSays: "Partition.updateFollowerFetchState raises the HW only if the follower's LEO changed. As time " +
				"passes the HW may stop waiting for a follower, but it moves only at the next event that " +
				"recomputes it.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
				"all; +501 FETCH 6 1: Kafka prints FETCH 6 OK HW=2 alone; this program prints APPEND 2-2 " +
				"OK.",
			Hint: "Apart from offsets, what decides which followers the HW waits for? Can that change without a " +
				"fetch?",
			Replaces: "Steps",
		},
		Apply: func(r *kafka.Rules) {
			r.Steps.Fetch = steplist.Replace(r.Steps.Fetch, kafka.RaiseHWIfMoved, kafka.RaiseHW)
		},
	}
}

func hwAtCheck() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-at-check", Title: "the program raises the HW at CHECK",
			Topic: topicExpanding, Stage: "5-expand",
			Does:     "The program proposes the shrink at CHECK, and also raises the HW.",
			Tempting: "In the lesson the check raises it, since followers leave there.",
			LessonSays: "No follower has left yet: Partition.maybeShrinkIsr sends a request and does not touch the HW. " +
				"The answer raises it.",
			Shows: "LEADER 5,6 isr 5; APPEND 1 acks 1; FETCH 6 0; APPEND 1 acks 1; FETCH 6 1; APPEND 1 acks " +
				"all; +501 CHECK: Kafka prints nothing; this program prints APPEND 2-2 OK.",
			Hint:     "Apart from the time, what has changed for the HW between the last command and this CHECK?",
			Replaces: "Steps",
		},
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
