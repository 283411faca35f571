package runner

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

const (
	tableFile  = "README.md"
	tableBegin = "<!-- table of hostile programs: written by ISRGRADE_TIER=integration go test ./runner -run HostilePrograms -update -->\n"
	tableEnd   = "<!-- end of the table -->\n"
)

// compareTable compares the table in README.md with the observed results.
func compareTable(t *testing.T, seen verdicts) {
	t.Helper()
	want := tableText(seen)
	if strings.Contains(want, "| ? ") {
		t.Skip("some cells cannot be tested on this machine")
	}
	text, err := os.ReadFile(tableFile)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, found := strings.Cut(string(text), tableBegin)
	have, after, closed := strings.Cut(rest, tableEnd)
	if !found || !closed {
		t.Fatalf("%s has no place for the table", tableFile)
	}
	if *update {
		text := before + tableBegin + want + tableEnd + after
		if err := os.WriteFile(tableFile, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if have != want {
		t.Errorf("the table in %s differs from the observed results; run with -update and look at the difference\n%s", tableFile, want)
	}
}

// documentedVerdicts returns the cells of the table in README.md.
func documentedVerdicts(t *testing.T) verdicts {
	t.Helper()
	text, err := os.ReadFile(tableFile)
	if err != nil {
		t.Fatal(err)
	}
	claims := verdicts{}
	for line := range strings.Lines(string(text)) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if len(cells) != 1+len(tableColumns) {
			continue
		}
		for i, level := range tableColumns {
			claims.record(cells[0], level, cells[1+i])
		}
	}
	return claims
}

var tableColumns = []Level{LevelNone, LevelLimits, LevelRestricted, LevelFull}

// The cells of the table that say whether a level contains a program.
const cellHeld, cellNot = "held", "**no**"

func tableText(seen verdicts) string {
	var b strings.Builder
	b.WriteString("| A program that | none | limits | restricted | full |\n|---|---|---|---|---|\n")
	for _, h := range hostilePrograms {
		fmt.Fprintf(&b, "| %s ", h.does)
		for _, level := range tableColumns {
			cell := seen[h.does][level]
			if cell == "" {
				cell = "?"
			}
			fmt.Fprintf(&b, "| %s ", cell)
		}
		b.WriteString("|\n")
	}
	return b.String()
}
