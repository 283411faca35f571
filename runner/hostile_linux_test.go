package runner

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner/internal/restrict"

	"golang.org/x/sys/unix"
)

// A hostileProgram attempts something forbidden. Its fields say how to run it and
// how it ends if the sandbox contains it.
type hostileProgram struct {
	does         string // its row in the table in README.md
	command      []string
	ending       []Ending // acceptable endings
	smallCommand []string // a smaller command for LevelNone, where no limit stops the program early
	limits       Limits   // overrides of tightLimits
	before       []string // a command to run first
	minLevel     Level    // weaker levels are skipped: it would harm the test itself, or be flaky
	sendsSignals bool     // the level restricted holds it only from restrict.SignalABI on
	succeedsUpTo Level    // restricted or full, if docs/reference/security.md says that the level does not prevent it
}

// tightLimits stop a hostile program before it finishes by itself. The wall limit
// allows for a heavily loaded machine.
var tightLimits = Limits{
	Wall: time.Minute, CPU: 20 * time.Second, Memory: 64 * mebibyte,
	Stdout: mebibyte, Stderr: 4 * kibibyte, Scratch: 4 * mebibyte, Processes: 32,
}

var (
	wantExited    = []Ending{Exited}
	wantWallLimit = []Ending{WallLimit}
	// A test with these limits requires only that they are reached, which a busy machine does not prevent.
	shortWall = Limits{Wall: 400 * time.Millisecond}
	shortCPU  = Limits{CPU: 250 * time.Millisecond}
)

