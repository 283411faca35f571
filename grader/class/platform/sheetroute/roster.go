package sheetroute

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/encoding"

	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/internal/table"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/textfmt"
)

// A plain roster has no column for points. This file adds an empty one, which is then filled like any other.

// scoreTitle is the header of that column, unless the user names another.
const scoreTitle = "score"

// withColumnFor takes the value of Options.Column, and returns the sheet to process and the name of its column.
func (s *Sheet) withColumnFor(name string, verifies bool) (*Sheet, string, error) {
	if !s.isPlain() {
		return s, name, nil
	}
	title := cmp.Or(strings.TrimSpace(name), scoreTitle)
	hasColumn := bestMatches(s.list.Header.Texts(), title) != nil
	switch {
	case verifies && name == "" && !hasColumn:
		return nil, "", s.errorAt(0, "no column is recognizably for points, so there is nothing to verify",
			`a roster needs only "grades fill" with --write; if this is a platform's sheet, give --column`)
	case s.isWorkbook && (hasColumn || verifies):
		return nil, "", s.errorAt(0, "this is "+gradesheet.XLSX, useCSV)
	case hasColumn:
		return s, title, nil
	case verifies:
		return s, name, nil
	}
	roster, err := s.withNewColumn(title)
	return roster, title, err
}

// isPlain reports whether a sheet has no column that a platform has made for points.
func (s *Sheet) isPlain() bool {
	for at := range s.list.Header.Cells {
		if s.takesPoints(at) {
			return false
		}
	}
	return !s.list.IsMoodleGradebook()
}

func (s *Sheet) withNewColumn(title string) (*Sheet, error) {
	header, separator := s.list.Header, s.list.Separator
	var text bytes.Buffer
	copied := 0
	for _, row := range slices.Concat([]table.Row{header}, s.list.Rows) {
		width := min(len(row.Cells), len(header.Cells))
		end := row.Cells[width-1].End
		text.Write(s.text[copied:end])
		text.WriteString(strings.Repeat(separator, 1+len(header.Cells)-width))
		if slices.Equal(row.Texts(), header.Texts()) { // a long list may repeat its header
			text.WriteString(csvCell(title))
		}
		copied = end
	}
	text.Write(s.text[copied:])
	roster := *s
	roster.isRoster = true
	return roster.withText(text.Bytes())
}

// readWorkbook converts a plain roster to CSV. It refuses any other workbook, since no platform imports that CSV.
func readWorkbook(file string, content []byte, format string) (*Sheet, error) {
	refusal := inputfile.ErrorAt(0, "this is "+format, useCSV).In(file)
	roster, err := gradesheet.ParseRoster(file, content)
	if err != nil {
		return nil, refusal
	}
	text := bytes.NewBufferString(byteOrderMark) // without it, Excel does not read the file as UTF-8
	for _, row := range slices.Concat([]table.Row{roster.List().Header}, roster.List().Rows) {
		var cells []string
		for _, cell := range row.Texts() {
			cells = append(cells, csvCell(textfmt.SpreadsheetCell(cell)))
		}
		text.WriteString(strings.Join(cells, ",") + "\r\n")
	}
	sheet, err := Sheet{file: file, encoding: encoding.Nop, isWorkbook: true}.withText(text.Bytes())
	if err == nil && !sheet.isPlain() {
		return nil, refusal
	}
	return sheet, err
}
