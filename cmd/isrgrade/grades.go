package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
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
			"sheet as NEWFILE, whose default is the sheet's name with -filled added. It replaces only " +
			"a file that it wrote itself, and that nobody has edited.\n\n" +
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
		Ungraded: book.Ungraded, NoProgram: book.HandedInNoProgram(), Gone: book.Gone,
		AbsentID: book.AbsentIDs(),
	})
	if err != nil {
		return usage.Wrap(err)
	}
	if len(filling.Unknown) > 0 && len(filling.Names) == 0 { // some submissions have no row, and none has one
		return usage.Errorf("%s: no row matches any submission, such as %s; give the sheet of this assignment",
			ctx.String("sheet"), report.Visible(filling.Unknown[0]))
	}
	// The file is written first, so that the list does not call it stale.
	var writeErr error
	if ctx.Bool("write") {
		writeErr = c.writeFilled(ctx, &book, filling)
	}
	if err := c.print(func(out io.Writer) { display.GradeChanges(out, filling, book) }); err != nil {
		return err
	}
	if err := book.RecordFill(display.SheetGaps(filling), filling.Students); err != nil {
		fmt.Fprintf(c.stderr, "note: %s; so no decision can settle what only the sheet says\n", report.Visible(err.Error()))
	}
	switch {
	case !ctx.Bool("write"):
		fmt.Fprintln(c.stderr, "Nothing is written yet; --write writes the filled sheet to a new file.")
	case writeErr == nil:
		fmt.Fprintf(c.stderr, "Written to %s.\n", report.Visible(filledName(ctx)))
	}
	return writeErr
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

// writeFilled atomically writes the filled sheet, and records it in the output folder. It replaces no file but one that it
// has written from that folder itself.
func (c *console) writeFilled(ctx *cli.Context, book *class.Gradebook, filling gradebook.Filling) error {
	name := filledName(ctx)
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) && !book.HasWritten(name) {
		return usage.Errorf("%s already exists, and is not as grades fill wrote it from this output folder; give another name for the filled sheet", name)
	}
	defer c.cleanup.delayExit()() // Ctrl-C waits for this function to return
	if err := osfile.WriteFile(name, filling.Text, 0o644); err != nil {
		return usage.CannotWrite(name, err)
	}
	if err := book.RecordWritten(name, filling.Text, fillCommand(ctx, book.Folder()), filling.Students, config.FindTrack); err != nil {
		fmt.Fprintf(c.stderr, "note: %s; so nothing will tell you if %s becomes stale\n", report.Visible(err.Error()), report.Visible(name))
	}
	return nil
}

// fillCommand returns a command that repeats this one in any folder.
func fillCommand(ctx *cli.Context, out string) string {
	absolute := func(path string) string {
		full, _ := filepath.Abs(path)
		return cmp.Or(full, path)
	}
	words := []string{"isrgrade", "grades", "fill", "--results", absolute(out), "--sheet", absolute(ctx.String("sheet"))}
	if column := ctx.String("column"); column != "" {
		words = append(words, "--column", column)
	}
	for _, flag := range []string{"scale", "keep", "zero-missing", "write"} {
		if ctx.Bool(flag) {
			words = append(words, "--"+flag)
		}
	}
	if ctx.NArg() > 0 {
		words = append(words, absolute(ctx.Args().First()))
	}
	return strings.Join(program.ShellWords(words), " ")
}
