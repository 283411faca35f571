package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// caughtUp returns the mistakes in the caught-up rule, which updates a follower's lastCaughtUpTime
// when it fetches. The correct rule has two branches:
//
//	if offset >= the leader's LEO:        the follower is caught up now
//	else if offset >= lastFetchLeaderLEO: it was caught up at its previous fetch
func caughtUp() []Mistake {
	return []Mistake{
		noSecondBranch(),
		secondBranchNow(),
		secondBranchStrict(),
		secondBranchAgainstHW(),
		anyProgressCounts(),
		anyFetchCounts(),
		previousLEOOnlyWhenCaughtUp(),
		sharedFetchState(),
		clockStartsAtFirstFetch(),
		caughtUpAtHW(),
	}
}

func noSecondBranch() Mistake {
	return Mistake{
		ID: "no-second-branch", Title: "the second branch of the caught-up rule has no effect",
		CommonName: "the missing second caught-up branch",
		Topic:      CaughtUpRule, Stage: "4-caught-up", Lesson: true, Seen: 10,
		Does: "The program counts a follower as caught up only when it asks for the very end of the leader's " +
			"log. Several faults have that effect, such as: the second branch is missing; lastFetchLeaderLEO " +
			"is overwritten before it is tested; lastFetchTime is never stored.",
		Tempting: `"Caught up" sounds like "has everything right now", and in a quiet trace that is enough. The ` +
			`second branch looks like a refinement that can wait.`,
		LessonSays: "If a fetch reaches the LEO that the leader had at the follower's previous fetch, the follower " +
			"was caught up then. This second branch lets it stay while the log keeps growing.",
		Shows: "LAG_MAX 500. Broker 6 fetches at t=300 (the leader has 4) and asks for offset 4 at t=600 " +
			"(the leader has 8). At t=700 a right program prints ISR=5,6, because 700 - 300 = 400; this " +
			"one prints ISR=5.",
		Hint: "The second branch compares the offset with lastFetchLeaderLEO. Is that branch missing? If not, do you " +
			"overwrite lastFetchLeaderLEO before it, or never store lastFetchTime?",
		Neighbor: &reference.Neighbor{
			Forced: "any-fetch-counts",
			// Broker 7 holds the HW at 0, so that only the ISR depends on whether the last fetch of broker 6 counts.
			Trace: "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6 7\n" +
				"t=0 FETCH 6 offset 0\nt=150 FETCH 7 offset 0\nt=160 APPEND 4\n" +
				"t=170 FETCH 7 offset 0\nt=300 FETCH 6 offset 0\n" +
				"t=400 STATUS\nt=600 STATUS\nt=900 STATUS\n",
			Advice: "the first branch of the caught-up rule; check the second branch, or add it if it is missing",
		},
		Replaces: "CaughtUp",
		Apply: func(r *isr.Rules) {
			r.CaughtUp = withSecondBranch(func(*isr.State, *isr.Replica, int64) bool { return false }, previousFetchTime)
		},
	}
}

func secondBranchNow() Mistake {
	return Mistake{
		ID: "second-branch-now", Title: "the program sets lastCaughtUpTime to the time of the wrong fetch",
		Topic: CaughtUpRule, Stage: "4-caught-up",
		Does: "The program sets lastCaughtUpTime to the time of this fetch in the second branch. Storing lastFetchTime " +
			"before the rule has the same effect.",
		Tempting: "The fetch is happening now, and the first branch uses that time too.",
		LessonSays: "The second branch shows only that the follower was caught up when it fetched before, so it " +
			"sets lastCaughtUpTime to lastFetchTime.",
		Shows: "LAG_MAX 500. Broker 6 fetches at t=300 (the leader has 4) and asks for offset 4 at t=600 " +
			"(the leader has 8). At t=900 a right program prints ISR=5, because 900 - 300 = 600; this one " +
			"prints ISR=5,6.",
		Hint: "The second branch needs the time of the previous fetch. Do you use the time of this fetch, or overwrite " +
			"lastFetchTime before the test?",
		Replaces: "CaughtUp",
		Apply: func(r *isr.Rules) {
			r.CaughtUp = withSecondBranch(func(_ *isr.State, f *isr.Replica, offset int64) bool {
				return offset >= f.LastFetchLeaderLEO
			}, thisFetchTime)
		},
	}
}

