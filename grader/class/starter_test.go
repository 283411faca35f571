package class

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

const starterDirective = "# starter"

// starterRunner simulates the starter as the handout describes it: the log grows, and nothing else changes.
type starterRunner struct{ runner.Runner }

func (a starterRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	if text, _ := os.ReadFile(spec.Argv[len(spec.Argv)-1]); string(text) != script(starterDirective) {
		return a.Runner.Run(ctx, spec, input, limits)
	}
	var output []byte
	leo, isr := 0, ""
	for line := range strings.Lines(string(input)) {
		switch words := strings.Fields(line); {
		case words[0] == "REPLICAS":
			isr = strings.Join(words[1:], ",")
		case words[1] == "APPEND":
			records, _ := strconv.Atoi(words[2])
			leo += records
		case words[1] == "STATUS":
			output = fmt.Appendf(output, "%s LEO=%d HW=0 ISR=%s WRITES=OK\n", words[0], leo, isr)
		}
	}
	return runner.Outcome{Ending: runner.Exited, Stdout: output, StdoutBytes: int64(len(output))}, nil
}

func TestAnUnchangedStarterCountsAsNoWork(t *testing.T) {
	starter := script(starterDirective)
	const first, second = "1-62 - A B - Mar 1, 2026 930 AM/", "1-62 - A B - Mar 2, 2026 930 AM/"
	for why, test := range map[string]struct {
		files                project
		graded, doubt, notes string
		starter              bool
	}{
		"alone":                  {files: project{"1/a.sh": starter}, graded: "a.sh", starter: true},
		"twice":                  {files: project{"1/a.sh": starter, "1/b.sh": starter}, graded: "a.sh", starter: true},
		"beside a program":       {files: project{"1/main.sh": starter, "1/z.sh": scriptWith("never-shrinks")}, graded: "z.sh"},
		"under the same name":    {files: project{"1/a.sh": starter, "1/a.sh.txt": scriptWith()}, graded: "a.sh.txt"},
		"beside a crash":         {project{"1/a.sh": starter, "1/b.sh": script(crashDirective)}, "a.sh", "b.sh was not graded: it was ended by SIGSEGV", "SIGSEGV", true},
		"after a program":        {project{first + "a.sh": scriptWith(), second + "b.sh": starter}, "b.sh", "an earlier attempt", "", true},
		"before a zero":          {files: project{first + "a.sh": starter, second + "b.sh": script(crashDirective)}, graded: "b.sh"},
		"a tie and hidden cases": {files: project{"1/a.sh": script(spyDirective), "1/b.sh": scriptWith()}, graded: "a.sh", doubt: "b.sh has 100"},
		"a tie on all cases":     {files: project{"1/a.sh": scriptWith(), "1/b.sh": scriptWith()}, graded: "a.sh"},
	} {
		t.Run(why, func(t *testing.T) {
			t.Parallel()
			s := toyClass(t)
			for name, text := range test.files {
				s.write(name, text)
			}
			s.run()
			got := s.results()["1"]
			doubted := slices.ContainsFunc(got.Doubts, func(d result.Doubt) bool { return strings.Contains(d.Text, test.doubt) })
			if got.GradedFile != test.graded || got.Starter != test.starter || doubted != (test.doubt != "") {
				t.Errorf("graded %q, starter %t, with doubts %+v", got.GradedFile, got.Starter, got.Doubts)
			}
			if page := s.file(folder.PageFolder + "/1.html"); !strings.Contains(page, test.notes) ||
				strings.Contains(page, "b.sh has") {
				t.Errorf("the page lacks %q, or has the points of a program that was not graded", test.notes)
			}
		})
	}
}
