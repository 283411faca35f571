package runner

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
)

var leakRuns = flag.Int("leak-runs", 300, "runs at each level in the test for leaks")

// resourceUsage is what a grader and its supervisor hold between two runs.
type resourceUsage struct {
	descriptors, threads, goroutines         int
	supervisorDescriptors, supervisorThreads int
	supervisorKiB, files                     int
}

func TestIntegrationManyRunsLeakNothing(t *testing.T) {
	tier.Integration(t)
	dir := t.TempDir()
	littering, quick := compile(t, dir, "testdata/hostile/linger.c"), compile(t, dir, "testdata/hostile/endings.c")
	t.Cleanup(func() { // LevelLimits does not prevent these files
		_ = os.Remove("/tmp/isrgrade-left-behind")
		_ = os.Remove("/dev/shm/isrgrade-left-behind")
	})
	for _, level := range []Level{LevelLimits, LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			noop := Spec{Argv: []string{quick, "exit", "0"}, Read: []string{dir}}
			litter := Spec{Argv: []string{littering, "litter"}, Read: []string{dir}}
			const warmUp, litterRuns = 50, 10
			repeat(t, r, litter, litterRuns)
			repeat(t, r, noop, warmUp)
			before := measureUsage(t, r)
			repeat(t, r, litter, litterRuns)
			repeat(t, r, noop, *leakRuns)
			after := measureUsage(t, r)
			// The last run may still be cleaning up, but a leak stays.
			for tries := 0; before.checkGrowth(after) != nil && tries < 1000; tries++ {
				time.Sleep(50 * time.Millisecond)
				after = measureUsage(t, r)
			}
			t.Logf("before %+v, after %+v", before, after)
			if err := before.checkGrowth(after); err != nil {
				t.Errorf("after %d runs: %v (before %+v, after %+v)", *leakRuns, err, before, after)
			}
		})
	}
}

func repeat(t *testing.T, r Runner, spec Spec, times int) {
	t.Helper()
	for i := range times {
		o := run(t, r, spec, []byte("input\n"), Limits{})
		if o.Ending != Exited {
			t.Fatalf("run %d: %v", i, o.Ending)
		}
	}
}

func measureUsage(t *testing.T, r Runner) resourceUsage {
	t.Helper()
	runtime.GC()
	confined := r.(*retryRunner).Runner.(*confinedRunner)
	supervisorDir := "/proc/" + strconv.Itoa(confined.sandbox.process.cmd.Process.Pid)
	return resourceUsage{
		descriptors: count(t, "/proc/self/fd/*"), threads: count(t, "/proc/self/task/*"),
		goroutines: runtime.NumGoroutine(), supervisorDescriptors: count(t, supervisorDir+"/fd/*"),
		supervisorThreads: count(t, supervisorDir+"/task/*"), supervisorKiB: residentKiB(t, supervisorDir),
		files: count(t, filepath.Join(confined.options.TempDir, "*", "*", "*")),
	}
}

func count(t *testing.T, pattern string) int {
	t.Helper()
	found, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}
	return len(found)
}

func residentKiB(t *testing.T, process string) int {
	t.Helper()
	text, err := os.ReadFile(process + "/statm")
	if err != nil {
		t.Fatal(err)
	}
	var size, resident int
	if _, err := fmt.Sscan(string(text), &size, &resident); err != nil {
		t.Fatal(err)
	}
	return resident * os.Getpagesize() / kibibyte
}

// checkGrowth returns an error if after exceeds u. It allows for threads and
// descriptors that the runtime creates lazily, and for memory that the garbage
// collector has not released yet, which is a lot under the race detector.
// A real leak grows with every run.
func (u resourceUsage) checkGrowth(after resourceUsage) error {
	const moreThreads, moreDescriptors, moreKiB = 3, 2, 16 * kibibyte
	switch {
	case after.descriptors > u.descriptors:
		return fmt.Errorf("the grader holds more descriptors")
	case after.threads > u.threads+moreThreads:
		return fmt.Errorf("the grader has more threads")
	case after.goroutines > u.goroutines:
		return fmt.Errorf("the grader has more goroutines")
	case after.supervisorDescriptors > u.supervisorDescriptors+moreDescriptors:
		return fmt.Errorf("the supervisor holds more descriptors")
	case after.supervisorThreads > u.supervisorThreads+moreThreads:
		return fmt.Errorf("the supervisor has more threads")
	case after.supervisorKiB > u.supervisorKiB+moreKiB:
		return fmt.Errorf("the supervisor has grown")
	case after.files > u.files:
		return fmt.Errorf("files are left")
	}
	return nil
}
