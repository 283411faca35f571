package class

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
)

func openTestJournal(t *testing.T, path string) *journal.Journal {
	t.Helper()
	j, err := journal.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = j.Close() })
	return j
}

// Release 1.1.0 stored the digest of the error's text as the content of a refused submission.
func TestARefusedSubmissionKeepsItsStoredKeyWhateverTheWording(t *testing.T) {
	t.Parallel()
	for reason, stored := range map[archive.Reason]string{
		archive.IsLink:       "a.py: a.py is a link; put the file itself there",
		archive.NotRegular:   "a.py: a.py is neither a file nor a folder; hand in a file, a folder or an archive",
		archive.TooManyFiles: "a.py: the folder holds more than 10000 files; hand in the program alone",
		archive.TooManyBytes: "a.py: more than 256 MiB were handed in; hand in the program alone",
	} {
		refused := &archive.RefusedError{Subject: "a.py", What: "reworded", Reason: reason}
		if intake.RefusalDigest(refused) != journal.HexDigest(stored) {
			t.Errorf("the digest is not that of %q", stored)
		}
	}
	if runtime.GOOS == "windows" {
		return // making a link needs a privilege
	}
	link := filepath.Join(t.TempDir(), "ada.py")
	if err := os.Symlink("other.py", link); err != nil {
		t.Fatal(err)
	}
	got := collect.Submission{Files: []collect.File{{Path: link, As: "ada.py"}}}.Content().Digest
	if stored := "program.py: program.py is a link; put the file itself there"; got != journal.HexDigest(stored) {
		t.Errorf("the content of a link is not the digest of %q", stored)
	}
}

func TestOnlyFirstReleaseRecordsMayLackAChecksum(t *testing.T) {
	t.Parallel()
	const first = `{"id":"ada","key":{"content":"c","suite":"s","grader":"g"},"result":{"schema":"isrgrade/1","verdict":"accepted"}}` + "\n"
	later := strings.NewReplacer(`"suite"`, `"weights":"w","suite"`, `"verdict"`, `"track":"isr","verdict"`).Replace(first)
	otherWithChecksum := string(journal.WithChecksum([]byte(strings.Replace(strings.TrimSpace(later), "ada", "alan", 1)))) + "\n"
	for name, test := range map[string]struct {
		text   string
		counts bool
	}{
		"as the first 1.0.0 wrote it":      {first, true},
		"a later one without its checksum": {later, false},
		"and without its weights":          {strings.Replace(later, `"weights":"w",`, "", 1), false},
		"after one with a checksum":        {otherWithChecksum + first, false},
	} {
		path := filepath.Join(t.TempDir(), "journal.jsonl")
		writeFile(t, path, test.text)
		j := openTestJournal(t, path)
		if _, counts := j.ByID["ada"]; counts != test.counts || (len(j.Invalid) == 0) != test.counts {
			t.Errorf("%s: counts: %t, invalid: %v", name, counts, j.Invalid)
		}
	}
	path := filepath.Join(t.TempDir(), "journal.jsonl")
	writeFile(t, path, first)
	j := openTestJournal(t, path)
	if err := errors.Join(j.Upgrade(), j.Close()); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(path)
	writeFile(t, path, regexp.MustCompile(`,"seal":"\w+"`).ReplaceAllString(string(text), ""))
	if j := openTestJournal(t, path); len(j.Invalid) != 1 {
		t.Errorf("with the checksums of an upgraded journal removed, Invalid = %v; want ada's line", j.Invalid)
	}
}

func TestNewWeightsApplyToResultsOfAnotherBuildWithoutARun(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("never-shrinks")})
	s.run()
	j := openTestJournal(t, folder.Folder(s.plan.Out).JournalPath())
	key, result, err := j.Read(j.ByID["ada"])
	key.Grader = "another build"
	if err := errors.Join(err, j.Add("ada", key, result), j.Close()); err != nil {
		t.Fatal(err)
	}
	runs := s.runs.Load()
	s.plan.Grading.Suite = heavierSuite()
	got := s.run()
	if s.runs.Load() != runs || got.Summary.Count != 1 || len(got.Changes) != 1 || !got.Changes[0].Moved() || !slices.Equal(got.Changes[0].Why, []string{"weights"}) {
		t.Errorf("%d runs, changes %+v; want none, and ada's score moved by the weights", s.runs.Load()-runs, got.Changes)
	}
}

