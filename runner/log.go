package runner

import (
	"context"
	"fmt"
	"time"

	"isrgrade/internal/debuglog"
)

// runLogged runs a program and records the run in the debug log. It does not log the input and output,
// which may belong to a hidden case.
func runLogged(ctx context.Context, r Runner, spec Spec, input []byte, limits Limits) (Outcome, error) {
	o, err := r.Run(ctx, spec, input, limits)
	argv := loggedArgv(spec.Argv)
	if err != nil {
		debuglog.Log(ctx, "run", "argv", argv, "error", err)
		return o, err
	}
	debuglog.Log(ctx, "run", "argv", argv, "ending", o.Ending, "exit_code", o.ExitCode, "signal", o.Signal,
		"wall", o.Wall.Round(time.Microsecond), "cpu", o.CPU, "peak_rss", o.PeakRSS)
	return o, nil
}

// loggedArgv is a command line whose String method truncates long arguments, such as a script after
// python -c.
type loggedArgv []string

func (a loggedArgv) String() string { return fmt.Sprintf("%.200s", []string(a)) }

func logLevel(ctx context.Context, confinement Confinement) {
	debuglog.Log(ctx, "sandbox", "confinement", confinement.Level, "reason", confinement.Why)
}
