package manifest

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/tabletest"
)

func TestWhichSettingsWereDropped(t *testing.T) {
	var last Run
	var now Stated
	row := tabletest.New(t, func() {
		last = Run{Values: map[string]string{"limits.cpu": "2s", hiddenSeed: "1"}, Dropped: map[string]string{}}
		now = Stated{Values: maps.Clone(last.Values), Named: []string{"suites"}}
	}, func() string { return strings.Join(slices.Sorted(maps.Keys(DroppedSettings(last, now))), " ") })
	otherLimit := func() { now.Values["limits.cpu"] = "5s" }
	otherSeed := func() { now.Values[hiddenSeed] = "2" }
	row("the same settings", "")
	row("a forgotten flag", "limits.cpu", otherLimit)
	row("a new limit", "", otherLimit, func() { now.Named = []string{"limits"} })
	row("the flag is given again", "", func() { last.Dropped["limits.cpu"] = "2s" })
	row("a caller of the library states no settings", "", func() { now.Values = nil })
	row("a new grading.yaml", hiddenSeed, otherSeed)
	row("the old one again", "", otherSeed, func() { last.Dropped[hiddenSeed] = "2" })
	row("the first seed", "", func() { delete(last.Values, hiddenSeed) })
	row("the seed is removed on purpose", "", func() { delete(now.Values, hiddenSeed); last.Dropped[hiddenSeed] = "3" })
}

func TestWhatIsAnEditOfTheWeights(t *testing.T) {
	var last, now Run
	row := tabletest.New(t, func() {
		last = Run{Config: ConfigFile{Path: "a.yaml"}}
		now = Run{Config: last.Config, Named: []string{"weights.1-log", "strict"}}
		now.Values = map[string]string{"weights.1-log": "5"}
	}, func() bool { return now.EditsWeights(last) })
	row("a new weight", true)
	row("in the first file", true, func() { last.Config.Path = "" })
	row("in another file", false, func() { now.Config.Path = "b.yaml" })
	row("with a dropped setting", false, func() { now.Dropped = map[string]string{"strict": "true"} })
	row("the same weight", false, func() { last.Values = now.Values })
	row("another setting", false, func() { now.Values = map[string]string{"strict": "true"} })
}

func TestAWarningNamesWhatWasDropped(t *testing.T) {
	type values = map[string]string
	for want, run := range map[string]Run{
		"^the hidden seed has changed.*SECRET":            {Dropped: values{hiddenSeed: "1"}, Values: values{hiddenSeed: "2"}},
		"dropped hidden cases .*seed: SECRET.*seed: null": {Dropped: values{hiddenSeed: "1"}},
		"dropped limits.cpu ":                             {Dropped: values{"limits.cpu": "2s"}, Values: values{"limits.cpu": "5s"}},
		"dropped suites.random.seed ":                     {Dropped: values{"suites.random.seed": "1"}},
		"dropped strict .*dropped suites.random.count ":   {Dropped: values{"strict": "true", "suites.random.count": "9"}},
		"^unread$": {UnreadConfig: "unread"},
	} {
		if got := strings.Join(run.SettingsToCheck(), " "); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
