package class

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/source/sourcetest"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/toolchaintest"
)

// encodings are the ways in which editors save a source. A report that names one may give fewer points.
var encodings = []struct {
	name string
	save func(string) string
}{
	{"", func(text string) string { return text }},
	{"CRLF", strings.NewReplacer("\n", "\r\n").Replace},
	{"byte order mark", func(text string) string { return "\ufeff" + text }},
	{"UTF-8", strings.NewReplacer("é", "\xe9").Replace},
	{"UTF-16", func(text string) string {
		saved, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
		return saved
	}},
}

var routes = []string{"check its main file", "check its folder", "batch a folder", "batch an archive", "batch on Canvas"}

func TestIntegrationHarmlessChangesKeepTheVerdict(t *testing.T) {
	tier.Integration(t)
	trace, err := isrExercise().Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	suite, err := grader.NewSuite(isrExercise(), []grader.Part{{ID: "all", Weight: 100, Cases: []cases.Case{{Name: "one", Trace: trace}}}})
	tools := toolchain.Options{Tools: toolchain.NewTools(os.Getenv("PATH")), CacheRoot: t.TempDir()}
	if err := errors.Join(err, toolchaintest.CopyGoLibrary(t.Context(), tools.CacheRoot)); err != nil {
		t.Fatal(err)
	}
	for i, p := range sourcetest.Programs() {
		t.Run(p.Main, func(t *testing.T) {
			t.Parallel()
			if _, err := exec.LookPath(p.Tool); err != nil {
				t.Skipf("needs %s to build and run %s", p.Tool, p.Main)
			}
			ways := len(routes) * len(encodings)
			for way := range ways {
				if !tier.Combines(i, len(sourcetest.Programs()), way, ways) {
					continue
				}
				s := realClass(t)
				s.plan.Grading.Suite, s.plan.Grading.Toolchain, s.plan.Grading.Options.ScoreOnly = suite, tools, true
				checkHarmlessChange(t, s, p, way)
			}
		})
	}
}

// checkHarmlessChange grades a program in one of the combinations of a route and an encoding. Every fourth one is broken.
func checkHarmlessChange(t *testing.T, s *classroom, p sourcetest.Program, way int) {
	route, encoding := routes[way/len(encodings)], encodings[way%len(encodings)]
	files, want, cause := rapid.Custom(p.Draw).Example(int(tier.SeedFrom(way))), result.Accepted, ""
	if way%4 == 3 {
		want, cause = result.WrongAnswer, "HW=7"
		files[p.Helper] = strings.Replace(files[p.Helper], "HW=0", cause, 1)
	}
	for name, text := range files {
		files[name] = encoding.save(text)
	}
	got := gradeByRoute(t, s, route, p.Main, files)
	var text strings.Builder
	if err := report.WriteText(&text, got.Result, report.TextOptions{}); err != nil {
		t.Fatal(err)
	}
	said := strings.ToUpper(strings.Join(strings.Fields(text.String()), " "))
	namesEncoding := encoding.name != "" && strings.Contains(said, strings.ToUpper(encoding.name))
	if (got.Verdict != want || !strings.Contains(said, cause)) && !namesEncoding {
		t.Errorf("%s, %q: want %s:\n%s", route, encoding.name, want, &text)
	}
}

func gradeByRoute(t *testing.T, s *classroom, route, main string, files project) assessment.Assessment {
	as, name := plainFolder(files), ""
	switch {
	case strings.HasSuffix(route, "archive"):
		as.format, name = ".zip", "code.zip"
	case strings.HasSuffix(route, "file"):
		name = main
	case strings.HasSuffix(route, "Canvas"):
		renamed := project{}
		for name, text := range files {
			renamed[strings.Replace(name, ".", fmt.Sprintf("-0f8fad5b-d9cb-469f-a165-%012x.", len(text)), 1)] = text
		}
		files, as = renamed, plainFolder(renamed)
		as.layout = "Canvas"
	}
	if strings.HasPrefix(route, "batch") {
		return gradeAs(s, files, as)
	}
	as.handIn(s, files)
	r, err := s.plan.Open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	g := s.plan.Grading
	g.Local, g.Toolchain.Local = true, true
	got, err := g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: filepath.Join(s.dir, "101", name)}, main, nil)
	if err != nil {
		got = result.Result{Verdict: result.JudgeError, Error: err.Error()}
	}
	return assessment.Assessment{Result: got}
}
