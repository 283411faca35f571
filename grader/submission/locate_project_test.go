package submission

import (
	"slices"
	"strings"
	"testing"
	"time"

	lesson "isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/toolchaintest"
)

// The program's rules are in a library of the project. There is no sandbox, so the allowlist must accept that library.
// The script project_lines.txtar has the other kinds of projects.
func TestIntegrationALineIsFoundInTheLibraryOfAProject(t *testing.T) {
	tier.Integration(t)
	exercise := lesson.Exercise()
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	shrink, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, found)[:3])
	if err != nil {
		t.Fatal(err)
	}
	asLibrary := strings.NewReplacer("package main", "package isr", "func main", "func Run", "fn main", "pub fn run")
	for _, test := range []struct {
		tool, source, right, wrong, library string
		files                               map[string]string
	}{
		{"cargo", "leader.rs", "<= self.lag_max", "< self.lag_max", "src/lib.rs", map[string]string{
			"Cargo.toml":  "[package]\nname = \"my-leader\"\nversion = \"0.1.0\"\nedition = \"2021\"\n",
			"src/main.rs": "fn main() { my_leader::run().unwrap(); }\n",
		}},
		{"go", "leader.go", "> p.lagMax", ">= p.lagMax", "internal/isr/main.go", map[string]string{
			"go.mod":  "module example.com/leader\n\ngo 1.21\n",
			"main.go": "package main\n\nimport \"example.com/leader/internal/isr\"\n\nfunc main() { isr.Run() }\n",
		}},
	} {
		t.Run(test.tool, func(t *testing.T) {
			needTools(t, test.tool)
			g, _ := newGrader(t)
			g.Suite = shrink
			g.Local, g.Locate, g.LocateTime = true, true, 5*time.Minute
			g.Toolchain = toolchain.Options{CacheRoot: t.TempDir()}
			if test.tool == "go" {
				if err := toolchaintest.CopyGoLibrary(t.Context(), g.Toolchain.CacheRoot); err != nil {
					t.Fatal(err)
				}
			}
			source, line := plant(t, readSubmission(t, "isr/accepted/"+test.source), test.right, test.wrong)
			test.files[test.library] = asLibrary.Replace(source)
			project := toolchain.Submission{Path: writeTree(t, test.files)}
			got, err := g.Grade(t.Context(), []runner.Runner{openAtLimits(t)}, project, "ada", nil)
			at := got.Locations
			if err != nil || len(at) == 0 || at[0].File != test.library || at[0].Line != line {
				t.Errorf("got %+v, the note %q and %v; want %s:%d", at, got.SearchNote, err, test.library, line)
			}
			if !slices.Equal(got.Run[:min(2, len(got.Run))], []string{test.tool, "run"}) {
				t.Errorf("the command for the user is %q", got.Run)
			}
		})
	}
}
