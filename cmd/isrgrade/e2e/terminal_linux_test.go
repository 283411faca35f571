package e2e

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
	"isrgrade/internal/testing/tier"
)

func openTerminal(t *testing.T) *os.File {
	t.Helper()
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Skipf("no pseudo-terminal: %v", err)
	}
	t.Cleanup(func() { _ = terminal.Close() })
	return terminal
}

// openScreen returns the side of a terminal to which a program writes.
func openScreen(t *testing.T, terminal *os.File) *os.File {
	t.Helper()
	number, err := unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPTN)
	if err := errors.Join(err, unix.IoctlSetPointerInt(int(terminal.Fd()), unix.TIOCSPTLCK, 0)); err != nil {
		t.Fatal(err)
	}
	screen, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_WRONLY|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	return screen
}

func TestADumbTerminalGetsNoProgressLine(t *testing.T) {
	for name, want := range map[string]bool{"xterm": true, "dumb": false} {
		t.Setenv("TERM", name)
		if drawn := display.NewProgressLine(openTerminal(t), 1) != nil; drawn != want {
			t.Errorf("TERM=%s: progress line drawn: %t, want %t", name, drawn, want)
		}
	}
}

func TestExplainOnATerminalPrintsUsage(t *testing.T) {
	var out strings.Builder
	c := &console.Console{Stdin: openTerminal(t), Stdout: &out, Stderr: &out}
	if status := rootcmd.Run(t.Context(), c, []string{"isrgrade", "explain"}); status != exit.Usage {
		t.Errorf("status %d, want 2", status)
	}
	checkContains(t, out.String(), "a stage", "a mistake", "a trace file")
}

// The compiler is a script that builds the program once and then blocks, and with it the search for the line.
func TestIntegrationATerminalShowsTheReportWhileTheSearchIsBlocked(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needTools(t, "leader.c")
	compiler, _ := exec.LookPath("gcc")
	dir, terminal := t.TempDir(), openTerminal(t)
	script := fmt.Sprintf("#!/bin/sh\ncase \"$*\" in *.c*) mkdir %s/built 2>/dev/null || exec sleep 600;; esac\nexec %s \"$@\"\n", dir, compiler)
	if err := os.WriteFile(dir+"/cc", []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	screen := openScreen(t, terminal)
	check := exec.CommandContext(t.Context(), binary, "check", "--confine", "none", root+"/submissions/isr/wrong_answer/shrink-at-limit.c")
	check.Stdout, check.Env = screen, append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"), "ISRGRADE_LOCATE_TIME=10m", "XDG_CACHE_HOME="+dir)
	if err := errors.Join(check.Start(), screen.Close()); err != nil {
		t.Fatal(err)
	}
	var shown string
	for lines := bufio.NewScanner(terminal); lines.Scan(); {
		if shown += lines.Text() + "\n"; strings.HasPrefix(lines.Text(), "Looking for the line") {
			_ = check.Process.Signal(os.Interrupt) // the last row shows whether it arrived
		}
	}
	_ = check.Wait()
	before, after, _ := strings.Cut(shown, "Looking for the line")
	checkContains(t, before, "(shrink-at-limit)", "REPLICAS", "expected", "try it", "Summary", "Fix first")
	checkContains(t, after, "The search for the line was stopped.")
	if status := check.ProcessState.ExitCode(); status != exit.Failed || strings.Contains(after, "Summary") {
		t.Errorf("got the status %d, and after the interrupt:%s", status, after)
	}
}

func TestDoctorSaysOnATerminalWhatItWaitsFor(t *testing.T) {
	t.Parallel()
	terminal := openTerminal(t)
	screen := openScreen(t, terminal)
	doctor := exec.CommandContext(t.Context(), binary, "doctor")
	doctor.Stderr, doctor.Env = screen, append(os.Environ(), "TERM=xterm", "PATH="+t.TempDir())
	if err := errors.Join(doctor.Start(), screen.Close()); err != nil {
		t.Fatal(err)
	}
	shown, _ := io.ReadAll(terminal) // a terminal ends with an error
	if err := doctor.Wait(); err != nil || !strings.HasSuffix(string(shown), "\r\x1b[K") {
		t.Errorf("got %v and %q, want an erased line", err, shown)
	}
	checkContains(t, string(shown), "looking for languages", "trying the sandboxes", "trying Python")
}
