// Package gradescmd implements "isrgrade grades".
package gradescmd

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/gradebook"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:        "grades",
		Usage:       "fill in a grade sheet or a roster, and verify the upload",
		Description: "Example: isrgrade grades fill --results graded --sheet grades.csv",
		Subcommands: []*cli.Command{gradesFillCommand(c), gradesVerifyCommand(c)},
	}
}

func gradesFillCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "fill",
		Usage:     "fill in a downloaded grade sheet",
		ArgsUsage: "[NEWFILE]",
		Description: "The sheet is Moodle's grading worksheet, or the gradebook of Canvas, Blackboard or " +
			"Brightspace. It may also be a plain roster, which gets a column of scores. Students are " +
			"matched by id, login, email address or Moodle group.\n\n" +
			"By default the command only shows what would change. With --write-changes it saves the changed " +
			"rows as NEWFILE, whose default is the sheet's name with -changes added; upload that file. --write saves the whole " +
			"sheet instead, with -filled added. Both replace only a file that this command wrote, and that nobody has edited.\n\n" +
			"A grade that this command did not write is left alone, and listed.\n\n" +
			"Example: isrgrade grades fill --results graded --sheet grades.csv \\\n" +
			"             --column Replication\n" +
			"         isrgrade grades fill --results graded --sheet grades.csv \\\n" +
			"             --write-changes",
		Flags: append(sheetFlags(),
			cmdflag.Toggle("keep", "leave the cells that already have a grade"),
			&cli.StringSliceFlag{
				Name:  "replace",
				Usage: "write the final score of the students `ID,...`, even over a grade that isrgrade did not write",
			},
			cmdflag.Toggle("zero-missing", "give 0 to the students who handed in nothing"),
			cmdflag.Toggle("write-changes", "write the rows that change to a new file, to upload to the platform"),
			cmdflag.Toggle("write", "write the whole filled sheet to a new file"),
		),
		Action: c.Action(fill),
	}
}

func gradesVerifyCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "verify",
		Usage: "compare a fresh download with the final scores",
		Description: "After you have uploaded a filled sheet, download the sheet again and give it to this command. It names " +
			"each student whose cell is not the final score and, with Moodle, who has handed in again. It writes no sheet.\n\n" +
			"No sheet shows work that was handed in to Canvas after you downloaded the submissions, or whether students can see their grades.\n\n" +
			"Example: isrgrade grades verify --results graded --sheet grades.csv\n\n" +
			"Exit status: 0 if every cell is the final score or was accepted, 1 if some differ, 2 for wrong usage.",
		Flags: append(sheetFlags(),
			&cli.StringSliceFlag{Name: "accept", Usage: "the platform is right about the students `ID,...`, until their score or cell changes"},
		),
		Action: c.Action(verify),
	}
}

func sheetFlags() []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "results", Usage: "the output folder of isrgrade batch, or the results.json `FILE` in it"},
		&cli.StringFlag{Name: "sheet", Usage: "the CSV `FILE` downloaded from the platform, or a roster"},
		&cli.StringFlag{Name: "column", Usage: "the `NAME` of the column of points (needed if several columns could be meant)"},
		cmdflag.Toggle("scale", "convert the points to the sheet's maximum"),
	}
}

