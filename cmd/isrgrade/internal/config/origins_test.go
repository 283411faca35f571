package config

import (
	"slices"
	"testing"
)

func TestOnlyAFlagThatRevealsHiddenCasesEndsWithItsRun(t *testing.T) {
	for _, test := range []struct{ key, flag, want string }{
		{"hint", "full", "hint"}, {"none", "actual", "none"}, {"hint", "none", "none"}, {"full", "", "full"},
	} {
		in := Inputs{File: parsed(t, "show: "+test.key)}
		if test.flag != "" {
			in.Flags = map[string]any{"show": test.flag}
		}
		if got := Resolve(in).Persistent().Show; got != test.want {
			t.Errorf("%+v: got %s", test, got)
		}
	}
}

func TestAStudentsFileIsNoSettingsFileAndGivesWayToOtherCases(t *testing.T) {
	const text = "suites: {extra: cases}"
	enterAssignment(t, map[string]string{PublicName: text})
	public, err := LoadPublic(PublicName, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		file          *Config
		isInstructors bool
	}{{parsed(t, text), true}, {&public, false}, {nil, false}} {
		got := Resolve(Inputs{File: test.file, Flags: map[string]any{"cases": "other"}})
		if (got.SettingsFile() != "") != test.isInstructors || (got.Suites.Extra != "") != test.isInstructors {
			t.Errorf("the settings file is %q, and the extra cases are %q", got.SettingsFile(), got.Suites.Extra)
		}
	}
}

func TestAnExportDiffersInItsEditionOnlyIfTheFileNamesAnother(t *testing.T) {
	exported := *parsed(t, "suites: {edition: 1}")
	for text, want := range map[string]bool{
		"suites: {edition: 3}": true, "suites: {edition: 1}": false, "strict: false": false,
		"suites: {edition: 3, cases: own}": false,
	} {
		keys := Resolve(Inputs{File: parsed(t, text)}).DifferentFromExport(exported, Exported)
		if got := slices.ContainsFunc(keys, func(key Key) bool { return key.Name == editionKey }); got != want {
			t.Errorf("%s: %s differ", text, KeyNames(keys))
		}
	}
}

func TestAnAbsolutePathInAFileIsKept(t *testing.T) {
	dir := t.TempDir()
	if got := parsed(t, "suites: {cases: '"+dir+"'}").Suites.Cases; got != dir || Absolute("") != "" {
		t.Errorf("got %q, want %q", got, dir)
	}
}

func TestWhichSettingsGivePointsForVisibleCases(t *testing.T) {
	for own, want := range map[string]bool{"1": true, "0": false} {
		cfg := foundSettings(t, "suites: {cases: cases, hidden: {dir: ../outside}}\nweights: {own: "+own+"}", "")
		settings, err := cfg.Settings(t.Context())
		if err != nil || settings.HasVisiblePoints() != want {
			t.Errorf("with the weight %s: got %t (%v)", own, !want, err)
		}
	}
}
