package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// fakeRunner returns its errors and then its outcomes in order, one per run.
type fakeRunner struct {
	outcomes []Outcome
	errs     []error         // returned by the first runs
	walls    []time.Duration // the wall limit of each run so far
	onRun    func()
}

func (s *fakeRunner) Run(_ context.Context, _ Spec, _ []byte, limits Limits) (Outcome, error) {
	s.walls = append(s.walls, limits.Wall)
	if s.onRun != nil {
		s.onRun()
	}
	if len(s.errs) > 0 {
		err := s.errs[0]
		s.errs = s.errs[1:]
		return Outcome{}, err
	}
	next := s.outcomes[0]
	s.outcomes = s.outcomes[1:]
	return next, nil
}

func (s *fakeRunner) Confinement() Confinement { return Confinement{} }
func (s *fakeRunner) Close() error             { return nil }

func TestRunsThatTheWallClockEndedAreRepeated(t *testing.T) {
	const wall = 20 * time.Second
	var (
		exited   = Outcome{Ending: Exited}
		asleep   = Outcome{Ending: WallLimit, Wall: wall, CPU: 10 * time.Millisecond, Waited: time.Second}
		starving = Outcome{Ending: WallLimit, Wall: wall, CPU: time.Second, Waited: 18 * time.Second}
		working  = Outcome{Ending: WallLimit, Wall: wall, CPU: 19 * time.Second}
		loops    = Outcome{Ending: CPULimit, Wall: wall, CPU: 2 * time.Second}
	)
	tests := []struct {
		reason string
		runs   []Outcome
		want   Ending
		busy   bool
	}{
		{"a correct program had no processor", []Outcome{starving, exited}, Exited, false},
		{"a loop had no processor", []Outcome{starving, loops}, CPULimit, false},
		{"a program waits forever", []Outcome{asleep, asleep}, WallLimit, false},
		{"a program waits by chance", []Outcome{asleep, exited}, Exited, false},
		{"the machine is too busy even for one", []Outcome{starving, starving}, 0, true},
		{"it became too busy", []Outcome{asleep, starving}, 0, true},
		{"the CPU time was used: no need to repeat", []Outcome{working}, WallLimit, false},
		{"the CPU limit needs no repeat", []Outcome{loops}, CPULimit, false},
	}
	for _, test := range tests {
		inner := &fakeRunner{outcomes: test.runs}
		o, err := (&retryRunner{Runner: inner, gate: &Gate{}}).Run(t.Context(), Spec{Argv: []string{"/program"}}, nil, Limits{})
		var busy *BusyError
		if errors.As(err, &busy) != test.busy || err == nil && o.Ending != test.want {
			t.Errorf("%s: got %v, error %v; want %v, busy %v", test.reason, o.Ending, err, test.want, test.busy)
		}
		if len(inner.outcomes) > 0 {
			t.Errorf("%s: %d expected runs did not happen", test.reason, len(inner.outcomes))
		}
	}
}

func TestAProgramThatWaitsIsRepeatedOnlyWhereTheMachineWasBusy(t *testing.T) {
	const wall = 20 * time.Second
	asleep, delayed := Outcome{Ending: WallLimit, Wall: wall}, Outcome{Ending: WallLimit, Wall: wall, Waited: 3 * time.Second}
	sleeper, other := Spec{Argv: []string{"/sleeper"}}, Spec{Argv: []string{"/other"}}
	inner := &fakeRunner{}
	r := &retryRunner{Runner: inner, gate: &Gate{}}
	for _, test := range []struct {
		reason string
		spec   Spec
		first  Outcome
		runs   int
	}{
		{"never seen before", sleeper, asleep, 2},
		{"seen to wait", sleeper, asleep, 1},
		{"seen to wait, on a busy machine", sleeper, delayed, 2},
		{"another program", other, asleep, 2},
	} {
		inner.outcomes = []Outcome{test.first, asleep}
		if o, err := r.Run(t.Context(), test.spec, nil, Limits{}); err != nil || o.Ending != WallLimit {
			t.Errorf("%s: got %v, %v", test.reason, o.Ending, err)
		}
		if runs := 2 - len(inner.outcomes); runs != test.runs {
			t.Errorf("%s: %d runs, want %d", test.reason, runs, test.runs)
		}
	}
}

// Another student's fork bomb can exhaust the machine's processes, but only briefly.
func TestARunThatCouldNotStartIsRetried(t *testing.T) {
	errNoProcesses, errNotFound := startFailed("/program", syscall.EAGAIN), startFailed("/program", syscall.ENOENT)
	errLost := errors.New("the supervisor has ended")
	alwaysFailing := slices.Repeat([]error{errNoProcesses}, 1+len(retryPauses))
	for _, test := range []struct {
		reason string
		errs   []error // returned by the first runs; later runs succeed
		want   error
		runs   int
	}{
		{"no error", nil, nil, 1},
		{"no process is left for a moment", []error{errNoProcesses, errNoProcesses}, nil, 3},
		{"no process is left for a supervisor", []error{fmt.Errorf("start a supervisor: %w", syscall.EAGAIN)}, nil, 2},
		{"a supervisor's runtime got no thread", []error{fmt.Errorf("%w: %w", errNotStarted, errLost)}, nil, 2},
		{"Wine has an internal error", []error{startFailed("leader.exe", syscall.Errno(1359))}, nil, 2},
		{"the program is not there", []error{errNotFound}, errNotFound, 1},
		{"a supervisor was lost in a run that had begun", []error{errLost}, errLost, 1},
		{"the machine stays short of processes", alwaysFailing, errNoProcesses, len(alwaysFailing)},
	} {
		synctest.Test(t, func(t *testing.T) {
			inner := &fakeRunner{outcomes: slices.Repeat([]Outcome{{Ending: Exited}}, 1+len(alwaysFailing)), errs: test.errs}
			_, err := (&retryRunner{Runner: inner, gate: &Gate{}}).Run(t.Context(), Spec{Argv: []string{"/program"}}, nil, Limits{})
			if !errors.Is(err, test.want) || len(inner.walls) != test.runs {
				t.Errorf("%s: %v after %d runs; want %v after %d", test.reason, err, len(inner.walls), test.want, test.runs)
			}
		})
	}
}

