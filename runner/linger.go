package runner

import (
	"bytes"
	"cmp"
	"time"
)

// lingerFor returns the default for Limits.Linger: how long a program may keep running after it has printed the
// expected number of lines. The time grows with the CPU limit, because a user who raises that limit expects programs to
// be slow.
func lingerFor(cpu time.Duration) time.Duration { return max(2*cpu/5, time.Second) }

// lingerDetector detects a program that has printed all its lines, but does not exit.
type lingerDetector struct {
	size    int64         // the size of standard output at the last check
	since   time.Duration // the time since the start of the run at which that size was first seen
	counted bool          // the output's lines have been counted at this size, and need not be counted again
}

// hasLingeredTooLong reports whether a program should be stopped because it has printed Limits.Lines lines and has
// since been silent for longer than Limits.Linger. The argument now is the time since the start of the run, size is the
// current size of the program's standard output, and read reads that output like [io.ReaderAt].
func (l *lingerDetector) hasLingeredTooLong(limits Limits, now time.Duration, size int64, read func([]byte, int64) (int, error)) bool {
	if limits.Lines == 0 {
		return limits.Linger > 0 && now >= limits.Linger
	}
	if size != l.size {
		*l = lingerDetector{size: size, since: now}
	}
	if l.counted || now-l.since < cmp.Or(limits.Linger, lingerFor(limits.CPU)) {
		return false
	}
	l.counted = true
	output := make([]byte, min(size, limits.Stdout))
	// A read error can be ignored: too few lines are then counted, and the program runs until another limit stops it.
	_, _ = read(output, 0)
	return bytes.Count(output, []byte("\n")) >= limits.Lines
}
