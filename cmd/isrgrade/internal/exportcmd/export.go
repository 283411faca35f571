// Package exportcmd implements "isrgrade export".
package exportcmd

import (
	"cmp"
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "export",
		Usage: "write a students' folder, an autograder, a site or test files",
		Description: "An exported autograder includes a copy of this executable. The platforms run " +
			"linux/amd64. If you work on another system, use --binary to name an isrgrade built for " +
			"linux/amd64.\n\n" +
			"Example: isrgrade export student assignment.zip\n" +
			"         isrgrade export gradescope autograder.zip\n" +
			"         isrgrade export github template-repository\n" +
			"         isrgrade export classroom50 autograder\n" +
			"         isrgrade export site public",
		BashComplete: cmdflag.Completer(c, cmdflag.FixedWords("student", "gradescope", "github", "classroom50", "site", "tests"), nil),
		Subcommands: []*cli.Command{
			exportStudentCommand(c), exportGradescopeCommand(c), exportGitHubCommand(c), exportClassroom50Command(c),
			exportSiteCommand(c), exportTestsCommand(c),
		},
		Action: func(ctx *cli.Context) error {
			return usage.Errorf("give student, gradescope, github, classroom50, site or tests%s, and optionally a folder, as in: %s",
				usage.DidYouMean(reference.Nearest(ctx.Args().First(), cmdflag.CommandNames(ctx.Command))),
				suggest.Example("export gradescope autograder"))
		},
	}
}

func exportSiteCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name: "site", Usage: "write a static web site with handouts, mistakes, a playground and a quiz", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Open index.html in a browser, or copy the folder to any web server. The site loads " +
			"nothing from other servers.\n\n" +
			"Example: isrgrade export site public",
		Flags: []cli.Flag{cmdflag.Dialect()},
		Action: func(ctx *cli.Context) error {
			if name := ctx.String("dialect"); name != "" && name != reference.Handout {
				return usage.Errorf("the site supports only the handouts' format; leave out --dialect")
			}
			destination, err := exportDestination(ctx, "isrgrade-site")
			if err = cmp.Or(err, export.CheckNew(destination)); err != nil {
				return err
			}
			defer c.DelayExit()() // Ctrl-C waits for this function to return
			files, err := export.Site(ctx.Context, c.Stderr)
			if err != nil {
				return err
			}
			if err := export.Write(destination, files); err != nil {
				return err
			}
			fmt.Fprintf(c.Stderr, "Written to %s, for all exercises; open index.html in it.\n", destination)
			return nil
		},
	}
}

func exportTestsCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name: "tests", Usage: "write cases as 1.in, 1.out, 2.in, ...", ArgsUsage: "[DIR|FILE.zip]",
		Description: "In a course folder, the course's own test script can run these files. The file index.md gives the case and the stage of each number.\n\n" +
			"Example: isrgrade export tests --dialect course tests/99-isrgrade\n" +
			"         isrgrade export tests tests",
		Flags: []cli.Flag{cmdflag.Config(), cmdflag.Cases(), cmdflag.Track(), cmdflag.Dialect()},
		Action: func(ctx *cli.Context) error {
			destination, err := exportDestination(ctx, "isrgrade-tests")
			if err != nil {
				return err
			}
			track, found, err := casesToExport(c, ctx, destination)
			if err != nil {
				return err
			}
			if err := export.CheckNew(destination); err != nil {
				flags := cmdflag.Given(ctx, "config", "cases", "track", "dialect")
				again := suggest.Command("export tests %s %s", flags, export.UnusedName(destination))
				return fmt.Errorf("%w, as in: %s", err, again)
			}
			defer c.DelayExit()()
			if err := export.Write(destination, append(export.PairFiles(found), export.PairIndex(found))); err != nil {
				return err
			}
			verb := "are"
			if len(found) == 1 {
				verb = "is"
			}
			fmt.Fprintf(c.Stderr, "%s of the exercise %s in the dialect %s %s written to %s.\n", textfmt.Plural(len(found), "test", "tests"), track.ID, track.DialectName(), verb, destination)
			return nil
		},
	}
}

// casesToExport returns the visible cases, if students may get them.
func casesToExport(c *console.Console, ctx *cli.Context, destination string) (*gen.Exercise, []cases.Case, error) {
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{Near: "."})
	if err = cmp.Or(err, checkTrusted(cfg), checkNoFileAbove(ctx, cfg, destination)); err != nil {
		return nil, nil, err
	}
	found, err := setup.VisibleCasesOf(c, ctx, cfg, track)
	if err != nil || !cfg.HasHidden() {
		return track, found, err
	}
	setup.NoteHiddenCases(c, cfg)
	parts, err := cfg.Parts(ctx.Context, track)
	if err != nil {
		return nil, nil, err
	}
	return track, found, cfg.CheckSecrecy(parts)
}

// exportDestination returns the destination folder or zip file.
func exportDestination(ctx *cli.Context, fallback string) (string, error) {
	if ctx.NArg() > 1 {
		return "", usage.Errorf("%d destinations given; give one folder, or one file that ends in .zip", ctx.NArg())
	}
	if ctx.NArg() == 1 {
		return ctx.Args().First(), nil
	}
	return fallback, nil
}
