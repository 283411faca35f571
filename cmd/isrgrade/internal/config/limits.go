package config

import (
	"fmt"
	"time"

	"isrgrade/internal/textfmt"
	"isrgrade/runner"
)

// MinTimeout is the smallest time limit accepted. No interpreter can even start in less time.
const MinTimeout = 10 * time.Millisecond

// SetCPU sets the limit on CPU time, and adjusts the limit on wall time to match, unless the user has chosen a wall time. A
// wall time does not count as chosen if it is the default, or the one that matches the old CPU time. The reason is that
// --print-config writes such values into a settings file without the user choosing them.
func (l *Limits) SetCPU(cpu time.Duration) {
	oldCPU, _ := time.ParseDuration(l.CPU)
	wall, _ := time.ParseDuration(l.Wall) // an invalid time stays, and is reported later
	if wall == runner.DefaultLimits().Wall || wall == runner.WallFor(oldCPU) {
		l.Wall = runner.WallFor(cpu).String()
	}
	l.CPU = cpu.String()
}

// limits parses and validates the section "limits" of the configuration.
func (c *Config) limits() (runner.Limits, error) {
	var limits runner.Limits
	for _, field := range []struct {
		path, text string
		target     *time.Duration
	}{{"limits.wall", c.Limits.Wall, &limits.Wall}, {"limits.cpu", c.Limits.CPU, &limits.CPU}} {
		value, err := time.ParseDuration(field.text)
		if err != nil || value < MinTimeout {
			return limits, c.errorAt(field.path, fmt.Sprintf("give %v or more, as in 10s", MinTimeout), "the time is %q", field.text)
		}
		*field.target = value
	}
	for _, field := range []struct {
		path, text string
		target     *int64
	}{
		{"limits.memory", c.Limits.Memory, &limits.Memory}, {"limits.stdout", c.Limits.Stdout, &limits.Stdout},
		{"limits.stderr", c.Limits.Stderr, &limits.Stderr}, {"limits.scratch", c.Limits.Scratch, &limits.Scratch},
	} {
		value, ok := textfmt.ParseSize(field.text)
		if !ok {
			return limits, c.errorAt(field.path, "give 1KiB or more, as in 64KiB, 512MiB or 2GiB", "the size is %q", field.text)
		}
		*field.target = value
	}
	limits.Processes = c.Limits.Processes
	if limits.Processes < 1 {
		return limits, c.errorAt("limits.processes", "give 1 or more", "it is %d", limits.Processes)
	}
	return limits, nil
}
