package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
)

// A comparison holds the reports of two builds of isrgrade on one program.
type comparison struct{ base, current report }

func (c comparison) String() string {
	return fmt.Sprintf("%s | %.1f s -> %.1f s | found: %t -> %t | wrong lines: %d -> %d", c.base.name,
		c.base.wall.Seconds(), c.current.wall.Seconds(), c.base.hasFaultyLine(), c.current.hasFaultyLine(),
		c.base.wrongLines(), c.current.wrongLines())
}

// wrongLines counts the lines that are reported because an edit helps, but are not faulty.
func (r report) wrongLines() int {
	return len(where(r.result.Locations, func(at result.Location) bool { return at.IsEdit() && !r.isFaulty(at) }))
}

// compareSpeed checks each program with both builds in turn, and prints their wall time and the lines that they find.
func (o options) compareSpeed(binary string, programs []program, _ string) error {
	if o.base == "" {
		return errors.New("speed needs another build to compare with; give its path with -base")
	}
	all, err := checkAll(binary, programs, 1, func(r report, tempDir string) (comparison, error) {
		base, err := check(context.Background(), o.base, r.program, tempDir)
		return comparison{base, r}, err
	})
	if err != nil {
		return err
	}
	printSpeed("all programs", all)
	printSpeed("the further tracks", where(all, func(c comparison) bool { return c.base.track != tracks.Default }))
	return nil
}

func printSpeed(title string, group []comparison) {
	if len(group) == 0 {
		return
	}
	var base, current time.Duration
	var wrongBefore, wrong int
	for _, c := range group {
		base += c.base.wall
		current += c.current.wall
		wrongBefore += c.base.wrongLines()
		wrong += c.current.wrongLines()
	}
	fmt.Printf("\n%s\n", title)
	printRow("wall time", fmt.Sprintf("%.0f s, or %.2f of the base's", current.Seconds(), current.Seconds()/base.Seconds()))
	printShare("the base finds the faulty line", group, func(c comparison) bool { return c.base.hasFaultyLine() })
	printShare("this build finds it", group, func(c comparison) bool { return c.current.hasFaultyLine() })
	printRow("wrong lines", fmt.Sprintf("%d, and %d in the base", wrong, wrongBefore))
}
