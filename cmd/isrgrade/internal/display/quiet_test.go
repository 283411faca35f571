package display

import (
	"strings"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

func TestOnlyALargeClassLogsItsProgress(t *testing.T) {
	for size, want := range map[int]string{6: "", 250: "graded 100 of 250\ngraded 200 of 250\n"} {
		var out strings.Builder
		watch := NewBatchProgress(&out).Callbacks()
		watch.Begin(size, 0, size)
		for range size {
			watch.Graded(assessment.Assessment{})
		}
		if out.String() != want {
			t.Errorf("a class of %d logs %q, want %q", size, out.String(), want)
		}
	}
}

func TestARegradeWithoutAChangeTakesOneLine(t *testing.T) {
	var out strings.Builder
	writeChanges(&out, []session.Change{{ID: "ada", Before: 100, After: 100}})
	if want := "graded again: 1 submission kept the score and the verdict\n"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}

func TestASummaryNamesEveryDialectButTheHandouts(t *testing.T) {
	for dialect, want := range map[string]bool{"handout": false, "course": true} {
		var out strings.Builder
		BatchSummary(&out, "graded", session.Report{Summary: pages.Summary{Dialect: dialect}})
		if strings.Contains(out.String(), "dialect") != want {
			t.Errorf("the summary for the dialect %s is %q", dialect, out.String())
		}
	}
}

func TestOnlyPairsThatACaseCouldDistinguishAreNamed(t *testing.T) {
	ab, ac, bc := gen.Pair{{ID: "a"}, {ID: "b"}}, gen.Pair{{ID: "a"}, {ID: "c"}}, gen.Pair{{ID: "b"}, {ID: "c"}}
	if got := Undistinguished([]gen.Pair{ab}, []gen.Pair{ab}); got != "" {
		t.Errorf("an inseparable pair is named: %q", got)
	}
	const want = "no case distinguishes a from c and 1 more"
	if got := Undistinguished([]gen.Pair{ab, ac, bc}, []gen.Pair{ab}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAStudentWithPointsButNoFilesIsNotCountedAsASubmission(t *testing.T) {
	var out strings.Builder
	verdicts := map[result.Verdict]int{result.Accepted: 2, result.NoSubmission: 1}
	BatchSummary(&out, "graded", session.Report{Summary: pages.Summary{Count: 3, Verdicts: verdicts}})
	if want := "2 submissions\n       2 accepted\n       1 no submission\n"; !strings.HasPrefix(out.String(), want) {
		t.Errorf("the summary is %q, and should begin with %q", out.String(), want)
	}
}