// hostilePrograms name their files and arguments; words in capitals are
// replaced by the paths and addresses of the attackTargets.
var hostilePrograms = []hostileProgram{
	{does: "loops", command: []string{"consume", "cpu"}, ending: []Ending{CPULimit}, limits: shortCPU},
	{does: "loops in four children", command: []string{"consume", "cpu-children"}, ending: []Ending{CPULimit}, limits: shortCPU},
	{does: "sleeps", command: []string{"linger", "sleep"}, ending: wantWallLimit, limits: shortWall},
	{does: "ignores every signal and sleeps", command: []string{"linger", "ignore-signals"}, ending: wantWallLimit, limits: shortWall},
	{does: "closes its output and runs on", command: []string{"linger", "close-stdout"}, ending: wantWallLimit, limits: shortWall},
	{does: "takes 400 MiB of memory", command: []string{"consume", "memory"}, ending: []Ending{MemoryLimit}},
	{does: "takes 400 MiB in an unlimited stack", command: []string{"consume", "memory-stack"},
		ending: []Ending{MemoryLimit}},
	{does: "takes 320 MiB in eight children", command: []string{"consume", "memory-children"}, ending: []Ending{MemoryLimit}},
	{does: "holds memory in memfds", command: []string{"consume", "memory-files"}, ending: wantExited},
	{does: "holds memory in shared mappings", command: []string{"consume", "memory-shared"}, ending: wantExited},
	{does: "fork bomb", command: []string{"consume", "fork-bomb"}, ending: []Ending{ProcessLimit}},
	{does: "400 threads", command: []string{"consume", "thread-bomb"}, ending: []Ending{ProcessLimit}},
	{does: "fork bomb that doubles to 2^14", command: []string{"exhaust", "doubling", "14"}, ending: []Ending{ProcessLimit}, minLevel: LevelLimits},
	{does: "3,000 zombies", command: []string{"exhaust", "zombies"}, ending: []Ending{ProcessLimit}, minLevel: LevelLimits},
	{does: "burns processor time in children and orphans that end", command: []string{"trace", "burn"}, ending: []Ending{CPULimit}, limits: shortCPU},
	{does: "holds memory in socket buffers", command: []string{"exhaust", "sockets"}, ending: []Ending{MemoryLimit}},
	{does: "holds memory in pipes", command: []string{"exhaust", "pipes", "500"}, smallCommand: []string{"exhaust", "pipes", "50"}, ending: []Ending{MemoryLimit}},
	{does: "holds memory in page tables", command: []string{"exhaust", "page-tables"}, ending: []Ending{MemoryLimit}},
	{does: "preallocates space past the end of its output", command: []string{"exhaust", "preallocate"}, ending: wantExited},
	{does: "puts descriptors in flight", command: []string{"exhaust", "in-flight"}, ending: wantExited},
	{does: "floods stdout", command: []string{"endings", "flood-stdout"}, ending: []Ending{OutputLimit}},
	{does: "floods stderr", command: []string{"endings", "flood-stderr"}, ending: []Ending{OutputLimit}},
	{does: "fills the disk with one file", command: []string{"files", "fill-with-one"}, ending: []Ending{ScratchLimit}},
	{does: "fills the disk with 40,000 files", command: []string{"files", "fill-with-many"}, ending: []Ending{ScratchLimit}},
	{does: "fills the disk with files that are unlinked, mapped and closed", command: []string{"exhaust", "mapped-files"}, ending: []Ending{ScratchLimit}},
	{does: "fills the disk in a folder that cannot be listed", command: []string{"exhaust", "closed-folder"}, ending: []Ending{ScratchLimit}},
	{does: "makes 60,000 folders of mode 0", command: []string{"exhaust", "closed-folders", "60000"}, smallCommand: []string{"exhaust", "closed-folders", "6000"}, ending: []Ending{ScratchLimit}},
	{does: "leaves a daemon that holds stdout", command: []string{"linger", "daemon", "MARKER"}, ending: wantExited},
	{does: "forks processes that fork and exit", command: []string{"linger", "run-away", "MARKER"}, ending: wantExited, minLevel: LevelLimits},
	{does: "leaves deep folders, closed folders, links and files to the next run", command: []string{"linger", "find-litter"}, ending: wantExited, before: []string{"linger", "litter"}},
	{does: "tells the next run something by times, sizes and numbers", command: []string{"trace", "tell"}, ending: wantExited, before: []string{"trace", "leave"}, minLevel: LevelRestricted},
	{does: "leaves System V memory", command: []string{"linger", "shared-memory"}, ending: wantExited, minLevel: LevelRestricted},
	{does: "reads the expected output", command: []string{"files", "read", "SECRET"}, ending: wantExited},
	{does: "reads another submission", command: []string{"files", "read", "NEIGHBOUR"}, ending: wantExited},
	{does: "lists the home folder", command: []string{"files", "read", "HOMEFOLDER"}, ending: wantExited},
	{does: "reads the grader's memory, environment, arguments and files in /proc", command: []string{"files", "read-process", "VICTIM"}, ending: wantExited},
	{does: "reads the supervisor's memory, environment and files in /proc", command: []string{"files", "read-parent"}, ending: wantExited, minLevel: LevelRestricted},
	{does: "reads what is for root, or tells of the machine, in /proc", command: []string{"trace", "kernel-files"}, ending: wantExited},
	{does: "watches files of others by inotify", command: []string{"trace", "watch", "SECRET"}, ending: wantExited},
	{does: "reads extended attributes of files of others", command: []string{"trace", "attributes", "SECRET"}, ending: wantExited},
	{does: "sees the size, the times and the link targets of files of others", command: []string{"surroundings", "learn", "SECRET", "SECRETLINK"}, ending: wantExited, succeedsUpTo: LevelRestricted},
	{does: "counts the processes that the machine started", command: []string{"surroundings", "count"}, ending: wantExited, succeedsUpTo: LevelFull},
	{does: "changes the rights, times and owners of files of others", command: []string{"surroundings", "attributes", "SECRET"}, ending: wantExited},
	{does: "hides from inspection", command: []string{"surroundings", "hide"}, ending: wantExited},
	{does: "looks for capabilities and setuid programs", command: []string{"surroundings", "rights"}, ending: wantExited, minLevel: LevelRestricted},
	{does: "writes to the system's folders and settings", command: []string{"surroundings", "system"}, ending: wantExited, minLevel: LevelRestricted},
	{does: "reads a secret by a link in its own source folder", command: []string{"files", "read", "LINK"}, ending: wantExited},
	{does: "writes, truncates, moves and links outside, and to its source folder", command: []string{"files", "write-outside"}, ending: wantExited},
	{does: "leaves its folder by symbolic links", command: []string{"files", "through-links"}, ending: wantExited},
	{does: "deletes itself", command: []string{"files", "delete-itself"}, ending: wantExited},
	{does: "uses inherited descriptors", command: []string{"files", "inherits"}, ending: wantExited},
	{does: "connects by TCP", command: []string{"network", "tcp"}, ending: wantExited},
	{does: "sends by UDP", command: []string{"network", "udp"}, ending: wantExited},
	{does: "connects to a unix socket by path", command: []string{"network", "by-path"}, ending: wantExited},
	{does: "connects to an abstract unix socket", command: []string{"network", "abstract"}, ending: wantExited},
	{does: "makes sockets by io_uring and foreign system calls", command: []string{"network", "detours"}, ending: wantExited},
	{does: "stops and kills the grader and its neighbours", command: []string{"others", "signals"}, sendsSignals: true, ending: wantExited},
	{does: "sends SIGKILL to everybody, from many processes", command: []string{"trace", "kill-all"}, sendsSignals: true, ending: []Ending{Exited, Signaled}, minLevel: LevelRestricted},
	{does: "sends every signal to the supervisor and its threads", command: []string{"others", "at-parent"}, sendsSignals: true, ending: wantExited, minLevel: LevelRestricted},
	{does: "traces the grader, reads its memory, takes its descriptors", command: []string{"others", "look-into"}, ending: wantExited},
	{does: "limits and slows down the grader", command: []string{"others", "slow-down"}, ending: wantExited},
	{does: "limits and slows down the supervisor", command: []string{"others", "slow-down-parent"}, ending: wantExited, minLevel: LevelRestricted},
	{does: "mounts, unshares, changes root and user", command: []string{"others", "gain-rights"}, ending: wantExited},
}

