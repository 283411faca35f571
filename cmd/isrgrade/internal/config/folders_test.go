package config

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

// storeCases loads the cases of the settings, as batch does, and stores them in the output folder graded.
func storeCases(t *testing.T, cfg Config) {
	t.Helper()
	store := &CaseStore{Out: "graded"}
	if _, err := store.load(&defaultTrack().Track, cfg.Suites.Cases); err != nil {
		t.Fatal(err)
	}
	err := folder.Folder(store.Out).Change(func(w *folder.Writer) error { return w.WriteCases(store.Sets) })
	if err != nil {
		t.Fatal(err)
	}
}

func TestAnOutputFolderNoticesEditedCasesAndStandsInForLostOnes(t *testing.T) {
	cfg, track := foundSettings(t, "suites: {cases: cases}", ""), &defaultTrack().Track
	wantChange := func(when string, want bool) {
		t.Helper()
		if got := ChangedCases("graded", cfg, cfg); (got != "") != want {
			t.Errorf("%s: %q has changed", when, got)
		}
	}
	wantChange("before the first run", false)
	storeCases(t, cfg)
	wantChange("after it", false)
	if err := os.WriteFile("cases/a.trace", []byte(caseOfOneStatus+"t=1 STATUS\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	wantChange("after an edit", true)
	if err := os.RemoveAll("cases"); err != nil {
		t.Fatal(err)
	}
	wantChange("when the cases are gone", false)

	store := &CaseStore{Out: "graded"}
	if got, err := store.load(track, cfg.Suites.Cases); err != nil || len(got) != 1 || len(store.Notes) != 1 {
		t.Errorf("got %d cases (%v), with the notes %q", len(got), err, store.Notes)
	}
	if _, err := store.load(track, "other"); err == nil {
		t.Error("a folder that never existed has cases")
	}
}

func TestStoredCasesAreNotMadeAgain(t *testing.T) {
	storeCases(t, foundSettings(t, "strict: true", ""))
	store := &CaseStore{Out: "graded"}
	if got, err := store.load(&defaultTrack().Track, ""); err != nil || got == nil || store.Sets != nil {
		t.Errorf("got %d cases (%v), and %d sets to store", len(got), err, len(store.Sets))
	}
	for text, want := range map[string]bool{"strict: true": true, "suites: {cases: cases}": false} {
		if got := StoredEdition("graded", *parsed(t, text)); (got > 0) != want {
			t.Errorf("%s: the stored edition is %d", text, got)
		}
	}
}

func TestOnlyPathsThatHaveMovedFollowTheAssignment(t *testing.T) {
	enterAssignment(t, map[string]string{"../old/both/a": "", "both/a": "", "../a/b": ""})
	from := Absolute("../old")
	for path, want := range map[string]string{
		"../old/cases": "cases", "../old/both": "../old/both", "../old/lost": "../old/lost", "../b": "../b",
	} {
		cfg := Config{Suites: Suites{Cases: Absolute(path)}}
		if cfg.FollowMove(from, "."); cfg.Suites.Cases != Absolute(want) {
			t.Errorf("%s: got %s, want %s", path, cfg.Suites.Cases, want)
		}
	}
}

func TestOnlyPathsInsideTheCurrentFolderArePrintedRelative(t *testing.T) {
	enterAssignment(t, nil)
	cfg := Config{Dialect: Absolute("course"), Suites: Suites{Cases: Absolute("cases"), Extra: Absolute("../outside")}}
	cfg.MakePathsRelative()
	if cfg.Suites.Cases != "cases" || !filepath.IsAbs(cfg.Suites.Extra) || !filepath.IsAbs(cfg.Dialect) ||
		cfg.Roster != "" {
		t.Errorf("got %+v, the dialect %q and the roster %q", cfg.Suites, cfg.Dialect, cfg.Roster)
	}
}

func TestWhatHasBecomeOfTheFileOfTheLastRun(t *testing.T) {
	enterAssignment(t, map[string]string{"edited.yaml": "strict: true", "binary.yaml": "\x00\x01"})
	for path, want := range map[string]manifest.ConfigFile{
		"": {}, "lost.yaml": {IsGone: true}, "edited.yaml": {Changed: true}, "binary.yaml": {Changed: true},
	} {
		want.Path = path
		if got := Recheck(manifest.ConfigFile{Path: path}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestWhichExtraCasesAreAdded(t *testing.T) {
	enterAssignment(t, map[string]string{"more/a.trace": caseOfOneStatus, "broken/a.trace": "LAG_MAX"})
	for _, test := range []struct{ extra, want string }{
		{"", "a"},
		{"../outside", "a b"},
		{"more", "a a-extra"},
		{"cases", "names the same folder"},
		{"missing", "there is no folder"},
		{"broken", "a.trace"},
	} {
		found, err := (&Suites{Cases: "cases", Extra: test.extra}).written(&defaultTrack().Track)
		var names []string
		for _, c := range found {
			names = append(names, c.Name)
		}
		if err == nil && strings.Join(names, " ") != test.want ||
			err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%+v: got %q (%v)", test, names, err)
		}
	}
}

func TestTheWeightOfExtraCasesIsTheirOwnOnlyIfGiven(t *testing.T) {
	for weights, isGiven := range map[string]bool{"": false, "own: 7": true} {
		cfg := foundSettings(t, "suites: {extra: cases}\nweights: {"+weights+"}", "")
		parts, err := cfg.Parts(t.Context(), defaultTrack())
		if err != nil {
			t.Fatal(err)
		}
		own := parts[slices.IndexFunc(parts, func(p grader.Part) bool { return p.ID == cases.OwnStage })]
		if own.Weight == 0 || (own.Weight == 700) != isGiven {
			t.Errorf("with the weights %q, the extra case has %d hundredths", weights, own.Weight)
		}
	}
}

func TestCheckGivesPointsEvenIfOnlyHiddenCasesHaveAWeight(t *testing.T) {
	found := foundSettings(t, "suites: {cases: cases}\nweights: {own: 0}", "")
	public, err := found.PublicPart(nil)
	if err != nil {
		t.Fatal(err)
	}
	handedOut := public
	handedOut.isFound = false
	for name, cfg := range map[string]Config{"check": public, "batch": found, "a student's file": handedOut} {
		if _, err := cfg.Parts(t.Context(), defaultTrack()); (err == nil) != (name == "check") {
			t.Errorf("%s: got the error %v", name, err)
		}
	}
}

func TestACaseIsWithdrawnOnlyFromTheStudentsFolder(t *testing.T) {
	track := &defaultTrack().Track
	builtIn, err := track.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	record := `{"withdrawn": ["cases/a", "` + builtIn[0].Name + `"]}`
	enterAssignment(t, map[string]string{RecordName: record, "cases/b.trace": caseOfOneStatus})
	for _, test := range []struct {
		situation, studentsFolder, dir string
		want                           int
	}{
		{"a student has unpacked an update", ".", "cases", 1},
		{"the instructor grades beside the record", "", "cases", 2},
		{"the update has the built-in cases", ".", "", len(builtIn)},
	} {
		got, err := (&Suites{studentsFolder: test.studentsFolder}).load(track, test.dir)
		if err != nil || len(got) != test.want {
			t.Errorf("%s: got %d cases (%v), want %d", test.situation, len(got), err, test.want)
		}
	}
}

func TestOnlyAStrayFileAmongCasesShouldBeMovedOut(t *testing.T) {
	const notes = "Remember to add more cases.\n"
	enterAssignment(t, map[string]string{"cases/notes.txt": notes, "typo/a.trace": caseOfOneStatus + "t=1 STATS\n"})
	for dir, want := range map[string]bool{"cases": true, "cases/notes.txt": false, "typo": false} {
		_, _, err := LoadAsWritten(&defaultTrack().Track, dir)
		if err == nil || strings.Contains(err.Error(), "move it out") != want {
			t.Errorf("%s: got %v", dir, err)
		}
	}
}

func TestOnlyStudentsSeeTheOwnCasesAsThoseOfTheAssignment(t *testing.T) {
	cfg := foundSettings(t, "suites: {extra: cases}", "")
	for _, isPublic := range []bool{false, true} {
		cfg.isPublic = isPublic
		parts, err := cfg.Parts(t.Context(), defaultTrack())
		if err != nil {
			t.Fatal(err)
		}
		for _, part := range parts {
			if (part.Title == InstructorsCases) != (isPublic && part.ID == cases.OwnStage) {
				t.Errorf("public: %t; the part %s has the title %q", isPublic, part.ID, part.Title)
			}
		}
	}
}

func TestTooFewEditedCasesMatterOnlyWithAHiddenSeed(t *testing.T) {
	const hidden = ", hidden: {seed: 5, vary: true}"
	for suites, want := range map[string]bool{"cases": false, "cases" + hidden: true, "many" + hidden: false} {
		cfg := foundSettings(t, "suites: {cases: "+suites+"}", "")
		many := fstest.MapFS{}
		for i := range 20 {
			commands := fmt.Sprintf("t=1 APPEND %d\nt=2 STATUS\nt=3 APPEND 1\nt=4 STATUS\n", i+1)
			many[fmt.Sprint(i, ".trace")] = &fstest.MapFile{Data: []byte(caseOfOneStatus + commands)}
		}
		if err := os.CopyFS("many", many); err != nil {
			t.Fatal(err)
		}
		settings, err := cfg.Settings(t.Context())
		if err != nil || strings.Contains(strings.Join(settings.Notes, " "), "can be edited") != want {
			t.Errorf("%q: got the notes %q (%v)", suites, settings.Notes, err)
		}
	}
}

func TestAPathOutsideTheAssignmentDoesNotFollowItsMove(t *testing.T) {
	enterAssignment(t, nil)
	cfg := Config{Suites: Suites{Cases: Absolute("../old/outside")}}
	if cfg.FollowMove(Absolute("../old/lab"), "."); cfg.Suites.Cases != Absolute("../old/outside") {
		t.Errorf("got %s", cfg.Suites.Cases)
	}
}
