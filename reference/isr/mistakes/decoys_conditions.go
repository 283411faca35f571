package mistakes

import (
	"slices"

	"isrgrade/reference/isr"
)

// This file lists the conditions that a decoy can add to a rule. They sample what a student might test, so their
// constants are arbitrary. Each condition is also used in negated form.

// condition is a predicate on replica i at time t. It has the signature of Rules.Leaves and
// Rules.Joins.
type condition func(c *isr.Config, s *isr.State, i int, t int64) bool

func conditions() []condition {
	return withNegations(slices.Concat(replicaConditions(), partitionConditions(), timeConditions()))
}

func withNegations(all []condition) []condition {
	for _, holds := range all {
		all = append(all, func(c *isr.Config, s *isr.State, i int, t int64) bool { return !holds(c, s, i, t) })
	}
	return all
}

// replicaConditions returns the conditions that test a replica's offsets or its position in REPLICAS.
func replicaConditions() []condition {
	all := []condition{
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].Fetched },
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].LEO > 0 },
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].LEO > s.HW },
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].LEO >= s.HW },
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].LEO >= s.LeaderLEO()/2 },
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return s.Replicas[i].LEO >= s.Replicas[i].LastFetchLeaderLEO
		},
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return s.Replicas[i].LEO <= minOtherLEO(s, &s.Replicas[i], allFollowers)
		},
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return s.Replicas[i].LEO >= maxOtherLEO(s, &s.Replicas[i], allFollowers)
		},
		func(_ *isr.Config, _ *isr.State, i int, _ int64) bool { return i == isr.Leader+1 },
		func(c *isr.Config, _ *isr.State, i int, _ int64) bool { return i == len(c.Replicas)-1 },
		func(_ *isr.Config, _ *isr.State, i int, _ int64) bool { return i%2 == 0 },
	}
	return append(all, furtherBehindThan(0, 1, 2, 3, 10)...)
}

func furtherBehindThan(records ...int64) []condition {
	var all []condition
	for _, n := range records {
		all = append(all, func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return recordsBehind(s, i) > n })
	}
	return all
}

// partitionConditions returns the conditions that test the partition as a whole: the leader's log, the HW, the size of
// the ISR, and the LEOs of the other followers.
func partitionConditions() []condition {
	return []condition{
		func(_ *isr.Config, s *isr.State, _ int, _ int64) bool { return s.LeaderLEO() > 0 },
		func(_ *isr.Config, s *isr.State, _ int, _ int64) bool { return s.HW > 0 },
		func(_ *isr.Config, s *isr.State, _ int, _ int64) bool { return s.HW == s.LeaderLEO() },
		func(_ *isr.Config, s *isr.State, _ int, _ int64) bool { return s.ISRSize() > 1 },
		func(_ *isr.Config, s *isr.State, _ int, _ int64) bool { return s.ISRSize() > 2 },
		func(c *isr.Config, s *isr.State, _ int, _ int64) bool { return s.ISRSize() >= c.MinISR },
		func(c *isr.Config, s *isr.State, _ int, _ int64) bool { return s.ISRSize() > c.MinISR },
		func(c *isr.Config, s *isr.State, _ int, _ int64) bool { return 2*s.ISRSize() > len(c.Replicas) },
		func(c *isr.Config, s *isr.State, _ int, _ int64) bool { return s.ISRSize() == len(c.Replicas) },
		func(c *isr.Config, s *isr.State, _ int, _ int64) bool { return s.ISRSize() >= len(c.Replicas)-1 },
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return minOtherLEO(s, &s.Replicas[i], isrFollowers) >= s.HW
		},
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return minOtherLEO(s, &s.Replicas[i], isrFollowers) >= s.LeaderLEO()
		},
		func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
			return minOtherLEO(s, &s.Replicas[i], allFollowers) >= s.LeaderLEO()
		},
	}
}

// timestamp selects the time from which a follower's lag is measured.
type timestamp func(f *isr.Replica) int64

func lastCaughtUpTime(f *isr.Replica) int64 { return f.LastCaughtUpTime }
func lastFetchTime(f *isr.Replica) int64    { return f.LastFetchTime }

