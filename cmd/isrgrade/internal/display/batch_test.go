package display

import (
	"strings"
	"testing"

	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

// If only the weights changed, no program was run again, and the heading must say so.
func TestChangedWeightsAreNotReportedAsARegrade(t *testing.T) {
	change := func(why ...string) session.Change {
		return session.Change{ID: "ada", Before: 100, After: 200, OldVerdict: result.WrongAnswer,
			NewVerdict: result.WrongAnswer, Why: why,
			OnlyWeights: len(why) == 1 && why[0] == "weights"}
	}
	for _, test := range []struct {
		reason  string
		changes []session.Change
		first   string
	}{
		{"weights alone", []session.Change{change("weights"), change("weights")},
			"points recalculated without running any program, old -> new score"},
		{"another program", []session.Change{change("weights"), change("program", "weights")},
			"graded again, old -> new score"},
		{"asked for", []session.Change{change()}, "graded again, old -> new score"},
	} {
		var out strings.Builder
		writeChanges(&out, test.changes)
		if first, _, _ := strings.Cut(out.String(), "\n"); first != test.first {
			t.Errorf("%s: the heading is %q, want %q", test.reason, first, test.first)
		}
	}
}

func TestOneHiddenCaseIsSingular(t *testing.T) {
	var out strings.Builder
	writeScores(&out, pages.Summary{Count: 1, Hidden: 3, UnscoredHidden: 2})
	if !strings.HasSuffix(out.String(), "; 1 hidden case counts\n") {
		t.Errorf("got %q", out.String())
	}
}

func TestUnfinishedProgramsHaveAListOfTheirOwn(t *testing.T) {
	var out strings.Builder
	BatchSummary(&out, "graded", session.Report{Summary: pages.Summary{
		Count:      4,
		Mistakes:   []pages.MistakeCount{{Title: "a debug print", Certain: 1}},
		Unfinished: map[string]int{"stage 3 is missing": 2, "stage 2 is missing": 1},
	}})
	const want = "most frequent mistakes\n       1 a debug print\n" +
		"unfinished programs\n       1 stage 2 is missing\n       2 stage 3 is missing\n"
	if !strings.Contains(out.String(), want) {
		t.Errorf("got:\n%swant:\n%s", out.String(), want)
	}
}
