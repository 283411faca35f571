package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// This file defines the mistakes about CHECK, which proposes to remove from the ISR the followers that are not caught
// up.
//
// Some names refer to the two branches of the rule for lastCaughtUpTime. In the first branch, a follower that asks for
// the leader's log end offset (LEO) is caught up now. In the second, a follower that has reached the LEO that the
// leader had at the follower's previous fetch was caught up at the time of that fetch.

// shrink returns the mistakes about when a follower is caught up, and when CHECK removes it.
func shrink() []Mistake {
	return []Mistake{
		silenceIsEnough(), noSecondBranch(), secondBranchNow(), fetchTimeOnlyWhenCaughtUp(), lagInclusive(),
		lagFromLastFetch(), shrinkOneAtATime(), checkWhilePending(),
	}
}

func silenceIsEnough() Mistake {
	return Mistake{
		ID: "silence-is-enough", Title: "the program counts a follower as late although it has every record",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program looks only at lastCaughtUpTime. So CHECK removes a follower that has not fetched for " +
			"longer than LAG_MAX, even if its LEO equals the leader's.",
		Tempting: "That is the lesson's rule, and a follower that says nothing may well be dead.",
		LessonSays: "A follower whose LEO equals the leader's is caught up, however long ago it fetched " +
			"(ReplicaState.isCaughtUp).",
		Shows: "LEADER 5,6 isr 5,6; FETCH 6 0; +501 CHECK: Kafka prints nothing; this program prints " +
			"ALTER_PARTITION VERSION=1 ISR=5.",
		Hint:     "A follower whose LEO equals the leader's is always caught up. Do you look only at lastCaughtUpTime?",
		Replaces: "IsCaughtUp",
		Apply: func(r *kafka.Rules) {
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, follower int, now int64) bool {
				return now-s.Followers[follower].LastCaughtUpTime <= c.LagMax
			}
		},
	}
}

func noSecondBranch() Mistake {
	return Mistake{
		ID: "no-second-branch", Title: "the program sets lastCaughtUpTime only for a fetch at the leader's LEO",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program updates lastCaughtUpTime at a fetch only if the follower asks for the leader's LEO. " +
			"The second case of step 6 of FETCH has no effect.",
		Tempting: "In a quiet trace the first branch is enough, and the second looks like a refinement that " +
			"can wait.",
		LessonSays: "If the offset is below the LEO but reaches lastFetchLeaderLEO, the follower was caught up at its " +
			"previous fetch. So lastCaughtUpTime rises to lastFetchTime (Replica.updateFetchStateOrThrow).",
		Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks 1; +100 FETCH 6 0; APPEND 1 acks 1; +1 FETCH 6 1; +499 " +
			"CHECK: Kafka prints nothing; this program prints ALTER_PARTITION VERSION=1 ISR=5.",
		Hint: "An offset that reaches lastFetchLeaderLEO raises lastCaughtUpTime to lastFetchTime. Is that test " +
			"missing, or do you overwrite these two values before it?",
		Neighbor: &reference.Neighbor{
			Forced: "lag-from-last-fetch",
			Trace: "LAG_MAX 500\nMIN_ISR 1\nBROKERS 5@50 6@60\nLOG 0 HW 0\n" +
				"t=1000 LEADER epoch 1 version 1 replicas 5,6 isr 5,6\nt=1000 APPEND 4 acks 1\n" +
				"t=1300 FETCH 6@60 offset 2 epoch 1\nt=1400 CHECK\nt=1600 CHECK\nt=1900 CHECK\n",
			Advice: "a fetch at the leader's LEO; check the test against lastFetchLeaderLEO, " +
				"or add it if it is missing",
		},
		Replaces: "CaughtUpTime",
		Apply: func(r *kafka.Rules) {
			r.CaughtUpTime = func(s *kafka.State, follower int, now, offset int64) int64 {
				if offset >= s.LEO {
					return max(s.Followers[follower].LastCaughtUpTime, now)
				}
				return s.Followers[follower].LastCaughtUpTime
			}
		},
	}
}

