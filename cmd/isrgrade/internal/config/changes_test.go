package config

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases"
)

func TestDamagedStoredCasesAreReportedAndNotReplaced(t *testing.T) {
	for _, text := range []string{"strict: true", "suites: {cases: cases}"} {
		cfg := foundSettings(t, text, "")
		storeCases(t, cfg)
		stored, _ := filepath.Glob("graded/state/*/*.json")
		if len(stored) != 1 {
			t.Fatalf("the stored cases are in %q", stored)
		}
		if err := errors.Join(os.WriteFile(stored[0], []byte("{"), 0o644), os.RemoveAll("cases")); err != nil {
			t.Fatal(err)
		}
		_, err := (&CaseStore{Out: "graded"}).load(&defaultTrack().Track, cfg.Suites.Cases)
		if err == nil || !strings.Contains(err.Error(), "restore the file") {
			t.Errorf("%s: got %v", text, err)
		}
	}
}

func TestACommandWithoutAnOutputFolderHasNoStoredEdition(t *testing.T) {
	cfg := foundSettings(t, "strict: true", "")
	storeCases(t, cfg)
	t.Chdir("graded")
	if got := StoredEdition("", cfg); got != 0 {
		t.Errorf("inside an output folder, got the edition %d", got)
	}
	if got := StoredEdition(".", Config{Track: "missing"}); got != 0 {
		t.Errorf("an unknown track has the edition %d", got)
	}
}

func TestOnlyOldBuiltInCasesGetANoteOnTheirEdition(t *testing.T) {
	for _, test := range []struct {
		situation, file string
		stored          int
		want            bool
	}{
		{"a file without a key gets the newest cases", "strict: true", 0, false},
		{"the output folder has older ones", "strict: true", 1, true},
		{"the instructor has moved to own cases", "suites: {cases: cases}", 1, false},
	} {
		cfg := Resolve(Inputs{File: parsed(t, test.file), Last: LastRun{Edition: test.stored}})
		if got := cfg.EditionNotes(); (got != nil) != test.want {
			t.Errorf("%s: got %q", test.situation, got)
		}
	}
}

func TestOnlyAChangeOfKnownPointsGetsANote(t *testing.T) {
	for _, test := range []struct {
		situation string
		earlier   *Config
		want      bool
	}{
		{"the first run", nil, false},
		{"the earlier settings are lost", new(Config), false},
		{"the points are the same", parsed(t, "points: 20"), false},
		{"they were the default", parsed(t, "strict: true"), true},
	} {
		if got := parsed(t, "points: 20").ChangeOfTotal(test.earlier, ""); (got != nil) != test.want {
			t.Errorf("%s: got %q", test.situation, got)
		}
	}
}

func TestTheRightTrackIsAdvisedOnlyIfItIsAnother(t *testing.T) {
	for id, want := range map[string]bool{"isr": false, "failover": true} {
		track, _ := FindTrack(id)
		err := WithTraceAdvice(errors.ErrUnsupported, []byte(caseOfOneStatus), &track)
		if strings.Contains(err.Error(), "--track") != want {
			t.Errorf("%s: got %v", id, err)
		}
	}
}

func TestAVariationWithOtherNumbersGetsNoNote(t *testing.T) {
	track := &defaultTrack().Track
	caseWith := func(commands string) []cases.Case {
		trace, err := track.Parse("a", []byte(caseOfOneStatus+commands))
		if err != nil {
			t.Fatal(err)
		}
		return []cases.Case{{Name: "a", Trace: trace}}
	}
	for variation, want := range map[string]int{"t=7 APPEND 4\n": 0, "t=5 APPEND 4\n": 1} {
		if got := PartlyVariedNotes(track, caseWith("t=5 APPEND 3\n"), caseWith(variation)); len(got) != want {
			t.Errorf("%q: got %q", variation, got)
		}
	}
}

func TestCasesOfTheCourseAreReadInItsDialect(t *testing.T) {
	const inCourse = "REPLICAS 1\nAPPEND 0 4\nSTATUS 1\n"
	enterAssignment(t, map[string]string{"course/a.trace": inCourse, "course/b.trace": inCourse + "STATS 2\n"})
	_, _, err := LoadAsWritten(&defaultTrack().Track, "course")
	if err == nil || !strings.Contains(err.Error(), "b.trace") || strings.Contains(err.Error(), "a.trace") {
		t.Errorf("got %v, want only the error in b.trace", err)
	}
	const own = "track: isr\n" +
		"header: {LAG_MAX: 'lag {lag_max}', MIN_ISR: 'min {min_isr}', REPLICAS: 'ids {replicas}'}\n" +
		"commands: {APPEND: 'add {t} {records}', FETCH: 'get {t} {follower} {offset}', STATUS: 'show {t}'}\n" +
		"replies: {STATUS: '{t}: {leo} {hw} [{isr}] {writes}'}\n"
	enterAssignment(t, map[string]string{"course/a.trace": inCourse, "own.yaml": own})
	exercise, err := parsed(t, "dialect: own.yaml").Exercise()
	if err != nil {
		t.Fatal(err)
	}
	if found, _, err := LoadAsWritten(&exercise.Track, "course"); err != nil || len(found) != 1 {
		t.Errorf("in a class with its own dialect, got %d of the course's cases (%v)", len(found), err)
	}
}

func TestExtraCasesDoNotHideAnErrorInTheOthers(t *testing.T) {
	enterAssignment(t, map[string]string{"broken/a.trace": "LAG_MAX"})
	if found, err := (&Suites{Cases: "broken", Extra: "cases"}).written(&defaultTrack().Track); err == nil {
		t.Errorf("got %d cases, and no error", len(found))
	}
}

func TestTheOutputFolderStandsInForLostExtraCases(t *testing.T) {
	storeCases(t, foundSettings(t, "suites: {cases: cases}", ""))
	if err := os.RemoveAll("cases"); err != nil {
		t.Fatal(err)
	}
	s := Suites{Cases: "../outside", Extra: "cases", Store: &CaseStore{Out: "graded"}}
	if found, err := s.written(&defaultTrack().Track); err != nil || len(found) != 2 {
		t.Errorf("got %d cases (%v), want 2", len(found), err)
	}
}

func TestAWrongExpectedOutputIsNoStrayFile(t *testing.T) {
	enterAssignment(t, map[string]string{"pairs/a.in": caseOfOneStatus, "pairs/a.out": "Remember to fill this in.\n"})
	if _, _, err := LoadAsWritten(&defaultTrack().Track, "pairs"); err == nil || strings.Contains(err.Error(), "move") {
		t.Errorf("got %v", err)
	}
}