func secondBranchStrict() Mistake {
	return Mistake{
		ID: "second-branch-strict", Title: "the program skips the second branch when offset = lastFetchLeaderLEO",
		Topic: CaughtUpRule, Stage: "4-caught-up",
		Does: "The program applies the second branch only when the follower asks for more than the leader had " +
			"at its previous fetch, and not when it asks for exactly as much.",
		Tempting: `"Ahead of last time" feels like real progress, and "the same as last time" feels like none.`,
		LessonSays: "The second branch applies if the offset is at least lastFetchLeaderLEO. If both are 10, the " +
			"follower has records 0 to 9, which is all that the leader had.",
		Shows: "LAG_MAX 500. Broker 6 fetches at t=200 while the leader has 10, and asks for offset 10 at " +
			"t=400, after one more APPEND. At t=650 a right program prints ISR=5,6; this one prints " +
			"ISR=5.",
		Hint:     "An equal offset is enough. Does your comparison require a greater one?",
		Replaces: "CaughtUp",
		Apply: func(r *isr.Rules) {
			r.CaughtUp = withSecondBranch(func(_ *isr.State, f *isr.Replica, offset int64) bool {
				return offset > f.LastFetchLeaderLEO
			}, previousFetchTime)
		},
	}
}

func secondBranchAgainstHW() Mistake {
	return Mistake{
		ID: "second-branch-against-hw", Title: "the program uses the HW in the second branch",
		Topic: CaughtUpRule, Stage: "4-caught-up",
		Does: "The program compares the fetch offset with the high watermark in the second branch, instead of " +
			"with lastFetchLeaderLEO.",
		Tempting: "The high watermark is the best-known offset in the log, and the rule for joining does compare with it. It is " +
			"easy to carry the same test over.",
		LessonSays: "The second branch compares the offset with lastFetchLeaderLEO, which is what the leader had. " +
			"The HW is only what all members of the ISR have.",
		Shows: "LAG_MAX 500. Broker 6 fetches at t=200 from offset 0 (the leader has 10) and at t=400 from " +
			"offset 3. At t=600 a right program prints ISR=5; this one takes 3 >= HW for caught up and " +
			"prints ISR=5,6.",
		Hint:     "In the second branch, the offset must reach lastFetchLeaderLEO. Do you compare it with the HW?",
		Replaces: "CaughtUp",
		Apply: func(r *isr.Rules) {
			r.CaughtUp = withSecondBranch(func(s *isr.State, _ *isr.Replica, offset int64) bool { return offset >= s.HW }, previousFetchTime)
		},
	}
}

func anyProgressCounts() Mistake {
	return Mistake{
		ID: "any-progress-counts", Title: "the program counts any progress as caught up",
		Topic: CaughtUpRule, Stage: "4-caught-up",
		Does: "The program counts a follower as caught up when it asks for more than it asked for last time, " +
			"however far behind it is.",
		Tempting: "It is moving, so it must be keeping up. A follower that works hard seems to deserve its " +
			"place.",
		LessonSays: "A follower is caught up only if it reaches the leader's LEO, now or as it was at the previous " +
			"fetch. A higher offset than before is not enough.",
		Shows: "LAG_MAX 500, the leader has 100. Broker 6 fetches from 0, 10 and 20 at t=200, t=400 and " +
			"t=600. At t=700 a right program prints ISR=5; this one prints ISR=5,6.",
		Hint:     "Do you compare the offset with the follower's own LEO? Both branches compare it with a LEO of the leader.",
		Replaces: "CaughtUp", Wraps: true,
		Apply: func(r *isr.Rules) {
			original := r.CaughtUp
			r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
				if f := &s.Replicas[follower]; offset > f.LEO {
					return max(f.LastCaughtUpTime, t)
				}
				return original(s, follower, t, offset)
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.CaughtUp = withSecondBranch(func(_ *isr.State, f *isr.Replica, offset int64) bool {
					return offset > f.LEO || offset >= f.LastFetchLeaderLEO
				}, previousFetchTime)
			},
			func(r *isr.Rules) { // in this variant, a fetch without progress never counts, even at the end of the log
				r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
					f := &s.Replicas[follower]
					if offset > f.LEO {
						return max(f.LastCaughtUpTime, t)
					}
					return f.LastCaughtUpTime
				}
			},
		},
	}
}

