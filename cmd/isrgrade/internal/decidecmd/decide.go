// Package decidecmd implements "isrgrade decide".
package decidecmd

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "decide",
		Usage:     "settle a student's entries, or change a score",
		ArgsUsage: "OUT [ID...]",
		Description: "OUT is the output folder of isrgrade batch. An ID is a submission's id, or a student's name, " +
			"email address, or login in the roster. A decision is stored in OUT and takes effect at once. " +
			"Each flag sets one part of the student's " +
			"decision and keeps the others, but --points replaces a deduction. Without a flag, the command prints " +
			"the student's history. Without an ID, it lists the open entries and all decisions. " +
			"--accept without an ID accepts the resubmissions that batch or merge took for another assignment. " +
			"--late 0 without an ID says that all present work is on time, " +
			"unless a source says that it may be late.\n\n" +
			"Example: isrgrade decide graded ada --accept\n" +
			"         isrgrade decide graded ada --deduct 10% --note \"no tests\"",
		Flags: []cli.Flag{
			cmdflag.Toggle("accept", "settle the entries; the score stays"),
			&cli.StringFlag{Name: "points", Usage: "set the final score to `N` points of the assignment, or to N%"},
			&cli.StringFlag{Name: "deduct", Usage: "subtract `N` points, or N% of all points; 0 removes a deduction"},
			&cli.StringFlag{Name: "late", Usage: "count this version as late by `TIME`, such as 36h; 0 excuses it"},
			&cli.StringFlag{Name: "program", Usage: "grade this `FILE` of the submission in the next batch"},
			&cli.StringFlag{Name: "note", Usage: "the reason, as `TEXT`; the student sees it, and an empty one removes it"},
			cmdflag.Toggle("bonus", "allow --points above the maximum"),
			cmdflag.Toggle("undo", "remove the decision; other flags then make a new one"),
		},
		Action: c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	args := ctx.Args().Slice()
	// Remove a "--" that follows the output folder. The flag parser drops a "--" only if it precedes all arguments.
	if at := slices.Index(args, "--"); at > 0 && at < len(args)-1 {
		args = slices.Delete(args, at, at+1)
	}
	if len(args) == 1 && ctx.Bool("accept") && len(ctx.LocalFlagNames()) == 1 {
		if work := folder.Folder(args[0]).NewWork(); work.Digests != nil && !work.IsAccepted {
			return acceptNewWork(c, folder.Folder(args[0]), work)
		}
	}
	delay, isTime := late.ParseDuration(ctx.String("late"))
	if len(args) == 1 && isTime && delay == 0 && len(ctx.LocalFlagNames()) == 1 {
		return recordOnTime(c, args[0])
	}
	if len(args) == 0 || len(args) == 1 && len(ctx.LocalFlagNames()) > 0 {
		return usage.Errorf("give the output folder and a student, as in: %s",
			suggest.Example("decide graded ada --accept"))
	}
	out := args[0]
	defer setup.WatchConversion(c, out)()
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	if len(ctx.LocalFlagNames()) == 0 {
		return showDecisions(c, out, args[1:])
	}
	request, err := decideRequest(ctx, args[1:])
	if err != nil {
		return err
	}
	if !request.IsPercent && request.Adjustment.Number() != 0 {
		if err := setup.CheckTotalApplied(out); err != nil {
			return err
		}
	}
	effects, done, err := decide.Record(out, request, config.FindTrack)
	if err != nil {
		return exit.ClassError(err)
	}
	return c.Print(func(w io.Writer) { display.Effects(w, out, request.Adjustment.Note, effects, done) })
}

// recordOnTime records that the work of which no source of lateness speaks is on time.
func recordOnTime(c *console.Console, out string) error {
	defer setup.WatchConversion(c, out)()
	defer c.DelayExit()()
	effect, done, err := decide.RecordOnTime(out, config.FindTrack)
	if err != nil {
		return exit.ClassError(err)
	}
	return c.Print(func(w io.Writer) { display.OnTime(w, out, effect, done) })
}

