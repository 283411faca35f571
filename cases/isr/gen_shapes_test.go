package isr

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference/isr"
)

// Each shape must occur in at least one in fifty candidates, as the exercise specifies.
func TestCandidatesHaveEveryPromisedShape(t *testing.T) {
	const pool, minCount = 1000, 20
	shapes := []struct {
		name string
		has  func(*typedCandidate) bool
	}{
		{"a leader alone in its replica list", func(c *typedCandidate) bool { return len(c.config.Replicas) == 1 }},
		{"seven replicas", func(c *typedCandidate) bool { return len(c.config.Replicas) == 7 }},
		{"replicas in no order", func(c *typedCandidate) bool { return !slices.IsSorted(c.config.Replicas) }},
		{"MIN_ISR 1", func(c *typedCandidate) bool { return c.config.MinISR == 1 }},
		{"MIN_ISR of all", func(c *typedCandidate) bool { return c.config.MinISR == len(c.config.Replicas) }},
		{"an LEO beyond 32 bits", func(c *typedCandidate) bool { return lastLEO(c) > 1<<31 }},
		{"more than LAG_MAX records", func(c *typedCandidate) bool { return c.config.LagMax >= 500 && lastLEO(c) > c.config.LagMax }},
		{"an offset that goes back", goesBack},
		{"equal times", equalTimes},
		{"STATUS at exactly LAG_MAX", statusAtAge(func(lagMax int64) int64 { return lagMax })},
		{"STATUS just past LAG_MAX", statusAtAge(func(lagMax int64) int64 { return lagMax + 1 })},
		{"STATUS at one and a half LAG_MAX", statusAtAge(func(lagMax int64) int64 { return lagMax + lagMax/2 })},
		{"a rejoin at the HW", outsiderFetches(func(s *isr.State, o int64) bool { return o == s.HW && o < s.LeaderLEO() })},
		{"a rejoin above the HW", outsiderFetches(func(s *isr.State, o int64) bool { return o > s.HW })},
		{"a fetch below the HW that does not rejoin", outsiderFetches(func(s *isr.State, o int64) bool { return o == s.HW-1 })},
		{"APPEND with the leader alone in the ISR", appendsAlone},
		{"a follower credited by the second branch", creditedBySecondBranch},
	}
	seen := make([]int, len(shapes))
	for i := range pool {
		candidate := newTypedCandidate(t, gen.Options{Seed: 1}, i)
		for s, shape := range shapes {
			if shape.has(&candidate) {
				seen[s]++
			}
		}
	}
	for s, shape := range shapes {
		if seen[s] < minCount {
			t.Errorf("%s: %d of %d candidates, want at least %d", shape.name, seen[s], pool, minCount)
		}
	}
}

// typedCandidate is a candidate trace converted to the track's own types.
type typedCandidate struct {
	trace    *cases.Trace
	config   isr.Config
	commands []isr.Command
}

func newTypedCandidate(t interface{ Fatal(...any) }, options gen.Options, index int) typedCandidate {
	exercise := Exercise()
	trace, err := gen.Candidate(&exercise, options, index)
	if err != nil {
		t.Fatal(err)
	}
	config, commands := typed(trace)
	return typedCandidate{trace, *config, commands}
}

func lastLEO(c *typedCandidate) int64 {
	leo := int64(0)
	for _, command := range c.commands {
		leo += command.Records
	}
	return leo
}

// anyStep reports whether match is true for some command and the state before it.
func anyStep(c *typedCandidate, match func(before *isr.State, command isr.Command) bool) bool {
	lesson := isr.CorrectRules()
	state := lesson.Begin(&c.config)
	var reply isr.Reply
	for _, command := range c.commands {
		if match(&state, command) {
			return true
		}
		lesson.Step(&c.config, &state, command, &reply)
	}
	return false
}

func goesBack(c *typedCandidate) bool {
	return anyStep(c, func(s *isr.State, command isr.Command) bool {
		return command.Kind == isr.Fetch && command.Offset < s.Replicas[command.Follower].LEO
	})
}

func equalTimes(c *typedCandidate) bool {
	for i := range c.commands[1:] {
		if c.commands[i].Time == c.commands[i+1].Time {
			return true
		}
	}
	return false
}

func statusAtAge(age func(lagMax int64) int64) func(*typedCandidate) bool {
	return func(c *typedCandidate) bool {
		return anyStep(c, func(s *isr.State, command isr.Command) bool {
			return command.Kind == isr.Status && slices.ContainsFunc(s.Replicas[1:], func(f isr.Replica) bool {
				return f.InISR && command.Time-f.LastCaughtUpTime == age(c.config.LagMax)
			})
		})
	}
}

func outsiderFetches(match func(s *isr.State, offset int64) bool) func(*typedCandidate) bool {
	return func(c *typedCandidate) bool {
		return anyStep(c, func(s *isr.State, command isr.Command) bool {
			return command.Kind == isr.Fetch && !s.Replicas[command.Follower].InISR && match(s, command.Offset)
		})
	}
}

func appendsAlone(c *typedCandidate) bool {
	return len(c.config.Replicas) > 1 && anyStep(c, func(s *isr.State, command isr.Command) bool {
		return command.Kind == isr.Append && s.ISRSize() == 1
	})
}

func creditedBySecondBranch(c *typedCandidate) bool {
	return anyStep(c, func(s *isr.State, command isr.Command) bool {
		if command.Kind != isr.Fetch {
			return false
		}
		f := s.Replicas[command.Follower]
		return command.Offset < s.LeaderLEO() && command.Offset >= f.LastFetchLeaderLEO && f.LastFetchTime > f.LastCaughtUpTime
	})
}
