//go:build unix

package submission

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The script has three builds: the usual one, one with a call of its main function, and one with links to its modules.
func TestTheBestOfThreeBuildsIsKeptInAnyOrder(t *testing.T) {
	folder := writeTree(t, map[string]string{
		"pyproject.toml": "[project.scripts]\nleader = \"leader:main\"\n",
		"leader.py":      "import log\ndef main(): pass\n", "log.py": "x = 1\n",
	})
	g, _ := smallGrader(t)
	g.Toolchain.Tools = toolchain.NewTools(writeTempFile(t, "python3", "#!/bin/sh\necho \"$0\"\n"))
	g.Options.ScoreOnly = true
	visible, _ := g.Suite.VisibleCases()
	for _, passes := range [][3]int{{1, 2, 3}, {1, 3, 2}, {2, 1, 3}, {2, 3, 1}, {3, 1, 2}, {3, 2, 1}} {
		r := &fakeRunner{run: func(spec runner.Spec, input []byte) (runner.Outcome, error) {
			main := spec.Argv[len(spec.Argv)-1]
			if len(spec.Write) > 0 || !strings.HasSuffix(main, "leader.py") { // a build, or the test of the machine
				return runner.Outcome{Ending: runner.Exited, Stdout: input}, nil
			}
			build := 0
			if source, _ := os.ReadFile(main); filepath.Base(spec.Argv[0]) == "sh" {
				build = 2
			} else if bytes.Contains(source, []byte("__main__")) {
				build = 1
			}
			return fakeBuild{passes: passes[build], crash: fmt.Sprint("build ", build)}.run(spec, input, visible)
		}}
		graded, err := g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: folder}, "ada", nil)
		passed := slices.DeleteFunc(graded.Cases, func(c result.CaseResult) bool {
			return c.Verdict != result.Accepted
		})
		if err != nil || len(passed) != 3 {
			t.Errorf("of builds that pass %v cases, the graded one passes %d (%v)", passes, len(passed), err)
		}
	}
}
