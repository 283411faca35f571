package manifest

import (
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestAnOldResultLosesTheHiddenSeed(t *testing.T) {
	old := result.Result{
		Cases: []result.CaseResult{{Name: "hidden/seed-77-01"}, {Name: "random/seed-7-01"}},
		Notes: []string{"isrgrade gen/2 seed 77, trace 1 of 4"},
	}
	got := Run{Values: map[string]string{hiddenSeed: "77"}}.WithoutSeed(old)
	if got.Cases[0].Name != "hidden/generated-01" || got.Cases[1].Name != "random/seed-7-01" || strings.Contains(got.Notes[0], "77") {
		t.Errorf("got %+v, %q", got.Cases, got.Notes)
	}
}

func TestOneChangeOfTheSettingsGivesOneWarning(t *testing.T) {
	for want, run := range map[string]Run{
		"dropped a part of suites.hidden": {HiddenCases: 4, Dropped: map[string]string{"suites.hidden.vary": "true"}},
		"{random: {count: 2, seed: 5}}":   {Dropped: map[string]string{"suites.random.count": "2", "suites.random.seed": "5"}},
		"in hw1.yaml, write strict: true": {Config: ConfigFile{Path: "/hw1.yaml"}, Dropped: map[string]string{"strict": "true"}},
	} {
		if got := run.SettingsToCheck(); len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("got %q, want one warning with %q", got, want)
		}
	}
}
