package oracle_test

import (
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// Trace is a trace of the track kafka.
type Trace struct {
	Config   kafka.Config
	Commands []kafka.Command
}

// Text returns the trace as a program reads it.
func (t *Trace) Text() string {
	grammar, config := kafka.Grammar(), t.Config.ToGeneric()
	text := grammar.AppendHeader(nil, config)
	for _, command := range t.ToGeneric() {
		text = append(grammar.AppendCommand(text, config, &command), '\n')
	}
	return string(text)
}

// ToGeneric returns the commands in their track-independent form.
func (t *Trace) ToGeneric() []reference.Command {
	commands := make([]reference.Command, len(t.Commands))
	for i, command := range t.Commands {
		commands[i] = kafka.ToGeneric(command)
	}
	return commands
}
