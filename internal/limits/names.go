package limits

import (
	"isrgrade/cases"
	"isrgrade/reference"
)

// Names returns the names in a trace, such as those of records.
func Names(trace *cases.Trace) []string {
	var names []string
	Rename(trace, func(name string) string {
		names = append(names, name)
		return name
	})
	return names
}

// Rename is like [Replace] for the names in a trace.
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
