package table

import (
	"slices"
	"testing"
)

func TestCellsAreReadAsPeopleAndSpreadsheetsWriteThem(t *testing.T) {
	for _, test := range []struct {
		why, text string
		want      []string
	}{
		{"a separator in quotes", `1,"Lovelace, Ada",x`, []string{"1", "Lovelace, Ada", "x"}},
		{"a blank before the quote", `1, "Lovelace, Ada", x`, []string{"1", "Lovelace, Ada", "x"}},
		{"a quote in a cell", `1,"a ""b""",x"y`, []string{"1", `a "b"`, `x"y`}},
		{"a formula that keeps zeros", `="0042","=""0043""",=`, []string{"0042", "0043", "="}},
		{"blanks at the end of the text", `1, `, []string{"1", ""}},
	} {
		rows, problem := Rows([]byte(test.text), ',')
		if problem != nil || len(rows) != 1 {
			t.Errorf("%s: %d rows, %v", test.why, len(rows), problem)
			continue
		}
		var got []string
		for at := range rows[0].Cells {
			got = append(got, rows[0].Text(at))
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: read as %q; want %q", test.why, got, test.want)
		}
	}
}

func TestIDStripsPrefixesAndSuffixes(t *testing.T) {
	for text, want := range map[string]string{
		"Participant 501": "501", "participant 501": "501", "501.0": "501", "501.00": "501.00", "501.5": "501.5",
		"v1.0": "v1.0", " ada ": "ada", "0042": "0042", "Participant": "Participant",
	} {
		if got := ID(text); got != want {
			t.Errorf("%q is read as %q; want %q", text, got, want)
		}
	}
}

func TestOnlyNumbersThatLostDigitsAreShortened(t *testing.T) {
	for id, want := range map[string]bool{
		"1.23457E+11": true, "1,23457E+11": true, "2E+11": true, "1.23457e11": false, "E+11": false, "ada+E+1@example.org": false, "12345678901234": false,
	} {
		if IsShortened(id) != want {
			t.Errorf("%q is shortened: %t; want %t", id, !want, want)
		}
	}
}
