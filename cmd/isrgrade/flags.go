package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/runner"
)

// This file defines the flags that several commands share.

func confineFlag() cli.Flag {
	return &cli.StringFlag{Name: "confine", Value: runner.LevelAuto.String(), Usage: "`LEVEL` of confinement (the sandbox): full, restricted, limits, none or auto"}
}

func allowReadFlag() cli.Flag {
	return &cli.StringSliceFlag{Name: "allow-read", Usage: "let the program and its tools read `PATH` as well (repeatable)"}
}

// toggle returns a boolean flag whose help omits the default.
func toggle(name, usage string) cli.Flag {
	return &cli.BoolFlag{Name: name, Usage: usage, DisableDefaultText: true}
}