// acceptNewWork records that the work that batch or merge has refused belongs to the folder's assignment.
func acceptNewWork(c *console.Console, out folder.Folder, work folder.NewWork) error {
	work.IsAccepted = true
	if err := out.WriteNewWork(work); err != nil {
		return err
	}
	const text = "The %d submissions that were refused now count as work for this assignment. " +
		"Next, repeat the batch or merge.\n"
	return c.Print(func(w io.Writer) { fmt.Fprintf(w, text, len(work.Digests)) })
}

// showDecisions prints the history of the named students or, if there are none, the decisions of the whole class.
func showDecisions(c *console.Console, out string, names []string) error {
	book, err := setup.ReadGrades(out)
	if errors.As(err, new(*session.ReportsError)) {
		return err
	}
	if errors.Is(err, fs.ErrNotExist) || err == nil && book.Folder() == "" {
		return usage.Errorf("%s is not an output folder; give the folder that isrgrade batch -o wrote", out)
	}
	if err != nil {
		return usage.Wrap(err)
	}
	var text strings.Builder
	fmt.Fprintf(&text, "Scores are of %s points.\n", book.Total())
	if len(names) == 0 {
		display.Decisions(&text, book)
	}
	for _, name := range names {
		student, lines, err := book.History(name)
		if err != nil {
			return exit.ClassError(err)
		}
		display.History(&text, student, lines)
	}
	return c.Print(func(w io.Writer) { fmt.Fprint(w, text.String()) })
}

// decideRequest returns the decision that the flags describe.
func decideRequest(ctx *cli.Context, ids []string) (request decide.Request, err error) {
	request = decide.Request{IDs: ids, Undo: ctx.Bool("undo"), Bonus: ctx.Bool("bonus")}
	wanted := &request.Adjustment
	wanted.Reviewed = ctx.Bool("accept")
	wanted.Program = ctx.String("program")
	wanted.Note = strings.Join(strings.Fields(ctx.String("note")), " ")
	request.ClearNote = ctx.IsSet("note") && wanted.Note == ""
	if wanted.Points, err = pointsFlag(ctx, "points", &request); err != nil {
		return request, err
	}
	if wanted.Deduct, err = pointsFlag(ctx, "deduct", &request); err != nil {
		return request, err
	}
	if ctx.IsSet("late") {
		delay, isValid := late.ParseDuration(ctx.String("late"))
		if !isValid {
			return request, usage.Errorf("--late is %q; %s", ctx.String("late"), late.DurationAdvice)
		}
		wanted.Late = &delay
	}
	changesGrade := wanted.ChangesGrade()
	switch {
	case slices.Contains(ids, "%"):
		err = usage.Errorf("there is a space before the %%; write a percentage without one, as in 10%%")
	case ctx.IsSet("program") && (wanted.Program == "" || len(ids) > 1):
		err = usage.Errorf("--program takes one file of one student, as in: %s",
			suggest.Example("decide graded ada --program leader.py"))
	case request.Undo && wanted.Note != "" && !wanted.Reviewed && !changesGrade:
		err = usage.Errorf("--undo leaves no decision for the note; " +
			"add --accept, --points, --deduct, --late or --program")
	case !request.Undo && !wanted.Reviewed && !changesGrade && !ctx.IsSet("note"):
		err = usage.Errorf("there is nothing to decide; add --accept, --points, --deduct, --late, --program or --undo")
	case wanted.Reviewed && changesGrade:
		err = usage.Errorf("--accept keeps the score; leave it out or, to end a hold, give it in a command of its own")
	case wanted.Points != nil && wanted.Deduct != nil:
		err = usage.Errorf("both --points and --deduct are given; give --points to set the score, or --deduct to subtract from it")
	}
	return request, err
}

// pointsFlag returns the number of a flag, or nil, and notes in the request whether it is a percentage.
func pointsFlag(ctx *cli.Context, name string, request *decide.Request) (*result.Points, error) {
	if !ctx.IsSet(name) {
		return nil, nil
	}
	points, isPercent, err := config.ParseAmount(ctx.String(name))
	request.IsPercent = isPercent
	if err != nil {
		return nil, usage.Errorf("--%s is %w", name, err)
	}
	return points, nil
}
