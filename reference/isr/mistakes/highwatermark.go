package mistakes

import (
	"slices"

	"isrgrade/reference/isr"
)

// highWatermark returns the mistakes about the high watermark (HW). After every command, the correct rules raise it to
// the smallest log end offset (LEO) among the in-sync replicas (ISR). This file defines the mistakes that use another
// formula for the HW, and the files highwatermark_*.go define the rest.
func highWatermark() []Mistake {
	return []Mistake{
		hwOverAllReplicas(),
		hwDecreases(),
		hwIsLeaderLEO(),
		hwWithoutLeader(),
		hwOfMajority(),
		hwNotOnShrink(),
		hwNotOnAppend(),
		hwNotOnFetch(),
		hwOnlyAtStatus(),
		hwOffByOne(),
		hwSkipsNeverFetched(),
		hwFrozenBelowMinISR(),
		hwWaitsForJoiners(),
		hwOnlyAtFetch(),
	}
}

func hwOverAllReplicas() Mistake {
	return Mistake{
		ID: "hw-over-all-replicas", Title: "the program makes the HW wait for all replicas",
		Topic: HighWatermarkRule, Stage: "6-high-watermark", Lesson: true, Seen: 2,
		Does: "The program takes the smallest LEO of the whole replica list, in the ISR or not, as the high " +
			"watermark.",
		Tempting: `"Everybody has it" is the plainest idea of safe, and as long as nobody has left it is the ` +
			`same number.`,
		LessonSays: "Only the members of the ISR count for the HW, so it can rise when a slow follower leaves.",
		Shows: "LAG_MAX 500. 4 records at t=0, broker 6 never fetches. At t=550 it leaves, and a right " +
			"program prints HW=4 ISR=5; this one prints HW=0 ISR=5.",
		Hint:     "Only members of the ISR count for the HW. Does your minimum also include followers that have left?",
		Replaces: "HighWatermark",
		Apply: func(r *isr.Rules) {
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				return smallestLEO(s, func(*isr.Replica) bool { return true })
			}
		},
	}
}

func hwDecreases() Mistake {
	return Mistake{
		ID: "hw-decreases", Title: "the program moves the HW backwards",
		Topic: HighWatermarkRule, Stage: "6-high-watermark", Lesson: true, Seen: 11,
		Does:       "The program sets the high watermark to the current minimum, even when that is lower than before.",
		Tempting:   "Assigning the minimum takes one line, and it nearly always gives the right HW.",
		LessonSays: "The HW never decreases, because consumers may already have read the records below it.",
		Shows: "Broker 6 has all 4 records at t=10, then loses its tail and asks for offset 2 at t=20. At " +
			"t=30 a right program prints HW=4; this one prints HW=2.",
		Hint:     "The smallest LEO in the ISR can be below the HW. Do you lower the HW then?",
		Replaces: "Advance", // the rule that combines the old HW with the new minimum
		Apply: func(r *isr.Rules) {
			r.Advance = func(_, candidate int64) int64 {
				return candidate
			}
		},
	}
}

func hwIsLeaderLEO() Mistake {
	return Mistake{
		ID: "hw-is-leader-leo", Title: "the program prints the leader's LEO as the HW",
		Topic: HighWatermarkRule, Stage: "2-fetch", Seen: 4,
		Does:     "The program sets the high watermark to the leader's LEO, whatever the followers have.",
		Tempting: "The leader has the records, so they seem to be there.",
		LessonSays: "All members of the ISR must have the records below the HW, so it follows their smallest LEO, " +
			"and not the largest.",
		Shows: "The leader has 4 records, broker 6 asks for offset 3 at t=10. At t=20 a right program prints " +
			"LEO=4 HW=3; this one prints HW=4.",
		Hint:     "The HW is the smallest LEO in the ISR. Do you leave out the followers, or take the largest LEO?",
		Replaces: "HighWatermark",
		Apply: func(r *isr.Rules) {
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				return s.LeaderLEO()
			}
		},
	}
}

