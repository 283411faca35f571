package main

import (
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
)

func (c *console) exportGradescopeCommand() *cli.Command {
	return &cli.Command{
		Name: "gradescope", Usage: "write an autograder for Gradescope", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Example: isrgrade export gradescope autograder.zip\n" +
			"         isrgrade export gradescope --config grading.yaml \\\n" +
			"             --config grading.yaml autograder.zip",
		Flags:  append(suiteFlags(), configFlag(), binaryFlag(), deadlineFlag(), visibilityFlag()),
		Action: c.exportGradescope,
	}
}

func (c *console) exportGradescope(ctx *cli.Context) error {
	visibility := ctx.String("hidden-visibility")
	if err := autograde.CheckVisibility(visibility); err != nil {
		return err
	}
	deadline, err := deadlineOf(ctx, autograde.GradescopeDeadline)
	if err != nil {
		return err
	}
	cfg, err := readConfig(ctx)
	if err != nil {
		return err
	}
	configFiles, err := export.ConfigFiles(ctx.Context, cfg, c.stderr)
	if err != nil {
		return err
	}
	files, err := export.Gradescope(configFiles, visibility, deadline)
	if err != nil {
		return err
	}
	binary, err := c.platformBinary(ctx)
	if err != nil {
		return err
	}
	return c.writeWithREADME(ctx, "isrgrade-gradescope", append(files, binary))
}

func (c *console) exportGitHubCommand() *cli.Command {
	return &cli.Command{
		Name: "github", Usage: "write a GitHub Actions workflow", ArgsUsage: "[DIR|FILE.zip]",
		Description: "If DIR is a Git repository, the files are added to it. Existing files are never " +
			"overwritten.\n\n" +
			"Example: isrgrade export github template-repository",
		Flags:  []cli.Flag{trackFlag(), dialectFlag(), binaryFlag()},
		Action: c.exportGitHub,
	}
}

func (c *console) exportGitHub(ctx *cli.Context) error {
	exercise, err := trackOf(ctx)
	if err != nil {
		return err
	}
	files, err := export.GitHub(&exercise.Track)
	if err != nil {
		return err
	}
	binary, err := c.platformBinary(ctx)
	if err != nil {
		return err
	}
	files = append(files, binary)
	dir := ctx.Args().First()
	if ctx.NArg() != 1 || !export.IsRepository(dir) {
		return c.writeWithREADME(ctx, "isrgrade-github", files)
	}
	defer c.cleanup.delayExit()() // Ctrl-C waits for this function to return
	names, err := export.WriteIntoRepository(dir, files)
	if err != nil {
		return err
	}
	fmt.Fprintf(c.stderr, "Written to the repository %s; commit %s.\n", dir, strings.Join(names, " and "))
	return nil
}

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
	configFiles, err := export.ConfigFiles(ctx.Context, cfg, c.stderr)
	if err != nil {
		return err
	}
	binary, err := c.platformBinary(ctx)
	if err != nil {
		return err
	}
	files, err := export.Classroom50(configFiles, binary, deadline)
	if err != nil {
		return err
	}
	return c.writeWithREADME(ctx, "isrgrade-classroom50", files)
}

// writeWithREADME writes files into a new folder or a zip, and refers the user to the README.md among
// them.
func (c *console) writeWithREADME(ctx *cli.Context, defaultDestination string, files []export.File) error {
	destination, err := exportDestination(ctx, defaultDestination)
	if err != nil {
		return err
	}
	defer c.cleanup.delayExit()()
	if err := export.Write(destination, files); err != nil {
		return err
	}
	fmt.Fprintf(c.stderr, "Written to %s; see its README.md for the next steps.\n", destination)
	return nil
}

func binaryFlag() cli.Flag {
	return &cli.StringFlag{Name: "binary", Usage: "export the linux/amd64 isrgrade in `FILE` (default: this executable)"}
}

// platformBinary returns the executable that goes into an export.
func (c *console) platformBinary(ctx *cli.Context) (export.File, error) {
	binary, err := export.ReadBinary(ctx.String("binary"))
	for _, warning := range binary.Warnings {
		fmt.Fprintln(c.stderr, "note: "+warning)
	}
	return export.File{Name: "isrgrade", Data: binary.Data, Mode: 0o755}, usage.Wrap(err)
}
