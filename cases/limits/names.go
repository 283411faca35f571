package limits

import (
	"isrgrade/cases"
	"isrgrade/reference"
)

// Names returns the arguments of a trace's commands that are names rather than numbers, such as the names of records.
func Names(trace *cases.Trace) []string {
	var names []string
	for _, step := range trace.Steps {
		for k, arg := range trace.Model.Grammar.Verbs[step.Command.Verb].Args {
			if arg.Kind == reference.Name {
				names = append(names, trace.Config.Names.Word(step.Command.Args[k]))
			}
		}
	}
	return names
}

// Rename returns a copy of a trace, without comments and replies, in which each name (see [Names]) is replaced by what
// rename returns for it.
func Rename(trace *cases.Trace, rename func(string) string) *cases.Trace {
	config, commands := trace.Config, trace.Commands()
	config.Names = &reference.NameTable{}
	for i, command := range commands {
		for k, arg := range trace.Model.Grammar.Verbs[command.Verb].Args {
			if arg.Kind == reference.Name {
				commands[i].Args[k] = config.Names.Add(rename(trace.Config.Names.Word(command.Args[k])))
			}
		}
	}
	return cases.NewTrace(trace.Model, config, commands)
}