func hwWithoutLeader() Mistake {
	return Mistake{
		ID: "hw-without-leader", Title: "the program does not count the leader's own LEO for the HW",
		Topic: HighWatermarkRule, Stage: "6-high-watermark", Seen: 3,
		Does: "The program takes the minimum over the followers only. When the leader is alone in the ISR, the " +
			"program does not move the high watermark.",
		Tempting: "Followers are never ahead of the leader, so leaving it out changes nothing, until no " +
			"follower is left.",
		LessonSays: "The HW follows the smallest LEO in the ISR, and the leader is a member too. If it is the only " +
			"one, that is the leader's LEO.",
		Shows: "LAG_MAX 500. Broker 6 leaves at t=600 with HW=4. Three more records are appended at t=610. " +
			"At t=620 a right program prints LEO=7 HW=7; this one prints HW=4.",
		Hint:     "The leader can be alone in the ISR. Does your minimum leave out its LEO?",
		Replaces: "HighWatermark",
		Apply: func(r *isr.Rules) {
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				if leo, found := smallestFollowerLEO(s, func(r *isr.Replica) bool { return r.InISR }); found {
					return leo
				}
				return s.HW
			}
		},
	}
}

func hwOfMajority() Mistake {
	return Mistake{
		ID: "hw-of-majority", Title: "the program raises the HW as far as a majority has reached",
		Topic: HighWatermarkRule, Stage: "2-fetch", Seen: 2,
		Does:     "The program sets the high watermark to the offset that more than half of the replicas have reached.",
		Tempting: "Raft and other quorum protocols commit that way, and it is well known.",
		LessonSays: "The HW waits for all members of the ISR, and not for a majority. A slow follower holds it back " +
			"until that follower leaves the ISR.",
		Shows: "Brokers 5 and 6 have all 4 records at t=10, broker 7 has none and is still in the ISR. At " +
			"t=20 a right program prints HW=0; this one prints HW=4.",
		Hint:     "The HW waits for every member of the ISR. Do you take the middle LEO instead of the smallest?",
		Replaces: "HighWatermark",
		Apply: func(r *isr.Rules) {
			r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
				return reachedByMajority(s, func(*isr.Replica) bool { return true })
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 {
					return reachedByMajority(s, func(r *isr.Replica) bool { return r.InISR })
				}
			},
		},
		VariantDoes: []string{
			"The program sets the high watermark to the offset that more than half of the members of the ISR " +
				"have reached.",
		},
	}
}

// smallestLEO returns the smallest LEO among the leader and the followers for which include returns
// true.
func smallestLEO(s *isr.State, include func(*isr.Replica) bool) int64 {
	if leo, found := smallestFollowerLEO(s, include); found {
		return min(s.LeaderLEO(), leo)
	}
	return s.LeaderLEO()
}

// smallestFollowerLEO returns the smallest LEO among the followers for which include returns true,
// and reports whether there is such a follower.
func smallestFollowerLEO(s *isr.State, include func(*isr.Replica) bool) (leo int64, found bool) {
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		if replica := &s.Replicas[i]; include(replica) && (!found || replica.LEO < leo) {
			leo, found = replica.LEO, true
		}
	}
	return leo, found
}

// usualReplicas is the initial capacity of temporary slices with one element per replica. A
// constant capacity lets the compiler allocate them on the stack.
const usualReplicas = 8

// reachedByMajority returns the largest offset reached by a majority of the replicas for which
// include returns true.
func reachedByMajority(s *isr.State, include func(*isr.Replica) bool) int64 {
	leos := make([]int64, 0, usualReplicas)
	for i := range s.Replicas {
		if replica := &s.Replicas[i]; include(replica) {
			leos = append(leos, replica.LEO)
		}
	}
	if len(leos) == 0 {
		return s.HW
	}
	slices.Sort(leos)
	return leos[(len(leos)-1)/2]
}
