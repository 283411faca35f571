package main

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/report"
)

func (c *console) matrixCommand() *cli.Command {
	return &cli.Command{
		Name:  "matrix",
		Usage: "show which case exposes which mistake",
		Description: "Also lists the mistakes that pass every case, and the pairs of mistakes that no case " +
			"tells apart. The exit status is 1 if there are any.\n\n" +
			"Example: isrgrade cases matrix --cases my-traces --format csv",
		Flags: []cli.Flag{
			casesFlag(), trackFlag(), dialectFlag(),
			&cli.StringFlag{Name: "format", Value: "text", Usage: "`FORMAT` of the table: text, csv or json"},
		},
		BashComplete: c.completing(nil, map[string]func() []string{"format": listed("text", "csv", "json"), "track": tracks.IDs}),
		Action:       c.matrix,
	}
}

type matrixWriter = func(io.Writer, gen.Table) error

func (c *console) matrix(ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("cases matrix takes no argument, but %q is given; name the folder with --cases", ctx.Args().First())
	}
	write, known := map[string]matrixWriter{
		"text": report.WriteMatrixText, "csv": report.WriteMatrixCSV, "json": report.WriteMatrixJSON,
	}[ctx.String("format")]
	if !known {
		return usage.Errorf("--format is %q; give text, csv or json", ctx.String("format"))
	}
	track, found, err := suiteCases(ctx)
	if err != nil {
		return err
	}
	table := gen.Matrix(track.Model, found)
	var text strings.Builder
	if err := write(&text, table); err != nil {
		return err
	}
	// The notes go before the last paragraph of the text, which is the summary.
	summary := text.Len()
	if ctx.String("format") == "text" {
		summary = strings.LastIndex(text.String(), "\n\n") + 1
	}
	out := bufio.NewWriter(c.out)
	fmt.Fprint(out, text.String()[:summary])
	if err := flush(out); err != nil {
		return err
	}
	for _, note := range matrixNotes(&track, found) {
		fmt.Fprint(c.err, report.Wrapped(report.Visible(note), ""))
	}
	fmt.Fprint(out, text.String()[summary:])
	if err := flush(out); err != nil {
		return err
	}
	if len(table.Unexposed)+len(table.Unseparated) > 0 {
		return errNotPassed
	}
	return nil
}

// matrixNotes returns what the table leaves out: the mistakes that are not tested, and the warnings
// about the cases.
func matrixNotes(track *gen.Exercise, found []cases.Case) []string {
	var notes []string
	if ids := allowedIDs(track); len(ids) > 0 {
		notes = append(notes, "Not tested, since the dialect allows them: "+strings.Join(ids, ", ")+".")
	}
	return append(notes, config.Warnings(&track.Track, grader.StageParts(&track.Track, found))...)
}

// allowedIDs returns the ids of the mistakes that are wrong according to the handout, but that the
// track's dialect (a variant of the exercise with its own format) accepts as correct.
func allowedIDs(track *gen.Exercise) []string {
	if track.Open == nil {
		return nil
	}
	var ids []string
	for _, choice := range track.Open.Choices {
		ids = append(ids, track.Metadata(choice.Entry).ID)
	}
	return ids
}
