//go:build unix

package submission

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// A fakeBuild says which cases a build of a script passes, and what it does in the others. By default, it prints a
// wrong reply there.
type fakeBuild struct {
	passes  int    // how many of the first cases
	crash   string // the message with which it crashes
	isQuiet bool   // it ends without a reply

	isRejected, breaksRunner bool // the build itself fails
}

func (b fakeBuild) compile() (runner.Outcome, error) {
	switch {
	case b.breaksRunner:
		return runner.Outcome{}, errors.New("the runner is broken")
	case b.isRejected:
		return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte("SyntaxError")}, nil
	}
	return runner.Outcome{Ending: runner.Exited}, nil
}

func (b fakeBuild) run(spec runner.Spec, input []byte, visible []trial.Case) (runner.Outcome, error) {
	at := slices.IndexFunc(visible, func(c trial.Case) bool { return bytes.Equal(c.Input, input) })
	switch {
	case at >= 0 && at < b.passes:
		return runCorrectly(spec, input)
	case b.crash != "":
		return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte(b.crash)}, nil
	case b.isQuiet:
		return runner.Outcome{Ending: runner.Exited}, nil
	}
	return misbehave("varies", 0, spec, input)
}

// gradeScript grades a folder whose main file is leader.py or leader.ts, on a machine that has only one fake tool. The
// other build is that with a call of the script.
func gradeScript(t *testing.T, files map[string]string, tool string, usual, other fakeBuild) (result.Result, error) {
	t.Helper()
	g, _ := smallGrader(t)
	g.Toolchain.Tools = toolchain.NewTools(writeTempFile(t, tool, "#!/bin/sh\necho \"$0\"\n"))
	g.Options.ScoreOnly = true
	visible, _ := g.Suite.VisibleCases()
	r := &fakeRunner{run: func(spec runner.Spec, input []byte) (runner.Outcome, error) {
		main, build := spec.Argv[len(spec.Argv)-1], usual
		const folderOfBuild = 4 // A build starts with a shell, its script, and the folder that the script enters.
		isBuild := len(spec.Argv) > folderOfBuild+1
		if isBuild && !filepath.IsAbs(main) {
			main = filepath.Join(spec.Argv[folderOfBuild], main)
		}
		if source, _ := os.ReadFile(main); bytes.Contains(source, []byte("__main__")) {
			build = other
		}
		switch {
		case !strings.HasPrefix(filepath.Base(main), "leader."): // the test of the machine
			return runner.Outcome{Ending: runner.Exited, Stdout: input}, nil
		case isBuild:
			return build.compile()
		}
		return build.run(spec, input, visible)
	}}
	return g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: writeTree(t, files)}, "ada", nil)
}

func TestTheBuildWithTheMostPointsIsKeptAndATieKeepsTheFirst(t *testing.T) {
	files := map[string]string{
		"pyproject.toml": "[project.scripts]\nleader = \"leader:main\"\n", "leader.py": "def main(): pass\n",
	}
	crashesAfter := func(passes int) fakeBuild { return fakeBuild{passes: passes, crash: "usual"} }
	for _, test := range []struct {
		situation     string
		usual, called fakeBuild
		want          string
	}{
		{"the usual build crashes at once", crashesAfter(0), fakeBuild{passes: 2}, "called"},
		{"it prints nothing", fakeBuild{isQuiet: true}, fakeBuild{passes: 2}, "called"},
		{"only the other replies, though wrongly", crashesAfter(0), fakeBuild{}, "called"},
		{"the other passes more", crashesAfter(2), fakeBuild{passes: 4}, "called"},
		{"the other differs, but passes fewer", crashesAfter(3), fakeBuild{passes: 2}, "usual"},
		{"the other differs, and passes as many", crashesAfter(3), fakeBuild{passes: 3}, "usual"},
		{"neither replies, and the other gets further", crashesAfter(0), fakeBuild{crash: "other"}, "called"},
		{"both crash alike", crashesAfter(0), crashesAfter(0), "usual"},
		{"the usual build is only wrong, so it lacks no call", fakeBuild{passes: 2}, fakeBuild{passes: 4}, "usual"},
		{"the other does not build", crashesAfter(2), fakeBuild{isRejected: true}, "usual"},
		{"the machine fails in the other build", crashesAfter(2), fakeBuild{breaksRunner: true}, "no grade"},
		{"it does so for a silent program", crashesAfter(0), fakeBuild{breaksRunner: true}, "no grade"},
	} {
		graded, err := gradeScript(t, files, "python3", test.usual, test.called)
		got := "usual"
		switch {
		case err != nil:
			got = "no grade"
		case strings.Contains(fmt.Sprint(graded.ByHand), "m.main()"):
			got = "called"
		}
		if got != test.want || len(graded.Cases) == 0 && got != "no grade" {
			t.Errorf("%s: got %s, with %s in %d cases", test.situation, got, graded.Verdict, len(graded.Cases))
		}
	}
}

func TestAMissingToolCostsNoPointsIfTheProgramNeedsIt(t *testing.T) {
	t.Setenv("npm_config_cache", t.TempDir())
	for crash, needsTsx := range map[string]bool{
		"ReferenceError: require is not defined in ES module scope": true,
		"ReferenceError: lag is not defined":                        false,
	} {
		got, err := gradeScript(t, map[string]string{"leader.ts": "a\n"}, "node", fakeBuild{crash: crash}, fakeBuild{})
		asksForTsx := strings.Contains(fmt.Sprint(err), "no tsx found")
		if asksForTsx != needsTsx || (got.Verdict == result.RunTimeError) == needsTsx {
			t.Errorf("%s: got %q and the error %v", crash, got.Verdict, err)
		}
	}
}
