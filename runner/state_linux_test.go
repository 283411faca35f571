package runner

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"isrgrade/internal/testing/tier"
)

// supervisorPID returns the PID of the supervisor that would serve the next run, or 0 if
// there is none.
func supervisorPID(r Runner) int {
	if c := r.(*retryRunner).Runner.(*confinedRunner).sandbox; c != nil {
		return c.process.cmd.Process.Pid
	}
	return 0
}

func TestRunsThatChangeFilesEndTheirSupervisor(t *testing.T) {
	tests := []struct {
		reason string
		script string
		kept   bool
	}{
		{"it touches nothing", "exit 0", true},
		{"it fails", "exit 3", true},
		{"it reads its folder", "read -r line < . 2>/dev/null; exit 0", true},
		{"it leaves a file", ": >file", false},
		{"it removes what it made", ": >file && rm file", false},
		{"it makes a folder and removes it", "mkdir folder && rmdir folder", false},
	}
	atWatchedLevels(t, func(t *testing.T, r Runner) {
		for _, test := range tests {
			run(t, r, shell("exit 0"), nil, Limits{})
			spec := shell(test.script)
			run(t, r, spec, nil, Limits{})
			before := supervisorPID(r)
			run(t, r, spec, nil, Limits{})
			if kept := before != 0 && supervisorPID(r) == before; kept != test.kept {
				t.Errorf("%s: supervisor kept: %v, want %v", test.reason, kept, test.kept)
			}
		}
	})
}

// A supervisor that held on to the first limit would let the second program run for an hour.
func TestATimeLimitAppliesToOneRunAndKeepsTheSupervisor(t *testing.T) {
	atWatchedLevels(t, func(t *testing.T, r Runner) {
		spec := shell("read -r line; while test -n \"$line\"; do :; done")
		run(t, r, spec, nil, Limits{CPU: time.Hour})
		before := supervisorPID(r)
		if o := run(t, r, spec, []byte("loop\n"), Limits{CPU: 50 * time.Millisecond}); o.Ending != CPULimit {
			t.Errorf("got %v, want %v", o.Ending, CPULimit)
		}
		if supervisorPID(r) != before {
			t.Error("changing the time limit replaced the supervisor")
		}
		if o := run(t, r, spec, nil, Limits{}); o.Ending != Exited {
			t.Errorf("the next run: got %v, want %v", o.Ending, Exited)
		}
	})
}

func TestSecretRunsShareNoSupervisorWithOthers(t *testing.T) {
	atWatchedLevels(t, func(t *testing.T, r Runner) {
		public, secret := shell("exit 0"), shell("exit 0")
		secret.Secret = true
		var supervisors []int
		for _, spec := range []Spec{public, secret, secret, public} {
			run(t, r, spec, nil, Limits{})
			supervisors = append(supervisors, supervisorPID(r))
		}
		if supervisors[0] == supervisors[1] || supervisors[1] != supervisors[2] || supervisors[2] == supervisors[3] {
			t.Errorf("runs that are public, secret, secret and public had the supervisors %v", supervisors)
		}
	})
}

func TestARunThatIsTalkedToSharesNoSupervisorWithALaterOne(t *testing.T) {
	atWatchedLevels(t, func(t *testing.T, r Runner) {
		null, err := os.Open(os.DevNull)
		if err != nil {
			t.Fatal(err)
		}
		defer null.Close()
		plain, server := shell("exit 0"), shell("exit 0")
		server.Stdin = null
		run(t, r, plain, nil, Limits{})
		before := supervisorPID(r)
		run(t, r, server, nil, Limits{})
		run(t, r, plain, nil, Limits{})
		if supervisorPID(r) == before {
			t.Error("the supervisor has outlived a run with its own standard input")
		}
	})
}

func TestAMachineShortOfSomethingIsNoFaultOfTheProgram(t *testing.T) {
	for errno, wantStartError := range map[syscall.Errno]bool{
		unix.EAGAIN: false, unix.ENOMEM: false, unix.EMFILE: false, unix.ENFILE: false,
		unix.ENOENT: true, unix.EACCES: true, unix.ENOEXEC: true, unix.E2BIG: true,
	} {
		var start *StartError
		if err := startFailed("/program", errno); errors.As(err, &start) != wantStartError || !errors.Is(err, errno) {
			t.Errorf("%v: got %v; want a StartError: %v", errno, err, wantStartError)
		}
	}
}

// If a supervisor dies during a run, the verdict that it already sent is used.
// If it sent none, the run fails.
func TestASupervisorThatDiesLeavesItsVerdict(t *testing.T) {
	verdict := reply{Preliminary: true, Report: runReport{Stopped: ProcessLimit}}
	for _, sent := range []*reply{&verdict, nil} {
		ours, theirs, err := socketPair()
		if err != nil {
			t.Fatal(err)
		}
		files, err := newStdio(Spec{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer files.close()
		go func() {
			defer theirs.Close()
			_, _ = theirs.Read(make([]byte, 1))
			if sent != nil {
				_ = sendReply(int(theirs.Fd()), *sent)
			}
		}()
		c := &sandbox{conn: ours, config: sandboxConfig{Limits: DefaultLimits()}}
		r, err := c.run(t.Context(), files)
		got := fmt.Sprint(r.Stopped, c.mustClose, err)
		want := fmt.Sprint(ProcessLimit, true, nil)
		if sent == nil {
			want = fmt.Sprint(Exited, false, errSupervisorGone)
		}
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		ours.Close()
	}
}

func TestEvalRunsThatMakeManyUnreadableFoldersGetTheSameVerdictEachTime(t *testing.T) {
	tier.Eval(t)
	dir := t.TempDir()
	program := compile(t, dir, "testdata/hostile/exhaust.c")
	spec := Spec{Argv: []string{program, "closed-folders", "60000"}, Read: []string{dir}}
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			for range 2 {
				if o := run(t, r, spec, nil, Limits{CPU: 20 * time.Second, Scratch: 16 * mebibyte}); o.Ending != ScratchLimit {
					t.Errorf("got %v, want %v", o.Ending, ScratchLimit)
				}
			}
		})
	}
}
