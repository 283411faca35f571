package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/gradebook"
	"isrgrade/grader/report"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

func (c *console) gradesCommand() *cli.Command {
	return &cli.Command{
		Name:        "grades",
		Usage:       "put the points of a class into a Canvas or Moodle grade sheet",
		Description: "Example: isrgrade grades fill --results graded --sheet grades.csv",
		Subcommands: []*cli.Command{c.gradesFillCommand()},
	}
}

func (c *console) gradesFillCommand() *cli.Command {
	return &cli.Command{
		Name:      "fill",
		Usage:     "fill in a downloaded grade sheet",
		ArgsUsage: "[NEWFILE]",
		Description: "The sheet is Canvas's gradebook export or Moodle's grading worksheet. Students are " +
			"matched by id, login, email address or Moodle group.\n\n" +
			"By default the command only shows what would change. With --write it saves the filled " +
			"sheet as NEWFILE, which must not exist yet. The default name is the sheet's with -filled " +
			"added.\n\n" +
			"Example: isrgrade grades fill --results graded --sheet grades.csv \\\n" +
			"             --column Replication\n" +
			"         isrgrade grades fill --results graded --sheet grades.csv --write",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "results", Usage: "the output folder of isrgrade batch, or the results.json `FILE` in it"},
			&cli.StringFlag{Name: "sheet", Usage: "the CSV `FILE` downloaded from the platform"},
			&cli.StringFlag{Name: "column", Usage: "the `NAME` of the column to fill (needed if several columns could be meant)"},
			toggle("scale", "convert the points to the sheet's maximum"),
			toggle("keep", "leave the cells that already have a grade"),
			toggle("zero-missing", "give 0 to the students who handed in nothing"),
			toggle("write", "write the filled sheet to a new file"),
		},
		Action: c.gradesFill,
	}
}

const maxSheetSize = 64 * inputfile.MiB

func (c *console) gradesFill(ctx *cli.Context) error {
	if ctx.String("results") == "" || ctx.String("sheet") == "" || ctx.NArg() > 1 {
		return usage.Errorf("give the results and the sheet, as in: isrgrade grades fill --results graded/results.json --sheet grades.csv")
	}
	book, err := readGradebook(ctx.String("results"))
	if err != nil {
		return usage.Errorf("--results: %w", err)
	}
	text, err := inputfile.Read(ctx.String("sheet"), maxSheetSize)
	if err != nil {
		return usage.Errorf("--sheet: %w", err)
	}
	sheet, err := gradebook.Read(ctx.String("sheet"), text)
	if err != nil {
		return usage.Wrap(err)
	}
	filling, err := sheet.FillWith(book.Results, gradebook.Options{
		Column: ctx.String("column"), Scale: ctx.Bool("scale"), Keep: ctx.Bool("keep"), ZeroMissing: ctx.Bool("zero-missing"),
		Ungraded: book.Ungraded, NoProgram: append(book.HandedInNoProgram(), book.Gone...), // Gone: graded earlier, but since removed
		AbsentID: book.AbsentIDs(),
	})
	if err != nil {
		return usage.Wrap(err)
	}
	if len(filling.Unknown) > 0 && len(filling.Names) == 0 { // some submissions have no row, and none has one
		return usage.Errorf("%s: no row matches any submission, such as %s; give the sheet of this assignment",
			ctx.String("sheet"), report.Visible(filling.Unknown[0]))
	}
	if err := c.print(func(out io.Writer) { display.GradeChanges(out, filling, book) }); err != nil {
		return err
	}
	if err := book.RecordFill(display.SheetGaps(filling), filling.Students); err != nil {
		fmt.Fprintf(c.stderr, "note: %s; so no decision can settle what only the sheet says\n", report.Visible(err.Error()))
	}
	if !ctx.Bool("write") {
		fmt.Fprintln(c.stderr, "Nothing is written yet; --write writes the filled sheet to a new file.")
		return nil
	}
	return c.writeFilled(filledName(ctx), filling.Text)
}

// filledName returns the name of the output file.
func filledName(ctx *cli.Context) string {
	if name := ctx.Args().First(); name != "" {
		return name
	}
	sheet := ctx.String("sheet")
	extension := filepath.Ext(sheet)
	return strings.TrimSuffix(sheet, extension) + "-filled" + extension
}

// writeFilled atomically writes a file that must not exist yet.
func (c *console) writeFilled(name string, text []byte) error {
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return usage.Errorf("%s already exists; give another name for the filled sheet", name)
	}
	defer c.cleanup.delayExit()() // Ctrl-C waits for this function to return
	if err := osfile.WriteFile(name, text, 0o644); err != nil {
		return usage.CannotWrite(name, err)
	}
	fmt.Fprintf(c.stderr, "Written to %s.\n", report.Visible(name))
	return nil
}
