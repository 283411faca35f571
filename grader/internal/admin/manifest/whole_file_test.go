package manifest

import (
	"strings"
	"testing"

	"isrgrade/grader/internal/admin/attention"
	"isrgrade/grader/internal/admin/decision"
)

func TestWhichFileAnInstructorAddsASettingTo(t *testing.T) {
	values := map[string]string{"track": "isr", "strict": "true", "limits.cpu": "2s", "suites.random.count": "5"}
	for _, test := range []struct {
		situation string
		run       Run
		want      attention.SettingsFile
	}{
		{"there is a file", Run{Edition: 2, Config: ConfigFile{Path: "/a.yaml"}},
			attention.SettingsFile{Name: "a.yaml"}},
		{"an old release had overrides", Run{Overrides: decision.Overrides{"ada": {}}}, attention.SettingsFile{}},
		{"an old release had no file", Run{Values: values}, attention.SettingsFile{IsMissing: true}},
		{
			"flags gave two settings", Run{Edition: 2, Values: values,
				Named: []string{"strict", "suites.random.count"}},
			attention.SettingsFile{IsMissing: true,
				NewText: "strict: true\nsuites: {edition: 2, random: {count: 5}}\ntrack: isr"},
		},
		{
			"the file is deleted", Run{Edition: 1, Values: values, Config: ConfigFile{Path: "/a.yaml", IsGone: true}},
			attention.SettingsFile{IsMissing: true, NewText: "suites: {edition: 1}\ntrack: isr"},
		},
		{
			"own cases have no edition", Run{Values: map[string]string{"suites.cases": "a"},
				Named: []string{"suites.cases"}},
			attention.SettingsFile{IsMissing: true, NewText: "suites: {cases: a}"},
		},
		{
			"there is a hidden seed", Run{Edition: 2, Values: map[string]string{hiddenSeed: "918273"}},
			attention.SettingsFile{IsMissing: true, NewText: "suites: {edition: 2, hidden: {seed: SECRET}}\n# " +
				secretIsSeed},
		},
	} {
		t.Run(test.situation, func(t *testing.T) {
			if got := test.run.settingsFile(); got != test.want {
				t.Errorf("got %+v", got)
			}
		})
	}
}

func TestDroppedSettingsWithoutAFileGiveWholeFiles(t *testing.T) {
	run := Run{Edition: 2, Values: map[string]string{"track": "isr", "limits.cpu": "1s"}}
	run.Dropped = map[string]string{"limits.cpu": "2s", hiddenSeed: "918273"}
	got := strings.Join(run.SettingsToCheck(), "\n")
	const undo = "{limits: {cpu: 2s}, suites: {edition: 2, hidden: {seed: SECRET}}, track: isr} to undo"
	const confirm = "{limits: {cpu: 1s}, suites: {edition: 2, hidden: {seed: null}}, track: isr} to confirm"
	if !strings.Contains(got, undo) || !strings.Contains(got, confirm) || !strings.HasSuffix(got, whereSecretIs) {
		t.Errorf("got %q", got)
	}
}

func TestAWholeFileSaysWhereItsSecretIs(t *testing.T) {
	for _, row := range []struct{ name, seed, ending string }{
		{"the seed is still in use", "918273", secretIsSeed},
		{"there is no seed", "", "give it with --config"},
	} {
		t.Run(row.name, func(t *testing.T) {
			run := Run{Edition: 2, Values: map[string]string{hiddenSeed: row.seed}}
			run.Dropped = map[string]string{"limits.cpu": "2s"}
			got := strings.Join(run.SettingsToCheck(), "\n")
			if !strings.HasSuffix(got, row.ending) || strings.Contains(got, "918273") {
				t.Errorf("got %q", got)
			}
		})
	}
}
