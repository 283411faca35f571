package locate

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// requestReader is a runner that only records what the driver would get.
type requestReader struct {
	runner.Runner
	request pythonRequest
	limits  runner.Limits
}

func (*requestReader) Confinement() runner.Confinement { return runner.Confinement{} }

func (r *requestReader) Run(_ context.Context, spec runner.Spec, _ []byte, limits runner.Limits) (runner.Outcome, error) {
	r.limits = limits
	in := json.NewDecoder(spec.Stdin)
	var modules any // they precede the request
	return runner.Outcome{Ending: runner.Exited}, errors.Join(in.Decode(&modules), in.Decode(&r.request))
}

func TestTheNoteNamesTheTimeThatWasSetAndOffersMore(t *testing.T) {
	for budget, want := range map[time.Duration][2]string{
		Budget: {"after 20 s", "TIME=2m."}, 2 * time.Minute: {"after 120 s", "TIME=6m."}, time.Hour: {"after 3600 s", " s."},
	} {
		if got := OutOfTime(budget); !strings.Contains(got, want[0]) || !strings.HasSuffix(got, want[1]) {
			t.Errorf("%v: got %q, want %q", budget, got, want)
		}
	}
}

func TestTheDriverMayRunUntilADeadlineBeyondTheDefault(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	r := &requestReader{}
	if _, _, err := (Python{}).runDriver(ctx, r); err != nil {
		t.Fatal(err)
	}
	given := time.Duration(r.request.Seconds * float64(time.Second))
	if given < 30*time.Minute || r.limits.Wall < given || r.limits.CPU < given {
		t.Errorf("of one hour, the driver got %v, with the limits %+v", given, r.limits)
	}
}

// busyRunner uses a second of CPU time in each run, and no wall time.
type busyRunner struct{ runner.Runner }

func (busyRunner) Run(context.Context, runner.Spec, []byte, runner.Limits) (runner.Outcome, error) {
	return runner.Outcome{CPU: time.Second}, nil
}

func TestTheShortBudgetCountsCPUTimeAndEndsOnlyTheScreening(t *testing.T) {
	source := &textSource{CPU: 5 * time.Second}
	r, runs := meteredRunner{busyRunner{}, &source.used}, 0
	for source.runners = []runner.Runner{r}; !source.isOutOfCPU() && runs < 100; runs++ {
		_, _ = r.Run(t.Context(), runner.Spec{}, nil, runner.Limits{})
	}
	if _, err := (&screening{textSource: source}).firstFixing(t.Context(), []edit{{}}); !errors.Is(err, errOutOfCPU) {
		t.Errorf("a further edit was screened: %v", err)
	}
	source.all = make([]trial.Case, 1)
	if rejected, err := source.firstRejected(t.Context(), nil, exactRun, []int{0}, func(run) bool { return true }); rejected != noTrace || err != nil {
		t.Errorf("a program that is already built could not be run: %d, %v", rejected, err)
	}
	if runs != 11 {
		t.Errorf("five seconds on two processors ended after %d runs", runs)
	}
}

type loopingRunner struct{ runner.Runner }

func (loopingRunner) Run(context.Context, runner.Spec, []byte, runner.Limits) (runner.Outcome, error) {
	return runner.Outcome{Ending: runner.CPULimit}, nil
}

func TestAnEditThatLoopsIsNotSelectedWhateverItPrints(t *testing.T) {
	e := edit{Line: 1}
	source := &textSource{runners: []runner.Runner{loopingRunner{}}, all: make([]trial.Case, 1), copies: []*textCopy{{Copy: &toolchain.Copy{}, edits: []edit{e}}}}
	source.slots, source.screened = make([]screenerSlot, 1), map[[2]edit]bool{}
	s := &screening{textSource: source, targets: []int{0}, accept: func(run) bool { return true }}
	if selected, err := s.firstFixing(t.Context(), []edit{e}); selected == e || err != nil {
		t.Errorf("got %v and %v", selected, err)
	}
}
