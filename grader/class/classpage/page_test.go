package classpage

import (
	"strings"
	"testing"

	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
)

func indexText(t *testing.T, index attention.Index) string {
	t.Helper()
	var page strings.Builder
	if err := Write(&page, index); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

func TestTheClassPageOpensWithWhatNeedsAttention(t *testing.T) {
	page := indexText(t, attention.Index{
		Summaries: []attention.Summary{
			{ID: "unbuilt", Verdict: result.CompileFailed}, {ID: "unjudged", Verdict: result.JudgeError},
			{ID: "lucky", Verdict: result.Accepted, FailsUnscored: true}, {ID: "foreign", Verdict: result.WrongAnswer, OtherDialect: "course"},
			{ID: "ordinary", Verdict: result.WrongAnswer},
		},
		Roster: &students.RosterGaps{Missing: []students.Person{{ID: "absent"}}, Unknown: []students.Person{{ID: "stranger"}}},
	})
	sections := strings.Split(page, "<h2>")
	if !strings.HasPrefix(sections[1], "Needs your attention") || !strings.HasPrefix(sections[2], "Submissions") {
		t.Fatalf("the page begins with %.20q and %.20q", sections[1], sections[2])
	}
	for _, id := range []string{"unbuilt", "unjudged", "lucky", "foreign", "absent", "stranger", "ordinary"} {
		if listed := strings.Contains(sections[1], id); listed != (id != "ordinary") {
			t.Errorf("%s is listed: %t", id, listed)
		}
	}
}

func TestAFewMillisecondsMakeNoOutlier(t *testing.T) {
	for slowest, want := range map[int64]bool{9: false, 900: true} {
		class := make([]attention.Summary, 8)
		for i := range class {
			class[i] = attention.Summary{Language: "C", CPUMS: 1, PeakRSSKB: 1000}
		}
		class[0].CPUMS = slowest
		page := indexText(t, attention.Index{Summaries: class})
		if got := strings.Contains(page, "CPU time over all cases"); got != want {
			t.Errorf("%d ms among programs of 1 ms is an outlier: %t", slowest, got)
		}
	}
}

func TestOnlyStudentsOfTheSameNameShowTheirID(t *testing.T) {
	page := indexText(t, attention.Index{Summaries: []attention.Summary{
		{ID: "1", Name: "Li Wei"}, {ID: "2", Name: "li  wei"}, {ID: "3", Name: "Ada"}, {ID: "bo"}, {ID: "5", Name: "bo"},
	}})
	for id, want := range map[string]bool{"1": true, "2": true, "3": false, "bo": false, "5": true} {
		if got := strings.Contains(page, "(<bdi>"+id+"</bdi>)"); got != want {
			t.Errorf("the id %s is shown: %t", id, got)
		}
	}
}
