package batchcmd

import (
	"errors"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/session"
)

// runOrRemember grades the class. If the command is refused, the output folder remembers the work that it was given.
func runOrRemember(c *console.Console, ctx *cli.Context) error {
	refusal := undoMistakenRun(ctx)
	defer setup.WatchConversion(c, ctx.String("output"))() // Remembering a refusal converts the folder too.
	if refusal == nil {
		refusal = run(c, ctx)
	}
	if !errors.As(refusal, new(usage.Error)) || ctx.Bool("print-config") {
		return refusal
	}
	folder, err := submissionsFolder(c, ctx)
	if err != nil {
		return refusal
	}
	defer c.DelayExit()() // an archive is unpacked into a temporary folder
	out := ctx.String("output")
	own := []string{ctx.String("roster"), ctx.String("config"), ctx.String("cases")}
	if cfg, err := setup.LastConfig(out, session.LoadState(out)); err == nil {
		own = append(own, cfg.Files()...)
	}
	refused := grades.Refusal{Folder: folder, Except: own, IsOtherExercise: batch.IsOtherExercise(refusal)}
	done, err := grades.RememberRefusal(out, refused, config.FindTrack)
	if err != nil {
		c.PrintNotes([]string{"the output folder may not remember the new work in " + folder + ": " + err.Error()})
	}
	display.EditedCSV(c.Stderr, done.EditedCSV)
	return refusal
}

func undoMistakenRun(ctx *cli.Context) error {
	if ctx.Bool("print-config") {
		return nil
	}
	return exit.ClassError(batch.UndoMistakenRun(ctx.String("output")))
}
