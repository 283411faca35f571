package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference/isr"
)

func joinsIf(holds func(leo int64, s *isr.State) bool, others ...string) isr.Rules {
	rules := rulesWith(others...)
	rules.Joins = func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return holds(s.Replicas[i].LEO, s) }
	return rules
}

func leavesIf(holds func(lag, limit int64) bool) isr.Rules {
	rules := rulesWith()
	rules.Leaves = func(c *isr.Config, s *isr.State, i int, now int64) bool {
		return i != isr.Leader && holds(now-s.Replicas[i].LastCaughtUpTime, c.LagMax)
	}
	return rules
}

func TestTheEffectDecidesTheName(t *testing.T) {
	oneBelow := func(leo int64, s *isr.State) bool { return leo >= s.HW-1 }
	nearTheEnd := func(leo int64, s *isr.State) bool { return leo >= min(s.HW, s.LeaderLEO()-7) }
	whileAlone := func(leo int64, s *isr.State) bool { return leo >= s.HW || s.ISRSize() < 3 }
	unwritten := []string{"hw-not-on-shrink", "hw-not-on-append", "min-isr-ignored"}
	for _, test := range []struct {
		name  string
		rules isr.Rules
		first string
		alone bool
	}{
		{"one below the HW", joinsIf(oneBelow), "early-rejoin", true},
		{"near the end of the log", joinsIf(nearTheEnd), "early-rejoin", true},
		{"on any fetch, at its own stage", rulesWith(append(unwritten, "early-rejoin")...), "early-rejoin", false},
		{"with a HW that follows it down", joinsIf(oneBelow, "hw-decreases"), "early-rejoin", false},
		{"a form that resembles any fetch", joinsIf(whileAlone), "early-rejoin", true},
		{"a margin", leavesIf(func(lag, limit int64) bool { return lag-37 > limit }), "lenient-shrink", true},
		{"twice the limit", leavesIf(func(lag, limit int64) bool { return lag-limit > limit }), "lenient-shrink", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			in := inputOf(t, programOf(test.rules), 0)
			in.Scored.NextStage = trial.FirstFailedStage(in.Runs)
			d, err := Diagnose(t.Context(), in, in.Scored)
			if err != nil {
				t.Fatal(err)
			}
			all := findings.List(d.Result)
			if all[0].Kind != findings.Mistake || all[0].Name != test.first || all[0].Likely ||
				test.alone && len(all) > 1 {
				t.Fatalf("the first of %d findings is %q", len(all), all[0].Heading())
			}
			c, err := in.CounterexampleCase(all[0].Example.Trace)
			if err != nil {
				t.Fatal(err)
			}
			output := strings.Join(programOf(test.rules)(c.Trace), "\n")
			if test.alone && !faults.HasEffect(test.first, c.Trace, output) {
				t.Errorf("the example does not show the mistake:\n%s", all[0].Example.InputText())
			}
			claim := findings.Arranged(d.Result).Mistakes[0]
			if claim.ID != test.first || claim.ByEffect && claim.Certain {
				t.Errorf("the first mistake is %+v", claim)
			}
		})
	}
}

func TestAShrinkThatIsExplainedOrMissingIsNotCalledLenient(t *testing.T) {
	for _, id := range []string{"late-by-half-more", "never-shrinks"} {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			withOtherFault := joinsIf(func(leo int64, s *isr.State) bool { return leo == s.HW }, id)
			in := inputOf(t, programOf(withOtherFault), 0)
			d, err := Diagnose(t.Context(), in, in.Scored)
			if named := ids(d.Mistakes); err != nil || !slices.Contains(named, id) ||
				slices.Contains(named, "lenient-shrink") {
				t.Errorf("got %v and %v", named, err)
			}
		})
	}
}

func TestAnEffectIsNotNamedIfItsCauseLiesInAnotherRule(t *testing.T) {
	sharesOneObject, overOutsiders := rulesWith(), rulesWith()
	remember := sharesOneObject.Remember
	sharesOneObject.Remember = func(s *isr.State, follower int, now, offset int64) {
		remember(s, follower, now, offset)
		for i := 1; i < len(s.Replicas); i++ {
			inISR := s.Replicas[i].InISR
			s.Replicas[i] = s.Replicas[follower]
			s.Replicas[i].InISR = inISR
		}
	}
	overOutsiders.HighWatermark = func(_ *isr.Config, s *isr.State, _ int64) int64 {
		smallest := s.LeaderLEO()
		for _, replica := range s.Replicas {
			if !replica.InISR {
				smallest = min(smallest, replica.LEO)
			}
		}
		return smallest
	}
	for cause, rules := range map[string]isr.Rules{"shared one object": sharesOneObject,
		"outside the ISR": overOutsiders} {
		t.Run(cause, func(t *testing.T) {
			t.Parallel()
			in := inputOf(t, programOf(rules), 0)
			d, err := Diagnose(t.Context(), in, in.Scored)
			if err != nil {
				t.Fatal(err)
			}
			all := findings.List(d.Result)
			if len(d.Mistakes) > 0 || len(all) != 1 || !strings.Contains(all[0].Heading(), cause) {
				t.Errorf("the mistakes are %v, and the first of %d findings is %q", ids(d.Mistakes), len(all),
					all[0].Heading())
			}
		})
	}
}