func verify(c *console.Console, ctx *cli.Context) error {
	book, download, verified, err := processSheet(c, ctx, 0, (*gradebook.Sheet).Verify)
	if err != nil {
		return err
	}
	file, agrees := ctx.String("sheet"), false
	if book.IsFilledFile(file, verified) && verified.IsPlain {
		return usage.Errorf("%s is a list of scores that grades fill wrote, "+
			"and verify checks only a platform's download; "+
			"to bring the list up to date, run the same grades fill again", file)
	}
	if book.IsFilledFile(file, verified) {
		return usage.Errorf("%s is a file that grades fill wrote; upload it, download the sheet again, and verify that download", file)
	}
	if ctx.IsSet("accept") && book.Folder() == "" {
		return usage.Errorf("--accept is stored in the output folder, and %s is not in one; give that folder as --results", ctx.String("results"))
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	noteIfNotStored(c, book.RememberVerified(verified, config.FindTrack))
	display.EditedCSV(c.Stderr, book.EditedCSV)
	err = c.Print(func(out io.Writer) {
		agrees = display.Verification(out, verified, book, sameSheet(ctx, book, verified))
	})
	printWarnings(c, verified)
	if verified.Doubts != nil {
		fmt.Fprintf(c.Stderr, "warning: %s\n", describeDoubts(ctx, verified))
	}
	switch {
	case book.HasFilled(download) && slices.ContainsFunc(verified.Differences, func(d gradebook.Difference) bool { return d.CanFill }):
		fmt.Fprintf(c.Stderr, "note: %s is the same as a download that was filled before, so either it is old or the upload changed nothing\n", textfmt.Visible(file))
	case book.HasWritten(file) && !book.HasFilled(download):
		fmt.Fprintf(c.Stderr, "note: %s is the same as a file that grades fill wrote; only a fresh download shows what the platform has\n", textfmt.Visible(file))
	}
	if agrees && book.Folder() != "" && len(attention.NeedsAttention(book.Index())) > 0 {
		fmt.Fprintf(c.Stderr, "note: some entries still need your attention; to list them, run: %s\n",
			suggest.Command("decide %s", textfmt.Visible(book.Folder())))
	}
	if err == nil && !agrees {
		return exit.ErrNotPassed
	}
	return err
}

const maxSheetSize = 64 * inputfile.MiB

// A sheetProcess is the method of [gradebook.Sheet] that a subcommand of "grades" applies to a grade sheet: Fill or
// Verify.
type sheetProcess func(*gradebook.Sheet, []assessment.Assessment, gradebook.Options) (gradebook.Filling, error)

// processSheet reads the results and the sheet that the flags name, and applies process to them.
func processSheet(
	c *console.Console, ctx *cli.Context, maxArgs int, process sheetProcess,
) (book class.Grades, download []byte, filling gradebook.Filling, err error) {
	file := ctx.String("sheet")
	if ctx.String("results") == "" || file == "" || ctx.NArg() > maxArgs {
		return book, nil, filling, usage.Errorf("give the results and the sheet, as in: %s",
			suggest.Example("grades %s --results graded --sheet grades.csv", ctx.Command.Name))
	}
	if book, err = setup.ReadGrades(ctx.String("results")); errors.As(err, new(*class.ReportsError)) {
		return book, nil, filling, err
	} else if err != nil {
		return book, nil, filling, usage.Errorf("--results: %w", err)
	}
	if err := setup.CheckSettingsApplied(book.Folder()); err != nil {
		return book, nil, filling, err
	}
	if download, err = inputfile.Read(file, maxSheetSize); err != nil {
		return book, nil, filling, usage.Errorf("--sheet: %w", err)
	}
	sheet, err := gradebook.Read(file, download)
	if err != nil {
		return book, nil, filling, usage.Wrap(err)
	}
	if err := findUnseen(c, ctx, &book); err != nil {
		return book, nil, filling, err
	}
	filling, err = process(sheet, book.Results, book.SheetOptions(gradebook.Options{
		Column: ctx.String("column"), Scale: ctx.Bool("scale"), Keep: ctx.Bool("keep"), ZeroMissing: ctx.Bool("zero-missing"),
		Accept: ctx.StringSlice("accept"), Replace: ctx.StringSlice("replace"), WasFilled: book.HasFilled(download),
		OnlyChanges: ctx.Bool("write-changes"),
	}))
	// Unknown lists the submissions without a row in the sheet, and Names has those with one. If no submission has a row,
	// the sheet is probably that of another assignment.
	if err == nil && len(filling.Unknown) > 0 && len(filling.Names) == 0 {
		const advice = "give the sheet of this assignment or, if the submissions have other ids such as GitHub's " +
			"user names, run batch with a --roster that has both (the columns id and github_username)"
		err = fmt.Errorf("%s: no row matches any submission, such as %s; %s", file, textfmt.Visible(filling.Unknown[0]), advice)
	}
	return book, download, filling, usage.Wrap(err)
}

// findUnseen looks for work that the last batch did not see. If that fails, it refuses only to give zeros
// and to verify, because the other scores are those of the results either way.
func findUnseen(c *console.Console, ctx *cli.Context, book *class.Grades) error {
	defer c.DelayExit()() // an archive is unpacked into a temporary folder
	own := []string{ctx.String("sheet")}
	// The folders of old releases have no settings, and neither has a results file that was copied elsewhere.
	if cfg, err := setup.LastConfig(book.Folder(), class.Recall(book.Folder())); err == nil {
		own = append(own, cfg.Files()...)
	}
	if err := book.FindUnseen(own); err != nil && (ctx.Command.Name == "verify" || ctx.Bool("zero-missing")) {
		return usage.Wrap(err)
	}
	return nil
}

// noteIfNotStored prints a note if err is not nil. The error comes from recording in the output folder that a grade sheet
// was previewed, filled or verified. It does not fail the command, because what the command prints and writes is still
// correct.
func noteIfNotStored(c *console.Console, err error) {
	if errors.As(err, new(*class.ReportsError)) {
		fmt.Fprintf(c.Stderr, "note: %s\n", textfmt.Visible(err.Error()))
	} else if err != nil {
		fmt.Fprintf(c.Stderr, "note: %s; so the output folder does not remember this sheet\n", textfmt.Visible(err.Error()))
	}
}

func sameSheet(ctx *cli.Context, book class.Grades, filling gradebook.Filling) display.SheetCommand {
	return func(name string, flags ...string) string {
		lacksZero := slices.ContainsFunc(filling.Differences, func(d gradebook.Difference) bool { return d.LacksZero })
		if name == "fill" && (lacksZero || ctx.Bool("zero-missing")) {
			flags = append(flags, "--zero-missing")
		}
		if name == "fill" {
			flags = append(flags, writeFlag(filling))
		}
		if filling.MayBeOld && (name == "fill" || filling.Warnings != nil) { // these need a new export
			flags = append(sheetArgs(ctx, "NEW_DOWNLOAD"), flags...)
			return suggest.Example("grades %s --results %s %s", name, ctx.String("results"), flags)
		}
		flags = append(sheetArgs(ctx, ctx.String("sheet")), flags...)
		if book.Folder() == "" && slices.Contains(flags, "--accept") { // only an output folder can store that
			return suggest.Example("grades verify --results OUTPUT_FOLDER %s", flags)
		}
		return suggest.Command("grades %s --results %s %s", name, ctx.String("results"), flags)
	}
}

// sheetArgs returns the flags for a suggested "grades fill" or "grades verify": the given sheet, and --column
// and --scale of the running command.
func sheetArgs(ctx *cli.Context, sheet string) []string {
	words := []string{"--sheet", sheet}
	if column := ctx.String("column"); column != "" {
		words = append(words, "--column", column)
	}
	if ctx.Bool("scale") {
		words = append(words, "--scale")
	}
	return words
}
