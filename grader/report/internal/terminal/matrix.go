package terminal

import (
	"fmt"
	"io"
	"strings"

	"isrgrade/cases/gen"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/textfmt"
)

// WriteMatrixText lists the cases that expose each mistake, the mistakes that no case exposes, and the
// pairs of mistakes that no case tells apart. Its last paragraph is a summary.
func WriteMatrixText(w io.Writer, table gen.Table) error {
	p := &printer{width: textfmt.MaxWidth}
	for m, mistake := range table.Mistakes {
		exposing := wording.ExposingCases(table, m)
		p.line("%s %s", bold.Sprintf("%-33s", mistake.ID), textfmt.Plural(len(exposing), "case", "cases"))
		if len(exposing) > 0 {
			fmt.Fprint(p, textfmt.Wrapped(strings.Join(exposing, " "), "    "))
		}
	}
	p.matrixGaps(table)
	p.matrixSummary(table)
	_, err := io.WriteString(w, p.String())
	return err
}

func (p *printer) matrixGaps(table gen.Table) {
	if len(table.Unexposed)+len(table.Unseparated) > 0 {
		p.line("")
	}
	for _, mistake := range table.Unexposed {
		p.line("  %s no case exposes %s", red.Sprint("!"), mistake.ID)
	}
	for _, pair := range table.Unseparated {
		p.line("  %s no case distinguishes %s from %s", red.Sprint("!"), pair[0].ID, pair[1].ID)
	}
}

func (p *printer) matrixSummary(table gen.Table) {
	count := len(table.Mistakes)
	p.line("\n%s %d of %d mistakes", textfmt.Plural(len(table.Cases), "case exposes", "cases expose"), count-len(table.Unexposed), count)
	if len(table.Unseparated) == 0 {
		p.line("the cases distinguish all exposed mistakes")
	} else {
		p.line("among the exposed mistakes, %s not distinguished", textfmt.Plural(len(table.Unseparated), "pair is", "pairs are"))
	}
}
