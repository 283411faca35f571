package submission

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/locate"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// locatePython adds the lines whose change fixes a Python program, and its first wrong
// variable.
func (g Grader) locatePython(ctx context.Context, on runner.Runner, prepared toolchain.Prepared, result *grader.Result) {
	if prepared.Language != "Python" || result.Track != "isr" {
		return
	}
	if len(result.NotBegun) > 1 || result.OtherDialect != "" {
		debuglog.Fallback(ctx, "Python search", "several stages are not begun, or the program is in another dialect")
		return
	}
	suite := cmp.Or(g.Whole, g.Suite)
	visible, err := suite.VisibleCases()
	if err != nil {
		debuglog.Fallback(ctx, "Python search", err)
		return // the grade stands without a location
	}
	// The report shows the counterexample, so start from it, unless it may derive from a hidden case.
	if result.Counterexample != nil && !failedCase(result, true) {
		if example, err := suite.CounterexampleCase(result.Counterexample); err == nil {
			visible = slices.Insert(visible, 0, example)
		}
	}
	search := locate.Python{Spec: prepared.Spec, Folder: prepared.Folder, Limits: g.Options.Limits, Strict: g.Options.Strict, Cases: visible}
	found := search.Search(ctx, on)
	result.Locations, result.Divergence = append(result.Locations, found.Locations...), found.Divergence
	result.SearchNote = found.Note
}
