package submission

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/locate"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// locatePython searches a Python program for lines at which a small change makes the cases pass, and for
// the first variable that holds a wrong value.
func (g Grader) locatePython(ctx context.Context, r runner.Runner, prepared toolchain.Prepared, result grader.Result) located {
	if !prepared.HasEditSearch() {
		return located{}
	}
	goal, ok := g.editGoal(ctx, result)
	if !ok {
		return located{}
	}
	found := locate.Python{Spec: prepared.Spec, Launch: prepared.Launch, Folder: prepared.Folder, Goal: goal}.Search(ctx, r)
	locations, divergence := found.ByFault()
	return located{locations, divergence, found.Note}
}

// withTextEdits searches a program in another language for an edit: a small change of its source that makes
// the cases pass. Each edit needs a build, so it skips a program whose output is already explained, and an
// unfinished one (result.Step, the stage to write next, is set).
func (g Grader) withTextEdits(ctx context.Context, runners []runner.Runner, prepared toolchain.Prepared, result grader.Result, before located) located {
	if isExplained(result) || result.Step != nil {
		return before
	}
	if syntax, _ := prepared.EditableSources(); syntax == nil {
		return before
	}
	goal, ok := g.editGoal(ctx, result)
	if !ok {
		return before
	}
	search := locate.TextSearch{Program: prepared, Goal: goal, Suspects: before.locations}
	if examples := result.Examples(); len(goal.Faults) > 0 {
		search.Field = examples[0].Field
	}
	if result.FailsWhen != nil {
		search.Words = result.FailsWhen.Words // keywords of the lines that may cause failures under that condition
	}
	found := search.Search(ctx, runners)
	edits, _ := found.ByFault()
	// Once a fix is known, a compiler warning would only distract, unless it is on the line after the fix.
	before.locations = slices.DeleteFunc(before.locations, func(location grader.Location) bool {
		isOnLineBefore := func(edit grader.Location) bool { return edit.File == location.File && edit.Line+1 == location.Line }
		return location.Evidence == grader.EvidenceWarning && len(edits) > 0 && !slices.ContainsFunc(edits, isOnLineBefore)
	})
	return located{append(before.locations, edits...), before.divergence, found.Note}
}

// isExplained reports whether the diagnosis reproduces all of the program's output, with named mistakes or with
// faults that it describes without a name (result.Behavior).
func isExplained(result grader.Result) bool {
	return len(result.Behavior) > 0 || len(result.Mistakes) > 0 && result.Mistakes[0].Exact()
}

// editGoal returns what an edited program must pass. It reports false if no small edit can be expected to
// help.
func (g Grader) editGoal(ctx context.Context, result grader.Result) (locate.Goal, bool) {
	atLimit := result.Verdict == grader.TimeLimitExceeded || result.Verdict == grader.MemoryLimitExceeded
	if result.Track != "isr" || atLimit && passedNoCase(result) {
		return locate.Goal{}, false // if the program never ends, nor would most of the edited copies
	}
	if len(result.NotBegun) > 1 && slices.Contains(result.NotBegun, result.NextStage) || result.OtherDialect != "" {
		debuglog.Fallback(ctx, "search for an edit", "the next stage and others are not begun, or the program is in another dialect")
		return locate.Goal{}, false
	}
	suite := cmp.Or(g.Whole, g.Suite)
	visible, err := suite.VisibleCases()
	if err != nil {
		debuglog.Fallback(ctx, "search for an edit", err)
		return locate.Goal{}, false // the grade is valid without a location
	}
	stages := stagesInProgress(result, g.Suite.Len() < suite.Len())
	// Move the cases of those stages to the front.
	inProgress := slices.DeleteFunc(slices.Clone(visible), func(c trial.Case) bool { return !slices.Contains(stages, c.Stage) })
	visible = append(inProgress, slices.DeleteFunc(visible, func(c trial.Case) bool { return slices.Contains(stages, c.Stage) })...)
	faults, examples := g.faultExamples(result)
	return locate.Goal{
		Limits: g.Options.Limits, Strict: g.Options.Strict,
		Cases: append(examples, visible...), Faults: faults, Stages: stages, StagesOnly: result.Step != nil,
	}, true
}

// stagesInProgress returns the ids of the stages that the student is working on. They run from the first stage
// through that of result.Step or, if earlier, up to a stage that is not begun and follows a failed one. If that
// includes every stage of the track, it returns nil. The argument partOfSuite says that the result covers only a
// selection of the cases.
func stagesInProgress(result grader.Result, partOfSuite bool) []string {
	var stages []string
	for _, stage := range result.Stages {
		afterStep := result.Step != nil && slices.Contains(stages, result.Step.Stage)
		if afterStep || slices.Contains(result.NotBegun, stage.ID) && slices.Contains(stages, result.NextStage) {
			return stages
		}
		stages = append(stages, stage.ID)
	}
	if !partOfSuite {
		return nil
	}
	return stages
}
