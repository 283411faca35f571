package pages

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/result"
)

func noTracks(string) (cases.Track, bool) { return cases.Track{}, false }

func TestAPageIsWrittenAgainIfItsInputsChangeOrItIsDeleted(t *testing.T) {
	name := "Ada Ash"
	class := Input{
		Out: t.TempDir(), Tracks: noTracks, IDs: []string{"ada", "ben"},
		Result: func(id string) (assessment.Assessment, error) {
			return assessment.Assessment{ID: id, Name: name}, nil
		},
		Source: func(string) result.Source { return result.Source{} },
		Inputs: func(string) string { return name },
	}
	class.Run.Submissions = []students.Student{{ID: "ada"}, {ID: "ben"}}
	page := filepath.Join(class.Out, folder.PageFolder, "ada.html")
	var record ReportRecord
	write := func(when string) {
		var err error
		record, err = Write(class, record)
		if text, _ := os.ReadFile(page); err != nil || !strings.Contains(string(text), name) {
			t.Errorf("%s, the page lacks %q (%v)", when, name, err)
		}
	}
	write("at first")
	name = "Ada Elm"
	write("after a change")
	if err := os.Remove(page); err != nil {
		t.Fatal(err)
	}
	write("after it was deleted")
}

func TestAShardWithoutSubmissionsHasReports(t *testing.T) {
	class := Input{Out: t.TempDir(), Tracks: noTracks}
	if record, err := Write(class, ReportRecord{}); err != nil || !record.hasFile(class.Out, folder.IndexFile) {
		t.Errorf("wrote %v (%v)", record.Files, err)
	}
}

func TestTheColumnOfFindingsIsEmptyOnlyForARightProgram(t *testing.T) {
	right, wrong := result.Result{Verdict: result.Accepted}, result.Result{Verdict: result.WrongAnswer}
	found := []findings.Finding{{Title: "the program crashes"}}
	if got := headings(right, nil); got != "" {
		t.Errorf("a right program has %q", got)
	}
	if got := headings(wrong, found); got != found[0].Heading() {
		t.Errorf("a program with a finding has %q", got)
	}
	if headings(wrong, nil) == "" {
		t.Error("a wrong program without a finding has nothing")
	}
}
