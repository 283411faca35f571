package runner

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/internal/testing/tier"
)

// standInVariable makes this test binary a grader that runs one program, which
// leaves daemons, until it is killed.
const standInVariable = "ISRGRADE_TEST_STAND_IN"

func TestStandInForAGrader(t *testing.T) {
	level, err := ParseLevel(os.Getenv(standInVariable))
	if err != nil {
		t.Skip("runs only as a subprocess of TestIntegrationKillingTheGraderLeavesNothing")
	}
	r, err := Open(t.Context(), Options{Level: level})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Println("opened")
	for {
		spec := Spec{Argv: []string{os.Getenv("PROGRAM"), "daemon", os.Getenv("MARKER")}, Read: []string{filepath.Dir(os.Getenv("PROGRAM"))}}
		if _, err := r.Run(t.Context(), spec, nil, Limits{}); err != nil {
			t.Fatal(err)
		}
	}
}

func TestIntegrationKillingTheGraderLeavesNothing(t *testing.T) {
	tier.Integration(t)
	w := newAttackTargets(t)
	random := rand.New(rand.NewPCG(1, 2))
	for _, level := range []Level{LevelLimits, LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			openAt(t, level)
			for range 8 {
				temp := t.TempDir()
				after := time.Duration(random.IntN(60_000)) * time.Microsecond
				supervisors := killStandIn(t, w, level, temp, after)
				w.waitForCleanup(t, temp, supervisors)
			}
		})
	}
}

func TestIntegrationProcessesThatForkAndExitEndWithTheirProgram(t *testing.T) {
	tier.Integration(t)
	w := newAttackTargets(t)
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			for range 5 {
				o := run(t, r, w.spec([]string{"linger", "race-away", "MARKER"}), nil, Limits{})
				if line := escapeLine(o.Stdout); line != "" {
					t.Fatal(line)
				}
			}
		})
	}
}

// killStandIn returns the supervisors that the killed grader had.
func killStandIn(t *testing.T, w *attackTargets, level Level, temp string, after time.Duration) (supervisors []string) {
	t.Helper()
	cmd := exec.Command("/proc/self/exe", "-test.run", "^TestStandInForAGrader$")
	cmd.Env = append(os.Environ(), standInVariable+"="+level.String(), "TMPDIR="+temp,
		"PROGRAM="+w.path("source/linger"), "MARKER="+w.marker)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	if strings.TrimSpace(line) != "opened" {
		t.Fatalf("the stand-in said %q (%v)", line, err)
	}
	time.Sleep(after)
	// Stop it first, so that no supervisor is started between listing the children and the kill.
	if err := cmd.Process.Signal(unix.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	supervisors = childrenOf(t, cmd.Process.Pid)
	if err := cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = cmd.Wait()
	return supervisors
}

// waitForCleanup waits for the supervisors to notice that the grader died, and fails the test if
// programs, supervisors or folders are still there after a while.
func (w *attackTargets) waitForCleanup(t *testing.T, temp string, supervisors []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute) // only so that a failure ends
	defer cancel()
	for {
		folders, err := filepath.Glob(filepath.Join(temp, "*"))
		processes, alive := w.markedPIDs(t), slices.DeleteFunc(supervisors, hasEnded)
		if err == nil && len(processes)+len(folders)+len(alive) == 0 {
			return
		}
		select {
		case <-ctx.Done():
			t.Errorf("left behind: processes %v, folders %v, supervisors %v", processes, folders, alive)
			return
		case <-time.After(5 * time.Millisecond):
		}
	}
}

// childrenOf lists the children of a process, as their folders in /proc: its
// supervisors, also one that was forked and does not have its own name yet.
func childrenOf(t *testing.T, parent int) []string {
	t.Helper()
	processes, err := filepath.Glob("/proc/[0-9]*")
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(processes, func(process string) bool {
		stat, err := os.ReadFile(filepath.Join(process, "stat"))
		fields := strings.Fields(string(stat))
		return err != nil || len(fields) < 4 || fields[3] != strconv.Itoa(parent) || hasEnded(process)
	})
}

// hasEnded reports whether the process is gone or a zombie, whose cmdline is empty.
func hasEnded(process string) bool {
	arguments, err := os.ReadFile(filepath.Join(process, "cmdline"))
	return err != nil || len(arguments) == 0
}
