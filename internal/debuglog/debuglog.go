// Package debuglog carries the logger of --debug in a context.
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

// To returns a context whose log is written to w. The text handler quotes control characters,
// so a submission's text is safe to log as a value.
func To(ctx context.Context, w io.Writer) context.Context {
	handler := slog.NewTextHandler(w, &slog.HandlerOptions{Level: slog.LevelDebug})
	return context.WithValue(ctx, key{}, slog.New(handler))
}

// Log writes one record, if ctx has a log. args are slog's key-value pairs.
func Log(ctx context.Context, message string, args ...any) {
	if logger, ok := ctx.Value(key{}).(*slog.Logger); ok {
		logger.DebugContext(ctx, message, args...)
	}
}

// Fallback logs that a tool or method, named by what, was not used, and why.
func Fallback(ctx context.Context, what string, reason any) {
	Log(ctx, "fallback", "from", what, "reason", reason)
}

// Phase starts to time a phase. The function that it returns logs the duration.
func Phase(ctx context.Context, name string) (end func()) {
	start := time.Now()
	return func() { Log(ctx, "phase", "name", name, "took", time.Since(start).Round(time.Microsecond)) }
}
