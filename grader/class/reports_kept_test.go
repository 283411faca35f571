package class

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

func TestOnlyOutdatedReportsAreRewritten(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	first := s.run()
	want, written := s.reports(), s.stat(folder.CSVFile)
	again := s.run()
	if !os.SameFile(s.stat(folder.CSVFile), written) || again.Summary.Mean != first.Summary.Mean ||
		again.Summary.Verdicts[result.Accepted] != 1 {
		t.Errorf("the reports of an unchanged class were rewritten, or the summary is wrong: %+v", again.Summary)
	}
	for _, name := range []string{folder.CSVFile, folder.IndexFile, filepath.Join(folder.PageFolder, "ada.html")} {
		if err := os.Remove(filepath.Join(s.plan.Out, name)); err != nil {
			t.Fatal(err)
		}
		s.run()
		sameReports(t, s.reports(), want)
	}
	s.plan.Title = "another"
	if s.run(); !strings.Contains(s.file(folder.IndexFile), "another") {
		t.Error("another title is not shown")
	}
}

// stat returns a report's FileInfo. Rewriting a report creates a new file.
func (s *classroom) stat(name string) os.FileInfo {
	s.t.Helper()
	info, err := os.Stat(filepath.Join(s.plan.Out, name))
	if err != nil {
		s.t.Fatal(err)
	}
	return info
}

func TestPagesOfSubmissionsThatAreGoneAreRemoved(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith()})
	s.run()
	if err := os.Remove(filepath.Join(s.dir, "alan.sh")); err != nil {
		t.Fatal(err)
	}
	s.run()
	if _, found := s.reports()["alan.html"]; found {
		t.Error("alan's page is still there")
	}
}

func TestAnOutputFolderAndItsStateArePrivate(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	s.run()
	for name, want := range map[string]os.FileMode{
		".": 0, folder.CSVFile: 0o004, folder.PageFolder: 0o005, "state": 0, "state/journal.jsonl": 0,
		"state/run.json": 0, "state/reports.json": 0,
	} {
		if got := s.stat(name).Mode().Perm() & 0o007; got != want {
			t.Errorf("%s: permissions for others are %o; want %o", name, got, want)
		}
	}
}

// A run that changes nothing does not rewrite the reports, but it must detect that they
// were edited.
func TestIntegrationAReportThatWasTamperedWithIsWrittenAgain(t *testing.T) {
	tier.Integration(t)
	for _, name := range []string{
		folder.CSVFile, folder.JSONFile, folder.JUnitFile, folder.IndexFile, folder.PageFolder + "/ada.html",
	} {
		s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
		s.run()
		want := s.reports()
		if err := os.WriteFile(filepath.Join(s.plan.Out, name), []byte(s.file(name)+"x"), 0o644); err != nil {
			t.Fatal(err)
		}
		s.run()
		sameReports(t, s.reports(), want)
	}
}

// Two students who swap their files keep their results apart.
func TestResultsFollowSwappedFiles(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	s.run()
	s.write("ada.sh", scriptWith("hw-decreases"))
	s.write("alan.sh", scriptWith())
	s.run()
	found := s.results()
	if found["ada"].Verdict != result.WrongAnswer || found["alan"].Verdict != result.Accepted {
		t.Errorf("ada is %s and alan %s; want it the other way round", found["ada"].Verdict, found["alan"].Verdict)
	}
}

// The grades are valid, but the instructor must learn that cleanup failed.
func TestCleanupErrorsAreReported(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	if report := s.run(); report.Uncleaned != nil {
		t.Fatalf("Uncleaned = %v; want nil", report.Uncleaned)
	}
	closeErr := errors.New("the folder is still in use")
	s.plan.Open = func(context.Context) (runner.Runner, error) {
		return &fakeRunner{runs: &s.runs, track: s.track, closeErr: closeErr}, nil
	}
	s.plan.Regrade = true
	report := s.run()
	if !errors.Is(report.Uncleaned, closeErr) || report.Summary.Verdicts[result.Accepted] != 1 {
		t.Errorf("Uncleaned = %v, verdicts %v; want the error and one accepted submission", report.Uncleaned, report.Summary.Verdicts)
	}
}