// A run that starts only after a retry is judged like any other exclusive run.
func TestARetriedRunThatWasStarvedIsABusyError(t *testing.T) {
	starving := Outcome{Ending: WallLimit, Wall: 20 * time.Second, CPU: time.Second, Waited: 18 * time.Second}
	inner := &fakeRunner{outcomes: []Outcome{starving}, errs: []error{syscall.EAGAIN}}
	_, err := (&retryRunner{Runner: inner, gate: &Gate{}}).Run(t.Context(), Spec{Argv: []string{"/program"}}, nil, Limits{})
	if busy := (*BusyError)(nil); !errors.As(err, &busy) {
		t.Errorf("got %v, want a *BusyError", err)
	}
}

// Patience shortens the first attempt; the repeated run gets the full wall limit.
func TestPatienceLimitsOnlyTheFirstAttempt(t *testing.T) {
	const patience, wall = 5 * time.Second, 20 * time.Second
	asleep := Outcome{Ending: WallLimit, Wall: patience}
	for _, test := range []struct {
		reason string
		runs   []Outcome
		want   Ending
		walls  []time.Duration
	}{
		{"a program that ends", []Outcome{{Ending: Exited}}, Exited, []time.Duration{patience}},
		{"a program that sleeps for longer than the patience, and ends", []Outcome{asleep, {Ending: Exited}}, Exited, []time.Duration{patience, wall}},
		{"a program that sleeps forever", []Outcome{asleep, {Ending: WallLimit, Wall: wall}}, WallLimit, []time.Duration{patience, wall}},
		{"a program that computes all the time", []Outcome{{Ending: WallLimit, Wall: patience, CPU: patience}, {Ending: Exited}}, Exited, []time.Duration{patience, wall}},
	} {
		inner := &fakeRunner{outcomes: test.runs}
		o, err := (&retryRunner{Runner: inner, gate: &Gate{}}).Run(t.Context(), Spec{Argv: []string{"/program"}}, nil, Limits{Wall: wall, Patience: patience})
		if err != nil || o.Ending != test.want || !slices.Equal(inner.walls, test.walls) {
			t.Errorf("%s: %v, %v, runs of %v; want %v, runs of %v", test.reason, o.Ending, err, inner.walls, test.want, test.walls)
		}
	}
}

func TestAProgramThatWaitsIsRepeatedOnceForAllRunners(t *testing.T) {
	gate, asleep := &Gate{}, Outcome{Ending: WallLimit, Wall: 20 * time.Second}
	runs := 0
	for range 3 {
		inner := &fakeRunner{outcomes: []Outcome{asleep, asleep}, onRun: func() { runs++ }}
		if o, err := (&retryRunner{Runner: inner, gate: gate}).Run(t.Context(), Spec{Argv: []string{"/program"}}, nil, Limits{}); err != nil || o.Ending != WallLimit {
			t.Fatalf("%v, %v", o.Ending, err)
		}
	}
	if runs != 4 {
		t.Errorf("three runners made %d runs, want 4: two by the first and one by each of the others", runs)
	}
}

func TestARunIsRepeatedWhileNoOtherRunnerRuns(t *testing.T) {
	gate := &Gate{}
	var mutex sync.Mutex
	running, repeating, overlapped := 0, 0, false
	enter := func(repeats bool) {
		mutex.Lock()
		defer mutex.Unlock()
		running++
		if repeats {
			repeating++
		}
		overlapped = overlapped || repeating > 0 && running > 1
	}
	leave := func(repeats bool) {
		mutex.Lock()
		defer mutex.Unlock()
		running--
		if repeats {
			repeating--
		}
	}
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			repeats := false
			inner := &fakeRunner{onRun: func() {
				enter(repeats)
				time.Sleep(time.Millisecond)
				leave(repeats)
				repeats = true
			}}
			inner.outcomes = []Outcome{{Ending: WallLimit, Wall: time.Second}, {Ending: Exited}}
			if _, err := (&retryRunner{Runner: inner, gate: gate}).Run(t.Context(), Spec{Argv: []string{"/program"}}, nil, Limits{}); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if overlapped {
		t.Error("a run was repeated while another one was going on")
	}
}

func TestWallTimeFollowsTheLimitOfCPUTime(t *testing.T) {
	for cpu, want := range map[time.Duration]time.Duration{
		100 * time.Millisecond: 10 * time.Second, time.Second: 10 * time.Second, 2 * time.Second: 20 * time.Second, time.Minute: 10 * time.Minute,
	} {
		if got := (Limits{CPU: cpu}).withDefaults().Wall; got != want {
			t.Errorf("with %v of CPU time, %v of wall time; want ten times as much, and at least 10 s: %v", cpu, got, want)
		}
	}
}
