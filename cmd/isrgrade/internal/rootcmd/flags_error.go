package rootcmd

import (
	"flag"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/suggest"
	"isrgrade/reference"
)

// setUpCommands gives the commands and their subcommands what they have in common, such as [usageError] for their flag
// errors, and the warning of octal numbers.
func setUpCommands(c *console.Console, commands []*cli.Command) {
	for _, command := range commands {
		command.HideHelpCommand = true // in "isrgrade check help", "help" is the program to check
		command.OnUsageError = func(ctx *cli.Context, err error, _ bool) error { return usageError(c, ctx, err) }
		command.Before = cli.BeforeFunc(c.Action(warnOfOctal))
		if command.Action != nil {
			command.Action = withListing(command.Action)
		}
		setUpCommands(c, command.Subcommands)
	}
}

// usageError adds advice to an error of the flag parser.
func usageError(c *console.Console, ctx *cli.Context, err error) error {
	command := ctx.Command
	name, value := firstBadFlag(c, command)
	advice, programAdvice := "", ""
	switch findFlag(command.Flags, name).(type) {
	case *cli.DurationFlag:
		advice = ": give a time with its unit, as in 5s or 500ms"
	case *cli.IntFlag, *cli.Uint64Flag:
		advice = ": give a whole number"
		if hasLeadingZero(value) {
			advice += " without a leading zero, which makes it an octal number"
		}
	case nil:
		advice = suggestFlag(command.VisibleFlags(), name)
		if name != "" && command.Name == "check" {
			programAdvice = "; flags for your program go after --, as in: " + suggest.Example("check leader.py -- --fast")
		}
	}
	message := err.Error()
	if len(name) > 1 { // the parser's message writes the flag as -name, but the help writes --name
		message = strings.Replace(message, " -"+name, " --"+name, 1)
	}
	help := suggest.Command("%s --help", strings.Fields(command.HelpName)[1:])
	return usage.Errorf("%s%s; see `%s`%s", message, advice, help, programAdvice)
}

// warnOfOctal warns of each numeric flag whose leading zero changes its value: the flag parser reads --seed 010 as the octal
// number 8. The value is not corrected, because a class may already have been graded with the cases of that seed.
func warnOfOctal(c *console.Console, ctx *cli.Context) error {
	for name, value := range typedFlags(c, ctx.Command) {
		switch findFlag(ctx.Command.Flags, name).(type) {
		case *cli.IntFlag, *cli.Uint64Flag:
			number, _ := strconv.ParseUint(value, 8, 64)
			// autograde never warns, because students may see its log and the number may be the hidden seed.
			if hasLeadingZero(value) && number > 7 && ctx.Command.Name != "autograde" {
				fmt.Fprintf(c.Stderr, "warning: --%s %s begins with 0, so it is read as an octal number: %d; write --%[1]s %[3]d for the same result\n", name, value, number)
			}
		}
	}
	return nil
}

func hasLeadingZero(number string) bool {
	return len(number) > 1 && number[0] == '0' && strings.Trim(number, "0123456789") == ""
}

// typedFlags yields the name and the value of each flag of the command, as they were typed.
func typedFlags(c *console.Console, command *cli.Command) iter.Seq2[string, string] {
	return func(yield func(name, value string) bool) {
		args := c.Args[1:]
		for args = args[slices.Index(args, command.Name)+1:]; len(args) > 0 && strings.HasPrefix(args[0], "-"); args = args[1:] {
			name, value, hasValue := strings.Cut(strings.TrimLeft(args[0], "-"), "=")
			if takesValue(command.Flags, args[0]) && len(args) > 1 {
				args = args[1:]
				value = args[0]
			} else if !hasValue && !takesValue(command.Flags, args[0]) {
				value = "true"
			}
			if name == "" || !yield(name, value) { // "--" ends the flags
				return
			}
		}
	}
}

// firstBadFlag finds the flag that the flag parser has rejected. It returns the first flag of the command that is unknown or
// has an invalid value or, if there is none, the last flag. The parser's errors are plain text, so the arguments are parsed
// again.
func firstBadFlag(c *console.Console, command *cli.Command) (name, value string) {
	set := flag.NewFlagSet("", flag.ContinueOnError)
	for _, candidate := range command.Flags {
		_ = candidate.Apply(set) // the same call already succeeded in the first parse
	}
	last := ""
	for name, value := range typedFlags(c, command) {
		if set.Set(name, value) != nil {
			return name, value
		}
		last = name
	}
	return last, "" // all flags are valid, so the error must be that the last one lacks its value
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
	if meant := usualMeaning(name); findFlag(known, meant) != nil {
		return "; did you mean --" + meant + "?"
	}
	if len(name) < 2 {
		return ""
	}
	var names []string
	for _, candidate := range known {
		names = append(names, candidate.Names()...)
	}
	names = slices.DeleteFunc(names, func(full string) bool { return len(full) == 1 })
	nearest := reference.Nearest(name, names)
	if i := slices.IndexFunc(names, func(full string) bool { return strings.HasPrefix(full, name) }); i >= 0 {
		nearest = names[i]
	}
	if nearest == "" {
		return ""
	}
	return "; did you mean --" + nearest + "?"
}

// usualMeaning returns our name for a flag that users know from other tools, or "".
func usualMeaning(name string) string {
	switch name {
	case "trace", "traces", "test", "tests", "input":
		return "cases"
	case "v", "vv":
		return "verbose"
	case "w":
		return "watch"
	case "j":
		return "jobs"
	case "fuzz", "generate":
		return "random"
	case "fix":
		return "show-fix"
	}
	return ""
}
