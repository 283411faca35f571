package picture

import (
	"isrgrade/cases"
	"isrgrade/reference"
)

// step is one command of a trace, with the correct reply and the correct state after the command.
type step struct {
	Text   string // the command as it is written
	Time   int64  // ms
	Broker int    // index of the broker that the command names, or noBroker
	After  reference.View
	Reply  reference.Reply
}

const noBroker = -1

// replay runs a trace on the reference implementation. It returns the initial state and one step per
// command.
func replay(trace *cases.Trace) (start reference.View, steps []step) {
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	start = simulator.View()
	var reply reference.Reply
	for i := range trace.Steps {
		command := &trace.Steps[i].Command
		simulator.Step(command, &reply)
		steps = append(steps, step{
			Text: trace.Text(i), Time: command.Time, Broker: brokerOf(&trace.Model.Grammar, command),
			After: simulator.View(), Reply: reply.Clone(),
		})
	}
	return start, steps
}

func brokerOf(grammar *reference.Grammar, command *reference.Command) int {
	for i, arg := range grammar.Verbs[command.Verb].Args {
		if arg.Kind == reference.Broker {
			return int(command.Args[i])
		}
	}
	return noBroker
}
