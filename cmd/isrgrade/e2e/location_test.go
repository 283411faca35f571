package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// The file is first graded in the handout's dialect, so the search must switch too.
func TestIntegrationLoneCourseFileIsLocatedInTheCoursesDialect(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	const file = "submissions/course/accepted/main.py"
	needTools(t, file)
	source, err := os.ReadFile("../../../" + file)
	before, after, found := strings.Cut(string(source), "if offset >= hw:")
	if err != nil || !found {
		t.Fatalf("%s has no such line: %v", file, err)
	}
	done := callWithSearch(t, "check", "--show-fix", writeFile(t, t.TempDir(), "main.py", before+"if offset > hw:"+after))
	report, section, _ := strings.Cut(done.out, "(rejoin-above-hw)")
	line := fmt.Sprintf("Changing a comparison on line %d makes every case pass", strings.Count(before, "\n")+1)
	if done.status != 1 || strings.Count(done.out, "dialect course)") != 1 || !strings.Contains(report, "total") || !strings.Contains(section, "Summary") ||
		!strings.Contains(section, line) || !strings.Contains(section, "if offset >= hw:") {
		t.Errorf("status %d; want one report, and then %q with its fix:\n%s", done.status, line, done.out)
	}
}

func TestIntegrationTheSummaryHasEveryLineOfTheFirstFinding(t *testing.T) {
	tier.IntegrationAndEval(t)
	t.Parallel()
	patterns := []string{"*/run_time_error/*.py", "*/run_time_error/*.c", "isr/wrong_answer/*.py", "isr/wrong_answer/*.c"}
	if tier.Large() {
		patterns = []string{"*/run_time_error/*.*", "*/wrong_answer/*.*", "*/wrong_answer/described/*.*"}
	}
	sourceLine, lines := regexp.MustCompile(`(?m)^ +(\d+) \| `), 0
	for _, pattern := range patterns {
		files, _ := filepath.Glob("../../../submissions/" + pattern)
		files = slices.DeleteFunc(files, func(file string) bool { return strings.Contains(file, "/course/") })
		for _, file := range tier.EveryNth(16, files) {
			needTools(t, file)
			out := callWithSearch(t, "check", "--track", strings.Split(file, "/")[4], strings.TrimPrefix(file, "../../../")).out
			body, summary, _ := strings.Cut(out, "\nSummary\n")
			for _, match := range sourceLine.FindAllStringSubmatch(body, -1) {
				if lines++; !strings.Contains(summary, ":"+match[1]) {
					t.Errorf("the summary lacks line %s:\n%s", match[1], out)
				}
			}
			if strings.Count(out, "\n") > 55 {
				t.Errorf("the report has more than 55 lines:\n%s", out)
			}
		}
	}
	if lines == 0 {
		t.Error("no report has a line")
	}
}

// Each slip is in a right program of its track.
func TestIntegrationTheLineIsFoundInEveryTrack(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	for _, slip := range []struct{ track, file, right, wrong string }{
		{"produce", "leader.c", "if (offset >= hw)", "if (offset > hw)"},
		{"kafka", "leader.py", "f.leo >= max(self.hw", "f.leo > max(self.hw"},
		{"failover", "partition.py", "offset >= max(leader.hw", "offset > max(leader.hw"},
	} {
		file := "../../../submissions/" + slip.track + "/accepted/" + slip.file
		needTools(t, file)
		source, err := os.ReadFile(file)
		before, after, found := strings.Cut(string(source), slip.right)
		if err != nil || !found {
			t.Fatalf("%s has no such line: %v", file, err)
		}
		program := writeFile(t, t.TempDir(), slip.file, before+slip.wrong+after)
		done := callWithLongSearch(t, "check", "--track", slip.track, program)
		if want := fmt.Sprintf("Where it is wrong: %s:%d\n", slip.file, strings.Count(before, "\n")+1); !strings.Contains(done.out, want) || strings.Contains(done.out, "search for the line") {
			t.Errorf("want %q, and no note on the search:\n%s", want, done.out)
		}
	}
}
