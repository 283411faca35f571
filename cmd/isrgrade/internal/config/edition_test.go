package config

import (
	"slices"
	"testing"
)

// The tests in this file follow the section "Editions" of grading.md.

func TestWhichEditionsASettingsFileMayName(t *testing.T) {
	for text, isValid := range map[string]bool{
		"track: isr":            true,
		"suites: {edition: 1}":  true,
		"suites: {edition: 2}":  true,
		"suites: {edition: 0}":  false,
		"suites: {edition: -1}": false,
		"suites: {edition: 3}":  false,
	} {
		t.Run(text, func(t *testing.T) {
			if _, err := parsed(t, text).inEdition(defaultTrack().Track); (err == nil) != isValid {
				t.Errorf("got the error %v", err)
			}
		})
	}
}

func TestWhoIsToldAboutTheEdition(t *testing.T) {
	for _, test := range []struct {
		situation, file string
		stored, want    int
		hasNote         bool
	}{
		{"a file without the key", "track: isr", 0, 1, true},
		{"a file that chooses edition 1", "suites: {edition: 1}", 0, 1, false},
		{"a folder of own cases", "suites: {cases: mine}", 0, 1, false},
		{"a track with one edition", "track: kafka", 0, 1, false},
		{"a new output folder", "suites: {edition: 2}", 0, 2, false},
		{"an output folder with the same edition", "suites: {edition: 2}", 2, 2, false},
		{"an output folder with the old edition", "suites: {edition: 2}", 1, 1, true},
		{"an output folder with the new edition", "suites: {edition: 1}", 2, 2, true},
	} {
		t.Run(test.situation, func(t *testing.T) {
			cfg := parsed(t, test.file)
			cfg.Suites.Store = &CaseStore{edition: test.stored}
			notes := cfg.KeepStoredEdition()
			if got := cfg.Suites.edition(); got != test.want || (notes != nil) != test.hasNote {
				t.Errorf("got edition %d and the notes %q", got, notes)
			}
		})
	}
}

func TestStoredCasesTellTheirEdition(t *testing.T) {
	track := defaultTrack().Track
	for want := 1; want <= track.NewestEdition(); want++ {
		edition := track.InEdition(want)
		stored, err := edition.BuiltIn()
		if got := editionOf(&track, stored); err != nil || got != want {
			t.Errorf("got edition %d (%v), want %d", got, err, want)
		}
	}
}

func TestWhichEditionAnUpdatedExportHas(t *testing.T) {
	for _, test := range []struct {
		situation, exported string
		base                Origin
		want                int
	}{
		{"the export has the old edition", "track: isr", FromDefault, 1},
		{"the export has no settings", "", FromDefault, 2},
		{"its settings are damaged", "{", FromDefault, 2},
		{"its settings have an unknown key", "colour: red", FromDefault, 2},
		{"it was for another track", "track: kafka", FromDefault, 2},
		{"a settings file is given", "track: isr", FromFile, 2},
	} {
		t.Run(test.situation, func(t *testing.T) {
			cfg := parsed(t, "suites: {edition: 2}")
			cfg.base = test.base
			cfg.KeepExportedEdition([]byte(test.exported))
			if got := cfg.Suites.edition(); got != test.want {
				t.Errorf("got edition %d, want %d", got, test.want)
			}
		})
	}
}

func TestWhenTheEditionsOfARunAndAFileDiffer(t *testing.T) {
	for _, test := range []struct {
		situation, run, file string
		want                 bool
	}{
		{"another edition", "track: isr", "suites: {edition: 2}", true},
		{"edition 1, with and without the key", "track: isr", "suites: {edition: 1}", false},
		{"another track", "track: kafka", "suites: {edition: 2}", false},
		{"own cases in both", "suites: {cases: /mine}", "suites: {cases: /mine, edition: 2}", false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			file := parsed(t, test.file)
			file.MakePathsAbsolute()
			keys := DifferentKeys(*parsed(t, test.run), *file)
			if got := slices.Contains(keys, editionKey); got != test.want {
				t.Errorf("got the keys %q", keys)
			}
		})
	}
}
