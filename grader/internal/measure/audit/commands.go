package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// A shownCommand is a "try it yourself" command of the text report, with what the report says that it prints.
type shownCommand struct {
	text    string
	line    int      // of the output, from 1
	actual  []string // the words of that line; nil if none is shown
	crashes bool
}

const noSuchLine = "(no such line)"

// shownCommands returns the commands of a text report. What precedes one in its paragraph describes it.
func shownCommands(report string) []shownCommand {
	var all []shownCommand
	next, isCommand := shownCommand{line: 1}, false
	for line := range strings.Lines(report) {
		line = strings.TrimSpace(line)
		switch {
		case isCommand:
			next.text = line
			all = append(all, next)
			next = shownCommand{line: 1}
		case line == "":
			next = shownCommand{line: 1}
		case strings.HasPrefix(line, "actual  "): // a long line takes several rows
			next.actual = append(next.actual, strings.Fields(line)[1:]...)
		case strings.HasPrefix(line, "ended with "):
			next.crashes = true
		default:
			_, _ = fmt.Sscanf(line, "output line %d", &next.line) // most lines are something else
		}
		isCommand = line == "try it yourself"
	}
	return all
}

// holds runs the command in dir, and reports whether it does what the report shows.
func (c shownCommand) holds(dir string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), 6*runTimeout) // it may compile too
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", c.text)
	cmd.Dir, cmd.WaitDelay = dir, runTimeout
	out, err := cmd.Output()
	printed := noSuchLine
	if lines := slices.Collect(strings.Lines(string(out))); c.line <= len(lines) {
		printed = lines[c.line-1]
	}
	return (!c.crashes || err != nil) && (c.actual == nil || slices.Equal(c.actual, strings.Fields(printed)))
}

// checkCommands runs every command of the program's text report.
func (a *claimAudit) checkCommands(binary string) error {
	dir, err := a.files.write(a.tempDir)
	if err != nil {
		return err
	}
	cmd := exec.Command(binary, "check", "--dialect", a.dialect, a.files.submission(dir))
	cmd.Env = append(os.Environ(), "ISRGRADE_LOCATE_TIME=1ms") // no command depends on the search for the line
	out, err := cmd.Output()
	if err != nil && cmd.ProcessState.ExitCode() != exitCaseFailed {
		return fmt.Errorf("%s check: %w", binary, err)
	}
	for _, command := range shownCommands(string(out)) {
		a.record(claimCommand, command.holds(dir))
	}
	return nil
}
