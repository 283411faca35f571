package mistakes

import "isrgrade/reference/kafka"

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. CHECK proposes to remove late
// followers from the ISR. The caught-up rule has two branches: a follower is caught up now if it asks for the
// leader's LEO, and was caught up at its previous fetch if it has reached the leader's LEO of that time.

// shrink returns the mistakes about when a follower is caught up, and when CHECK removes it.
func shrink() []Mistake {
	return []Mistake{
		silenceIsEnough(), noSecondBranch(), secondBranchNow(), fetchTimeOnlyWhenCaughtUp(), lagInclusive(),
		lagFromLastFetch(), shrinkOneAtATime(), checkWhilePending(),
	}
}

func silenceIsEnough() Mistake {
	return Mistake{
		Words: metadata{
			ID: "silence-is-enough", Title: "the program drops a silent follower that has everything",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program looks at lastCaughtUpTime alone in CHECK, so it drops a follower that has been " +
				"silent for longer than LAG_MAX.",
			Tempting: "That is the lesson's rule, and a follower that says nothing may well be dead.",
			LessonSays: "ReplicaState.isCaughtUp first checks whether the follower's LEO equals the leader's. A follower " +
				"that has every record stays, however long it is silent. Detecting dead brokers is the " +
				"controller's job.",
			Shows: "LEADER 5,6 isr 5,6; FETCH 6 0; +501 CHECK: Kafka prints nothing; this program prints " +
				"ALTER_PARTITION VERSION=1 ISR=5.",
			Hint:     "Which record would be at risk if this follower stayed in the ISR?",
			Replaces: "IsCaughtUp",
		},
		Apply: func(r *kafka.Rules) {
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, follower int, now int64) bool {
				return now-s.Followers[follower].LastCaughtUpTime <= c.LagMax
			}
		},
	}
}

func noSecondBranch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "no-second-branch", Title: "the second branch of the caught-up rule has no effect",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program counts a follower as caught up only when it asks for the very end of the log.",
			Tempting: "In a quiet trace the first branch is enough, and the second looks like a refinement that " +
				"can wait.",
			LessonSays: "A follower that now has everything the leader had at its previous fetch was caught up at that " +
				"time, so Replica.updateFetchStateOrThrow sets lastCaughtUpTime to lastFetchTime. Without this, a " +
				"busy leader drops every follower.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks 1; +100 FETCH 6 0; APPEND 1 acks 1; +1 FETCH 6 1; +499 " +
				"CHECK: Kafka prints nothing; this program prints ALTER_PARTITION VERSION=1 ISR=5.",
			Hint: "For each fetch, write down the leader's LEO at the previous one. When does the new offset prove " +
				"something about that moment, and is the old value still stored when you test it?",
			Replaces: "CaughtUpTime",
		},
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
		Words: metadata{
			ID: "second-branch-now", Title: "the program credits the time of this fetch, not of the previous one",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program sets lastCaughtUpTime to the time of the current fetch when a follower reaches the " +
				"LEO that the leader had at its previous fetch.",
			Tempting: "The current time is at hand, and the two branches look alike.",
			LessonSays: "It was caught up at its previous fetch, not now: the second branch of " +
				"Replica.updateFetchStateOrThrow uses lastFetchTimeMs.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks 1; +100 FETCH 6 0; +500 CHECK: Kafka prints " +
				"ALTER_PARTITION VERSION=1 ISR=5; this program prints nothing.",
			Hint:     "The follower still lacks records when it fetches. For which moment does it have them all?",
			Replaces: "CaughtUpTime",
		},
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
		Words: metadata{
			ID: "fetch-time-only-when-caught-up", Title: "the program counts only a caught-up fetch for lastFetchTime",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:     "The program still remembers the time of an older fetch after a fetch that satisfies neither branch.",
			Tempting: "The assignments seem to belong to being caught up, so one of them ends up inside the if.",
			LessonSays: "Every fetch is remembered: Replica.updateFetchStateOrThrow stores the time and the " +
				"leader's LEO of each, together.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 2 acks 1; FETCH 6 2; +100 FETCH 6 1; APPEND 1 acks 1; +1 " +
				"FETCH 6 2; +499 CHECK: Kafka prints nothing; this program prints ALTER_PARTITION " +
				"VERSION=1 ISR=5.",
			Hint: "Follow a fetch that satisfies neither branch. Which time will the next fetch use for " +
				"lastCaughtUpTime?",
			Replaces: "FetchTime",
		},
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
		Words: metadata{
			ID: "lag-inclusive", Title: "the program counts exactly LAG_MAX as too late",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:       "The program treats a follower as out of sync when its lastCaughtUpTime is exactly LAG_MAX ago.",
			Tempting:   "A limit of 500 ms sounds as if time is up at 500 ms.",
			LessonSays: "ReplicaState.isCaughtUp says <= replicaMaxLagMs: exactly LAG_MAX is still in time.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +500 CHECK: Kafka prints nothing; this program prints " +
				"ALTER_PARTITION VERSION=1 ISR=5.",
			Hint:     "When the lag equals the limit exactly, is the follower late?",
			Replaces: "IsCaughtUp",
		},
		Apply:    func(r *kafka.Rules) { r.IsCaughtUp = lagStrictlyBelowMax },
		Variants: []func(*kafka.Rules){inCheckOnly(lagStrictlyBelowMax)},
	}
}

