package config

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
	"isrgrade/internal/yamlfile"
)

// The tests in this file follow the section "Editions" of grading.md.

// settingsFile returns the settings of a grading.yaml with the given text, or nil for "".
func settingsFile(t *testing.T, text string) *Config {
	t.Helper()
	if text == "" {
		return nil
	}
	file, err := yamlfile.New("grading.yaml", []byte(text), "")
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := load(file, "")
	if err != nil {
		t.Fatal(err)
	}
	return &cfg
}

// editionInputs describes what a command finds. The strings are the texts of settings files.
type editionInputs struct {
	file, lastRun, exported string
	stored                  int
}

func (e editionInputs) resolve(t *testing.T) Config {
	defaults, _ := Load("", "")
	return Resolve(Inputs{
		Defaults: defaults, File: settingsFile(t, e.file), Exported: settingsFile(t, e.exported),
		Last: LastRun{Settings: settingsFile(t, e.lastRun), Edition: e.stored},
	})
}

const (
	noKey  = "track: isr"
	first  = "suites: {edition: 1}"
	second = "suites: {edition: 2}"
	newest = cases.NewestEdition

	// Releases before 1.17.0 wrote files like these.
	oldInit    = "suites: {hidden: {seed: 5, vary: true}}"
	oldPrinted = "{track: isr, strict: false, limits: {stderr: 64KiB, processes: 128}}"
)

func TestEveryTrackHasEveryEdition(t *testing.T) {
	for _, track := range tracks.IDs() {
		for edition := -1; edition <= newest+1; edition++ {
			for _, stored := range []int{0, 1} {
				file := fmt.Sprintf("{track: %s, suites: {edition: %d}}", track, edition)
				cfg := editionInputs{file: file, stored: stored}.resolve(t)
				if _, err := cfg.Exercise(); (err == nil) != (1 <= edition && edition <= newest) {
					t.Errorf("%s with stored cases of edition %d: got the error %v", file, stored, err)
				}
			}
		}
	}
}

func TestWhichEditionApplies(t *testing.T) {
	const produce = "{track: produce, suites: {edition: 2}}"
	for _, test := range []struct {
		situation string
		given     editionInputs
		want      int
		origin    Origin
		note      string
	}{
		{"anything new", editionInputs{}, newest, FromDefault, ""},
		{"a file with the key", editionInputs{file: first}, 1, FromFile, ""},
		{"a file without it", editionInputs{file: noKey}, newest, FromDefault, ""},
		{"an old file of init", editionInputs{file: oldInit}, 1, FromFile, "a new assignment should"},
		{"a file that an old release printed", editionInputs{file: oldPrinted}, 1, FromFile, "a new assignment should"},
		{"a hidden seed and the key", editionInputs{file: "suites: {edition: 1, hidden: {seed: 5}}"}, 1, FromFile, ""},
		{"an export with the key", editionInputs{exported: second}, 2, FromExport, ""},
		{"an old export", editionInputs{exported: oldPrinted}, 1, FromExport, ""},
		{"an export and a file without the key", editionInputs{file: noKey, exported: second}, 2, FromExport, ""},
		{"a file and an export", editionInputs{file: second, exported: first}, 2, FromFile, ""},
		{"an old last run without built-in cases", editionInputs{lastRun: oldPrinted}, 1, FromLastRun, ""},
		{"a second run with an old file", editionInputs{file: oldInit, stored: 1}, 1, FromStoredCases, ""},
		{"old cases and no key", editionInputs{file: noKey, stored: 1}, 1, FromStoredCases, "keeps its cases"},
		{"a second run without a file", editionInputs{stored: newest}, newest, FromStoredCases, ""},
		{"a newer file", editionInputs{file: second, stored: 1}, 1, FromStoredCases, ""},
		{"an older file", editionInputs{file: oldInit, stored: 2}, 2, FromStoredCases, ""},
		{"old cases without a file", editionInputs{stored: 1}, 1, FromStoredCases, "keeps its cases of edition 1"},
		{"two editions with the same cases", editionInputs{file: produce, stored: 1}, 2, FromStoredCases, ""},
	} {
		t.Run(test.situation, func(t *testing.T) {
			cfg := test.given.resolve(t)
			if cfg.Edition() != test.want || cfg.Origin(editionKey) != test.origin {
				t.Errorf("got edition %d from the origin %d", cfg.Edition(), cfg.Origin(editionKey))
			}
			notes := strings.Join(cfg.EditionNotes(), "\n")
			if !strings.Contains(notes, test.note) || test.note == "" && notes != "" {
				t.Errorf("got the notes %q", notes)
			}
		})
	}
}

func TestStoredCasesHaveTheLowestEditionThatMatches(t *testing.T) {
	for _, track := range tracks.All() {
		var digests []string
		for n := 1; n <= newest; n++ {
			edition := track.InEdition(n)
			stored, err := edition.BuiltIn()
			digests = append(digests, digestOfCases(stored))
			if got, want := editionOf(&track, stored), 1+slices.Index(digests, digests[n-1]); err != nil ||
				got != want {
				t.Errorf("%s: got edition %d (%v), want %d", track.ID, got, err, want)
			}
		}
	}
}

