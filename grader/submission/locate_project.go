package submission

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// directBuild returns a build of a project that can be searched like a file; see [toolchain.Prepared.DirectBuild]. It
// returns the program itself and false if that is no such project, or if that build fails or gives other output on a
// visible case.
func (g Grader) directBuild(
	ctx context.Context, on runner.Runner, project toolchain.Prepared, r result.Result,
) (toolchain.Prepared, bool) {
	if project.BuildTool() == "" {
		return project, false
	}
	visible, err := g.Suite.VisibleCases()
	if err != nil {
		return project, false
	}
	// A run that reached a limit would take long, and its output depends on when it was stopped.
	ended := []result.Verdict{result.Accepted, result.WrongAnswer, result.RunTimeError}
	compared := slices.DeleteFunc(visible, func(c trial.Case) bool {
		return c.Long || !slices.ContainsFunc(r.Cases, func(ran result.CaseResult) bool {
			return !ran.Hidden && ran.Name == c.Name && slices.Contains(ended, ran.Verdict)
		})
	})
	want, err := g.outcomes(ctx, on, project, compared)
	if err != nil {
		debuglog.Fallback(ctx, "direct build", err)
		return project, false
	}
	return project.DirectBuild(ctx, on, func(direct toolchain.Prepared) bool {
		got, err := g.outcomes(ctx, on, direct, compared)
		return err == nil && slices.EqualFunc(got, want, func(a, b runner.Outcome) bool {
			return a.Ending == b.Ending && a.ExitCode == b.ExitCode && bytes.Equal(a.Stdout, b.Stdout)
		})
	})
}

func (g Grader) outcomes(
	ctx context.Context, on runner.Runner, program toolchain.Prepared, cases []trial.Case,
) (outcomes []runner.Outcome, _ error) {
	for _, c := range cases {
		outcome, err := on.Run(ctx, program.Spec, c.Input, g.Options.Limits)
		if err != nil {
			return nil, err
		}
		outcomes = append(outcomes, outcome)
	}
	return outcomes, nil
}

// moveLocations makes the files of locations relative to the folder of the project's build instead of the direct one's.
// Both builds are copies of one tree, but may start in different folders of it.
func moveLocations(locations []result.Location, direct, project toolchain.Prepared) {
	for i, location := range locations {
		// All of these paths are absolute, so Rel cannot fail.
		inRoot, _ := filepath.Rel(direct.Root, filepath.Join(direct.Folder, location.File))
		file, _ := filepath.Rel(project.Folder, filepath.Join(project.Root, inRoot))
		locations[i].File = filepath.ToSlash(file)
	}
}
