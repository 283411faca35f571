package oracle_test

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
	"isrgrade/reference/kafka"
	"isrgrade/reference/kafka/mistakes"
)

var model = mistakes.Model()

func correctSimulator() reference.Simulator { return model.NewSimulator() }

// mutantSimulator returns a simulator with changed rules.
func mutantSimulator(change func(*kafka.Rules)) reference.Simulator {
	machine, rules := kafka.Machine(), kafka.CorrectRules()
	change(&rules)
	return reference.NewSimulator(&machine, rules)
}

// answeredByRules returns the trace with the simulator's replies, in the form of the
// fixtures.
func answeredByRules(t testing.TB, simulator reference.Simulator, trace string) string {
	t.Helper()
	config, commands := parse(t, trace)
	return answer(simulator, config, commands)
}

func parse(t testing.TB, text string) (*reference.Config, []reference.Command) {
	t.Helper()
	track := cases.Track{ID: "kafka", Model: model}
	trace, err := track.Parse("fixture", []byte(text))
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	return &trace.Config, trace.Commands()
}

func answer(simulator reference.Simulator, config *reference.Config, commands []reference.Command) string {
	text := model.Grammar.AppendHeader(nil, config)
	reference.Play(simulator, config, commands, func(i int, reply *reference.Reply) bool {
		text = append(model.Grammar.AppendCommand(text, config, &commands[i]), '\n')
		for _, line := range model.Grammar.Lines(config, reply) {
			text = append(text, replyMark+line+"\n"...)
		}
		return true
	})
	return string(text)
}
