package main

import (
	"flag"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/usage"
)

// explainUsageErrors makes [console.usageError] handle the flag errors of the commands and their
// subcommands.
func (c *console) explainUsageErrors(commands []*cli.Command) {
	for _, command := range commands {
		command.OnUsageError = c.usageError
		c.explainUsageErrors(command.Subcommands)
	}
}

// usageError adds advice to an error of the flag parser.
func (c *console) usageError(ctx *cli.Context, err error, _ bool) error {
	command, args := ctx.Command, c.args[1:]
	name := firstBadFlag(command.Flags, args[slices.Index(args, command.Name)+1:])
	advice, programAdvice := "", ""
	switch findFlag(command.Flags, name).(type) {
	case *cli.DurationFlag:
		advice = ": give a time with its unit, as in 5s or 500ms"
	case *cli.IntFlag, *cli.Uint64Flag:
		advice = ": give a whole number"
	case nil:
		advice = suggestFlag(command.Flags, name)
		if name != "" && command.Name == "check" {
			programAdvice = "; flags for your program go after --, as in: isrgrade check leader.py -- --fast"
		}
	}
	message := err.Error()
	if len(name) > 1 { // package flag writes one dash; the help writes two
		message = strings.Replace(message, " -"+name, " --"+name, 1)
	}
	return usage.Errorf("%s%s; see `%s --help`%s", message, advice, command.HelpName, programAdvice)
}

// firstBadFlag returns the name of the first flag in args that is unknown or has an invalid
// value, or "". The flag parser's errors are plain text, so the arguments are parsed again.
func firstBadFlag(known []cli.Flag, args []string) string {
	set := flag.NewFlagSet("", flag.ContinueOnError)
	for _, candidate := range known {
		_ = candidate.Apply(set) // the same call already succeeded in the first parse
	}
	for ; len(args) > 0 && strings.HasPrefix(args[0], "-"); args = args[1:] {
		name, value, hasValue := strings.Cut(strings.TrimLeft(args[0], "-"), "=")
		if takesValue(known, args[0]) {
			if len(args) == 1 {
				return name
			}
			args = args[1:]
			value, hasValue = args[0], true
		}
		if set.Lookup(name) == nil || hasValue && set.Set(name, value) != nil {
			return name
		}
	}
	return ""
}

// findFlag returns the flag with this name or alias, or nil.
func findFlag(known []cli.Flag, name string) cli.Flag {
	for _, candidate := range known {
		if slices.Contains(candidate.Names(), name) {
			return candidate
		}
	}
	return nil
}

// suggestFlag returns a suggestion for a misspelled or abbreviated flag, or "".
func suggestFlag(known []cli.Flag, name string) string {
	if name == "" {
		return ""
	}
	for _, candidate := range known { // cli.SuggestFlag does not match prefixes
		for _, full := range candidate.Names() {
			if len(name) > 1 && strings.HasPrefix(full, name) {
				return "; did you mean --" + full + "?"
			}
		}
	}
	if suggestion := cli.SuggestFlag(known, name, true /* hideHelp */); suggestion != "" {
		return "; did you mean " + suggestion + "?"
	}
	return ""
}
