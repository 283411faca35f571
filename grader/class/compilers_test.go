package class

import (
	"context"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func TestMain(m *testing.M) {
	for name, value := range map[string]string{"rapid.nofailfile": "true", "rapid.shrinktime": "5s"} {
		if err := flag.Set(name, value); err != nil {
			panic(err)
		}
	}
	os.Exit(m.Run())
}

// realClass returns an empty class whose programs are built and run.
func realClass(t testing.TB) *classroom {
	s := toyClass(t)
	s.plan.Grading.Toolchain.Tools = toolchain.NewTools(os.Getenv("PATH"))
	s.plan.Open = func(ctx context.Context) (runner.Runner, error) { return runner.Open(ctx, runner.Options{}) }
	return s
}

func repositoryFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// compileC compiles a C source with cc and returns the output file's content.
func compileC(t *testing.T, source string, flags ...string) string {
	t.Helper()
	for _, tool := range []string{"cc", "make", "python3"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("the class needs %s: %v", tool, err)
		}
	}
	out := filepath.Join(t.TempDir(), "out")
	cc := exec.Command("cc", append(flags, "-x", "c", "-o", out, "-")...)
	cc.Stdin = strings.NewReader(source)
	if messages, err := cc.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, messages)
	}
	binary, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	return string(binary)
}

const twoStepMakefile = "leader: leader.o\n\tcc -o leader leader.o\nleader.o: leader.c\n\tcc -c leader.c\n"

// realProjects returns a function that draws a project, and the clutter that may lie beside it.
func realProjects(t *testing.T) func(*rapid.T) (project, []project) {
	sources := []string{repositoryFile(t, "submissions/isr/accepted/leader.c"), repositoryFile(t, "submissions/isr/wrong_answer/shrink-at-limit.c")}
	python, starter := repositoryFile(t, "submissions/isr/wrong_answer/shrink-at-limit.py"), repositoryFile(t, "cmd/isrgrade/internal/starter/starters/isr/leader.c")
	var builds []project
	for _, source := range slices.Backward(sources) { // each is the build of the other source
		builds = append(builds, project{"leader": compileC(t, source), "leader.o": compileC(t, source, "-c")})
	}
	return func(r *rapid.T) (project, []project) {
		i := rapid.IntRange(0, 1).Draw(r, "source")
		files := rapid.SampledFrom([]project{
			{"leader.c": sources[i]},
			{"leader.c.txt": sources[i]},
			{"leader.c": sources[i], "Makefile": twoStepMakefile},
			{"leader.c": `#include "body.h.txt"`, "body.h.txt": sources[i]},
			{"leader.c": `#include "include/body.h"`, "include/body.h": sources[i], "Makefile": twoStepMakefile},
			{"leader.py": python},
		}).Draw(r, "project")
		old := []project{builds[i], {"leader.o": builds[i]["leader.o"]}, {"a.out": builds[i]["leader"]}}
		return files, slices.Concat(old, old, unusedFiles(".c", sources[1], starter))
	}
}

func TestEvalPackagingChangesNoScoreWithRealCompilers(t *testing.T) {
	tier.Eval(t)
	draw := realProjects(t)
	checkPackaging(t, 2*tier.Scale(), realClass, func(r *rapid.T) project {
		files, clutter := draw(r)
		return mergeFiles(rapid.SampledFrom(clutter).Draw(r, "clutter"), files)
	})
}

func TestEvalClutterChangesNoScoreWithRealCompilers(t *testing.T) {
	tier.Eval(t)
	draw := realProjects(t)
	checkClutter(t, 2*tier.Scale(), realClass, func(r *rapid.T) cluttered {
		files, clutter := draw(r)
		if files["leader.c.txt"] != "" { // a copy without .txt would be another program
			clutter = slices.DeleteFunc(clutter, func(one project) bool { return one["copy.c"]+one["old.c.txt"] != "" })
		}
		return drawCluttered(r, files, clutter)
	})
}

func TestIntegrationABinaryCountsOnlyIfNoSourceAnswers(t *testing.T) {
	tier.Integration(t)
	right, wrong := repositoryFile(t, "submissions/isr/accepted/leader.c"), repositoryFile(t, "submissions/isr/wrong_answer/shrink-at-limit.c")
	binary, object := compileC(t, right), compileC(t, right, "-c", "-Dmain=run")
	const caller, linking = "int run(void);\nint main(void) { return run(); }\n", "leader: main.c\n\tcc -o leader main.c isr.o\n"
	for why, test := range map[string]struct {
		files  project
		counts bool
	}{
		"alone":                      {project{"leader": binary}, true},
		"beside a broken source":     {project{"leader": binary, "leader.c": "int main(", "Makefile": twoStepMakefile}, true},
		"an object without a source": {project{"main.c": caller, "isr.o": object, "Makefile": linking}, true},
		"beside a wrong source":      {project{"leader": binary, "leader.c": wrong, "Makefile": twoStepMakefile}, false},
		"behind a script":            {project{"leader": binary, "leader.c": wrong, "main.py": "import os\nos.execv(os.path.dirname(__file__) + '/leader', ['leader'])"}, false},
	} {
		got := gradeAs(realClass(t), test.files, plainFolder(test.files))
		listed := slices.ContainsFunc(got.Doubts, func(d result.Doubt) bool { return strings.Contains(d.Text, "not built from source") })
		isDoubtful := test.counts && len(test.files) > 1 // a lone executable is no doubt
		if got.Score() == 0 || (got.Verdict == result.Accepted) != test.counts || listed != isDoubtful {
			t.Errorf("%s: %s gets %s, with doubts %+v", why, got.GradedFile, got.Score(), got.Doubts)
		}
	}
}
