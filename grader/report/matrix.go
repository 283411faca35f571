package report

import (
	"encoding/csv"
	"fmt"
	"io"

	"isrgrade/cases/gen"
	"isrgrade/grader/internal/wording"
)

// WriteMatrixCSV writes one row per mistake and one column per case, with 1 where the case
// exposes the mistake.
func WriteMatrixCSV(w io.Writer, table gen.Table) error {
	out := csv.NewWriter(w)
	_ = out.Write(append([]string{"mistake", "exposed_by"}, table.Cases...)) // out.Error reports write errors below
	cells := map[bool]string{true: "1", false: "0"}
	for m, mistake := range table.Mistakes {
		row := []string{mistake.ID, fmt.Sprint(len(wording.ExposingCases(table, m)))}
		for _, exposed := range table.Exposed[m] {
			row = append(row, cells[exposed])
		}
		_ = out.Write(row)
	}
	out.Flush()
	return out.Error()
}

// WriteMatrixJSON writes the cases that expose each mistake, the mistakes that no case exposes, and the
// pairs of mistakes that no case tells apart.
func WriteMatrixJSON(w io.Writer, table gen.Table) error {
	type mistakeRow struct {
		ID    string   `json:"id"`
		Cases []string `json:"cases"`
	}
	document := struct {
		Schema      string       `json:"schema"`
		Cases       []string     `json:"cases"`
		Mistakes    []mistakeRow `json:"mistakes"`
		Unexposed   []string     `json:"unexposed"`
		Unseparated [][2]string  `json:"unseparated"`
	}{Schema: "isrgrade-matrix/1", Cases: table.Cases, Unexposed: []string{}, Unseparated: [][2]string{}}
	for m, mistake := range table.Mistakes {
		document.Mistakes = append(document.Mistakes, mistakeRow{mistake.ID, append([]string{}, wording.ExposingCases(table, m)...)})
	}
	for _, mistake := range table.Unexposed {
		document.Unexposed = append(document.Unexposed, mistake.ID)
	}
	for _, pair := range table.Unseparated {
		document.Unseparated = append(document.Unseparated, [2]string{pair[0].ID, pair[1].ID})
	}
	return writeDocument(w, "the matrix", document)
}
