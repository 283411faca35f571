package exportcmd

import (
	"path"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/starter"
)

func exportStudentCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name: "student", Usage: "write the folder that you hand out to students", ArgsUsage: "[DIR|FILE.zip]",
		Description: "The folder has the exercise's text and the public settings, so that a student's isrgrade check " +
			"uses your cases, weights and limits. It has no hidden case or seed, and nothing about your class. " +
			"If DIR is a Git repository, the files are added to it. Only --update replaces files.\n\n" +
			"Example: isrgrade export student assignment.zip\n" +
			"         isrgrade export student --track produce --language java assignment",
		Flags: []cli.Flag{
			cmdflag.Config(), updateFlag(), cmdflag.Track(), cmdflag.Dialect(),
			&cli.StringFlag{Name: "language", Usage: "add the starter in this `LANGUAGE`: " + starter.Names()},
		},
		BashComplete: cmdflag.Completer(c, nil, map[string]func() []string{"language": starter.Languages}),
		Action:       c.Action(locked(exportStudent)),
	}
}

func exportStudent(c *console.Console, ctx *cli.Context) error {
	d, err := openDestination(ctx)
	if err != nil {
		return err
	}
	graded, err := readAssignment(ctx, d)
	if err != nil {
		return err
	}
	public, err := graded.WithoutHidden(ctx.Context)
	if err != nil {
		return err
	}
	if err := findStarters(ctx, &d, public); err != nil {
		return err
	}
	folder := export.StudentFolder{
		Graded: graded, Public: public, Version: console.Version, Language: ctx.String("language"), OmitsStarter: d.OmitsStarters(),
	}
	dropsLanguage := ctx.Bool("update") && folder.Language == ""
	if ctx.IsSet("language") && !dropsLanguage {
		if folder.Starter.Name, folder.Starter.Data, err = setup.Starter(ctx, folder.Language, public.Track()); err != nil {
			return err
		}
	}
	files, err := folder.Files()
	if err != nil {
		return err
	}
	graded.Notes = public.Notes // the points of the grade are shown, as in the README
	return writeExport(c, ctx, d, graded, files, "hand it out to your students")
}

// findStarters gives the destination of an update the names of the exercise's starters. If the earlier export did not record
// its flags, it also sets --language to that of its starter.
func findStarters(ctx *cli.Context, d *export.Destination, assignment export.Assignment) error {
	if !ctx.Bool("update") {
		return nil
	}
	for _, language := range starter.Languages() {
		name, _, err := setup.Starter(ctx, language, assignment.Track())
		if err != nil {
			continue // Some dialects have no starters.
		}
		d.StarterNames = append(d.StarterNames, name)
		if d.LastFlags() == nil && !ctx.IsSet("language") && path.Ext(name) == path.Ext(d.NamedStarter()) {
			if err := ctx.Set("language", language); err != nil {
				return err
			}
		}
	}
	return nil
}
