package pages

import (
	"archive/zip"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

func TestTheFeedbackArchiveAlwaysHasTheCurrentPage(t *testing.T) {
	out := t.TempDir()
	run := manifest.Manifest{Submissions: []students.Student{{ID: "5", Program: "Ann Ash_5_assignsubmission_file"}}}
	if err := folder.Folder(out).MakePageFolder(); err != nil {
		t.Fatal(err)
	}
	page := filepath.Join(out, folder.PageFolder, pageNames(run.Submissions)["5"])
	for _, text := range []string{"score 80", "score 80", "score 90", "score 9"} {
		if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := WriteFeedback(Input{Out: out, Run: run}, Moodle, func(string) bool { return true }); err != nil {
			t.Fatal(err)
		}
		zipped, err := zip.OpenReader(filepath.Join(out, folder.FeedbackFile))
		if err != nil {
			t.Fatal(err)
		}
		got, err := fs.ReadFile(zipped, "participant_5_assignsubmission_file_feedback.html")
		zipped.Close()
		if string(got) != text {
			t.Errorf("the archive has %q (%v); want %q", got, err, text)
		}
	}
}

func TestUnderWhichNameThePlatformGetsAPage(t *testing.T) {
	const ann, second = "Ann Ash_5_assignsubmission_file", "Ann Ash_6_assignsubmission_file"
	absent, byEmail := students.Student{ID: "ann"}, students.Student{ID: "ann", Program: "ann.c"}
	type class = []students.Student
	for _, test := range []struct {
		name        string
		platform    Platform
		class       class
		participant string
		want        string // a part of the page's name, or of the reason why there is none
	}{
		{"points without files", Moodle, class{absent}, "5", "participant_5_"},
		{"no worksheet has her number", Moodle, class{absent}, "", "no submission"},
		{"Canvas needs an upload", Canvas, class{absent}, "5", "no submission"},
		{"a file by email", Moodle, class{byEmail}, "5", "lacks the platform's ids"},
		{
			"it is chosen in place of an upload and another file", Moodle,
			class{byEmail, {ID: "5", Program: ann}, {ID: "x", Program: "x.c"}}, "", "participant_5_",
		},
		{
			"an upload is chosen in place of another", Moodle,
			class{{ID: "6", Program: second}, {ID: "5", Program: ann}}, "", "participant_6_",
		},
	} {
		id := test.class[0].ID
		input := Input{Out: folderWith(t, map[string]string{"students/" + id + ".html": ""})}
		input.Run.Submissions = test.class
		input.Participants, input.Displaced = map[string]string{id: test.participant}, map[string]string{}
		for _, other := range test.class[1:] {
			input.Displaced[other.ID] = id
		}
		omitted, err := WriteFeedback(input, test.platform, func(string) bool { return true })
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(slices.Collect(maps.Keys(zippedPages(input.Out))), " ")
		if got == "" {
			got = omitted[0].Note
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAnArchiveWithoutPagesIsStillKeptUpToDate(t *testing.T) {
	input := Input{Out: folderWith(t, nil)}
	input.Run.Submissions = []students.Student{{ID: "ann"}, {ID: "6", Program: "birchbo_6_17_main.c"}}
	omitted, err := WriteFeedback(input, Canvas, func(string) bool { return false })
	if err != nil || len(omitted) != 2 || !strings.Contains(omitted[0].Note, "no submission") {
		t.Errorf("omitted %q (%v)", omitted, err)
	}
	if got := StoredFeedback(input.Out); got != Canvas {
		t.Errorf("the archive is for %q", got)
	}
}

func TestOnlyAFlagThatRevealsNoMoreInputReachesTheArchive(t *testing.T) {
	const full, actual, hint, none = result.ShowFull, result.ShowActual, result.ShowHint, result.ShowNone
	for _, row := range []struct {
		name                   string
		key, class, only, want result.Show
	}{
		{"no flag", hint, hint, "", hint},
		{"--show full", hint, full, "", hint},
		{"--show actual", none, actual, "", none},
		{"--only with --show full", hint, hint, full, hint},
		{"--only with --show full, after --show none", hint, none, full, none},
		{"the key show: full", full, full, "", full},
		{"--show actual, stricter than the key", full, actual, "", actual},
		{"--only with --show none", hint, hint, none, none},
		{"--only with --show hint, which lasts", none, none, hint, hint},
	} {
		t.Run(row.name, func(t *testing.T) {
			run := manifest.Manifest{Show: row.class, PersistentShow: row.key}
			if row.only != "" {
				run.PageShow = map[string]result.Show{"ben": row.only}
			}
			if got, _ := feedbackShow(run, "ben"); got != row.want {
				t.Errorf("got %s, want %s", got, row.want)
			}
		})
	}
}