func secondBranchNow() Mistake {
	return Mistake{
		ID: "second-branch-now", Title: "the program uses the time of this fetch, not of the previous one",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program sets lastCaughtUpTime to the time of the current fetch when a follower reaches the " +
			"LEO that the leader had at its previous fetch.",
		Tempting: "The current time is at hand, and the two branches look alike.",
		LessonSays: "If the offset reaches only lastFetchLeaderLEO, the follower was caught up at its previous fetch, " +
			"not now. So use lastFetchTime (Replica.updateFetchStateOrThrow).",
		Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks 1; +100 FETCH 6 0; +500 CHECK: Kafka prints " +
			"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
		Hint: "If the offset reaches only lastFetchLeaderLEO, lastCaughtUpTime rises to the time of the " +
			"previous fetch. Do you use the current time?",
		Replaces: "CaughtUpTime",
		Apply: func(r *kafka.Rules) {
			r.CaughtUpTime = func(s *kafka.State, follower int, now, offset int64) int64 {
				f := &s.Followers[follower]
				if offset >= s.LEO || offset >= f.LastFetchLeaderLEO {
					return max(f.LastCaughtUpTime, now)
				}
				return f.LastCaughtUpTime
			}
		},
	}
}

func fetchTimeOnlyWhenCaughtUp() Mistake {
	return Mistake{
		ID: "fetch-time-only-when-caught-up", Title: "the program does not update lastFetchTime at every fetch",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program keeps the old lastFetchTime after a fetch whose offset is below both the leader's " +
			"LEO and lastFetchLeaderLEO.",
		Tempting: "The assignments seem to belong to being caught up, so one of them ends up inside the if.",
		LessonSays: "Every fetch that is answered with OK sets lastFetchTime and lastFetchLeaderLEO, whatever its " +
			"offset (Replica.updateFetchStateOrThrow).",
		Shows: "LEADER 5,6 isr 5,6; APPEND 2 acks 1; FETCH 6 2; +100 FETCH 6 1; APPEND 1 acks 1; +1 " +
			"FETCH 6 2; +499 CHECK: Kafka prints nothing; this program prints ALTER_PARTITION " +
			"VERSION=1 ISR=5.",
		Hint: "Every fetch that is answered with OK sets lastFetchTime. Do you set it only inside the test for " +
			"being caught up?",
		Replaces: "FetchTime",
		Apply: func(r *kafka.Rules) {
			r.FetchTime = func(s *kafka.State, follower int, now, offset int64) int64 {
				f := &s.Followers[follower]
				if offset >= s.LEO || offset >= f.LastFetchLeaderLEO {
					return now
				}
				return f.LastFetchTime
			}
		},
	}
}

func lagInclusive() Mistake {
	return Mistake{
		ID: "lag-inclusive", Title: "the program counts exactly LAG_MAX as too late",
		Topic: topicShrinking, Stage: "4-shrink",
		Does:     "The program treats a follower as not caught up when its lastCaughtUpTime is exactly LAG_MAX ago.",
		Tempting: "A limit of 500 ms sounds as if time is up at 500 ms.",
		LessonSays: "A follower is still caught up if its lastCaughtUpTime is exactly LAG_MAX ago " +
			"(ReplicaState.isCaughtUp).",
		Shows: "LEADER 5,6,7 isr 5,6,7; +500 CHECK: Kafka prints nothing; this program prints " +
			"ALTER_PARTITION VERSION=1 ISR=5.",
		Hint: "A follower is still caught up when its lastCaughtUpTime is exactly LAG_MAX ago. Do you treat it as " +
			"late at that moment?",
		Replaces: "IsCaughtUp",
		Apply:    func(r *kafka.Rules) { r.IsCaughtUp = lagStrictlyBelowMax },
		Variants: []func(*kafka.Rules){inCheckOnly(lagStrictlyBelowMax)},
	}
}

func lagFromLastFetch() Mistake {
	return Mistake{
		ID: "lag-from-last-fetch", Title: "the program measures lag from the last fetch",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program decides whether a follower is late by the time of its last fetch, not by its " +
			"lastCaughtUpTime.",
		Tempting: "A follower that still talks is alive, and last seen is how heartbeats work everywhere else.",
		LessonSays: "The lag is the time since lastCaughtUpTime (ReplicaState.isCaughtUp). A follower can keep " +
			"fetching and still be late. When an epoch begins, a member is caught up even before it fetches.",
		Shows: "LEADER 5,6 isr 5,6; +5 CHECK: Kafka prints nothing; this program prints ALTER_PARTITION " +
			"VERSION=1 ISR=5.",
		Hint:     "The lag is the time since lastCaughtUpTime. Do you use the time of the last fetch instead?",
		Replaces: "IsCaughtUp",
		Apply:    func(r *kafka.Rules) { r.IsCaughtUp = lagSinceLastFetch },
		Variants: []func(*kafka.Rules){inCheckOnly(lagSinceLastFetch), func(r *kafka.Rules) { r.IsCaughtUp = fetchedRecently }},
	}
}