func anyFetchCounts() Mistake {
	return Mistake{
		ID: "any-fetch-counts", Title: "the program measures lag from the last fetch",
		Topic: CaughtUpRule, Stage: "3-shrink", Seen: 23,
		Does: "The program measures lag from the follower's last fetch, whatever offset it asked for: STATUS uses lastFetchTime, or every FETCH sets lastCaughtUpTime.",
		Tempting: `A follower that still talks to the leader is alive, and "last seen" is how heartbeats work ` +
			`everywhere else.`,
		LessonSays: "The lag counts from lastCaughtUpTime, and not from lastFetchTime. Only a fetch that reaches " +
			"the leader's LEO or lastFetchLeaderLEO changes lastCaughtUpTime.",
		Shows: "LAG_MAX 500, the leader has 100. Broker 6 asks for offset 0 at t=300 and again at t=600. At " +
			"t=700 a right program prints ISR=5; this one prints ISR=5,6.",
		Hint:     "Does STATUS use lastFetchTime, or does every FETCH set lastCaughtUpTime?",
		Replaces: "CaughtUp",
		Apply: func(r *isr.Rules) {
			r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
				return max(s.Replicas[follower].LastCaughtUpTime, t)
			}
		},
	}
}

func previousLEOOnlyWhenCaughtUp() Mistake {
	return Mistake{
		ID: "previous-leo-only-when-caught-up", Title: "the program forgets a fetch that was behind",
		Topic: CaughtUpRule, Stage: "4-caught-up",
		Does: "The program stores lastFetchLeaderLEO and lastFetchTime only when one of the two branches " +
			"applied. After any other fetch, it still remembers an older one.",
		Tempting: "The three assignments look as if they belong together, so all of them end up inside the if.",
		LessonSays: "Every fetch sets the follower's LEO, lastFetchLeaderLEO and lastFetchTime, whether or not one " +
			"of the two branches applies.",
		Shows: "LAG_MAX 500. Broker 6 fetches from 0 at t=100 (the leader has 4), 2 at t=300 (8) and 8 at " +
			"t=500 (12). At t=700 a right program prints ISR=5,6, because 700 - 300 = 400; this one " +
			"prints ISR=5.",
		Hint:     "Do you store lastFetchLeaderLEO and lastFetchTime only if a branch applies?",
		Replaces: "Remember", // the rule that stores lastFetchLeaderLEO and lastFetchTime
		Apply: func(r *isr.Rules) {
			r.Remember = func(s *isr.State, follower int, t, offset int64) {
				f := &s.Replicas[follower]
				if offset >= s.LeaderLEO() || offset >= f.LastFetchLeaderLEO {
					f.LastFetchLeaderLEO = s.LeaderLEO()
					f.LastFetchTime = t
				}
			}
		},
	}
}

func sharedFetchState() Mistake {
	return Mistake{
		ID: "shared-fetch-state", Title: "the program uses the previous fetch of another follower",
		Topic: CaughtUpRule, Stage: "4-caught-up", Seen: 1,
		Does: "The program has one lastFetchLeaderLEO and one lastFetchTime for the whole partition, so it " +
			"judges each follower by whoever fetched last.",
		Tempting: "The rule reads as if there were one follower, and with one follower a single pair of " +
			"variables is right.",
		LessonSays: "Each follower has its own lastCaughtUpTime, lastFetchTime and lastFetchLeaderLEO.",
		Shows: "LAG_MAX 500. Broker 6 fetches at t=100 (the leader has 4), 7 at t=400 (8), then 6 asks for " +
			"offset 4 at t=450. At t=550 a right program prints ISR=5,6,7; this one judged 6 by 7's " +
			"fetch: ISR=5,7.",
		Hint:     "Do all followers share one lastFetchLeaderLEO and one lastFetchTime?",
		Replaces: "Remember",
		Apply: func(r *isr.Rules) {
			r.Remember = func(s *isr.State, _ int, t, _ int64) {
				for i := range s.Replicas {
					s.Replicas[i].LastFetchLeaderLEO = s.LeaderLEO()
					s.Replicas[i].LastFetchTime = t
				}
			}
		},
	}
}