// timeConditions returns the conditions that test a replica's timestamps or the current time.
func timeConditions() []condition {
	all := []condition{
		func(_ *isr.Config, s *isr.State, i int, t int64) bool { return t > s.Replicas[i].LastFetchTime },
		func(c *isr.Config, _ *isr.State, _ int, t int64) bool { return t > c.LagMax },
	}
	for _, since := range []timestamp{lastCaughtUpTime, lastFetchTime} {
		for _, scale := range []struct{ numerator, denominator int64 }{{1, 2}, {1, 1}, {2, 1}} {
			all = append(all, func(c *isr.Config, s *isr.State, i int, t int64) bool {
				return t-since(&s.Replicas[i]) <= c.LagMax/scale.denominator*scale.numerator
			})
		}
	}
	return all
}

// fetchCondition is a condition that a decoy adds to one of the rules of FETCH. It tests a fetch from offset at time t
// against the state as that rule sees it.
type fetchCondition func(s *isr.State, follower int, t, offset int64) bool

// fetchConditions returns the conditions on a fetch, each also in negated form. None of them tests LAG_MAX or MIN_ISR,
// because the rules that they are added to do not receive the header.
func fetchConditions() []fetchCondition {
	all := []fetchCondition{
		func(s *isr.State, follower int, _, _ int64) bool { return s.Replicas[follower].InISR },
		func(s *isr.State, follower int, _, _ int64) bool { return s.Replicas[follower].Fetched },
		func(s *isr.State, follower int, _, offset int64) bool { return offset > s.Replicas[follower].LEO },
		func(s *isr.State, follower int, _, offset int64) bool { return offset >= s.Replicas[follower].LEO },
		func(s *isr.State, follower int, _, offset int64) bool { return offset != s.Replicas[follower].LEO },
		func(s *isr.State, _ int, _, offset int64) bool { return offset >= s.HW },
		func(s *isr.State, _ int, _, offset int64) bool { return offset > s.HW },
		func(s *isr.State, _ int, _, offset int64) bool { return offset >= s.LeaderLEO() },
		func(s *isr.State, _ int, _, offset int64) bool { return offset >= s.LeaderLEO()/2 },
		func(_ *isr.State, _ int, _, offset int64) bool { return offset > 0 },
		func(s *isr.State, follower int, _, offset int64) bool {
			return offset >= s.Replicas[follower].LastFetchLeaderLEO
		},
		func(s *isr.State, follower int, _, offset int64) bool {
			return offset > s.Replicas[follower].LastFetchLeaderLEO
		},
		func(s *isr.State, follower int, t, _ int64) bool { return t > s.Replicas[follower].LastFetchTime },
		func(s *isr.State, follower int, _, _ int64) bool {
			return s.LeaderLEO() != s.Replicas[follower].LastFetchLeaderLEO
		},
		func(s *isr.State, _ int, _, _ int64) bool { return s.HW > 0 },
		func(s *isr.State, _ int, _, _ int64) bool { return s.HW == s.LeaderLEO() },
		func(s *isr.State, _ int, _, _ int64) bool { return s.ISRSize() > 1 },
		func(s *isr.State, _ int, _, _ int64) bool { return s.ISRSize() > 2 },
		func(s *isr.State, _ int, _, _ int64) bool { return s.ISRSize() == len(s.Replicas) },
		func(s *isr.State, follower int, _, offset int64) bool {
			return offset >= minOtherLEO(s, &s.Replicas[follower], allFollowers)
		},
		func(s *isr.State, follower int, _, offset int64) bool {
			return offset >= maxOtherLEO(s, &s.Replicas[follower], allFollowers)
		},
		func(s *isr.State, follower int, _, _ int64) bool {
			return minOtherLEO(s, &s.Replicas[follower], isrFollowers) >= s.HW
		},
		func(s *isr.State, follower int, _, _ int64) bool {
			return minOtherLEO(s, &s.Replicas[follower], isrFollowers) >= s.LeaderLEO()
		},
		func(_ *isr.State, follower int, _, _ int64) bool { return follower == isr.Leader+1 },
		func(_ *isr.State, follower int, _, _ int64) bool { return follower%2 == 0 },
	}
	for _, holds := range all {
		all = append(all, func(s *isr.State, follower int, t, offset int64) bool { return !holds(s, follower, t, offset) })
	}
	return all
}
