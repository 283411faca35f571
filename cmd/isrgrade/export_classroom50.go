package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
)

func (c *console) exportClassroom50Command() *cli.Command {
	return &cli.Command{
		Name: "classroom50", Usage: "write an autograder for Classroom 50", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Example: isrgrade export classroom50 --config grading.yaml autograder",
		Flags:       append(suiteFlags(), configFlag(), binaryFlag(), deadlineFlag()),
		Action:      c.exportClassroom50,
	}
}

func (c *console) exportClassroom50(ctx *cli.Context) error {
	deadline, err := deadlineOf(ctx, autograde.Classroom50Deadline)
	if err != nil {
		return err
	}
	cfg, err := readConfig(ctx)
	if err != nil {
		return err
	}
	if cfg.HasHidden() {
		return usage.Errorf("Classroom 50 publishes an autograder's files, so students could read the hidden cases; export without them, and use them in `isrgrade batch`")
	}
	graded, err := export.ConfigFiles(ctx.Context, cfg, c.err)
	if err != nil {
		return err
	}
	binary, err := c.platformBinary(ctx)
	if err != nil {
		return err
	}
	files, err := export.Classroom50(graded, binary, deadline)
	if err != nil {
		return err
	}
	return c.writeWithREADME(ctx, "isrgrade-classroom50", files)
}
