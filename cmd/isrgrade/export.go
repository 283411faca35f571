package main

import (
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
)

func (c *console) exportCommand() *cli.Command {
	return &cli.Command{
		Name:  "export",
		Usage: "write an autograder, a web site, or test files",
		Description: "An exported autograder includes a copy of this executable. The platforms run " +
			"linux/amd64. If you work on another system, use --binary to name an isrgrade built for " +
			"linux/amd64.\n\n" +
			"Example: isrgrade export gradescope autograder.zip\n" +
			"         isrgrade export github template-repository\n" +
			"         isrgrade export classroom50 autograder\n" +
			"         isrgrade export site public",
		BashComplete: c.completing(listed("gradescope", "github", "classroom50", "site", "tests"), nil),
		Subcommands:  []*cli.Command{c.exportGradescopeCommand(), c.exportGitHubCommand(), c.exportClassroom50Command(), c.exportSiteCommand(), c.exportTestsCommand()},
		Action: func(*cli.Context) error {
			return usage.Errorf("give gradescope, github, classroom50, site or tests, and optionally a folder, as in: isrgrade export gradescope autograder")
		},
	}
}

func (c *console) exportGradescopeCommand() *cli.Command {
	return &cli.Command{
		Name: "gradescope", Usage: "write an autograder for Gradescope", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Example: isrgrade export gradescope autograder.zip\n" +
			"         isrgrade export gradescope --config grading.yaml \\\n" +
			"             --hidden-seed 2024 autograder.zip",
		Flags: append(suiteFlags(),
			configFlag(), binaryFlag(), deadlineFlag(),
			visibilityFlag(),
		),
		Action: func(ctx *cli.Context) error {
			files, err := c.gradescopeExport(ctx)
			if err != nil {
				return err
			}
			return c.writeExport(ctx, "isrgrade-gradescope", files)
		},
	}
}

func (c *console) exportGitHubCommand() *cli.Command {
	return &cli.Command{
		Name: "github", Usage: "write a GitHub Actions workflow", ArgsUsage: "[DIR|FILE.zip]",
		Description: "If DIR is a Git repository, the files are added to it. Existing files are never " +
			"overwritten.\n\n" +
			"Example: isrgrade export github template-repository",
		Flags: []cli.Flag{trackFlag(), dialectFlag(), binaryFlag()},
		Action: func(ctx *cli.Context) error {
			exercise, err := trackOf(ctx)
			if err != nil {
				return err
			}
			files, err := export.GitHub(&exercise.Track)
			if err != nil {
				return err
			}
			if dir := ctx.Args().First(); ctx.NArg() == 1 && export.IsRepository(dir) {
				return c.writeIntoRepository(ctx, dir, files)
			}
			return c.writeExport(ctx, "isrgrade-github", files)
		},
	}
}

// writeExport writes the files and this executable into a new folder or a zip.
func (c *console) writeExport(ctx *cli.Context, name string, files []export.File) error {
	self, err := c.platformBinary(ctx)
	if err != nil {
		return err
	}
	return c.writeWithREADME(ctx, name, append(files, self))
}

// writeWithREADME writes files into a new folder or a zip, and refers the user to the README.md among
// them. The argument name is the default destination.
func (c *console) writeWithREADME(ctx *cli.Context, name string, files []export.File) error {
	place, err := exportPlace(ctx, name)
	if err != nil {
		return err
	}
	defer c.cleanup.hold()()
	if err := export.Write(place, files); err != nil {
		return err
	}
	fmt.Fprintf(c.err, "Written to %s; see its README.md for the next steps.\n", place)
	return nil
}

// exportPlace returns the destination folder or zip file.
func exportPlace(ctx *cli.Context, usual string) (string, error) {
	if ctx.NArg() > 1 {
		return "", usage.Errorf("%d destinations given; give one folder, or one file that ends in .zip", ctx.NArg())
	}
	if ctx.NArg() == 1 {
		return ctx.Args().First(), nil
	}
	return usual, nil
}

func binaryFlag() cli.Flag {
	return &cli.StringFlag{Name: "binary", Usage: "export the linux/amd64 isrgrade in `FILE` (default: this executable)"}
}

// platformBinary returns the executable that goes into an export.
func (c *console) platformBinary(ctx *cli.Context) (export.File, error) {
	binary, err := export.ReadBinary(ctx.String("binary"))
	for _, warning := range binary.Warnings {
		fmt.Fprintln(c.err, "note: "+warning)
	}
	return export.File{Name: "isrgrade", Data: binary.Data, Mode: 0o755}, usage.Wrap(err)
}
