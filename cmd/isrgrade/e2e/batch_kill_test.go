package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr/mistakes"
)

// runKilled restarts the command until it finishes. Each time the journal reaches the next
// size in killPoints, the command is killed after a short random delay.
func runKilled(t *testing.T, killPoints []int64, random *rand.Rand, out string, args ...string) {
	t.Helper()
	for killed := 0; ; {
		command := exec.Command(binary, args...)
		command.Dir = root
		var errOut bytes.Buffer
		command.Stderr = &errOut
		if err := command.Start(); err != nil {
			t.Fatal(err)
		}
		ended := make(chan error, 1)
		go func() { ended <- command.Wait() }()
		if killed < len(killPoints) && killAt(command, ended, journalOf(out), killPoints[killed], random) {
			killed++
			continue
		}
		err := <-ended
		if status := command.ProcessState.ExitCode(); status != exit.Passed && status != exit.Failed {
			t.Fatalf("the last run ended with %v\n%s", err, errOut.String())
		}
		if killed == 0 { // a run may pass several points before it is killed
			t.Error("the class was graded before any kill")
		}
		return
	}
}

func journalOf(out string) string { return filepath.Join(out, "state", "journal.jsonl") }

// randomKillPoints returns count increasing journal sizes, all well below the final size.
func randomKillPoints(size int64, count int, random *rand.Rand) []int64 {
	points := make([]int64, count)
	for i := range points {
		points[i] = 1 + random.Int64N(size*4/5)
	}
	slices.Sort(points)
	return points
}

// killAt kills the command once its journal has reached size. It returns false if the
// command exited first.
func killAt(command *exec.Cmd, ended chan error, journal string, size int64, random *rand.Rand) bool {
	delay := time.Duration(random.IntN(150)) * time.Millisecond
	for reached := false; !reached; {
		wait := time.Millisecond
		if reached = sizeOf(journal) >= size; reached {
			wait = delay
		}
		select {
		case err := <-ended:
			ended <- err
			return false
		case <-time.After(wait):
		}
	}
	_ = command.Process.Kill() // it may have ended just now
	err := <-ended
	ended <- err
	return command.ProcessState.ExitCode() < 0
}

func sizeOf(file string) int64 {
	info, err := os.Stat(file)
	if err != nil {
		return 0
	}
	return info.Size()
}

// volatileNumbers matches the times, memory sizes and addresses that differ from run to run.
var volatileNumbers = regexp.MustCompile(`[0-9]+\.[0-9]+ (s|MiB)|0x[0-9a-f]{6,}`)

// sameResults compares results, except for times and memory.
func sameResults(t *testing.T, got, want map[string]assessment.Assessment) {
	t.Helper()
	if len(got) != len(want) {
		t.Errorf("%d results; want %d", len(got), len(want))
	}
	for id := range want {
		if a, b := withoutTimes(t, got[id]), withoutTimes(t, want[id]); a != b {
			t.Errorf("the results of %s differ:\n%s\n%s", id, a, b)
		}
	}
}

func withoutTimes(t *testing.T, r assessment.Assessment) string {
	t.Helper()
	for i := range r.Cases {
		one := &r.Cases[i]
		one.WallMS, one.CPUMS, one.PeakRSSKB = 0, 0, 0
		if one.Verdict == result.TimeLimitExceeded { // wall or CPU: whichever ends first
			one.Reason = ""
		}
	}
	text, err := json.MarshalIndent(r, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return volatileNumbers.ReplaceAllString(string(text), "N $1")
}

func TestIntegrationAKilledBatchResumesWithTheSameResults(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	c := newTestClass(t)
	for _, id := range []string{"hw-decreases", "early-rejoin", "append-sets-leo", "hw-off-by-one"} {
		for twin := range 3 {
			c.add(t, fmt.Sprintf("%s-%d", id, twin), ".c", programWithMistake(t, id), expectation{verdict: result.WrongAnswer, mistake: id})
		}
	}
	single, killed := filepath.Join(t.TempDir(), "single"), filepath.Join(t.TempDir(), "killed")
	if done := call(t, "batch", noSettings, c.dir, "-o", single); done.status != exit.Failed {
		t.Fatalf("status %d\n%s", done.status, done.errOut)
	}
	random := rand.New(rand.NewPCG(7, 0))
	killPoints := randomKillPoints(sizeOf(journalOf(single)), 5, random)
	runKilled(t, killPoints, random, killed, "batch", noSettings, c.dir, "-o", killed)
	want := classResults(t, single)
	c.check(t, want)
	sameResults(t, classResults(t, killed), want)
}

func TestIntegrationAnInterruptedBatchSaysHowToResume(t *testing.T) {
	tier.Integration(t)
	c := newTestClass(t)
	c.addMistakes(t, "", mistakes.All())
	out := filepath.Join(t.TempDir(), "out")
	command := exec.Command(binary, "batch", noSettings, c.dir, "-o", out)
	var errOut bytes.Buffer
	command.Stderr = &errOut
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	for sizeOf(journalOf(out)) == 0 {
		time.Sleep(time.Millisecond)
	}
	if err := command.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	_ = command.Wait() // the exit status is checked below
	if status := command.ProcessState.ExitCode(); status != exit.Interrupted {
		t.Errorf("the status is %d; want %d", status, exit.Interrupted)
	}
	if !bytes.Contains(errOut.Bytes(), []byte("run the same command to continue")) {
		t.Errorf("stderr does not say how to resume:\n%s", errOut.String())
	}
	if _, err := os.Stat(filepath.Join(out, "results.csv")); err == nil {
		t.Error("a gradebook was written for a partly graded class")
	}
}
