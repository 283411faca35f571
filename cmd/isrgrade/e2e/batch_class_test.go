package e2e

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr/mistakes"
)

// classResults reads the results of a class by id.
func classResults(t testing.TB, out string) map[string]assessment.Assessment {
	t.Helper()
	file, err := os.Open(filepath.Join(out, "results.json"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	byID := map[string]assessment.Assessment{}
	results, _, err := assessment.ReadClass(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, result := range results {
		byID[result.ID] = result
	}
	return byID
}

// tightConfig stops hostile programs quickly, but gives a correct program ten times
// what it needs.
const tightConfig = `limits:
  wall: 4s
  cpu: 2s
  memory: 96MiB
  stdout: 1MiB
  stderr: 4KiB
  scratch: 4MiB
  processes: 32
`

// The integration tier takes only the lesson's mistakes, since package diagnosis tests the names of all others.
func TestIntegrationBatchNamesEveryMistakeInAClass(t *testing.T) {
	tier.IntegrationAndEval(t)
	t.Parallel()
	c := newTestClass(t)
	ofLesson := slices.DeleteFunc(mistakes.All(), func(m mistakes.Mistake) bool { return !m.Lesson })
	c.addMistakes(t, "c-", tier.Size(ofLesson, mistakes.All()))
	c.add(t, "twin", ".c", programWithMistake(t, "hw-decreases"), expectation{verdict: result.WrongAnswer, mistake: "hw-decreases"})
	c.addFolder(t, "", "compile_error", ".c")
	c.addFolder(t, "", "run_time_error", ".c")
	c.addHostile(t, "evil-flood", "endings", "flood-stdout")
	c.addHostile(t, "evil-network", "network", "tcp")
	c.addHostile(t, "evil-parent", "others", "at-parent")
	out := filepath.Join(t.TempDir(), "out")
	config := writeFile(t, t.TempDir(), "grading.yaml", tightConfig)
	done := call(t, "batch", "--config", config, c.dir, "-o", out)
	if done.status != exit.Failed {
		t.Fatalf("the status is %d; want %d: some programs are wrong\n%s", done.status, exit.Failed, done.errOut)
	}
	c.check(t, classResults(t, out))
}

// The class has programs in four languages, every mistake, every verdict and every
// hostile program, and is padded with C programs to a thousand submissions. That is for `make audit`; `make eval` takes a sample.
// It is graded twice: undisturbed, and killed up to ten times.
func TestEvalALargeClassGetsTheSameResultsDespiteKills(t *testing.T) {
	tier.Eval(t)
	size := max(150, 50*tier.Scale())
	c := newTestClass(t)
	for _, file := range []string{"leader.py", "leader.js", "leader.go"} {
		needTools(t, file)
	}
	for _, extension := range []string{".c", ".py", ".js", ".go"} {
		c.addFolder(t, "x-", "accepted", extension)
		c.addFolder(t, "x-", "wrong_answer", extension)
		c.addFolder(t, "x-", "compile_error", extension)
		c.addFolder(t, "x-", "run_time_error", extension)
	}
	for _, folder := range []string{"memory_limit_exceeded", "output_limit_exceeded", "time_limit_exceeded"} {
		c.addFolder(t, "x-", folder, ".c")
	}
	for source, attacks := range hostilePrograms() {
		for _, attack := range attacks {
			c.addHostile(t, "evil-"+source+"-"+attack, source, attack)
		}
	}
	for round := 0; len(c.want) < size; round++ {
		c.addMistakes(t, fmt.Sprintf("c%02d-", round), mistakes.All())
	}
	c.keepOnly(t, tier.EveryNth(10, slices.Sorted(maps.Keys(c.want))))
	config := writeFile(t, t.TempDir(), "grading.yaml", tightConfig)
	single, killed := filepath.Join(t.TempDir(), "single"), filepath.Join(t.TempDir(), "killed")
	if done := call(t, "batch", "--config", config, c.dir, "-o", single); done.status != exit.Failed {
		t.Fatalf("the status is %d\n%s", done.status, done.errOut)
	}
	c.check(t, classResults(t, single))
	random := rand.New(rand.NewPCG(1, 0))
	runKilled(t, randomKillPoints(sizeOf(journalOf(single)), min(10, len(c.want)/6), random), random, killed, "batch", "--config", config, c.dir, "-o", killed)
	got, want := classResults(t, killed), classResults(t, single)
	c.check(t, got)
	for id := range c.want {
		if c.want[id].hostile { // which limit ends a fork bomb first is random
			delete(got, id)
			delete(want, id)
		}
	}
	sameResults(t, got, want)
}