func shrinkOneAtATime() Mistake {
	return Mistake{
		ID: "shrink-one-at-a-time", Title: "the program proposes to remove only one follower at CHECK",
		Topic: topicShrinking, Stage: "4-shrink",
		Does:     "The program proposes to remove only the member with the lowest id when several are late.",
		Tempting: "Only one change can be pending, and an expansion also concerns a single follower.",
		LessonSays: "CHECK proposes the ISR without all members that are not caught up, in one request " +
			"(Partition.maybeShrinkIsr).",
		Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK: Kafka prints ALTER_PARTITION VERSION=1 ISR=5; this " +
			"program prints ALTER_PARTITION VERSION=1 ISR=5,7.",
		Hint: "CHECK proposes to remove all members that are not caught up, in one request. Does your loop stop " +
			"at the first one?",
		Replaces: "Leaving",
		Apply:    func(r *kafka.Rules) { r.Leaving = lowestID },
	}
}

func checkWhilePending() Mistake {
	return Mistake{
		ID: "check-while-pending", Title: "the program proposes at CHECK although a change is pending",
		Topic: topicShrinking, Stage: "4-shrink",
		Does: "The program sends a request at each CHECK while members are late, even when the controller has " +
			"not yet decided the last one.",
		Tempting: "The members are still late, and asking again seems to do no harm.",
		LessonSays: "Only one change can be pending. While it is, CHECK proposes nothing " +
			"(Partition.getOutOfSyncReplicas).",
		Shows: "LEADER 5,6 isr 5,6; +501 CHECK; CHECK: Kafka prints nothing; this program prints " +
			"ALTER_PARTITION VERSION=1 ISR=5.",
		Hint:     "CHECK proposes a change only if nothing is pending. Does your CHECK send a request while a change is pending?",
		Replaces: "Shrinks",
		// The rule Shrinks decides whether CHECK may now propose removing followers from the ISR.
		Apply: func(r *kafka.Rules) { r.Shrinks = func(*kafka.State) bool { return true } },
	}
}

func lagStrictlyBelowMax(c *kafka.Config, s *kafka.State, follower int, now int64) bool {
	f := &s.Followers[follower]
	return f.LEO == s.LEO || now-f.LastCaughtUpTime < c.LagMax
}

func lagSinceLastFetch(c *kafka.Config, s *kafka.State, follower int, now int64) bool {
	f := &s.Followers[follower]
	return f.LEO == s.LEO || now-f.LastFetchTime <= c.LagMax
}

// fetchedRecently is a wrong rule for whether a follower is caught up. It ignores offsets, and measures
// only the time since the follower's last fetch. For an ISR member that has not fetched in this leader
// epoch, it measures the time since the epoch began.
func fetchedRecently(c *kafka.Config, s *kafka.State, follower int, now int64) bool {
	f := &s.Followers[follower]
	return now-max(f.LastFetchTime, f.LastCaughtUpTime) <= c.LagMax
}

// inCheckOnly returns a mutation in which only the CHECK command uses the given wrong rule for whether
// a follower is caught up. The computation of the high watermark still uses the correct rule.
func inCheckOnly(isCaughtUp func(*kafka.Config, *kafka.State, int, int64) bool) func(*kafka.Rules) {
	return func(r *kafka.Rules) {
		correct := r.IsCaughtUp
		r.IsCaughtUp = isCaughtUp
		r.WaitsFor = func(rules *kafka.Rules, c *kafka.Config, s *kafka.State, follower int, now int64) bool {
			return correct(c, s, follower, now) && rules.Eligible(s, follower)
		}
	}
}

func lowestID(c *kafka.Config, late kafka.Set) kafka.Set {
	lowest := -1
	for broker := range late.Each() {
		if lowest < 0 || c.Brokers[broker].ID < c.Brokers[lowest].ID {
			lowest = broker
		}
	}
	return kafka.SetOf(lowest)
}
