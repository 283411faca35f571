package manifest

import (
	"strings"
	"testing"
)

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
