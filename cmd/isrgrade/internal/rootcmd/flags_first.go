package rootcmd

import (
	"slices"
	"strings"

	"github.com/urfave/cli/v2"
)

// flagsFirst moves a command's flags before its arguments, because the flag parser would stop at
// leader.py in `check leader.py --stage 1`. Arguments after "--" belong to the program and are not
// moved. Global flags, such as --debug, move before the command's name.
func flagsFirst(app *cli.App, args []string) []string {
	if len(args) == 0 || args[len(args)-1] == "--generate-bash-completion" {
		return args // shell completion needs the words in the order typed
	}
	commandAt := 1 // the index of the command's name
	for commandAt < len(args) && strings.HasPrefix(args[commandAt], "-") {
		commandAt++
	}
	global, rest := slices.Clone(args[:commandAt]), args[commandAt:]
	var names []string // the names of the command and its subcommands
	command := &cli.Command{Subcommands: app.Commands}
	for ; len(rest) > 0; rest = rest[1:] {
		if isGlobal(app, rest[0]) {
			global = append(global, rest[0])
			continue
		}
		sub := command.Command(rest[0])
		if sub == nil {
			break
		}
		command, names = sub, append(names, rest[0])
	}
	if len(names) == 0 {
		return args
	}
	moreGlobal, flags, positional := splitFlags(app, command.Flags, rest)
	// In `cases --config FILE matrix`, the flags are meant for the subcommand.
	if len(positional) > 0 && command.Command(positional[0]) != nil {
		at := slices.Index(rest, positional[0])
		for at > 0 && takesValue(command.Flags, rest[at-1]) && slices.Contains(rest[at+1:], positional[0]) {
			at += 1 + slices.Index(rest[at+1:], positional[0]) // that was a flag's value
		}
		return flagsFirst(app, slices.Concat(global, names, positional[:1], rest[:at], rest[at+1:]))
	}
	return slices.Concat(global, moreGlobal, names, flags, positional)
}

// isGlobal reports whether arg is a flag that all commands share. None of them takes a value.
func isGlobal(app *cli.App, arg string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	return strings.HasPrefix(arg, "-") && findFlag(app.Flags, name) != nil
}

// splitFlags separates the global flags, the command's flags with their values, and the other
// arguments. Everything after "--" is an argument.
func splitFlags(app *cli.App, known []cli.Flag, args []string) (global, flags, positional []string) {
	for i := 0; i < len(args); i++ {
		switch {
		case args[i] == "--":
			return global, flags, append(positional, args[i:]...)
		case len(args[i]) < 2 || args[i][0] != '-':
			positional = append(positional, args[i])
		case isGlobal(app, args[i]):
			global = append(global, args[i])
		case takesValue(known, args[i]) && i+1 < len(args):
			flags = append(flags, args[i], args[i+1])
			i++
		case takesValue(known, args[i]): // the flag is last and lacks its value
			// Drop the other arguments, or the parser would take the first of them as the flag's value.
			return global, append(flags, args[i]), nil
		default:
			flags = append(flags, args[i])
		}
	}
	return global, flags, positional
}

// takesValue reports whether arg is a flag that consumes the next argument.
func takesValue(known []cli.Flag, arg string) bool {
	flag, ok := findFlag(known, strings.TrimLeft(arg, "-")).(cli.DocGenerationFlag)
	return ok && flag.TakesValue()
}
