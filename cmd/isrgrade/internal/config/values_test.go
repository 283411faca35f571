package config

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestWhichValuesAreRefused(t *testing.T) {
	for text, want := range map[string]string{ // a part of the error
		"output-penalty: 100":     "",
		"output-penalty: 100.01":  "a percentage",
		"output-penalty: much":    "a percentage",
		"points: 10000":           "",
		"points: 0":               "points",
		"points: 10000.01":        "points",
		"weights: {own: 1000000}": "",
		"weights: {own: 1000001}": "the weight is",
		"weights: {own: much}":    "the weight is",

		"suites: {hidden: {seed: 7, vary: true}}":           "",
		"suites: {hidden: {vary: true}}":                    "no seed to vary",
		"suites: {hidden: {seed: 7, vary: true, count: 3}}": "remove count",
		"suites: {hidden: {dir: a}}":                        "",
		"suites: {hidden: {dir: a, seed: 7, count: 3}}":     "",
		"suites: {hidden: {dir: a, count: 3}}":              "all cases of a folder",
		"suites: {hidden: {count: 3}}":                      "no seed to generate",
		"suites: {random: {seed: 7}}":                       "there is no count",
	} {
		_, err := parseConfig(text)
		if (err != nil) != (want != "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one with %q", text, err, want)
		}
	}
}

func TestAFlagMayGiveTheCountForTheRandomSeedOfAFile(t *testing.T) {
	cfg := parsed(t, "suites: {random: {seed: 7}}")
	cfg.Suites.Random.Count = 3
	if err := cfg.checkSuites(); err != nil {
		t.Error(err)
	}
}

func TestAnErrorNamesTheFileOnlyForItsOwnValue(t *testing.T) {
	for _, test := range []struct {
		text, flag string
		want       bool
	}{
		{"dialect: missing.yaml", "", true},
		{"dialect: course", "missing.yaml", false},
		{"strict: true", "missing.yaml", false},
	} {
		cfg := parsed(t, test.text)
		if test.flag != "" {
			cfg.Dialect = test.flag
		}
		if _, err := cfg.Exercise(); err == nil || strings.Contains(err.Error(), "grading.yaml") != test.want {
			t.Errorf("%+v: got the error %v", test, err)
		}
	}
}

func TestHowLongCheckSearchesForALine(t *testing.T) {
	t.Setenv(LocateWaitVariable, "7s")
	for text, want := range map[string]time.Duration{
		"": 7 * time.Second, "1h": time.Hour, "61m": 0, "0s": 0, "-1s": 0, "long": 0,
	} {
		t.Setenv(LocateTimeVariable, text)
		if got, err := LocateWait(); got != want || (err != nil) != (want == 0) {
			t.Errorf("%q: got %v, %v", text, got, err)
		}
	}
}

func TestWhichHiddenCasesGetAdvice(t *testing.T) {
	for hidden, want := range map[string]int{
		"dir: a": 0, "seed: 7, vary: true": 0, "seed: 7": 1, "seed: 20260131, vary: true": 1,
	} {
		if got := parsed(t, "suites: {hidden: {"+hidden+"}}").HiddenAdvice(); len(got) != want {
			t.Errorf("%s: got %q", hidden, got)
		}
	}
}

func TestOnlyAFileWithoutAnEditionIsTakenForAnOldOne(t *testing.T) {
	for text, want := range map[string]int{
		"suites: {hidden: {seed: 7}}": 1, "suites: {edition: 2, hidden: {seed: 7}}": 2,
	} {
		cfg := Resolve(Inputs{File: parsed(t, text)})
		if cfg.Edition() != want || slices.Contains(cfg.Explicit(), editionKey) != (want == 2) {
			t.Errorf("%s: the edition is %d, and %q are explicit", text, cfg.Edition(), cfg.Explicit())
		}
	}
	enterAssignment(t, map[string]string{PublicName: "track: isr"})
	if cfg, err := LoadPublic(PublicName, ""); err != nil || cfg.Edition() != 1 {
		t.Errorf("a students' folder without the key has edition %d (%v)", cfg.Edition(), err)
	}
	own := Resolve(Inputs{File: parsed(t, "suites: {cases: a, hidden: {seed: 7}}")})
	if got := own.NewAssignmentAdvice(); got != nil {
		t.Errorf("the instructor's own cases get the advice %q", got)
	}
}

func TestWhichSettingsAreExplicit(t *testing.T) {
	cfg := Resolve(Inputs{File: parsed(t, "strict: true\njobs: 2"), Last: LastRun{Title: "Lab"}})
	got := cfg.Explicit()
	if !slices.Contains(got, "strict") || slices.Contains(got, "jobs") || slices.Contains(got, "title") {
		t.Errorf("got %q; want strict, but neither what is not stored nor what the last run gave", got)
	}
}

func TestThePrintedSettingsLeaveOutOnlyDefaultsThatNobodyChose(t *testing.T) {
	for _, test := range []struct {
		text                        string
		isChosen, hasOwn, isComment bool
	}{
		{"strict: false", false, false, true},
		{"weights: {own: 100}", true, true, true},
		{"weights: {own: 7}", false, true, true},
		{"weights: {own: 100}\nsuites: {extra: a}", false, true, true},
		{"output-penalty: 5", false, false, false},
	} {
		var out strings.Builder
		err := parsed(t, test.text).PrintEditable(&out, test.isChosen)
		hasOwn, isComment := strings.Contains(out.String(), " own: "),
			strings.Contains(out.String(), "# output-penalty")
		if err != nil || hasOwn != test.hasOwn || isComment != test.isComment {
			t.Errorf("%+v: printed %s (%v)", test, &out, err)
		}
	}
}

func TestTheWeightOfOwnCasesIsADefaultOnlyWithoutExtraCases(t *testing.T) {
	for _, test := range []struct {
		suites, weight string
		differs        bool
	}{{"", "100", false}, {"", "7", true}, {"extra: a", "100", true}} {
		with := parsed(t, "suites: {"+test.suites+"}\nweights: {own: "+test.weight+"}")
		without := parsed(t, "suites: {"+test.suites+"}")
		delete(without.Weights, "own")
		if got := DifferentKeys(*with, *without, Stored); (len(got) > 0) != test.differs {
			t.Errorf("%+v: %v differ", test, got)
		}
	}
}
