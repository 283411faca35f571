package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func TestTheArithmeticOfADeductionAddsUp(t *testing.T) {
	for _, test := range []struct {
		name             string
		measured, deduct result.Points // of 100
		want             string        // of 20
	}{
		{"10%", 9000, 1000, "18 points.</p><p>2 deducted: 16 points.</p><p>Final score: <strong>16</strong>"},
		{"the whole score", 1000, 1000, "2 points.</p><p>2 deducted: 0 points.</p>"},
		{"more than the score", 1000, 2500, "2 points.</p><p>2 deducted: 0 points. The deduction is 5, but"},
		// 18.006 and 2.004 are shown as 18.01 and 2, and their difference as 16.
		{"rounded", 9003, 1002, "18.01 points.</p><p>2.01 deducted: 16 points. That is not exactly 2,"},
	} {
		t.Run(test.name, func(t *testing.T) {
			measured := result.Result{
				Track: "isr", Program: "a.py", Score: test.measured, MaxScore: result.Hundred,
				Stages: []result.StageResult{{ID: "all", Score: test.measured, MaxScore: result.Hundred}},
			}
			deduction := decision.Adjustment{Deduct: &test.deduct, Note: "late"}
			a := deduction.Apply(assessment.Assessment{Result: measured}, decision.Terms{Total: 2000})
			page := render(t, func(w *strings.Builder) error {
				return report.NewPageWriter(lessonTrack)(w, a.Result, pages.PageOptionsOf(a))
			})
			_, body, _ := strings.Cut(page, "<main>")
			wantParts(t, body, "decision: <bdi>late<", test.want)
		})
	}
}

func TestTheTableOfCasesSaysWhyItHasFewerPointsThanTheStages(t *testing.T) {
	_, table, _ := strings.Cut(htmlOf(t, withDebugPrint(new(result.Points(1000)))), "All cases")
	wantParts(t, table, "has 0 points in this table", "80 without faults of output - ", "(only a fault of output)")
	if strings.Contains(htmlOf(t, withDebugPrint(nil)), "has 0 points in this table") {
		t.Error("without the limit the stages are the sums of their cases, but the page says otherwise")
	}
}

func TestAPageGivesATruePeakOfMemoryOrNone(t *testing.T) {
	for kib, want := range map[int64]string{0: "", 32: "", 2047: "≥ 1.9", 20 << 10: "20.0"} {
		r := accepted()
		r.Cases = []result.CaseResult{{Name: "first", Verdict: result.Accepted, CPUMS: 1, PeakRSSKB: kib}}
		_, details, _ := strings.Cut(htmlOf(t, r), "All cases")
		if want != "" {
			wantParts(t, details, ">"+want+"</td>", "<dt>Peak memory</dt><dd><code>"+want+" MiB<")
		} else if strings.Contains(details, "Peak memory") || !strings.Contains(details, ">–</td></tr>") {
			t.Errorf("a sample of %d KiB is shown:\n%s", kib, details)
		}
	}
}
