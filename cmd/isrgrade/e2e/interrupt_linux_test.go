package e2e

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
	"isrgrade/internal/testing/tier"
)

// blockingArgs lists, for every command, arguments that keep it from exiting: it computes,
// runs a program that sleeps, reads a pipe that stays open, or writes to one that is full.
// Standard input, standard output and standard error are such pipes.
var blockingArgs = map[string][]string{
	"check":              {"class/ann.py", "--cases /dev/stdin class/ann.py"},
	"batch":              {"--config= class -o out", "--config /dev/stdin class -o out"},
	"init":               {"--dialect /dev/stdin"},
	"decide":             {"missing ann --accept"},
	"merge":              {"missing -o out"},
	"grades":             {""},
	"grades verify":      {"--results fifo --sheet fifo"},
	"grades send":        {"--results fifo"},
	"grades fill":        {"--results fifo --sheet fifo"},
	"expect":             {"", "fifo"},
	"explain":            {"", "empty-log"},
	"gen":                {"--count 100 --commands 10000 -o out"},
	"cases":              {""},
	"cases matrix":       {"--cases /dev/stdin"},
	"mistakes":           {""},
	"handout":            {"", "--dialect /dev/stdin -o handout.html"},
	"starter":            {"python"},
	"export":             {""},
	"export student":     {"--config /dev/stdin"},
	"export gradescope":  {"--config /dev/stdin"},
	"export github":      {"--dialect /dev/stdin"},
	"export classroom50": {"--config /dev/stdin"},
	"export site":        {"out"},
	"export tests":       {"--dialect /dev/stdin"},
	"autograde":          {"--results results.json class"},
	"doctor":             {""},
	"completion":         {"bash"},
	"man":                {""},
	"version":            {""},
}

func TestEveryCommandHasAnInterruptTest(t *testing.T) {
	for _, name := range commandPaths("", rootcmd.New(&console.Console{}).Commands) {
		if len(blockingArgs[name]) == 0 {
			t.Errorf("add %q to blockingArgs", name)
		}
	}
}

func TestIntegrationEveryCommandEndsOnASignal(t *testing.T) {
	tier.IntegrationAndEval(t)
	needTools(t, "leader.py")
	var all sync.WaitGroup // not t.Parallel: they only wait, so all can run at once
	for i, name := range slices.Sorted(maps.Keys(blockingArgs)) {
		for row, args := range blockingArgs[name] {
			for j, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM} {
				if !tier.Combines(i+row, len(blockingArgs), j, 2) {
					continue
				}
				line := name + " " + args
				all.Go(func() { t.Run(line+" "+signal.String(), func(t *testing.T) { interrupt(t, line, signal) }) })
			}
		}
	}
	all.Wait()
}

func interrupt(t *testing.T, line string, signal syscall.Signal) {
	dir, temp := t.TempDir(), t.TempDir()
	must(t, os.Mkdir(filepath.Join(dir, "class"), 0o755))
	writeFile(t, dir, "class/ann.py", "import time\ntime.sleep(600)\n")
	must(t, syscall.Mkfifo(filepath.Join(dir, "fifo"), 0o600))
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	command := exec.CommandContext(ctx, binary, strings.Fields(line)...)
	command.Dir, command.Env = dir, append(os.Environ(), "TMPDIR="+temp)
	command.Stdin, _ = openPipe(t)
	_, full := openPipe(t)
	for written := 0; written == 0; {
		must(t, full.SetWriteDeadline(time.Now().Add(20*time.Millisecond)))
		written, _ = full.Write(make([]byte, 2<<20)) // until the deadline
	}
	command.Stdout, command.Stderr = full, full
	runs := strings.Contains(line, "class") && !strings.Contains(line, "/dev/stdin")
	if runs || strings.HasPrefix(line, "export site") {
		command.Stderr = nil // or it would stop at its first note
	}
	must(t, command.Start())
	for !hasSettled(command.Process.Pid) && ctx.Err() == nil {
		time.Sleep(10 * time.Millisecond)
	}
	// The program is started from a folder in temp.
	for runs && !strings.Contains(strings.Join(processesOf(temp), ""), temp) && ctx.Err() == nil {
		time.Sleep(100 * time.Millisecond)
	}
	must(t, command.Process.Signal(signal))
	_ = command.Wait()
	// On a busy machine the signal may come before the handler, and end the process itself.
	if status := command.ProcessState.Sys().(syscall.WaitStatus); status.ExitStatus() != exit.Interrupted && status.Signal() != signal {
		t.Errorf("it ended with %v; want status %d", command.ProcessState, exit.Interrupted)
	}
	left, _ := filepath.Glob(filepath.Join(temp, "*"))
	// tsx keeps a cache there whenever it is asked for its version.
	if left = slices.DeleteFunc(left, func(name string) bool { return strings.HasPrefix(filepath.Base(name), "tsx-") }); len(left) > 0 {
		t.Errorf("temporary files are left: %v", left)
	}
	// Wait for the killed processes to disappear. One that survived sleeps until well after the test's deadline.
	for len(processesOf(temp)) > 0 && ctx.Err() == nil {
		time.Sleep(10 * time.Millisecond)
	}
	if left := processesOf(temp); len(left) > 0 {
		t.Errorf("processes are left: %q", left)
	}
}

// hasSettled reports whether a process is past its start: all of its threads sleep, or it has computed for a while.
func hasSettled(pid int) bool {
	const state, userTicks, enoughTicks = 0, 11, 20 // the first two are positions after the name; see proc(5)
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", pid))
	sleeping, ticks := 0, 0
	for _, thread := range threads {
		stat, _ := os.ReadFile(thread)
		_, rest, _ := strings.Cut(string(stat), ") ")
		if fields := strings.Fields(rest); len(fields) > userTicks {
			used, _ := strconv.Atoi(fields[userTicks])
			ticks += used
			sleeping += strings.Count("SZ", fields[state])
		}
	}
	return sleeping == len(threads) || ticks >= enoughTicks
}

// processesOf returns the command lines of the processes whose arguments or environment name temp.
func processesOf(temp string) (found []string) {
	processes, _ := filepath.Glob("/proc/[0-9]*")
	for _, process := range processes {
		args, _ := os.ReadFile(process + "/cmdline")
		env, _ := os.ReadFile(process + "/environ")
		if bytes.Contains(args, []byte(temp)) || bytes.Contains(env, []byte(temp)) {
			found = append(found, string(args))
		}
	}
	return found
}

func openPipe(t *testing.T) (read, write *os.File) {
	read, write, err := os.Pipe()
	must(t, err)
	t.Cleanup(func() { _, _ = read.Close(), write.Close() })
	return read, write
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
