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
		t.Log("a level is missing here; the table is not compared")
		return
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
	if want = tableText(ignoreLuckyResults(seen, have)); have != want {
		t.Errorf("the table in %s differs from the observed results; run with -update and look at the difference\n%s", tableFile, want)
	}
}

// ignoreLuckyResults resets a "held" result to "no" where the README says "no" for
// a level below restricted. Some programs escape there only if they win a race.
func ignoreLuckyResults(seen verdicts, readmeTable string) verdicts {
	weak := []Level{LevelNone, LevelLimits} // the first columns after the name
	for line := range strings.Lines(readmeTable) {
		cells := strings.Split(line, "|")
		if len(cells) < 2+len(weak) {
			continue
		}
		name := strings.TrimSpace(cells[1])
		for i, level := range weak {
			if strings.TrimSpace(cells[2+i]) == cellNot && seen[name] != nil && seen[name][level] == cellHeld {
				seen[name][level] = cellNot
			}
		}
	}
	return seen
}

// The cells of the table that say whether a level contains a program.
const cellHeld, cellNot = "held", "**no**"

func tableText(seen verdicts) string {
	var b strings.Builder
	b.WriteString("| A program that | none | limits | restricted | full |\n|---|---|---|---|---|\n")
	for _, h := range hostilePrograms {
		fmt.Fprintf(&b, "| %s ", h.does)
		for _, level := range []Level{LevelNone, LevelLimits, LevelRestricted, LevelFull} {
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
