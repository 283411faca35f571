package classpage

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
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
		Summaries: []summary.Summary{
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
		class := make([]summary.Summary, 8)
		for i := range class {
			class[i] = summary.Summary{Language: "C", CPUMS: 1, PeakRSSKB: 1000}
		}
		class[0].CPUMS = slowest
		page := indexText(t, attention.Index{Summaries: class})
		if got := strings.Contains(page, "CPU time over all cases"); got != want {
			t.Errorf("%d ms among programs of 1 ms is an outlier: %t", slowest, got)
		}
	}
}

func TestOnlyStudentsOfTheSameNameShowTheirID(t *testing.T) {
	page := indexText(t, attention.Index{Summaries: []summary.Summary{
		{ID: "1", Name: "Li Wei"}, {ID: "2", Name: "li  wei"}, {ID: "3", Name: "Ada"}, {ID: "bo"}, {ID: "5", Name: "bo"},
	}})
	for id, want := range map[string]bool{"1": true, "2": true, "3": false, "bo": false, "5": true} {
		if got := strings.Contains(page, "(<bdi>"+id+"</bdi>)"); got != want {
			t.Errorf("the id %s is shown: %t", id, got)
		}
	}
}

func TestWhichScoresAreMarkedAsChanged(t *testing.T) {
	type row = summary.Summary
	set := assessment.Steps{{Kind: assessment.SetByHand, From: 8000, To: 5000}}
	deducted := assessment.Steps{
		{Kind: assessment.LateDeduction, From: 1110, To: 910}, {Kind: assessment.Deduction, From: 910, To: 810},
	}
	for _, test := range []struct {
		situation string
		summary   row
		want      string
	}{
		{"nobody has decided", row{Program: "a.c", Score: 8000}, ""},
		{"points for an oral exam", row{PointsSet: true, Steps: set}, "set to 50 by hand"},
		{"the grader has failed", row{Program: "a.c", Verdict: result.JudgeError}, ""},
		{"points after that", row{Program: "a.c", Verdict: result.JudgeError, Steps: set}, "set to 50 by hand"},
		{"other points", row{Program: "a.c", PointsSet: true, Steps: set}, "measured 80, set to 50 by hand"},
		{"late work with a debug print, and a deduction", row{Program: "a.c", LostToOutput: 200, Steps: deducted},
			"2 lost to output, measured 11.1, 2 deducted for lateness, 1 deducted"},
	} {
		if got := strings.Join(stepsOf(test.summary), ", "); got != test.want {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

func TestTheFirstFindingStandsInOnlyForAnUnnamedMistake(t *testing.T) {
	named := []summary.ClaimedMistake{{ID: "no-shrink", Certain: true}}
	for _, test := range []struct {
		summary summary.Summary
		want    []tag
	}{
		{summary.Summary{}, nil},
		{summary.Summary{FirstFinding: "crashes"}, []tag{"crashes"}},
		{summary.Summary{FirstFinding: "crashes", Mistakes: named}, []tag{"no-shrink"}},
	} {
		if got := faultIDs(test.summary); !slices.Equal(got, test.want) {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}

func TestOnlyAStudentWithoutASubmissionIsShownAsMissing(t *testing.T) {
	index := attention.Index{
		Summaries: []summary.Summary{{ID: "ada", Program: "a.c"}, {ID: "cy", PointsSet: true}},
		Roster: &students.RosterGaps{
			Missing: []students.Person{{ID: "ben"}, {ID: "cy"}}, Unknown: []students.Person{{ID: "stranger"}},
		},
	}
	zero := &uploaded.Grade{Points: new(result.Points)}
	index.Notices.Sheets.Rows = uploaded.Rows{{ID: "dee", Grade: zero}, {ID: "waiting", Grade: zero}}
	index.Notices.WithoutResult = []string{"waiting"}
	if got := missingViews(index); len(got) != 2 || got[0].Name != "ben" || got[1].Name != "dee" {
		t.Errorf("got %+v, want ben from the roster and dee from the sheet", got)
	}
}

func TestOnlyALongConcernOfALongListIsFolded(t *testing.T) {
	for _, test := range []struct{ unbuilt, unjudged, want int }{{3, 0, 0}, {9, 0, 1}, {9, 2, 1}} {
		var index attention.Index
		for i := range test.unbuilt + test.unjudged {
			summary := summary.Summary{ID: fmt.Sprint("s", i), Program: "a.c", Verdict: result.CompileFailed}
			if i >= test.unbuilt {
				summary.Verdict = result.JudgeError
			}
			index.Summaries = append(index.Summaries, summary)
		}
		folded := 0
		for _, view := range concernViews(attention.NeedsAttention(index), nil) {
			if view.IsFolded {
				folded++
			}
		}
		if folded != test.want {
			t.Errorf("%+v: %d concerns are folded", test, folded)
		}
	}
}

func TestOnlyALongHeadingWithCommandsIsFolded(t *testing.T) {
	concern := func(count int, stays bool) attention.Concern {
		c := attention.Concern{Title: "late"}
		for i := range count {
			c.Entries = append(c.Entries, attention.AttentionEntry{ID: fmt.Sprint(i), NotDismissible: stays})
		}
		return c
	}
	views := concernViews(attention.Attention{concern(5, false), concern(2, false), concern(5, true)}, nil)
	for i, want := range []bool{true, false, false} {
		if views[i].IsFolded != want {
			t.Errorf("heading %d is folded: %t", i, !want)
		}
	}
}

func TestAFailureOfTheGraderIsNoZeroOnTheClassPage(t *testing.T) {
	stages := func(score result.Points) []summary.StageScore {
		return []summary.StageScore{{ID: "1-log", Score: score, MaxScore: 10000}}
	}
	right := summary.Summary{ID: "ada", Verdict: result.Accepted, Score: 10000, MaxScore: 10000,
		Stages: stages(10000)}
	failed := summary.Summary{ID: "ben", Verdict: result.JudgeError, MaxScore: 10000, Stages: stages(0)}
	page := indexText(t, attention.Index{Summaries: []summary.Summary{right, failed}})
	for _, want := range []string{
		"<strong>100</strong> <span>of 100 points, the median of 1 score</span>",
		`<td class="points"></td><td data-label="1-log"></td>`,
		" 0–9: 0;", "none: 0;",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	page = indexText(t, attention.Index{Summaries: []summary.Summary{failed}})
	if !strings.Contains(page, "no scores") {
		t.Error("a class without scores has a median")
	}
}

func TestPointsWithoutASubmissionAreAScoreButNoSubmission(t *testing.T) {
	page := indexText(t, attention.Index{Summaries: []summary.Summary{
		{ID: "ada", Program: "a.py", Score: 2000, MaxScore: 2000},
		{ID: "mia", PointsSet: true, Score: 1000, MaxScore: 2000},
	}})
	for _, want := range []string{"the median of 2 scores<", `data-rows="2" data-absent-rows="1"`, "<tr data-absent"} {
		if strings.Count(page, want) != 1 {
			t.Errorf("the page does not have %q once", want)
		}
	}
}

func TestARowHasThePagesWordsAboutItsStudent(t *testing.T) {
	fault := summary.ClaimedMistake{ID: "shrink-at-limit", Title: "removes a follower"}
	page := indexText(t, attention.Index{
		Topic: func(string, string) string { return "Shrinking" },
		Summaries: []summary.Summary{
			{ID: "ada", Program: "a.py", Score: 90, MaxScore: 100, Faults: []summary.ClaimedMistake{fault}},
			{ID: "ben", Program: "b.py", Score: 90, MaxScore: 100, Override: "oral exam"},
			{ID: "cy", Program: "c.py", Score: 90, MaxScore: 100, Crashes: "SIGSEGV"},
		},
	})
	for id, words := range map[string]string{
		"ada": "removes a follower Shrinking", "ben": "oral exam", "cy": "programs that crash in most cases SIGSEGV",
	} {
		if !strings.Contains(page, fmt.Sprintf(`data-words="%s"><th scope="row" title="%s"`, words, id)) {
			t.Errorf("the row of %s lacks the words %q", id, words)
		}
	}
}

func TestASampleOfMemoryMakesNoOutlier(t *testing.T) {
	for largest, want := range map[int64]bool{1800: false, 90_000: true} {
		class := slices.Repeat([]summary.Summary{{Language: "C", PeakRSSKB: 32}}, 8)
		class[0].PeakRSSKB = largest
		page := indexText(t, attention.Index{Summaries: class})
		if got := strings.Contains(page, "Peak memory"); got != want || strings.Contains(page, "0.0 MiB") {
			t.Errorf("%d KiB among samples of 32 KiB is an outlier: %t; or the median is given as 0", largest, got)
		}
	}
}
