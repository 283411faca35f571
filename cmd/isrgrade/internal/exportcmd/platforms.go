package exportcmd

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
)

const seeREADME = "see its README.md for the next steps"

func exportGradescopeCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name: "gradescope", Usage: "write an autograder for Gradescope", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Without grading.yaml, a new autograder has the hidden cases of isrgrade init, unless a flag " +
			"chooses the cases or --config is \"\".\n\n" +
			"Example: isrgrade export gradescope --config grading.yaml autograder.zip",
		Flags: append(cmdflag.Suite(), cmdflag.Config(), updateFlag(), binaryFlag(),
			cmdflag.Deadline(), cmdflag.Visibility()),
		Action: c.Action(locked(exportGradescope)),
	}
}

func exportGradescope(c *console.Console, ctx *cli.Context) error {
	d, err := openDestination(ctx)
	if err != nil {
		return err
	}
	visibility := ctx.String("hidden-visibility")
	if err := autograde.CheckVisibility(visibility); err != nil {
		return err
	}
	deadline, err := cmdflag.DeadlineOf(ctx, autograde.GradescopeDeadline)
	if err != nil {
		return err
	}
	assignment, err := readAssignment(ctx, d)
	if err != nil {
		return err
	}
	configFiles, err := assignment.GradingFiles()
	if err != nil {
		return err
	}
	files, err := export.Gradescope(configFiles, assignment.Total(), visibility, deadline)
	if err != nil {
		return err
	}
	binary, err := platformBinary(c, ctx)
	if err != nil {
		return err
	}
	assignment.Notes = append(assignment.Notes, assignment.ConfinementNotes()...)
	return writeExport(c, ctx, d, assignment, append(files, binary), seeREADME)
}

func exportGitHubCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name: "github", Usage: "write a GitHub Actions workflow", ArgsUsage: "[DIR|FILE.zip]",
		Description: "If DIR is a Git repository, the files are added to it. Only --update " +
			"replaces files. Students can read the repository, so the hidden cases of --config are left out.\n\n" +
			"Example: isrgrade export github --config grading.yaml template-repository",
		Flags:  []cli.Flag{cmdflag.Config(), updateFlag(), cmdflag.Track(), cmdflag.Dialect(), binaryFlag()},
		Action: c.Action(locked(exportGitHub)),
	}
}

func exportGitHub(c *console.Console, ctx *cli.Context) error {
	d, err := openDestination(ctx)
	if err != nil {
		return err
	}
	public, err := publicAssignment(ctx, d)
	if err != nil {
		return err
	}
	files, err := export.GitHub(public)
	if err != nil {
		return err
	}
	binary, err := platformBinary(c, ctx)
	if err != nil {
		return err
	}
	files = append(files, binary)
	if !d.IsTemplate() {
		return writeExport(c, ctx, d, public, files, seeREADME)
	}
	updatesSettings := ctx.Bool("update") && public.HasConfigFile()
	if err := checkSameExercise(d.Path, public); err != nil && !updatesSettings {
		return err
	}
	// Leave out the export's README.md. It only explains how to copy the other files into a repository, and the repository
	// has a README of its own.
	return writeExport(c, ctx, d, public, slices.DeleteFunc(files, func(file export.File) bool { return file.Name == "README.md" }), "")
}

// checkSameExercise returns an error if the repository has an isrgrade.yaml that names another track or dialect than the
// assignment does. The exported workflow passes --track and --dialect, which would silently override that file.
func checkSameExercise(repository string, assignment export.Assignment) error {
	name := filepath.Join(repository, config.PublicName)
	if !osfile.IsFile(name) {
		return nil
	}
	cfg, err := config.LoadPublic(name, "")
	if err != nil {
		return err
	}
	track, err := cfg.Exercise()
	if err == nil && !assignment.IsFor(&track.Track) {
		return usage.Errorf("%s names another exercise or dialect, but the workflow would check %s; give the --config that the folder was exported with", name, assignment)
	}
	return err
}

func exportClassroom50Command(c *console.Console) *cli.Command {
	return &cli.Command{
		Name: "classroom50", Usage: "write an autograder for Classroom 50", ArgsUsage: "[DIR|FILE.zip]",
		Description: "Classroom 50 publishes an autograder's files, so the hidden cases of --config are left out.\n\n" +
			"Example: isrgrade export classroom50 --config grading.yaml autograder",
		Flags:  append(cmdflag.Suite(), cmdflag.Config(), updateFlag(), binaryFlag(), cmdflag.Deadline()),
		Action: c.Action(locked(exportClassroom50)),
	}
}

func exportClassroom50(c *console.Console, ctx *cli.Context) error {
	d, err := openDestination(ctx)
	if err != nil {
		return err
	}
	deadline, err := cmdflag.DeadlineOf(ctx, autograde.Classroom50Deadline)
	if err != nil {
		return err
	}
	if ctx.String("hidden") != "" || ctx.IsSet("hidden-seed") {
		return usage.Errorf("Classroom 50 publishes an autograder's files, so students could read the hidden cases; omit --hidden and --hidden-seed, and use them in `isrgrade batch`")
	}
	public, err := publicAssignment(ctx, d)
	if err != nil {
		return err
	}
	configFiles, err := public.GradingFiles()
	if err != nil {
		return err
	}
	binary, err := platformBinary(c, ctx)
	if err != nil {
		return err
	}
	files, err := export.Classroom50(configFiles, public.Total(), binary, deadline)
	if err != nil {
		return err
	}
	public.Notes = slices.Concat(public.Notes, public.ConfinementNotes(), public.TemplateNotes())
	return writeExport(c, ctx, d, public, files, seeREADME)
}

func binaryFlag() cli.Flag {
	return &cli.StringFlag{Name: "binary", Usage: "export the linux/amd64 isrgrade in `FILE` (default: this executable)"}
}

// platformBinary returns the executable that goes into an export.
func platformBinary(c *console.Console, ctx *cli.Context) (export.File, error) {
	binary, warnings, err := export.ReadBinary(ctx.String("binary"))
	for _, warning := range warnings {
		fmt.Fprintln(c.Stderr, "note: "+warning)
	}
	return binary, usage.Wrap(err)
}
