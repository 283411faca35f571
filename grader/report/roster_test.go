package report_test

import (
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/review/summary"
)

func rosterGaps() *students.RosterGaps {
	return &students.RosterGaps{
		Unknown: []students.Person{{ID: "s009", Name: "Mal Lory"}},
		Missing: []students.Person{{ID: "s004", Name: "Alan Turing"}, {ID: "s005"}},
		Several: []students.PersonSubmissions{{ID: "7", Name: "Kurt Gödel", Submissions: []string{"kurt", "s007"}}},
	}
}

func TestAClassWithARosterReadsBack(t *testing.T) {
	text := render(t, func(w *strings.Builder) error {
		return assessment.WriteClass(w, rosterGaps(), sequence(accepted(), compileError()))
	})
	results, roster, err := assessment.ReadClass(strings.NewReader(text))
	if err != nil || len(results) != 2 || !reflect.DeepEqual(roster, rosterGaps()) {
		t.Errorf("%d results and the roster %+v are read (%v); want 2, and the written roster",
			len(results), roster, err)
	}
	if _, _, err := assessment.ReadClass(strings.NewReader(text[:strings.Index(text, "missing")])); err == nil {
		t.Error("a class that is cut off in the roster is read without an error")
	}
}

func TestARosterWithoutGapsHasEmptyLists(t *testing.T) {
	text := render(t, func(w *strings.Builder) error { return assessment.WriteClass(w, &students.RosterGaps{}, sequence()) })
	for _, list := range []string{`"unknown": []`, `"missing": []`, `"several": []`} {
		if !strings.Contains(text, list) {
			t.Errorf("the class lacks %s:\n%s", list, text)
		}
	}
}

func TestIndexListsRosterMismatches(t *testing.T) {
	index := attention.Index{Title: "A class"}
	for _, id := range rosterGaps().Several[0].Submissions {
		submission := assessed(accepted())
		submission.ID, submission.Name = id, "Kurt Gödel"
		index.Summaries = append(index.Summaries, summary.Of(submission))
	}
	page := func() string {
		return render(t, func(w *strings.Builder) error { return classpage.Write(w, index) })
	}
	index.Roster = rosterGaps()
	for _, words := range []string{
		"not in the roster: 1</h3>", "Mal Lory (s009)", "without a submission: 2</h3>", "Alan Turing (s004)", "<bdi>s005",
		"do not count: 2</h3>", "Kurt Gödel (kurt)", "Kurt Gödel (s007)", "kurt, s007",
	} {
		if !strings.Contains(page(), words) {
			t.Errorf("the page lacks %q", words)
		}
	}
	index.Roster = &students.RosterGaps{}
	if _, body, _ := strings.Cut(page(), "<body"); strings.Contains(body, "without a submission") {
		t.Error("the page mentions the roster although it has no gaps")
	}
}
