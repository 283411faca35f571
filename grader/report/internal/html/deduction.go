package html

import "isrgrade/grader/result"

// deductionView is the arithmetic that leads from the measured score to the final one.
type deductionView struct {
	Text   string        // see [PageOptions.Deduction]
	Lost   result.Points // the measured score less the final one
	Remark string        // says why Lost is not the number in Text, or is ""
}

// newDeductionView returns nil if the instructor has deducted nothing.
func newDeductionView(r result.Result, options PageOptions) *deductionView {
	if options.Deduction == "" || options.FinalScore == nil {
		return nil
	}
	view := &deductionView{Text: options.Deduction, Lost: r.Score - *options.FinalScore}
	switch {
	case options.Deducted > r.Score:
		view.Remark = "The rest is not deducted, because a score does not fall below 0."
	case options.Deducted != view.Lost:
		view.Remark = "The deduction differs slightly, because the scores are rounded."
	}
	return view
}
