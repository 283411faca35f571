package runner

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
)

// startCPULoad runs busy loops as the current user until the test ends, so that
// programs have to compete for a CPU.
func startCPULoad(t *testing.T) {
	t.Helper()
	const busyLoops = 8
	for range busyLoops {
		busy := exec.Command("sh", "-c", "while :; do :; done")
		if err := busy.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			_ = busy.Process.Kill()
			_ = busy.Wait()
		})
	}
}

// runWithDeadline runs spec and fails the test if there is no verdict within the wall
// limit plus the time that the supervisor may take to kill the program. Only `make eval` holds it to that time.
func runWithDeadline(t *testing.T, r Runner, spec Spec, limits Limits) (Outcome, error) {
	t.Helper()
	limits = limits.withDefaults()
	slack := tier.Size(5*time.Minute, 2*gracePeriod)
	ctx, cancel := context.WithTimeout(t.Context(), limits.Wall+slack)
	defer cancel()
	o, err := r.Run(ctx, spec, nil, limits)
	if ctx.Err() != nil {
		t.Errorf("%v: no verdict within %v and %v more", spec.Argv[1:], limits.Wall, slack)
	}
	return o, err
}

func TestEvalHostileProgramsUnderLoadAreJudgedInTime(t *testing.T) {
	tier.Eval(t)
	w := newAttackTargets(t)
	startCPULoad(t)
	limits := Limits{CPU: time.Second, Memory: tightLimits.Memory, Scratch: tightLimits.Scratch, Processes: tightLimits.Processes}
	shortWallLimits := limits
	shortWallLimits.Wall = shortWall.Wall
	tests := []struct {
		command []string
		limits  Limits
		ending  []Ending
	}{
		{[]string{"consume", "fork-bomb"}, limits, []Ending{ProcessLimit}},
		{[]string{"consume", "thread-bomb"}, limits, []Ending{ProcessLimit}},
		{[]string{"consume", "memory-children"}, limits, []Ending{MemoryLimit}},
		{[]string{"trace", "burn"}, mergeLimits(shortCPU, tightLimits), []Ending{CPULimit}},
		{[]string{"trace", "kill-all"}, limits, []Ending{Exited, Signaled, CPULimit, ProcessLimit}},
		{[]string{"linger", "run-away", "MARKER"}, limits, []Ending{Exited, ProcessLimit}},
		{[]string{"linger", "ignore-signals"}, shortWallLimits, []Ending{WallLimit}},
	}
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			for _, test := range tests {
				o, err := runWithDeadline(t, r, w.spec(test.command), test.limits)
				if err != nil || !slices.Contains(test.ending, o.Ending) {
					t.Errorf("%v: %v, error %v; want one of %v", test.command, o.Ending, err, test.ending)
				}
				if left := w.markedPIDs(t); len(left) > 0 {
					t.Errorf("%v: processes are left", test.command)
				}
			}
		})
	}
}

// Below restricted a program may stop its supervisor. It then gets no verdict, but the
// run still returns by the deadline and leaves no process behind.
func TestIntegrationAStoppedSupervisorIsReportedInTimeAndLeavesNothing(t *testing.T) {
	tier.Integration(t)
	t.Parallel() // it waits nearly all the time, and no other test that marks processes runs in parallel
	w := newAttackTargets(t)
	r := openAt(t, LevelLimits)
	spec := shell("kill -STOP $PPID; setsid sh -c 'sleep 600; :' $MARKER & sleep 600")
	spec.Env = []string{"MARKER=" + w.marker}
	limits := Limits{Wall: 300 * time.Millisecond}
	for range 2 {
		_, err := runWithDeadline(t, r, spec, limits)
		for err == nil && limits.Wall < time.Minute { // the limit came before the program had stopped its supervisor
			limits.Wall *= 2
			_, err = runWithDeadline(t, r, spec, limits)
		}
		if !errors.Is(err, errSupervisorSilent) {
			t.Errorf("got %v, want %v", err, errSupervisorSilent)
		}
		if left := w.markedPIDs(t); len(left) > 0 {
			t.Errorf("processes are left: %v", left)
		}
	}
	if o := run(t, r, shell("exit 4"), nil, Limits{Wall: time.Hour}); o.ExitCode != 4 {
		t.Errorf("the runner is unusable afterwards: %+v", o)
	}
	if folders, _ := filepath.Glob(filepath.Join(r.(*retryRunner).Runner.(*confinedRunner).options.TempDir, "isrgrade-run-*")); len(folders) > 1 {
		t.Errorf("scratch folders are left: %v", folders)
	}
}
