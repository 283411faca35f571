package gen

import (
	"iter"

	"isrgrade/reference"
)

// argsOfKind yields a pointer to each argument of the command that is of the given kind.
func argsOfKind(verbs []reference.Verb, command *reference.Command, kind reference.Kind) iter.Seq[*int64] {
	return func(yield func(*int64) bool) {
		args := verbs[command.Verb].Args
		for i := range args {
			if args[i].Kind == kind && !yield(&command.Args[i]) {
				return
			}
		}
	}
}

// numberRequests sets the request ids in the commands to 1, 2, 3 and so on.
func numberRequests(verbs []reference.Verb, commands []reference.Command) {
	next := int64(1)
	for i := range commands {
		for id := range argsOfKind(verbs, &commands[i], reference.ID) {
			*id = next
			next++
		}
	}
}
