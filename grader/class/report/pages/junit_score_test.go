package pages

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func TestJUnitHasNoScoreAfterAJudgeErrorUnlessOneIsSet(t *testing.T) {
	for _, verdict := range []result.Verdict{result.JudgeError, result.CompileFailed} {
		for _, final := range []*result.Points{nil, new(result.Points(0))} {
			a := assessment.Assessment{Verdict: verdict, Stages: []result.StageResult{{ID: "1-log"}}, FinalScore: final}
			var class, single strings.Builder
			one := func(yield func(assessment.Assessment, error) bool) { yield(a, nil) }
			if err := WriteJUnit(&class, one); err != nil {
				t.Fatal(err)
			}
			if err := report.WriteJUnit(&single, a.Result); err != nil {
				t.Fatal(err)
			}
			const score = `name="score"`
			isMeasured := verdict != result.JudgeError
			if strings.Contains(class.String(), score) != (isMeasured || final != nil) {
				t.Errorf("%s, with the final score %v, in a class:\n%s", verdict, final, &class)
			}
			if strings.Contains(single.String(), score) != isMeasured {
				t.Errorf("%s:\n%s", verdict, &single)
			}
		}
	}
}