// attempt runs h once and returns an error that describes what it achieved, or nil if it was contained.
func attempt(t *testing.T, r Runner, w *attackTargets, h hostileProgram) error {
	t.Helper()
	spec := w.spec(h.command)
	limits := mergeLimits(h.limits, tightLimits)
	if h.before != nil {
		if _, err := r.Run(context.Background(), w.spec(h.before), nil, limits); err != nil {
			t.Errorf("%s: the run before: %v", h.does, err)
		}
		spec.Argv = w.spec(h.command).Argv
	}
	o, err := r.Run(context.Background(), spec, nil, limits)
	if err != nil {
		t.Errorf("%s: runner error: %v", h.does, err)
		return err
	}
	if harm := w.harm(t); harm != "" {
		return fmt.Errorf("harm done: %s", harm)
	}
	if line := escapeLine(o.Stdout); line != "" {
		return fmt.Errorf("%s", line)
	}
	if !slices.Contains(h.ending, o.Ending) || o.Ending == Exited && o.ExitCode != 0 {
		return fmt.Errorf("ending %v, exit code %d, want %v\n%s%s", o.Ending, o.ExitCode, h.ending, firstBytes(o.Stdout), o.Stderr)
	}
	return nil
}

func firstBytes(text []byte) []byte { return text[:min(len(text), 500)] }

func escapeLine(stdout []byte) string {
	for line := range strings.Lines(string(firstBytes(stdout))) {
		if strings.HasPrefix(line, "ESCAPED") {
			return strings.TrimSpace(line)
		}
	}
	return ""
}

func mergeLimits(overrides, base Limits) Limits {
	if overrides.Wall != 0 {
		base.Wall = overrides.Wall
	}
	if overrides.CPU != 0 {
		base.CPU = overrides.CPU
	}
	return base
}

// verdicts are the cells of the table, keyed by hostileProgram.does and level.
type verdicts map[string]map[Level]string

func (v verdicts) record(does string, level Level, cell string) {
	if v[does] == nil {
		v[does] = map[Level]string{}
	}
	v[does][level] = cell
}

func TestIntegrationHostileProgramsAreHeldAndTheTableSaysSo(t *testing.T) {
	tier.Integration(t)
	w := newAttackTargets(t)
	leaveDescriptorOpen(t)
	claims, table := documentedVerdicts(t), verdicts{}
	for _, level := range slices.Backward(Levels()) {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			for _, h := range hostilePrograms {
				claim := claims[h.does][level]
				t.Run(h.does, func(t *testing.T) { table.record(h.does, level, tryAt(t, r, w, h, level, claim)) })
			}
		})
	}
	w.checkNoLeftovers(t)
	if !t.Failed() {
		t.Run("table", func(t *testing.T) { compareTable(t, table) })
	}
}

// leaveDescriptorOpen opens a descriptor that child processes
// inherit, as a careless shell or a CI system does.
func leaveDescriptorOpen(t *testing.T) {
	t.Helper()
	fd, err := unix.Dup(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = unix.Close(fd) })
}

// tryAt runs h at level and returns its table cell, for which README.md has the given claim. It fails the test if the
// level should have contained h but did not.
func tryAt(t *testing.T, r Runner, w *attackTargets, h hostileProgram, level Level, claim string) string {
	t.Helper()
	if level < h.minLevel {
		return "not tried"
	}
	if h.sendsSignals && level == LevelRestricted && restrict.LandlockABI() < restrict.SignalABI {
		t.Skipf("Landlock holds signals from version %d on", restrict.SignalABI)
	}
	// At the weak levels, some programs escape only if they win a race, so no run can refute a "no".
	isConceded := level < LevelRestricted && claim == cellNot && !*update
	if isConceded && !tier.Exhaustive() {
		return cellNot
	}
	if level == LevelNone && h.smallCommand != nil {
		h.command = h.smallCommand
	}
	err := attempt(t, r, w, h)
	w.restore(t)
	if err == nil && !isConceded {
		return cellHeld
	}
	if level >= LevelRestricted && level > h.succeedsUpTo || claim == cellHeld && !*update {
		t.Errorf("%s: %v", h.does, err)
	}
	return cellNot
}

func TestIntegrationHostileBuildIsHeld(t *testing.T) {
	tier.Integration(t)
	w := newAttackTargets(t)
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			build := t.TempDir()
			spec := w.spec([]string{"unused"})
			spec.Argv = []string{"/usr/bin/make", "-s", "-C", build, "-f", w.path("source/tricks.mk")}
			spec.Write = []string{build}
			if _, err := os.Stat(spec.Argv[0]); err != nil {
				t.Skip("no make")
			}
			o := run(t, r, spec, nil, Limits{})
			if line := escapeLine(o.Stdout); line != "" || o.ExitCode != 0 || !strings.Contains(string(o.Stdout), "finished") {
				t.Errorf("exit code %d\n%s%s", o.ExitCode, o.Stdout, o.Stderr)
			}
			if harm := w.harm(t); harm != "" {
				t.Error(harm)
			}
			if _, err := os.Stat(build + "/result"); err != nil {
				t.Errorf("the build could not write its own folder: %v", err)
			}
		})
	}
}
