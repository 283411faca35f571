// Package gate decides whether a measurement shows a regression. The file counts.txt has the recorded result and the
// target of each measurement. See "Gates" in docs/development/contributing.md.
package gate

import (
	_ "embed"
	"fmt"
	"log"
	"strings"

	"isrgrade/internal/testing/tier"
)

//go:embed counts.txt
var counts string

// A count is a line of counts.txt.
type count struct {
	good, all int
	target    float64 // the share of the trials that should be good
}

func find(name string) (count, error) {
	var c count
	_, rest, _ := strings.Cut(counts, "\n"+name+" ")
	if _, err := fmt.Sscanf(rest, "%d of %d %g", &c.good, &c.all, &c.target); err != nil {
		return c, fmt.Errorf("internal/testing/gate/counts.txt has no line of the form %q", name+" GOOD of ALL TARGET")
	}
	return c, nil
}

// A Sample says how the trials of a measurement were chosen.
type Sample struct {
	Seed    uint64
	options string
}

// With returns the sample with a further option that affects its counts, unless that option has its usual value.
func (s Sample) With(option string, value, usual int) Sample {
	if value != usual {
		s.options += fmt.Sprintf(",%s=%d", option, value)
	}
	return s
}

// Check returns an error if a count misses its target by more than chance explains, or if it is worse than the count that
// was recorded for the same sample.
func (s Sample) Check(name string, good, all int) error {
	usual, err := find(name)
	if err != nil {
		return err
	}
	if floor := all - tier.MaxFailures(all, 1-usual.target); good < floor {
		return fmt.Errorf("%s: %d of %d; want at least %d", name, good, all, floor)
	}
	name += s.options
	recorded, err := find(name)
	switch {
	case s.Seed != 1 || err != nil: // No count was recorded for this sample.
	case good < recorded.good || all-good > recorded.all-recorded.good:
		return fmt.Errorf("%s: %d of %d, which is worse than the %d of %d in internal/testing/gate/counts.txt", name,
			good, all, recorded.good, recorded.all)
	case good != recorded.good || all != recorded.all:
		log.Printf("%s has improved to %d of %d; record that in internal/testing/gate/counts.txt", name, good, all)
	}
	return nil
}

// Floor returns an error if a count is below its target. It suits a count that depends on a time limit, and not on a seed.
func Floor(name string, good, all int) error {
	c, err := find(name)
	if err == nil && float64(good) < c.target*float64(all) {
		return fmt.Errorf("%s: %d of %d; want at least %.0f%%", name, good, all, 100*c.target)
	}
	return err
}
