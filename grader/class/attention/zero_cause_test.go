package attention

import (
	"testing"

	"isrgrade/grader/result"
)

func TestAnExitStatusThatThePenaltyCoversIsNoCrash(t *testing.T) {
	r := result.Result{Score: 8000, OutputPenalty: new(result.Points(1000))}
	for range 3 {
		covered := result.CaseResult{Verdict: result.RunTimeError, PassesIfFixed: true}
		r.Cases = append(r.Cases, covered, result.CaseResult{Verdict: result.RunTimeError, Hidden: true})
	}
	r.Cases[0].PassesIfFixed = false
	if warning := frequentEnding(r, result.RunTimeError, "crashes"); warning != "" {
		t.Errorf("one crash gives the warning %q", warning)
	}
}
