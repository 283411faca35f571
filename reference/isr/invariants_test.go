package isr

import (
	"slices"
	"testing"
)

// wrongRule is a set of rules with one of them broken, and a trace on which that
// breaks an invariant.
type wrongRule struct {
	invariant string
	rule      func(*Rules)
	commands  []Command
}

func appendCmd(t, n int64) Command { return Command{Kind: Append, Time: t, Records: n} }

func fetchCmd(t int64, follower int, offset int64) Command {
	return Command{Kind: Fetch, Time: t, Follower: follower, Offset: offset}
}

func statusCmd(t int64) Command { return Command{Kind: Status, Time: t} }

// bothCaughtUp prefixes the commands with ones that give both followers all 4 records.
func bothCaughtUp(commands ...Command) []Command {
	return append([]Command{appendCmd(0, 4), fetchCmd(10, 1, 4), fetchCmd(20, 2, 4)}, commands...)
}

func wrongOffsets() []wrongRule {
	return []wrongRule{
		{
			"the HW never moves backwards",
			func(r *Rules) { r.Advance = func(_, candidate int64) int64 { return candidate } },
			bothCaughtUp(fetchCmd(30, 1, 2)),
		},
		{
			"the HW is never above the leader's LEO",
			func(r *Rules) { r.Advance = func(_, candidate int64) int64 { return candidate + 1 } },
			bothCaughtUp(),
		},
		{
			"the HW is at least the smallest LEO among the ISR",
			func(r *Rules) { r.Advance = func(hw, _ int64) int64 { return hw } },
			bothCaughtUp(),
		},
		{
			"only APPEND grows the log, and nothing shrinks it",
			func(r *Rules) { r.Grow = func(_, n int64) int64 { return n } },
			[]Command{appendCmd(0, 4), appendCmd(10, 2)},
		},
	}
}

func wrongISR() []wrongRule {
	return []wrongRule{
		{
			"the leader is always in the ISR",
			func(r *Rules) { r.Leaves = func(*Config, *State, int, int64) bool { return true } },
			[]Command{statusCmd(501)},
		},
		{
			"a follower joins only by a fetch of its own",
			func(r *Rules) { r.Steps.Fetch = append(r.Steps.Fetch[:2:2], JoinEligible, RaiseHW) },
			bothCaughtUp(statusCmd(600), fetchCmd(610, 1, 4)),
		},
		{
			"a follower that joins is at or above the HW it joins under",
			func(r *Rules) { r.Joins = func(*Config, *State, int, int64) bool { return true } },
			bothCaughtUp(statusCmd(600), fetchCmd(610, 1, 3)),
		},
		{
			"a follower leaves only in the check that STATUS runs",
			func(r *Rules) { r.Steps.Append = []Action{ShrinkISR, GrowLog, RaiseHW} },
			bothCaughtUp(appendCmd(600, 1)),
		},
		{
			"after the check no member of the ISR is later than LAG_MAX",
			func(r *Rules) { r.Leaves = func(*Config, *State, int, int64) bool { return false } },
			bothCaughtUp(statusCmd(521)),
		},
		{
			"a follower within LAG_MAX stays in the ISR",
			func(r *Rules) {
				r.Leaves = func(c *Config, s *State, i int, t int64) bool {
					return i != Leader && t-s.Replicas[i].LastCaughtUpTime >= c.LagMax
				}
			},
			bothCaughtUp(statusCmd(510)),
		},
	}
}

func wrongFollowerNumbers() []wrongRule {
	return []wrongRule{
		{
			"no timestamp is in the future or moves backwards",
			func(r *Rules) { r.CaughtUp = func(_ *State, _ int, t, _ int64) int64 { return t + 1 } },
			bothCaughtUp(),
		},
		{
			"only a fetch of its own changes a follower's LEO and times",
			func(r *Rules) {
				r.Remember = func(s *State, _ int, t, _ int64) {
					for i := range s.Replicas {
						s.Replicas[i].LastFetchTime = t
					}
				}
			},
			bothCaughtUp(),
		},
		{
			"no follower is ahead of the leader",
			func(r *Rules) { r.FollowerLEO = func(_ *State, _ int, offset int64) int64 { return offset + 1 } },
			bothCaughtUp(),
		},
	}
}

// Each invariant must be broken by some wrong rule, which shows that it is not vacuous.
func TestEachInvariantIsBrokenBySomeWrongRule(t *testing.T) {
	config := Config{LagMax: 500, MinISR: 1, Replicas: []int64{5, 6, 7}}
	broken := slices.Concat(wrongOffsets(), wrongISR(), wrongFollowerNumbers())
	for _, invariant := range invariants {
		i := slices.IndexFunc(broken, func(wrong wrongRule) bool { return wrong.invariant == invariant.text })
		if i < 0 {
			t.Errorf("no wrong rule for: %s", invariant.text)
			continue
		}
		rules, right := CorrectRules(), CorrectRules()
		broken[i].rule(&rules)
		if !breaks(&rules, invariant, &config, broken[i].commands) {
			t.Errorf("the wrong rule does not break: %s", invariant.text)
		}
		if breaks(&right, invariant, &config, broken[i].commands) {
			t.Errorf("the lesson breaks: %s", invariant.text)
		}
	}
}

// breaks reports whether rules break the invariant on the trace and CheckInvariants returns an
// error, possibly for an earlier invariant.
func breaks(rules *Rules, invariant invariant, c *Config, commands []Command) bool {
	state := rules.Begin(c)
	for _, command := range commands {
		before := state.Clone()
		rules.Step(c, &state, command, &Reply{})
		if !invariant.holds(c, &before, &state, command) {
			return CheckInvariants(c, &before, &state, command) != nil
		}
	}
	return false
}

func TestNoTimestampMovesBackwards(t *testing.T) {
	config := Config{LagMax: 500, MinISR: 1, Replicas: []int64{5, 6}}
	before := State{Replicas: []Replica{{InISR: true}, {InISR: true, LastCaughtUpTime: 9, LastFetchTime: 9}}}
	for _, test := range []struct {
		reason string
		change func(*Replica)
	}{
		{"lastCaughtUpTime", func(r *Replica) { r.LastCaughtUpTime = 8 }},
		{"lastFetchTime", func(r *Replica) { r.LastFetchTime = 8 }},
	} {
		after := before.Clone()
		test.change(&after.Replicas[1])
		if CheckInvariants(&config, &before, &after, Command{Kind: Fetch, Time: 10, Follower: 1}) == nil {
			t.Errorf("%s went from 9 to 8 and no invariant was broken", test.reason)
		}
	}
}
