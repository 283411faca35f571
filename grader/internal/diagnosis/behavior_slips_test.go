package diagnosis_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
)

// staticField returns a fault that shares one field among all followers, like a static variable.
func staticField(field func(*isr.Replica) *int64) func(*isr.Rules) {
	return func(r *isr.Rules) {
		remember := r.Remember
		r.Remember = func(s *isr.State, i int, t, offset int64) {
			remember(s, i, t, offset)
			for k := range s.Replicas[1:] {
				*field(&s.Replicas[1+k]) = *field(&s.Replicas[i])
			}
		}
	}
}

// minimumOver returns a fault that computes the HW from a subset of the followers.
func minimumOver(part func(followers []isr.Replica) []isr.Replica) func(*isr.Rules) {
	return func(r *isr.Rules) {
		r.HighWatermark = func(_ *isr.Config, s *isr.State, _ int64) int64 {
			lowest := s.LeaderLEO()
			if len(s.Replicas) == 1 {
				return lowest
			}
			for _, f := range part(s.Replicas[1:]) {
				if f.InISR {
					lowest = min(lowest, f.LEO)
				}
			}
			return lowest
		}
	}
}

func checksOnlyTheLast(r *isr.Rules) {
	leaves := r.Leaves
	r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return i == len(s.Replicas)-1 && leaves(c, s, i, t)
	}
}

// printsALocalHW makes STATUS compute the HW for its reply without storing it.
func printsALocalHW(r *isr.Rules) {
	r.Steps.Status = []isr.Action{isr.ShrinkISR, isr.Print}
	var state *isr.State
	leaves, smallest := r.Leaves, r.HighWatermark
	r.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		state = s
		return leaves(c, s, i, t)
	}
	r.ReportedHW = func(hw int64) int64 { return max(hw, smallest(nil, state, 0)) }
}

func isByEffect(claim result.Claim) bool { return claim.ByEffect }

// The faults are written by hand, independently of the edits that the diagnosis tries.
func TestSampledHandWrittenFaultsAreDescribedAsBehaviors(t *testing.T) {
	losesHW := func(r *isr.Rules) { r.Advance = func(hw, _ int64) int64 { return hw } }
	for _, test := range []struct {
		want   string
		names  []string
		change func(*isr.Rules)
	}{
		{"shared one LEO", nil, staticField(func(f *isr.Replica) *int64 { return &f.LEO })},
		{"shared one lastCaughtUpTime", nil, staticField(func(f *isr.Replica) *int64 { return &f.LastCaughtUpTime })},
		{"shared one lastFetchTime", nil, staticField(func(f *isr.Replica) *int64 { return &f.LastFetchTime })},
		{"shared one lastFetchLeaderLEO", nil, staticField(func(f *isr.Replica) *int64 { return &f.LastFetchLeaderLEO })},
		{"it never raised the HW", nil, losesHW},
		{"HW looked only at the first follower in REPLICAS", nil, minimumOver(func(f []isr.Replica) []isr.Replica { return f[:1] })},
		{"HW left out the last follower in REPLICAS", []string{"no-second-branch"}, minimumOver(func(f []isr.Replica) []isr.Replica { return f[:len(f)-1] })},
		{"late followers looked only at the last follower in REPLICAS", nil, checksOnlyTheLast},
		{"printed the raised HW but did not keep it", nil, printsALocalHW},
	} {
		if !tier.Sample(t, test.want) {
			continue
		}
		t.Run(test.want, func(t *testing.T) {
			rules := gradertest.RulesWith(t, test.names...)
			test.change(&rules)
			result := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(rules))
			// A mistake that its effect defines is named beside the behavior.
			result.Mistakes = slices.DeleteFunc(result.Mistakes, isByEffect)
			if len(result.Behavior) != 1 || !strings.Contains(result.Behavior[0].Does, test.want) || result.Behavior[0].Counterexample == nil ||
				!slices.Equal(ids(result), test.names) || slices.Contains(result.NotBegun, "2-fetch") != (result.Behavior[0].NotBegun == "2-fetch") || result.Remaining != nil {
				t.Errorf("named %q, not begun %q, residual %+v, behaviors:\n%s", ids(result), result.NotBegun, result.Remaining, behaviorTexts(result))
			}
		})
	}
}
