package runner

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
)

func TestParseTasksReadsTheNumberAfterTheSlash(t *testing.T) {
	if got, err := parseTasks([]byte("0.20 0.18 0.12 1/80 11206\n")); got != 80 || err != nil {
		t.Errorf("got %d, %v; want 80 tasks", got, err)
	}
	if _, err := parseTasks([]byte("0.20")); err == nil {
		t.Error("a line without the task count was accepted")
	}
}

// startIdleProgram starts a program of the given number of sleeping processes, and returns it with a supervisor to
// which the machine's number of tasks seems constant. The supervisor has no monitor, so passing it a task panics.
func startIdleProgram(t *testing.T, processes int) (*supervisor, *program) {
	t.Helper()
	folder := t.TempDir()
	loadavg, err := os.Create(filepath.Join(folder, "loadavg"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = loadavg.Close() })
	if _, err := loadavg.WriteString("0.20 0.18 0.12 1/80 11206\n"); err != nil {
		t.Fatal(err)
	}
	p := &program{stdout: int(loadavg.Fd()), stderr: int(loadavg.Fd()), tasksBefore: 80}
	if p.cpuBefore, err = cpuTime(syscall.RUSAGE_CHILDREN); err != nil {
		t.Fatal(err)
	}
	for range processes {
		sleeper := exec.Command("sleep", "600")
		sleeper.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: p.pid}
		if err := sleeper.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			_ = sleeper.Process.Kill()
			_ = sleeper.Wait()
		})
		p.pid = cmp.Or(p.pid, sleeper.Process.Pid)
	}
	config := sandboxConfig{Level: LevelRestricted, Limits: Limits{}.withDefaults(), Scratch: folder}
	return &supervisor{config: config, taskCounter: taskCounter{loadavg}}, p
}

func TestAPollNeedsNoOtherThreadAndLeavesTheProgramRunning(t *testing.T) {
	s, p := startIdleProgram(t, 6)
	if ending, err := s.poll(p); ending != withinLimits || err != nil || p.paused {
		t.Errorf("ending %v, error %v, paused %v; want a running program within its limits", ending, err, p.paused)
	}
}

func TestAPollPausesManyProcessesEvenIfTheMachineHasNoMoreTasks(t *testing.T) {
	s, p := startIdleProgram(t, 6)
	s.config.Limits.Processes = 5
	if ending, err := s.poll(p); ending != ProcessLimit || err != nil || !p.paused {
		t.Fatalf("ending %v, error %v, paused %v; want a paused program over the process limit", ending, err, p.paused)
	}
	var status syscall.WaitStatus
	if _, err := syscall.Wait4(p.pid, &status, syscall.WUNTRACED, nil); err != nil || !status.Stopped() {
		t.Errorf("status %#x, error %v; want a stopped process", status, err)
	}
}
