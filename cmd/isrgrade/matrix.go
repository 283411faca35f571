package main

import (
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
		BashComplete: c.completer(nil, map[string]func() []string{"format": fixedWords("text", "csv", "json"), "track": tracks.IDs}),
		Action:       c.matrix,
	}
}

func (c *console) matrix(ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("cases matrix takes no argument, but %q is given; name the folder with --cases", ctx.Args().First())
	}
	write, known := map[string]func(io.Writer, gen.Table) error{
		"text": report.WriteMatrixText, "csv": report.WriteMatrixCSV, "json": report.WriteMatrixJSON,
	}[ctx.String("format")]
	if !known {
		return usage.Errorf("--format is %q; give text, csv or json", ctx.String("format"))
	}
	track, found, err := casesOf(ctx)
	if err != nil {
		return err
	}
	table := gen.Matrix(track.Model, found)
	var text strings.Builder
	if err := write(&text, table); err != nil {
		return err
	}
	// The notes go before the summary, which is the last paragraph of the text format.
	body, summary := text.String(), ""
	if ctx.String("format") == "text" {
		at := strings.LastIndex(body, "\n\n") + 1
		body, summary = body[:at], body[at:]
	}
	if err := c.print(func(out io.Writer) { fmt.Fprint(out, body) }); err != nil {
		return err
	}
	for _, note := range matrixNotes(&track, found) {
		fmt.Fprint(c.stderr, report.Wrapped(report.Visible(note), ""))
	}
	if err := c.print(func(out io.Writer) { fmt.Fprint(out, summary) }); err != nil {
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
	var notes, allowed []string
	if track.Open != nil { // what the dialect (the input and output format) leaves unspecified
		for _, choice := range track.Open.Choices { // mistakes that the dialect accepts as correct
			allowed = append(allowed, track.Metadata(choice.Entry).ID)
		}
	}
	if len(allowed) > 0 {
		notes = append(notes, "Not tested, since the dialect allows them: "+strings.Join(allowed, ", ")+".")
	}
	return append(notes, config.Warnings(&track.Track, grader.StageParts(&track.Track, found))...)
}
