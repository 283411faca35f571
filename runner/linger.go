package runner

import (
	"bytes"
	"cmp"
	"time"
)

// lingerFor returns how long a program may go on after it has printed the expected number of lines,
// Limits.Lines. It grows with the CPU limit, so that a user who allows a program more time is also more
// patient here.
func lingerFor(cpu time.Duration) time.Duration { return max(2*cpu/5, time.Second) }

// lingerDetector detects a program that has printed all its lines, but does not exit.
type lingerDetector struct {
	size    int64         // the size of standard output at the last check
	since   time.Duration // when that size was first seen
	counted bool          // the lines of that output were counted
}

// hasLingeredTooLong reports whether the run should be stopped. The argument now is the time since its start, size
// is the size of its standard output, and read reads that output like [io.ReaderAt].
func (l *lingerDetector) hasLingeredTooLong(limits Limits, now time.Duration, size int64, read func([]byte, int64) (int, error)) bool {
	if size != l.size {
		*l = lingerDetector{size: size, since: now}
	}
	if limits.Lines == 0 || l.counted || now-l.since < cmp.Or(limits.Linger, lingerFor(limits.CPU)) {
		return false
	}
	l.counted = true
	output := make([]byte, min(size, limits.Stdout))
	_, _ = read(output, 0) // after an error too few lines are found, and the other limits apply
	return bytes.Count(output, []byte("\n")) >= limits.Lines
}
