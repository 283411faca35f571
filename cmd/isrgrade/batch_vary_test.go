package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/internal/tier"
)

// lookupTable returns a Python program that knows only the answers of the built-in cases.
func lookupTable(t *testing.T, track, dialect string) (source string, cases int) {
	exercise, err := (&config.Config{Track: track, Dialect: dialect}).Exercise()
	if err != nil {
		t.Fatal(err)
	}
	all, _ := exercise.BuiltIn()
	for _, c := range all {
		source += fmt.Sprintf("%q: %q,\n", c.Trace.Input(), c.Trace.Output())
	}
	return "import sys\nprint({" + source + "}.get(sys.stdin.read(), ''), end='')\n", len(all)
}

func TestIntegrationOnlyALookupTableIsListedForItsVariations(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needTools(t, "leader.py")
	for _, c := range []struct{ track, dialect, right string }{
		{"isr", "handout", "isr/accepted/leader.py"},
		{"isr", "course", "course/accepted/main.py"},
		{"produce", "handout", "produce/accepted/leader.py"},
		{"kafka", "handout", "kafka/accepted/leader.py"},
		{"failover", "handout", "failover/accepted/partition.py"},
	} {
		t.Run(c.track+"/"+c.dialect, func(t *testing.T) {
			t.Parallel()
			dir, class := t.TempDir(), t.TempDir()
			read := func(path ...string) string {
				text, err := os.ReadFile(filepath.Join(path...))
				if err != nil {
					t.Fatal(err)
				}
				return string(text)
			}
			right := read(root, "submissions", c.right)
			table, cases := lookupTable(t, c.track, c.dialect)
			writeFile(t, class, "right.py", right)
			writeFile(t, class, "honest.py", strings.ReplaceAll(right, " >= ", " > "))
			writeFile(t, class, "table.py", table)
			const seed = "8675309123456"
			runCommand(t, dir, "isrgrade init --track "+c.track+" --dialect "+c.dialect)
			writeFile(t, dir, configName, regexp.MustCompile(`seed: \d+`).ReplaceAllString(read(dir, configName), "seed: "+seed))
			for _, shard := range []string{"1", "2"} {
				runCommand(t, dir, "isrgrade batch --config grading.yaml --shard "+shard+"/2 "+class+" -o "+shard)
			}
			runCommand(t, dir, "isrgrade merge 1 2 -o graded")
			before := read(dir, "graded/students/honest.html")
			runCommand(t, dir, "isrgrade batch "+class+" -o graded --only honest --show full >list")

			checkContains(t, read(dir, "graded/results.csv"), "accepted,100,100", "honest.py,Python,wrong_answer")
			checkContains(t, read(dir, "list"), fmt.Sprintf("table: passes %d visible cases, but fails", cases))
			if list := read(dir, "list"); strings.Count(list, "with other numbers") != 1 || strings.Contains(list, "graded again") {
				t.Errorf("want the table alone to be listed, and no new grade:\n%s", list)
			}
			const shown = "<summary><bdi>hidden/"
			if page := read(dir, "graded/students/honest.html"); strings.Contains(before, shown) || !strings.Contains(page, shown) || strings.Contains(page, seed) || strings.Contains(page, "--case hidden/") {
				t.Error("want a hidden case on the page only with --show full, and never the seed")
			}
		})
	}
}
