// Package mergecmd implements "isrgrade merge".
package mergecmd

import (
	"cmp"
	"errors"
	"io"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "merge",
		Usage:     "combine shards of a class, or copies of an output folder",
		ArgsUsage: "RESULT...",
		Description: "A shard is the part of a class that one run of batch --shard grades. Each RESULT is a " +
			"shard's output folder, or a report in it. Give every shard once; all must have been " +
			"graded with the same settings. The merged reports are the same as those of a single run.\n\n" +
			"A RESULT may also be a copy of OUT in which someone else has decided. If both have decided about a student, " +
			"OUT keeps its decision and lists the student. The settings and cases are those of the copy that was graded last.\n\n" +
			"Example: isrgrade merge shard-1 shard-2 shard-3 shard-4 -o graded",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the reports into `OUT`"},
			&cli.StringFlag{Name: "show", Usage: "`WHAT` students see of hidden cases: full, actual, hint or none (default: the shards' setting)"},
		},
		Action: c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	if ctx.NArg() == 0 || ctx.String("output") == "" {
		return usage.Errorf("give the shards' folders and an output folder, as in: %s",
			suggest.Example("merge shard-1 shard-2 -o graded"))
	}
	var show result.Show
	if text := ctx.String("show"); text != "" {
		var err error
		if show, err = result.ParseShow(text); err != nil {
			return usage.Errorf("--show: %w", err)
		}
	}
	if err := checkOutput(ctx.String("output"), ctx.Args().Slice()); err != nil {
		return err
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	result, err := merge.Run(ctx.Args().Slice(), ctx.String("output"), show, config.FindTrack)
	if other, ok := errors.AsType[*session.OtherAssignmentError](err); ok {
		inNewFolder := suggest.Command("merge %s -o %s", ctx.Args().Slice(), export.UnusedName(other.Out))
		return exit.AskWhichAssignment(other, "nothing is merged", inNewFolder)
	}
	if err != nil {
		return exit.ClassError(err)
	}
	err = c.Print(func(out io.Writer) { display.BatchSummary(out, ctx.String("output"), result) })
	return cmp.Or(err, exit.ClassVerdict(result))
}

// checkOutput refuses a folder that would lose a file, and one from which a result took its cases. merge.Run itself
// refuses to write into one of the results, or among the submissions.
func checkOutput(out string, results []string) error {
	isOut := func(input string) bool { return osfile.SameFile(input, out) }
	for _, path := range results {
		if slices.ContainsFunc(batchInputs(path), isOut) {
			return usage.Errorf("%s is an input of the batch that wrote %s; give another output folder", out, path)
		}
	}
	return outfile.Inputs{}.CheckFolder(out)
}

// batchInputs returns the paths in the settings of an output folder. The argument may also be a report in that folder.
func batchInputs(path string) []string {
	if osfile.IsFile(path) {
		path = filepath.Dir(path)
	}
	cfg, err := setup.LastConfig(path, session.LoadState(path))
	if err != nil { // An old folder has no settings, and merging does not need them.
		return nil
	}
	return cfg.Files()
}