func TestStoredCasesArePrivateAndEditsAreRefused(t *testing.T) {
	t.Parallel()
	out, want := t.TempDir(), hiddenCase()
	if err := folder.Folder(out).Change(func(w *folder.Writer) error {
		return w.WriteCases([]folder.CaseSet{{Origin: "seed 7", Cases: []cases.Case{want}}})
	}); err != nil {
		t.Fatal(err)
	}
	track, path := &isrExercise().Track, filepath.Join(out, "state/cases", journal.HexDigest("seed 7")+".json")
	if got, err := folder.Folder(out).Cases("seed 7", track); err != nil || len(got) != 1 ||
		got[0].Name != want.Name || string(got[0].Trace.Input()) != string(want.Trace.Input()) {
		t.Errorf("read back %v, %v", got, err)
	}
	if got, err := folder.Folder(out).Cases("seed 8", track); got != nil || err != nil {
		t.Errorf("another origin has %v, %v", got, err)
	}
	if info, err := os.Stat(path); err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("the file is %v, %v; want it for its owner alone", info, err)
	}
	text, _ := os.ReadFile(path)
	writeFile(t, path, strings.Replace(string(text), "t=", "t=0", 1))
	if _, err := folder.Folder(out).Cases("seed 7", track); !errors.Is(err, journal.ErrChecksum) {
		t.Errorf("an edited file: got %v; want ErrChecksum", err)
	}
}

func TestAPageShowsTheSourceAsBoundedText(t *testing.T) {
	t.Parallel()
	program := scriptWith() + "# </pre><script>\x1b\u202e\n" +
		strings.Repeat("#\n", collect.MaxSourceBytes) + "# the end\n"
	s := newClassroom(t, map[string]string{"ada.sh": program})
	s.run()
	page := s.file("students/ada.html")
	if !strings.Contains(page, "&lt;/pre&gt;&lt;script&gt;") || strings.ContainsAny(page, "\x1b\u202e") {
		t.Error("the source is not shown as text")
	}
	if strings.Contains(page, "# the end") || !strings.Contains(page, "longer than this page shows") {
		t.Error("the source is not cut, or the page does not say so")
	}
}

func TestTheSourceOfAFolderIsItsOwnFiles(t *testing.T) {
	t.Parallel()
	folder, secret := t.TempDir(), filepath.Join(t.TempDir(), "secret")
	for _, name := range []string{"main.py", "notes.pdf", "node_modules/a.js", ".git/b.sh"} {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(folder, name)), 0o755); err != nil {
			t.Fatal(err)
		}
		writeFile(t, filepath.Join(folder, name), "text")
	}
	writeFile(t, secret, "secret")
	if err := os.Symlink(secret, filepath.Join(folder, "link.py")); err != nil {
		t.Skipf("needs symbolic links: %v", err)
	}
	var got result.Source
	if collect.ReadSource(&got, intake.Part{Path: folder}); len(got.Files) != 1 || got.Files[0].Name != "main.py" {
		t.Errorf("the source is %+v; want main.py alone", got)
	}
}

func TestFeedbackNamesCarryThePlatformsIDs(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		platform       pages.Platform
		id, item, want string
	}{
		{pages.Moodle, "5", "Ann_Ash_5_assignsubmission_file", "participant_5_assignsubmission_file_feedback.html"},
		{pages.Moodle, "6", "Ann_5_assignsubmission_file_6_assignsubmission_file_a.c", ""},
		{pages.Moodle, "ada", "ada.c", ""},
		{pages.Canvas, "103", "project_group_2_LATE_103_9002_leader.c", "student_103_9002_feedback.html"},
		{pages.Canvas, "ada", "ada.c", ""},
	} {
		if got := pages.FeedbackName(test.platform, test.id, test.item); got != test.want {
			t.Errorf("%s: %q; want %q", test.item, got, test.want)
		}
	}
	s := newClassroom(t, map[string]string{"ashann_101_9001_leader.sh": scriptWith()})
	s.plan.Feedback = pages.Moodle
	if _, err := s.tryRun(context.Background()); !isRefusal(err, "--feedback: ") {
		t.Errorf("Moodle feedback for a Canvas download: got %v; want a refusal", err)
	}
	s.plan.Feedback = pages.Canvas
	s.run()
	archive, err := zip.OpenReader(filepath.Join(s.plan.Out, folder.FeedbackFile))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	if len(archive.File) != 1 || archive.File[0].Name != "student_101_9001_feedback.html" || int(archive.File[0].UncompressedSize64) != len(s.file("students/101.html")) {
		t.Errorf("the archive holds %+v; want the page of 101", archive.File)
	}
}

func TestASlurmTaskByItselfIsNotTheWholeClass(t *testing.T) {
	t.Parallel()
	env := map[string]string{"SLURM_ARRAY_TASK_ID": "2", "SLURM_ARRAY_TASK_MIN": "2", "SLURM_ARRAY_TASK_COUNT": "1"}
	lookUp := func(name string) (string, bool) { value, found := env[name]; return value, found }
	s := newClassroom(t, map[string]string{"ada.txt": "no program"})
	if shard, _, err := batch.ShardOfTask(lookUp, s.plan.Out); !strings.Contains(fmt.Sprint(err), "--shard") {
		t.Errorf("without an output folder: %s, %v; want an error that names --shard", shard, err)
	}
	s.plan.Shard = manifest.Shard{Index: 3, Count: 4}
	s.run()
	if shard, _, err := batch.ShardOfTask(lookUp, s.plan.Out); err != nil || shard != s.plan.Shard {
		t.Errorf("with the folder of shard 3/4: %s, %v", shard, err)
	}
}
