package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"isrgrade/internal/tier"
)

// The file is first graded in the handout's dialect, so the search must switch too.
func TestIntegrationLoneCourseFileIsLocatedInTheCoursesDialect(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	const file = "submissions/course/accepted/main.py"
	needTools(t, file)
	source, err := os.ReadFile("../../" + file)
	before, after, found := strings.Cut(string(source), "if offset >= hw:")
	if err != nil || !found {
		t.Fatalf("%s has no such line: %v", file, err)
	}
	done := call(t, "check", "--show-fix", writeFile(t, t.TempDir(), "main.py", before+"if offset > hw:"+after))
	report, section, _ := strings.Cut(done.out, "Where it is wrong")
	line := fmt.Sprintf("A small change on line %d makes every case pass", strings.Count(before, "\n")+1)
	if done.status != 1 || strings.Count(done.out, "dialect course)") != 1 || !strings.Contains(report, "total") || !strings.Contains(section, "Summary") ||
		!strings.Contains(section, line) || !strings.Contains(section, "if offset >= hw:") {
		t.Errorf("status %d; want one report, and then %q with its fix:\n%s", done.status, line, done.out)
	}
}
