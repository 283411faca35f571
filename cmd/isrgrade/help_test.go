package main

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/urfave/cli/v2"
)

func TestAllHelpFits80Columns(t *testing.T) {
	var check func(path []string, commands []*cli.Command)
	check = func(path []string, commands []*cli.Command) {
		done := call(t, slices.Concat(path, []string{"--help"})...)
		checkContains(t, done.out, "USAGE:", "--help, -h\n")
		for line := range strings.SplitSeq(done.out, "\n") {
			if utf8.RuneCountInString(line) > 80 {
				t.Errorf("the help of %v has a long line: %s", path, line)
			}
		}
		for _, command := range commands {
			check(slices.Concat(path, []string{command.Name}), command.Subcommands)
		}
	}
	check(nil, newApp(&console{}).Commands)
}

func TestHelpOfEveryCommandHasAnExample(t *testing.T) {
	app := newApp(&console{})
	for _, command := range app.Commands {
		t.Run(command.Name, func(t *testing.T) {
			done := call(t, command.Name, "--help")
			if done.status != statusPassed || !strings.Contains(done.out, "Example") && !strings.Contains(done.out, "example") {
				t.Errorf("status %d, no example in\n%s", done.status, done.out)
			}
		})
	}
}
