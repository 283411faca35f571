package locate

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"isrgrade/runner"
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

func TestTheShortBudgetCountsCPUTime(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, runs := meteredRunner{busyRunner{}, &meter{cancel: cancel}}, 0
	for r.left.Store(int64(5 * time.Second)); ctx.Err() == nil && runs < 100; runs++ {
		_, _ = r.Run(ctx, runner.Spec{}, nil, runner.Limits{})
	}
	if runs != 6 {
		t.Errorf("five seconds ended after %d runs", runs)
	}
}
