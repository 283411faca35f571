// Package autogradecmd implements "isrgrade autograde".
package autogradecmd

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "autograde",
		Usage:     "grade one submission on Gradescope or Classroom 50",
		ArgsUsage: "SUBMISSION",
		Description: "The scripts that isrgrade export writes call this command. SUBMISSION is the folder " +
			"where the platform put the student's files. If the grader itself fails, the results file " +
			"is still written, with a message that says so.\n\n" +
			"Example: isrgrade autograde --platform gradescope --config grading.yaml \\\n" +
			"             --results results.json submission",
		Flags: append(cmdflag.Suite(),
			&cli.StringFlag{Name: "platform", Value: "gradescope", Usage: "the `PLATFORM`: gradescope or classroom50"},
			cmdflag.GivenConfig(), cmdflag.Deadline(), cmdflag.AllowRead(), cmdflag.Fresh(),
			&cli.StringFlag{Name: "results", Usage: "write the results to `FILE`"},
			cmdflag.Visibility(),
		),
		Action: c.Action(run),
	}
}

// run always writes a results file, except after a usage error. The
// command succeeds even if the submission loses points.
func run(c *console.Console, ctx *cli.Context) error {
	if ctx.String("results") == "" || ctx.NArg() != 1 {
		return usage.Errorf("give --results FILE and one submission, as in: %s",
			suggest.Example("autograde --results results.json submission"))
	}
	platform, err := autograde.FindPlatform(ctx.String("platform"), ctx.String("hidden-visibility"), c.Stdout)
	if err != nil {
		return err
	}
	if platform.Deadline, err = cmdflag.DeadlineOf(ctx, platform.Deadline); err != nil {
		return err
	}
	cfg, judgeErr := setup.ReadConfig(ctx, setup.Sources{OnlyGiven: true})
	inputs := outfile.Inputs(cfg.Files())
	file, err := inputs.Results("--results", ctx.String("results"), ctx.Args().First())
	if err != nil {
		return err
	}
	// Grading may drop the privileges that reading Gradescope's files takes.
	graded := autograde.ReadGradescope(ctx.Args().First())
	if judgeErr == nil {
		var settings config.Settings
		graded.Result, settings, judgeErr = gradeOnPlatform(c, ctx, cfg, platform, file)
		graded.Show = settings.Show
		graded.Terms = decision.Terms{Total: settings.Total, Rule: settings.Late}
	}
	if judgeErr == nil && graded.Result.Verdict == result.JudgeError {
		judgeErr = exit.VerdictError(graded.Result)
	}
	if judgeErr != nil {
		graded = autograde.Submission{Result: result.Result{Verdict: result.JudgeError, Error: judgeErr.Error()}}
	}
	var text bytes.Buffer
	if err := platform.Write(&text, graded); err != nil {
		return err
	}
	if err := file.Write(text.Bytes()); err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	return judgeErr
}

// gradeOnPlatform returns the result of 100 points, and the settings that it was graded with.
func gradeOnPlatform(
	c *console.Console, ctx *cli.Context, cfg config.Config, platform autograde.Platform, results *outfile.Report,
) (result.Result, config.Settings, error) {
	deadlineCtx, cancel := context.WithTimeout(ctx.Context, platform.Deadline)
	defer cancel()
	if platform.Tools != "" {
		if err := os.Setenv("PATH", platform.Tools+string(os.PathListSeparator)+os.Getenv("PATH")); err != nil {
			return result.Result{}, config.Settings{}, err
		}
	}
	// No entries are given, so that one submission cannot choose its dialect.
	settings, err := setup.ClassSettings(deadlineCtx, cfg, nil)
	if err != nil {
		return result.Result{}, settings, err
	}
	request := setup.Request{Command: setup.Autograde, Fresh: ctx.Bool("fresh"), ShowsHidden: platform.ShowsHidden}
	grader, err := setup.NewGrader(deadlineCtx, cfg, settings, request)
	if err != nil {
		return result.Result{}, settings, err
	}
	job := autograde.Job{
		Grader: grader, Level: settings.Confine, Folder: ctx.Args().First(), Results: results,
		SeedInArguments: cfg.Origin(manifest.HiddenSeed) == config.FromFlag,
	}
	if cfg.HasHidden() {
		secrets := []string{cfg.SettingsFile(), cfg.Suites.Hidden.Dir}
		job.Secrets = slices.DeleteFunc(secrets, func(name string) bool { return name == "" })
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	result, err := job.Grade(deadlineCtx)
	return result, settings, err
}
