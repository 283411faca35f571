// Package debuglog implements the log that the --debug flag turns on. The logger travels in a context.
//
// Log what a maintainer needs to explain a result: the tools chosen, the commands run, each
// fallback with its reason, and the time of each phase.
package debuglog

import (
	"context"
	"io"
	"log/slog"
	"time"
)

type key struct{}

// NewContext returns a context whose log is written to w. The log quotes control characters in values, so it is
// safe to log text from a submission as a value.
func NewContext(ctx context.Context, w io.Writer) context.Context {
	handler := slog.NewTextHandler(w, &slog.HandlerOptions{Level: slog.LevelDebug})
	return context.WithValue(ctx, key{}, slog.New(handler))
}

// Log writes one record to the log of ctx, if there is one. The args are key-value pairs, as in
// log/slog.
func Log(ctx context.Context, message string, args ...any) {
	if logger, ok := ctx.Value(key{}).(*slog.Logger); ok {
		logger.DebugContext(ctx, message, args...)
	}
}

// Fallback logs that isrgrade could not use a tool or method, and why. The argument what names that
// tool or method.
func Fallback(ctx context.Context, what string, reason any) {
	Log(ctx, "fallback", "from", what, "reason", reason)
}

// Phase starts timing one phase of the work. Call the returned function when the phase ends, to log its
// duration.
func Phase(ctx context.Context, name string) (end func()) {
	start := time.Now()
	return func() { Log(ctx, "phase", "name", name, "took", time.Since(start).Round(time.Microsecond)) }
}
