package e2e

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

// startWatch starts `check --watch`. await waits for a line that contains words; end
// interrupts the command and returns its exit status.
func startWatch(t *testing.T, args ...string) (await func(words string), end func() int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	t.Cleanup(cancel)
	command := exec.CommandContext(ctx, binary, append([]string{"check", "--watch"}, args...)...)
	command.Dir = root
	out, err := command.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	command.Stderr = command.Stdout
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	await = func(words string) {
		t.Helper()
		for lines.Scan() {
			if strings.Contains(lines.Text(), words) {
				return
			}
		}
		t.Fatalf("the command exited without printing %q", words)
	}
	end = func() int {
		_ = command.Process.Signal(os.Interrupt) // it may have ended by itself
		for lines.Scan() {
		}
		_ = command.Wait() // the exit status is returned below
		return command.ProcessState.ExitCode()
	}
	return await, end
}

func TestIntegrationWatchChecksAgainOnSavingAndSaysWhatChanged(t *testing.T) {
	tier.Integration(t)
	text, err := os.ReadFile(filepath.Join(root, "submissions", "isr", "accepted", "leader.py"))
	if err != nil {
		t.Fatal(err)
	}
	dir, wrong := t.TempDir(), strings.Replace(string(text), "HW=", "HX=", 1)
	program := writeFile(t, dir, "leader.py", wrong)
	await, end := startWatch(t, program, "--stage", "1")
	await("waiting until")
	writeFile(t, dir, "leader.py", string(text))
	await("9 more cases pass now")
	await("waiting until")
	// Many editors write a new file and put it in the old one's place.
	if err := os.Rename(writeFile(t, dir, "leader.py.new", wrong), program); err != nil {
		t.Fatal(err)
	}
	await("9 cases that passed fail")
	await("waiting until")
	if status := end(); status != exit.Failed {
		t.Errorf("status %d, want that of the last check", status)
	}
}

func TestWatchNeedsAFile(t *testing.T) {
	done := call(t, "check", "--watch", "--", "cat")
	if done.status != exit.Usage {
		t.Errorf("status %d, want 2", done.status)
	}
	checkContains(t, done.errOut, "--watch", "no file or folder")
}