func TestADisagreementNamesTheEditThatEndsIt(t *testing.T) {
	for file, want := range map[string]string{
		oldPrinted: `add the line "suites: {edition: 2}" to grading.yaml`,
		oldInit:    `add "edition: 2" under "suites:" in grading.yaml`,
		first:      `write "edition: 2" instead in grading.yaml`,
		second:     "",
		noKey:      "",
	} {
		t.Run(file, func(t *testing.T) {
			cfg := editionInputs{file: file, stored: 2}.resolve(t)
			if got := cfg.DisagreementWith(cfg.AsWritten()); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestWhichUpdateIsRefusedOrAnnounced(t *testing.T) {
	for _, test := range []struct {
		situation            string
		given                editionInputs
		isRefused, isChanged bool
	}{
		{"a new export", editionInputs{file: oldInit}, false, false},
		{"an old file lacks the key", editionInputs{file: oldInit, exported: second}, true, true},
		{"a new file lacks it", editionInputs{file: noKey, exported: second}, false, false},
		{"both are old", editionInputs{file: oldInit, exported: oldPrinted}, false, false},
		{"the file chooses another edition", editionInputs{file: first, exported: second}, false, true},
		{"there is no file", editionInputs{exported: second}, false, false},
		{"the file has own cases", editionInputs{file: "suites: {cases: mine}", exported: second}, false, false},
		{"the export had own cases", editionInputs{file: oldInit, exported: "suites: {cases: a, edition: 2}"}, false,
			false},
		{"it was for another track", editionInputs{file: oldInit, exported: "track: kafka\n" + second}, false, false},
		{"the cases are the same", editionInputs{file: "track: kafka\n" + oldInit, exported: "track: kafka\n" + second},
			false, false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			cfg, exported := test.given.resolve(t), settingsFile(t, test.given.exported)
			err, notes := cfg.CheckUpdate(exported, "folder"), cfg.ChangeOfEdition(exported)
			if (err != nil) != test.isRefused || (notes != nil) != test.isChanged {
				t.Errorf("got the error %v and the notes %q", err, notes)
			}
		})
	}
}

func TestAnUpdateThatWouldKeepOldCasesNamesTheLineForBatch(t *testing.T) {
	for _, test := range []struct {
		situation string
		given     editionInputs
		want      string
	}{
		{"the file lacks the key", editionInputs{file: noKey, exported: second}, `add the line "suites: {edition: 2}"`},
		{"there is no file", editionInputs{exported: first}, `grading.yaml with the line "suites: {edition: 1}"`},
		{"the file has the key", editionInputs{file: second, exported: second}, ""},
		{"the file has own cases", editionInputs{file: "suites: {cases: mine}", exported: second}, ""},
		{"the cases are the newest", editionInputs{exported: fmt.Sprintf("suites: {edition: %d}", newest)}, ""},
	} {
		t.Run(test.situation, func(t *testing.T) {
			cfg := test.given.resolve(t)
			var got string
			if err := cfg.CheckEditionOfExport("handout"); err != nil {
				got = err.Error()
			}
			if !strings.Contains(got, test.want) || test.want == "" && got != "" {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestWhenHandedInEditionsStopAFirstRun(t *testing.T) {
	folder := func(track string, edition int) *result.FolderSettings {
		return &result.FolderSettings{Track: track, Digests: OfEdition(track, edition).publicDigests()}
	}
	type class = []*result.FolderSettings
	old, older := folder("isr", 2), folder("isr", 1)
	for _, test := range []struct {
		situation, file string
		handedIn        class
		want            string
	}{
		{"most have edition 2", "", class{old, old, nil}, `write a grading.yaml with the line "suites: {edition: 2}"`},
		{"a file lacks the key", noKey, class{older}, `add the line "suites: {edition: 1}" to grading.yaml`},
		{"an old file has edition 1", oldInit, class{old}, `add "edition: 2" under "suites:"`},
		{"a key has chosen", first, class{old}, ""},
		{"own cases", "suites: {cases: mine}", class{old}, ""},
		{"only half have it", "", class{old, nil}, ""},
		{"no edition has a majority", "", class{old, older, nil}, ""},
		{"they have the newest", "", class{folder("isr", newest)}, ""},
		{"they have another exercise", "", class{folder("kafka", 1)}, ""},
	} {
		t.Run(test.situation, func(t *testing.T) {
			cfg, got := editionInputs{file: test.file}.resolve(t), ""
			if err := cfg.CheckHandedIn(test.handedIn); err != nil && cfg.IsEditionOpen() {
				got = err.Error()
			}
			if !strings.Contains(got, test.want) || test.want == "" && got != "" {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestHandedInSettingsDifferExactlyIfTheirCasesDo(t *testing.T) {
	for _, track := range tracks.IDs() {
		var settings, found [newest]string
		for i := range newest {
			cfg := settingsFile(t, fmt.Sprintf("{track: %s, suites: {edition: %d}}", track, i+1))
			exercise, err := cfg.Exercise()
			if err != nil {
				t.Fatal(err)
			}
			all, err := exercise.BuiltIn()
			if err != nil {
				t.Fatal(err)
			}
			settings[i], found[i] = fmt.Sprint(cfg.publicDigests()), fmt.Sprint(digestOfCases(all))
			for j := range i {
				if (settings[i] == settings[j]) != (found[i] == found[j]) {
					t.Errorf("%s: editions %d and %d differ in only one of settings and cases", track, j+1, i+1)
				}
			}
		}
	}
}

func TestStoredCasesCloseTheChoiceOfTheEdition(t *testing.T) {
	if cfg := (editionInputs{stored: 1}).resolve(t); cfg.IsEditionOpen() {
		t.Error("the edition of an output folder is open")
	}
	if open := settingsFile(t, noKey); open.HasOtherEditionThan(settingsFile(t, second)) {
		t.Error("a file without the key disagrees with one that has it")
	}
}
