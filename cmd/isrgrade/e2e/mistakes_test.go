package e2e

import (
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/tier"
	"isrgrade/reference/isr/mistakes"
)

// One mistake suffices here: the tests of package grader diagnose all of them in process.
func TestIntegrationCheckDiagnosesMistakesSimulatedByExpect(t *testing.T) {
	tier.IntegrationAndEval(t)
	tried := mistakes.All()[:1]
	if tier.Large() {
		tried = tier.EveryNthByName(20, mistakes.All(), func(m mistakes.Mistake) string { return m.ID })
	}
	for _, mistake := range tried {
		t.Run(mistake.ID, func(t *testing.T) {
			t.Parallel()
			result, done := checkJSON(t, "--", binary, "expect", "--mistake", mistake.ID)
			if done.status != exit.Failed {
				t.Errorf("status %d, want 1\n%s", done.status, done.errOut)
			}
			if len(result.Mistakes) != 1 || result.Mistakes[0].ID != mistake.ID || !result.Mistakes[0].Certain {
				t.Errorf("named %+v, want %s alone, certain", result.Mistakes, mistake.ID)
			}
		})
	}
}

func TestIntegrationCheckNamesTwoMistakesCostliestFirst(t *testing.T) {
	tier.Integration(t)
	for _, pair := range [][2]string{
		{"no-second-branch", "shrink-at-limit"},
		{"early-rejoin", "hw-decreases"},
		{"hw-over-all-replicas", "min-isr-strict"},
		{"rejoin-above-hw", "offset-less-one"},
	} {
		t.Run(pair[0]+"+"+pair[1], func(t *testing.T) {
			t.Parallel()
			result, _ := checkJSON(t, "--", binary, "expect", "--mistake", pair[0], "--mistake", pair[1])
			named := map[string]bool{}
			for _, claim := range result.Mistakes {
				named[claim.ID] = true
			}
			if len(result.Mistakes) != 2 || !named[pair[0]] || !named[pair[1]] {
				t.Fatalf("named %+v, want both", result.Mistakes)
			}
			if result.Mistakes[0].Costs < result.Mistakes[1].Costs {
				t.Errorf("the first mistake costs %v points, the second %v; want the costlier first", result.Mistakes[0].Costs, result.Mistakes[1].Costs)
			}
		})
	}
}
