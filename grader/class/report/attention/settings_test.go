package attention

import (
	"regexp"
	"strings"
	"testing"

	"isrgrade/grader/class/store/manifest"
)

func TestOneChangeOfTheSettingsGivesOneWarning(t *testing.T) {
	for want, run := range map[string]manifest.Manifest{
		"dropped a part of suites.hidden": {HiddenCases: 4, Dropped: map[string]string{"suites.hidden.vary": "true"}},
		"{random: {count: 2, seed: 5}}": {
			Dropped: map[string]string{"suites.random.count": "2", "suites.random.seed": "5"},
		},
		"in hw1.yaml, write strict: true": {
			Config: manifest.ConfigFile{Path: "/hw1.yaml"}, Dropped: map[string]string{"strict": "true"},
		},
	} {
		if got := SettingsToCheck(run); len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("got %q, want one warning with %q", got, want)
		}
	}
}

func TestAWarningNamesWhatWasDropped(t *testing.T) {
	type values = map[string]string
	for _, test := range []struct {
		name string
		run  manifest.Manifest
		want string
	}{
		{
			"a changed hidden seed",
			manifest.Manifest{Dropped: values{manifest.HiddenSeed: "1"}, Values: values{manifest.HiddenSeed: "2"}},
			"^the hidden seed has changed.*SECRET",
		},
		{
			"a dropped hidden seed",
			manifest.Manifest{Dropped: values{manifest.HiddenSeed: "1"}},
			"dropped hidden cases .*seed: SECRET.*seed: null",
		},
		{
			"a dropped limit",
			manifest.Manifest{Dropped: values{"limits.cpu": "2s"}, Values: values{"limits.cpu": "5s"}},
			"dropped limits.cpu ",
		},
		{
			"a dropped seed of random cases",
			manifest.Manifest{Dropped: values{"suites.random.seed": "1"}}, "dropped suites.random.seed ",
		},
		{
			"two dropped settings",
			manifest.Manifest{Dropped: values{"strict": "true", "suites.random.count": "9"}},
			"dropped strict .*dropped suites.random.count ",
		},
		{
			"an edited grading.yaml",
			manifest.Manifest{Config: manifest.ConfigFile{Path: "/a/grading.yaml", Changed: true}},
			"batch in its folder$",
		},
		{
			"another edited file",
			manifest.Manifest{Config: manifest.ConfigFile{Path: "/a/b.yaml", Changed: true}},
			"batch with --config$",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := strings.Join(SettingsToCheck(test.run), " "); !regexp.MustCompile(test.want).MatchString(got) {
				t.Errorf("warnings: got %q, want %q", got, test.want)
			}
		})
	}
}
