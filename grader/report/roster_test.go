package report_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/classpage"
	"isrgrade/grader/result"
)

func rosterGaps() *result.RosterGaps {
	return &result.RosterGaps{
		Unknown: []result.Person{{ID: "s009", Name: "Mal Lory"}},
		Missing: []result.Person{{ID: "s004", Name: "Alan Turing"}, {ID: "s005"}},
		Several: []result.PersonSubmissions{{Person: result.Person{ID: "7", Name: "Kurt Gödel"}, Submissions: []string{"kurt", "s007"}}},
	}
}

func TestAClassWithARosterReadsBack(t *testing.T) {
	text := render(t, func(w *strings.Builder) error {
		return result.WriteClassJSON(w, rosterGaps(), sequence(accepted(), compileError()))
	})
	var class result.Class
	if err := json.Unmarshal([]byte(text), &class); err != nil || !reflect.DeepEqual(class.Roster, rosterGaps()) || len(class.Results) != 2 {
		t.Errorf("the roster reads back as %+v (%v)", class.Roster, err)
	}
	results, roster, err := result.ReadClass(strings.NewReader(text))
	if err != nil || len(results) != 2 || !reflect.DeepEqual(roster, rosterGaps()) {
		t.Errorf("%d results and the roster %+v are read (%v); want 2, and the written roster",
			len(results), roster, err)
	}
	if _, _, err := result.ReadClass(strings.NewReader(text[:strings.Index(text, "missing")])); err == nil {
		t.Error("a class that is cut off in the roster is read without an error")
	}
}

func TestARosterWithoutGapsHasEmptyLists(t *testing.T) {
	text := render(t, func(w *strings.Builder) error { return result.WriteClassJSON(w, &result.RosterGaps{}, sequence()) })
	for _, list := range []string{`"unknown": []`, `"missing": []`, `"several": []`} {
		if !strings.Contains(text, list) {
			t.Errorf("the class lacks %s:\n%s", list, text)
		}
	}
}

func TestIndexListsRosterMismatches(t *testing.T) {
	index := attention.Index{Title: "A class", Summaries: []attention.Summary{attention.Summarize(accepted())}}
	page := func() string {
		return render(t, func(w *strings.Builder) error { return classpage.Write(w, index) })
	}
	index.Roster = rosterGaps()
	for _, words := range []string{
		"not in the roster: 1</h3>", "Mal Lory (s009)", "without a submission: 2</h3>", "Alan Turing (s004)", "<bdi>s005",
		"do not count: 1</h3>", "Kurt Gödel (7)", "<bdi>kurt, s007",
	} {
		if !strings.Contains(page(), words) {
			t.Errorf("the page lacks %q", words)
		}
	}
	index.Roster = &result.RosterGaps{}
	if strings.Contains(page(), "without a submission") {
		t.Error("the page mentions the roster although it has no gaps")
	}
}
