package casescmd

import (
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/textfmt"
)

func matrixCommand(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "matrix",
		Usage: "show how good the cases are: what each mistake costs",
		Description: "Shows the points that the seven main mistakes would get, which isrgrade mistakes marks " +
			"with a star. It also shows the mistakes that cost least, and what " +
			"your own cases add. CSV and JSON have the whole table of which visible case exposes which mistake.\n\n" +
			"The exit status is 1 if a mistake passes every visible case, or if no case tells two mistakes " +
			"apart. With --stage, it is also 1 if a case needs a later rule, and two mistakes that no trace of that " +
			"stage can tell apart do not count.\n\n" +
			"Example: isrgrade cases matrix\n" +
			"         isrgrade cases matrix --cases my-traces --format csv",
		Flags: []cli.Flag{
			cmdflag.Config(), cmdflag.Cases(), cmdflag.Track(), cmdflag.Dialect(),
			&cli.StringFlag{Name: "stage", Usage: "only the cases and mistakes up to and including the stage `ID`"},
			&cli.StringFlag{Name: "format", Value: "text", Usage: "`FORMAT` of the output: text, csv or json"},
		},
		BashComplete: cmdflag.Completer(c, nil, map[string]func() []string{
			"format": cmdflag.FixedWords("text", "csv", "json"),
			"stage":  cmdflag.TrackWords(c, cmdflag.StageIDs),
		}),
		Action: c.Action(matrix),
	}
}

func matrix(c *console.Console, ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("cases matrix takes no argument, but %q is given; name the folder with --cases", ctx.Args().First())
	}
	writeTable, known := map[string]func(io.Writer, gen.Table) error{
		"text": nil, "csv": report.WriteMatrixCSV, "json": report.WriteMatrixJSON,
	}[ctx.String("format")]
	if !known {
		return usage.Errorf("--format is %q; give text, csv or json", ctx.String("format"))
	}
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{Near: "."})
	if err != nil {
		return err
	}
	found, err := setup.VisibleCasesOf(c, ctx, cfg, track)
	if err != nil {
		return err
	}
	table, err := matrixTable(ctx, track, found)
	if err != nil {
		return err
	}
	var text strings.Builder
	if writeTable == nil {
		err = writeReview(ctx.Context, &text, cfg, track, table)
	} else {
		setup.NoteHiddenCases(c, cfg)
		err = writeTable(&text, table.Table)
	}
	if err != nil {
		return err
	}
	for _, note := range matrixNotes(track, found, table) {
		fmt.Fprint(c.Stderr, textfmt.Wrapped(textfmt.Visible(note), ""))
	}
	if err := c.Print(func(out io.Writer) { fmt.Fprint(out, text.String()) }); err != nil {
		return err
	}
	if !table.Complete() {
		return exit.ErrNotPassed
	}
	return nil
}

// matrixTable returns the table of which case exposes which mistake, for the stage that --stage names or else for the whole
// track.
func matrixTable(ctx *cli.Context, track *gen.Exercise, found []cases.Case) (gen.StageTable, error) {
	if ctx.String("stage") == "" {
		return gen.StageTable{Table: gen.Matrix(track.Model, found)}, nil
	}
	stages, err := config.ChooseStages(&track.Track, []string{ctx.String("stage")})
	if err != nil {
		return gen.StageTable{}, err
	}
	return gen.StageMatrix(ctx.Context, track, stages[0], found)
}

// matrixNotes returns the notes that are printed with the matrix. They name the mistakes that go untested because the
// dialect allows them, and the cases that need a rule of a later stage.
func matrixNotes(track *gen.Exercise, found []cases.Case, table gen.StageTable) []string {
	var notes []string
	if _, passed := config.AllowedMistakes(&track.Track, found); len(passed) > 0 {
		notes = append(notes, "Not tested, since the dialect allows them: "+strings.Join(passed, ", ")+".")
	}
	if len(table.NeedLater) > 0 {
		notes = append(notes, "These cases need a rule of a later stage: "+firstFew(table.NeedLater)+".")
	}
	return notes
}