func lagFromLastFetch() Mistake {
	return Mistake{
		Words: metadata{
			ID: "lag-from-last-fetch", Title: "the program measures lag from the last fetch",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program treats a follower as out of sync when its last fetch was more than LAG_MAX ago, " +
				"whatever its offset.",
			Tempting: "A follower that still talks is alive, and last seen is how heartbeats work everywhere else.",
			LessonSays: "ReplicaState.isCaughtUp measures from lastCaughtUpTimeMs. A follower can keep fetching and still " +
				"fall behind. At the start of an epoch, a member counts as caught up even before it fetches.",
			Shows: "LEADER 5,6 isr 5,6; +5 CHECK: Kafka prints nothing; this program prints ALTER_PARTITION " +
				"VERSION=1 ISR=5.",
			Hint:     "A member of the ISR has not fetched since the election. Is it late immediately?",
			Replaces: "IsCaughtUp",
		},
		Apply:    func(r *kafka.Rules) { r.IsCaughtUp = lagSinceLastFetch },
		Variants: []func(*kafka.Rules){inCheckOnly(lagSinceLastFetch), func(r *kafka.Rules) { r.IsCaughtUp = fetchedRecently }},
	}
}

func shrinkOneAtATime() Mistake {
	return Mistake{
		Words: metadata{
			ID: "shrink-one-at-a-time", Title: "the program drops only one follower at CHECK",
			Topic: topicShrinking, Stage: "4-shrink",
			Does:     "The program proposes to remove only the member with the lowest id when several are late.",
			Tempting: "Only one change can be pending, and an expansion also concerns a single follower.",
			LessonSays: "One change can drop several members: Partition.maybeShrinkIsr puts all of getOutOfSyncReplicas " +
				"into one request.",
			Shows: "LEADER 5,6,7 isr 5,6,7; +501 CHECK: Kafka prints ALTER_PARTITION VERSION=1 ISR=5; this " +
				"program prints ALTER_PARTITION VERSION=1 ISR=5,7.",
			Hint:     "Two followers are late at the same CHECK. How many requests does it take?",
			Replaces: "Leaving",
		},
		Apply: func(r *kafka.Rules) { r.Leaving = lowestID },
	}
}

func checkWhilePending() Mistake {
	return Mistake{
		Words: metadata{
			ID: "check-while-pending", Title: "the program proposes at CHECK although a change is pending",
			Topic: topicShrinking, Stage: "4-shrink",
			Does: "The program sends a request at each CHECK while members are late, even when the controller has " +
				"not yet decided the last one.",
			Tempting: "The members are still late, and asking again seems to do no harm.",
			LessonSays: "Partition.getOutOfSyncReplicas returns no replicas while isInflight: one change at a time, until " +
				"the controller has answered.",
			Shows: "LEADER 5,6 isr 5,6; +501 CHECK; CHECK: Kafka prints nothing; this program prints " +
				"ALTER_PARTITION VERSION=1 ISR=5.",
			Hint:     "What does the leader know about the ISR between its request and the answer?",
			Replaces: "Shrinks",
		},
		Apply: func(r *kafka.Rules) { r.Shrinks = func(*kafka.State) bool { return true } }, // whether a removal may be proposed now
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
