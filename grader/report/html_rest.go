package report

import "isrgrade/grader"

// restView is what no named mistake explains.
type restView struct {
	Words          []string
	Counterexample *counterexampleView
}

// newRestView returns nil if everything is explained.
func newRestView(result grader.Result) *restView {
	if result.Remaining == nil {
		return nil
	}
	return &restView{result.Remaining.Words(), newCounterexampleView(result, result.Remaining.Counterexample)}
}
