package textfmt

import "strings"

// SpreadsheetCell puts ' before text that a spreadsheet would evaluate as a formula. It also does so
// after each semicolon, because some spreadsheets split cells there.
func SpreadsheetCell(text string) string {
	parts := strings.Split(Visible(text), ";")
	for i, part := range parts {
		if strings.IndexAny(strings.TrimLeft(part, ` "'`), formulaStarts) == 0 {
			parts[i] = "'" + part
		}
	}
	return strings.Join(parts, ";")
}

// formulaStarts are the characters that start a formula; the full-width forms do so in East Asian
// locales. A leading tab or newline could hide such a character from the test in SpreadsheetCell, but
// Visible has already replaced those.
const formulaStarts = "=+-@＝＋－＠"
