package submission

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/locate"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// locatePython searches a Python program for lines at which a small change makes the cases pass, and for
// the first variable that holds a wrong value. It adds both to the result.
func (g Grader) locatePython(ctx context.Context, on runner.Runner, prepared toolchain.Prepared, result *grader.Result) {
	if !prepared.HasEditSearch() || result.Track != "isr" || result.Verdict == grader.TimeLimitExceeded && passedNoCase(*result) {
		return // if the program never ends, nor would most of the edited copies
	}
	if len(result.NotBegun) > 1 && slices.Contains(result.NotBegun, result.NextStage) || result.OtherDialect != "" {
		debuglog.Fallback(ctx, "Python search", "the next stage and others are not begun, or the program is in another dialect")
		return
	}
	suite := cmp.Or(g.Whole, g.Suite)
	visible, err := suite.VisibleCases()
	if err != nil {
		debuglog.Fallback(ctx, "Python search", err)
		return // the grade is valid without a location
	}
	stages := stagesInWork(*result, g.Suite.Len() < suite.Len())
	inWork := slices.DeleteFunc(slices.Clone(visible), func(one trial.Case) bool { return !slices.Contains(stages, one.Stage) })
	visible = append(inWork, slices.DeleteFunc(visible, func(one trial.Case) bool { return slices.Contains(stages, one.Stage) })...)
	faults, examples := g.examples(*result)
	found := locate.Python{
		Spec: prepared.Spec, Launch: prepared.Launch, Folder: prepared.Folder, Limits: g.Options.Limits, Strict: g.Options.Strict,
		Cases: append(examples, visible...), Faults: faults, Stages: stages, StagesOnly: result.Step != nil,
	}.Search(ctx, on)
	locations, divergence := found.ByFault()
	result.Locations, result.Divergence, result.SearchNote = append(result.Locations, locations...), divergence, found.Note
}

// stagesInWork returns the ids of the stages that the student is working on. It takes the result's stages
// in order, and stops before the first stage that the student has not begun and that follows a failed
// stage, or after the result's Step. It returns nil if the list would cover the whole track. The last argument is true if the user
// chose to run only part of the suite.
func stagesInWork(result grader.Result, selected bool) []string {
	var stages []string
	for _, stage := range result.Stages {
		afterStep := result.Step != nil && slices.Contains(stages, result.Step.Stage)
		if afterStep || slices.Contains(result.NotBegun, stage.ID) && slices.Contains(stages, result.NextStage) {
			return stages
		}
		stages = append(stages, stage.ID)
	}
	if !selected {
		return nil
	}
	return stages
}