func clockStartsAtFirstFetch() Mistake {
	return Mistake{
		ID: "clock-starts-at-first-fetch", Title: "the program counts every first fetch as caught up",
		Topic: CaughtUpRule, Stage: "3-shrink",
		Does:     "The program sets a follower's lastCaughtUpTime to the time of its first fetch, whatever the offset.",
		Tempting: `A map that fills up as brokers appear is natural code, and "now" is a natural first value.`,
		LessonSays: "Every number starts at 0. So a first fetch below the leader's LEO takes the second branch, and " +
			"lastCaughtUpTime stays 0.",
		Shows: "LAG_MAX 500, the leader has 4. Broker 6 fetches for the first time at t=400, from offset 1. " +
			"At t=600 a right program prints ISR=5, because 600 - 0 > 500; this one prints ISR=5,6.",
		Hint:     "lastCaughtUpTime starts at 0. Do you start it at the time of the first fetch?",
		Replaces: "CaughtUp", Wraps: true,
		Apply: firstFetchIsCaughtUp,
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) { // in this variant, STATUS also never removes a follower before its first fetch
				firstFetchIsCaughtUp(r)
				leaves := r.Leaves
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					return s.Replicas[replica].Fetched && leaves(c, s, replica, t)
				}
			},
		},
	}
}

func firstFetchIsCaughtUp(r *isr.Rules) {
	original := r.CaughtUp
	r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
		if !s.Replicas[follower].Fetched {
			return t
		}
		return original(s, follower, t, offset)
	}
}

func caughtUpAtHW() Mistake {
	return Mistake{
		ID: "caught-up-at-hw", Title: "the program counts reaching the HW as caught up",
		Topic: CaughtUpRule, Stage: "4-caught-up",
		Does: "The program counts a follower as caught up at the moment when it asks for an offset at or above " +
			"the high watermark.",
		Tempting: "Reaching the HW is enough to join the ISR, so it seems enough to count as caught up too.",
		LessonSays: "The first branch compares the offset with the leader's LEO. The HW is what the slowest member " +
			"has, so even the slowest reaches it.",
		Shows: "LAG_MAX 500, the leader has 10. Broker 6 fetches from 0 at t=300 and from 5 at t=400. At t=700 a " +
			"right program prints ISR=5, because 700 - 0 > 500; this one prints ISR=5,6.",
		Hint:     "The offset must reach the leader's LEO. Do you compare it with the HW?",
		Replaces: "CaughtUp",
		Apply: func(r *isr.Rules) {
			r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
				f := &s.Replicas[follower]
				if offset >= s.HW {
					return max(f.LastCaughtUpTime, t)
				}
				return f.LastCaughtUpTime
			}
		},
	}
}

// withSecondBranch returns a caught-up rule with the correct first branch and a custom second
// branch. If a fetch is not at the end of the leader's log, applies decides whether the second
// branch is taken, and caughtUpAt returns the time to which lastCaughtUpTime is then raised.
func withSecondBranch(
	applies func(s *isr.State, f *isr.Replica, offset int64) bool,
	caughtUpAt fetchTime,
) func(s *isr.State, follower int, t, offset int64) int64 {
	return func(s *isr.State, follower int, t, offset int64) int64 {
		f := &s.Replicas[follower]
		if offset >= s.LeaderLEO() {
			return max(f.LastCaughtUpTime, t)
		}
		if applies(s, f, offset) {
			return max(f.LastCaughtUpTime, caughtUpAt(f, t))
		}
		return f.LastCaughtUpTime
	}
}
