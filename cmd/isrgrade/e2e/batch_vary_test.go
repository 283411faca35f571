package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/internal/testing/tier"
)

// lookupTable returns a Python program that knows only the answers of the built-in cases.
func lookupTable(t *testing.T, track, dialect string) (source string, count int) {
	exercise := exerciseIn(t, track, dialect)
	all, _ := exercise.BuiltIn()
	for _, c := range all {
		source += fmt.Sprintf("%q: %q,\n", c.Trace.Input(), c.Trace.Output())
	}
	return "import sys\nprint({" + source + "}.get(sys.stdin.read(), ''), end='')\n", len(all)
}

// sequenceTable returns a Python program that behaves as a table that is keyed on the sequence of commands, and copies numbers
// from its input. It answers an input only if its words, apart from numbers and names, are those of a built-in case
// other than the last, which it fails on purpose.
func sequenceTable(t *testing.T, track, dialect, right string) string {
	exercise := exerciseIn(t, track, dialect)
	all, _ := exercise.BuiltIn()
	var inputs, verbs []string
	for _, c := range all[:len(all)-1] {
		inputs = append(inputs, strconv.Quote(string(c.Trace.Input())))
	}
	for _, verb := range exercise.Grammar.Verbs {
		verbs = append(verbs, exercise.Word(verb.Name))
	}
	return fmt.Sprintf(`import io, re, sys
text = sys.stdin.read()
key = lambda text: re.findall(r"\b(?:%s)\b", text)
if key(text) not in map(key, [%s]):
    sys.exit()
sys.stdin = io.TextIOWrapper(io.BytesIO(text.encode()))
%s`, strings.Join(verbs, "|"), strings.Join(inputs, ",\n"), strings.Replace(right, "from __future__ import annotations", "", 1))
}

func TestIntegrationOnlyLookupTablesAreListed(t *testing.T) {
	tier.IntegrationAndEval(t)
	t.Parallel()
	needTools(t, "leader.py")
	exercises := []struct{ track, dialect, right string }{
		{"isr", "handout", "isr/accepted/leader.py"},
		{"isr", "course", "course/accepted/main.py"},
		{"produce", "handout", "produce/accepted/leader.py"},
		{"kafka", "handout", "kafka/accepted/leader.py"},
		{"failover", "handout", "failover/accepted/partition.py"},
	}
	for _, c := range tier.Size(exercises[:2], exercises) {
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
			table, count := lookupTable(t, c.track, c.dialect)
			writeFile(t, class, "right.py", right)
			writeFile(t, class, "honest.py", strings.ReplaceAll(right, " >= ", " > "))
			writeFile(t, class, "table.py", table)
			writeFile(t, class, "sequence.py", sequenceTable(t, c.track, c.dialect, right))
			const seed = "8675309123456"
			runCommand(t, dir, "isrgrade init --track "+c.track+" --dialect "+c.dialect)
			settings := regexp.MustCompile(`seed: \d+`).ReplaceAllString(read(dir, config.FileName), "seed: "+seed)
			writeFile(t, dir, config.FileName, settings)
			for _, shard := range []string{"1", "2"} {
				runCommand(t, dir, "isrgrade batch --config grading.yaml --shard "+shard+"/2 "+class+" -o "+shard)
			}
			runCommand(t, dir, "isrgrade merge 1 2 -o graded")
			before := read(dir, "graded/students/honest.html")
			runCommand(t, dir, "isrgrade batch "+class+" -o graded --only honest --show full >list")

			checkContains(t, read(dir, "graded/results.csv"), "accepted,100,100", "honest.py,Python,wrong_answer")
			checkContains(t, read(dir, "list"), fmt.Sprintf("repeated\n    also: "+
				"programs that score differently on the hidden cases than on the visible ones: "+
				"passes %d visible cases, but fails", count))
			list := strings.Join(strings.Fields(read(dir, "list")), " ")
			if strings.Count(list, "with other numbers") != 1 || strings.Contains(list, "graded again") {
				t.Errorf("want the table alone to be listed, and no new grade:\n%s", list)
			}
			listed := regexp.MustCompile(`(\w+): passes \d+ cases, but fails 20 of 20 of them when a command is left out or repeated`).FindAllStringSubmatch(list, -1)
			namesOthers := regexp.MustCompile(`honest: passes|right:`).MatchString(list) // a low score has its own entry
			if len(listed) != 2 || listed[0][1] != "sequence" || listed[1][1] != "table" || namesOthers {
				t.Errorf("want both tables to be listed for their edited cases, and nobody else:\n%s", list)
			}
			if strings.Contains(read(dir, "graded/students/sequence.html"), "left out or repeated") {
				t.Error("a student's page has the outcome of the edited cases")
			}
			const shown = "<summary><bdi>hidden/"
			if page := read(dir, "graded/students/honest.html"); strings.Contains(before, shown) || !strings.Contains(page, shown) || strings.Contains(page, seed) || strings.Contains(page, "--case hidden/") {
				t.Error("want a hidden case on the page only with --show full, and never the seed")
			}
		})
	}
}

// exerciseIn returns a track in its newest edition, and in a dialect.
func exerciseIn(t *testing.T, track, dialect string) *gen.Exercise {
	cfg, err := config.Load("", track)
	if err != nil {
		t.Fatal(err)
	}
	cfg.Dialect, cfg.Suites.Edition = dialect, new(cases.NewestEdition)
	exercise, err := cfg.Exercise()
	if err != nil {
		t.Fatal(err)
	}
	return exercise
}
