package e2e

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// classicPrograms builds an executable for each combination of the classic mistakes, with and without a wrong
// separator. It returns the sorted ids of each one's mistakes, by its name.
func classicPrograms(t *testing.T, dir string) map[string][]string {
	right, err := os.ReadFile(filepath.Join(root, "submissions/isr/accepted/leader.c"))
	if err != nil {
		t.Fatal(err)
	}
	edits := []struct{ id, from, to string }{
		{"", `printf(",%lld"`, `printf(", %lld"`},
		{"early-rejoin", "if (leo[f] >= hw)", "if (1)"},
		{"no-second-branch", "else if (offset >= leader_leo_at_fetch[f])", "else if (0)"},
		{"shrink-at-limit", "> lag_max", ">= lag_max"},
	}
	made := map[string][]string{}
	for chosen := 2; chosen < 1<<len(edits); chosen++ {
		name, source := fmt.Sprint("p", chosen), string(right)
		for i, edit := range edits {
			if chosen>>i&1 == 1 {
				source = strings.Replace(source, edit.from, edit.to, 1)
				made[name] = append(made[name], strings.Fields(edit.id)...)
			}
		}
		compile := exec.Command("gcc", "-xc", "-", "-o", filepath.Join(dir, name))
		compile.Stdin = strings.NewReader(source)
		if out, err := compile.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	return made
}

func TestIntegrationCheckAndBatchNameEveryCombinationOfTheClassicMistakes(t *testing.T) {
	tier.IntegrationAndEval(t)
	needTools(t, "leader.c")
	t.Parallel()
	class, out := t.TempDir(), filepath.Join(t.TempDir(), "graded")
	made := classicPrograms(t, class)
	call(t, "batch", noSettings, class, "-o", out)
	text, _ := os.ReadFile(filepath.Join(out, "results.csv"))
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil || len(rows) != 1+14 {
		t.Fatalf("results.csv has %d rows: %v", len(rows), err)
	}
	for _, row := range rows[1:] {
		want := made[row[0]]
		named := strings.Split(row[slices.Index(rows[0], "mistakes")], ";")
		if slices.Sort(named); !slices.Equal(named, want) {
			t.Errorf("results.csv names %v; want %v", named, want)
		}
		if len(want) < 3 && !tier.Large() { // the programs with all three have every finding
			continue
		}
		report := call(t, "check", "--verbose", filepath.Join(class, row[0])).out
		for _, id := range want {
			_, finding, _ := strings.Cut(report, "("+id+")")
			finding, _, _ = strings.Cut(finding, "\n\n")
			if !strings.Contains(finding, "REPLICAS ") || !strings.Contains(finding, "  hint  ") {
				t.Errorf("with %v, the finding of %s lacks its input or hint:%s", want, id, finding)
			}
		}
	}
}
