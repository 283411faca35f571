// Package table parses rosters and grade sheets in CSV, as platforms export them and
// spreadsheets save them. Each cell records its byte range, so that a caller can replace it and
// leave the rest of the text unchanged. Ambiguous input is an error.
//
// The package encoding/csv cannot do that job. It does not tell where a cell ends, reads no lines that end in a lone
// CR, and accepts ="0042" only in a mode that also accepts a quote that is never closed.
package table

import (
	"bytes"
	"strings"

	"isrgrade/internal/inputfile"
)

// Row is a row of a table.
type Row struct {
	Line  int // the line of the input on which the row starts, from 1
	Cells []Cell
}

// Cell is a cell's text and its byte range in the input, including quotes.
type Cell struct {
	Start, End int
	Text       string
}

// Text returns the trimmed text of a cell, or "" if the row has no such cell. It unwraps
// ="0042", which some exports write to preserve leading zeros.
func (r Row) Text(at int) string {
	if at < 0 || at >= len(r.Cells) {
		return ""
	}
	text := strings.TrimSpace(r.Cells[at].Text)
	if inner, found := strings.CutPrefix(text, `="`); found && strings.HasSuffix(inner, `"`) {
		return strings.TrimSuffix(inner, `"`)
	}
	return text
}

// Texts returns the Text of every cell.
func (r Row) Texts() []string {
	texts := make([]string, len(r.Cells))
	for at := range texts {
		texts[at] = r.Text(at)
	}
	return texts
}

const (
	// byteOrderMark is what spreadsheets put in front of a text in UTF-8.
	byteOrderMark = "\xef\xbb\xbf"
	separators    = ",;\t|"
)

// Rows parses CSV text. Lines may end in LF, CRLF or CR, a quote in a cell is doubled, and
// empty rows are skipped. After a problem, the rows end with the faulty cell, which has no text.
func Rows(text []byte, separator byte) ([]Row, *inputfile.Error) {
	at, line := len(text)-len(bytes.TrimPrefix(text, []byte(byteOrderMark))), 1
	var rows []Row
	for at < len(text) {
		if size := emptyRowSize(text[at:]); size > 0 {
			at += size
			line++
			continue
		}
		current := Row{Line: line}
		for {
			cell, problem := readCell(text, at, separator)
			current.Cells = append(current.Cells, cell)
			if problem != "" {
				const remedy = "use the file as the platform or a spreadsheet wrote it"
				return append(rows, current), inputfile.ErrorAt(line, problem, remedy)
			}
			line += bytes.Count(text[cell.Start:cell.End], []byte("\n"))
			at = cell.End
			if at >= len(text) || text[at] != separator {
				break
			}
			at++
		}
		at += len(lineEnd(text[at:]))
		line++
		rows = append(rows, current)
	}
	return rows, nil
}

// emptyRowSize returns the size of the first line with its ending if that line has no text, and otherwise 0. A
// spreadsheet may save a million such rows. Every possible separator counts, since a caller may try each of them.
func emptyRowSize(text []byte) int {
	rest := bytes.TrimLeft(text, separators+` "`)
	size := len(text) - len(rest)
	isInQuotes := bytes.Count(text[:size], []byte(`"`))%2 == 1
	if isInQuotes || len(rest) > 0 && lineEnd(rest) == "" {
		return 0
	}
	return size + len(lineEnd(rest))
}

// readCell parses the cell that begins at offset start. On a syntax error, the second result describes
// the error. Spaces before an opening quote are allowed, since people type them after a separator.
func readCell(text []byte, start int, separator byte) (cell Cell, problem string) {
	quote := start
	for quote < len(text) && text[quote] == ' ' {
		quote++
	}
	if quote < len(text) && text[quote] == '"' {
		cell, problem = readQuoted(text, quote, separator)
		cell.Start = start
		return cell, problem
	}
	end := start
	for end < len(text) && text[end] != separator && len(lineEnd(text[end:])) == 0 {
		end++
	}
	return Cell{start, end, string(text[start:end])}, ""
}

// readQuoted is like readCell for a cell whose opening quote is at offset start.
func readQuoted(text []byte, start int, separator byte) (cell Cell, problem string) {
	var value strings.Builder
	for at := start + 1; at < len(text); at++ {
		switch {
		case text[at] != '"':
			value.WriteByte(text[at])
		case at+1 < len(text) && text[at+1] == '"':
			value.WriteByte('"')
			at++
		case at+1 == len(text) || text[at+1] == separator || len(lineEnd(text[at+1:])) > 0:
			return Cell{start, at + 1, value.String()}, ""
		default:
			return Cell{}, "something follows the closing quote of a cell"
		}
	}
	return Cell{}, "the quote of a cell is not closed"
}

// lineEnd returns the line ending at the start of text, or "".
func lineEnd(text []byte) string {
	for _, end := range []string{"\r\n", "\n", "\r"} {
		if bytes.HasPrefix(text, []byte(end)) {
			return end
		}
	}
	return ""
}

// Separators returns the possible cell separators. If the first line declares one, as Excel's "sep=;" does, only that
// separator is returned.
func Separators(text []byte) []byte {
	rest, declared := bytes.CutPrefix(bytes.TrimPrefix(text, []byte(byteOrderMark)), []byte("sep="))
	if declared && len(rest) > 1 && len(lineEnd(rest[1:])) > 0 && strings.IndexByte(separators, rest[0]) >= 0 {
		return []byte{rest[0]}
	}
	return []byte(",;\t")
}
