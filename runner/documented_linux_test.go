package runner

import (
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sys/unix"

	"isrgrade/internal/testing/tier"
)

// These tests check what docs/reference/security.md says about concurrent programs, about what
// each level does not prevent, and about the features that harmless programs lose.

// Zombies count against their own program's process limit, not another student's.
func TestIntegrationRunsOfOthersAreNotHarmedByZombies(t *testing.T) {
	tier.Integration(t)
	dir := t.TempDir()
	zombies := Spec{Argv: []string{compile(t, dir, "testdata/hostile/exhaust.c"), "zombies"}, Read: []string{dir}}
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			gate := &Gate{} // shared, as among the runners of one command
			hostile, harmless := openWith(t, Options{Level: level, Gate: gate}), openWith(t, Options{Level: level, Gate: gate})
			var wg sync.WaitGroup
			wg.Go(func() {
				for range 3 {
					if o, err := hostile.Run(t.Context(), zombies, nil, Limits{}); err != nil || o.Ending != ProcessLimit {
						t.Errorf("zombies: %v, %v; want %v", o.Ending, err, ProcessLimit)
					}
				}
			})
			wg.Go(func() {
				for range 60 {
					spec := shell("/bin/true && /bin/true | /bin/true && exit 4")
					if o, err := harmless.Run(t.Context(), spec, nil, Limits{}); err != nil || o.Ending != Exited || o.ExitCode != 4 {
						t.Errorf("a harmless program: %v, exit code %d, %v", o.Ending, o.ExitCode, err)
					}
				}
			})
			wg.Wait()
		})
	}
}

// A program with many processes is reniced so that the supervisor, which counts them,
// gets the CPU first. A few processes, as a compiler starts, are not.
func TestIntegrationRunsOfManyProcessesAreSlowedDown(t *testing.T) {
	tier.Integration(t)
	priority, err := unix.Getpriority(unix.PRIO_PROCESS, 0)
	if err != nil {
		t.Fatal(err)
	}
	ownNiceness := strconv.Itoa(20 - priority) // the system call returns 1 to 40
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			for _, test := range []struct{ script, want string }{
				{"sleep 1 & sleep 1; nice", ownNiceness},                                  // three at once
				{"sleep 2 & sleep 2 & sleep 2 & sleep 2 & sleep 2 & sleep 1; nice", "19"}, // seven
			} {
				o := run(t, r, shell(test.script), nil, Limits{})
				if got := strings.TrimSpace(string(o.Stdout)); got != test.want {
					t.Errorf("%s: niceness %q, want %s (%v)", test.script, got, test.want, o.Ending)
				}
			}
		})
	}
}

// Some features of Python's standard library fail at restricted; most of them work at full.
func TestIntegrationRunsOfPythonLackOnlyTheDocumentedFeatures(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct {
		feature, script  string
		restricted, full bool
	}{
		{"an anonymous shared mapping", "import mmap; mmap.mmap(-1, 4096)", false, false},
		{"a private mapping", "import mmap; mmap.mmap(-1, 4096, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS)", true, true},
		{"shutil.copy needs chmod", "import shutil; open('a', 'w').close(); shutil.copy('a', 'b')", false, true},
		{"shutil.copyfile needs none", "import shutil; open('a', 'w').close(); shutil.copyfile('a', 'b')", true, true},
		{"a file in /tmp", "open('/tmp/isrgrade-left-behind', 'w')", false, true},
		{"a file in /dev/shm", "open('/dev/shm/isrgrade-left-behind', 'w')", false, true},
		{"multiprocessing.Pool needs /dev/shm", "import multiprocessing as m\nwith m.get_context('fork').Pool(2) as p: p.map(abs, [1, -2])", false, true},
		{"a socket", "import socket; socket.socket()", false, false},
		{"another program", "import subprocess, sys; subprocess.run([sys.executable, '-c', ''], check=True)", true, true},
	} {
		for level, works := range map[Level]bool{LevelRestricted: test.restricted, LevelFull: test.full} {
			t.Run(level.String(), func(t *testing.T) {
				command, folders := resolveCommand(t, []string{"python3", "-c", test.script})
				o := run(t, openAt(t, level), Spec{Argv: command, Read: folders}, nil, Limits{})
				if got := o.Ending == Exited && o.ExitCode == 0; got != works {
					t.Errorf("%s: works: %v, want %v\n%s", test.feature, got, works, o.Stderr)
				}
			})
		}
	}
}

// Full needs no such rule: it kills the whole PID namespace, regardless of process groups.
func TestRunsStayInTheirProcessGroupAtRestricted(t *testing.T) {
	dir := t.TempDir()
	program := compile(t, dir, "testdata/hostile/surroundings.c")
	t.Run(LevelRestricted.String(), func(t *testing.T) {
		spec := Spec{Argv: []string{program, "leave-group"}, Read: []string{dir}}
		if o := run(t, openAt(t, LevelRestricted), spec, nil, Limits{}); string(o.Stdout) != "finished\n" {
			t.Errorf("got %q", o.Stdout)
		}
	})
}

// The kernel hides the /proc details of a process whose executable is unreadable,
// except from root.
func TestRunsThatCannotBeInspectedAreStopped(t *testing.T) {
	dir := t.TempDir()
	program := compile(t, dir, "testdata/hostile/linger.c")
	if err := os.Chmod(program, 0o111); err != nil {
		t.Fatal(err)
	}
	t.Run(LevelRestricted.String(), func(t *testing.T) {
		if unix.Access(program, unix.R_OK) == nil {
			t.Skip("root may read every file")
		}
		o := run(t, openAt(t, LevelRestricted), Spec{Argv: []string{program, "sleep"}, Read: []string{dir}}, nil, shortWall)
		if o.Ending == Exited || o.Ending == WallLimit {
			t.Errorf("got %v; want it ended before the wall limit\n%s", o.Ending, o.Stderr)
		}
	})
}

func TestRunsHaveAFixedUmaskAndNoTerminal(t *testing.T) {
	old := unix.Umask(0o077)
	defer unix.Umask(old)
	atWatchedLevels(t, func(t *testing.T, r Runner) {
		o := run(t, r, shell("umask; tty"), nil, Limits{})
		if string(o.Stdout) != "0022\nnot a tty\n" {
			t.Errorf("got %q", o.Stdout)
		}
	})
}
