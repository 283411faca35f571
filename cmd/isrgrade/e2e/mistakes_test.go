package e2e

import (
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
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

func TestIntegrationRandomCasesWithoutASeedGetOne(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	if r, done := checkJSON(t, "--random", "1", "--", binary, "expect"); r.Seed == 0 || done.status != exit.Passed {
		t.Errorf("the seed is %d, and the status %d\n%s", r.Seed, done.status, done.errOut)
	}
}
