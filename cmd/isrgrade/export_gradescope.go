package main

import (
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/cmd/isrgrade/internal/export"
)

// suiteFlags returns those flags of the batch command that control what is graded and shown.
func suiteFlags() []cli.Flag {
	names := []string{"track", "dialect", "cases", "random", "seed", "hidden", "hidden-seed", "show", "strict", "timeout"}
	return slices.DeleteFunc(batchFlags(), func(flag cli.Flag) bool { return !slices.Contains(names, flag.Names()[0]) })
}

// gradescopeExport returns the files of a Gradescope autograder: the scripts, grading.yaml, and the
// folders of cases that grading.yaml names.
func (c *console) gradescopeExport(ctx *cli.Context) ([]export.File, error) {
	visibility := ctx.String("hidden-visibility")
	if err := autograde.CheckVisibility(visibility); err != nil {
		return nil, err
	}
	deadline, err := deadlineOf(ctx, autograde.GradescopeDeadline)
	if err != nil {
		return nil, err
	}
	cfg, err := readConfig(ctx)
	if err != nil {
		return nil, err
	}
	graded, err := export.ConfigFiles(ctx.Context, cfg, c.err)
	if err != nil {
		return nil, err
	}
	return export.Gradescope(graded, visibility, deadline)
}
