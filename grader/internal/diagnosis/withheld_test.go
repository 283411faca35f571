package diagnosis_test

import (
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/findings"
	"isrgrade/reference"
	"isrgrade/reference/produce"
)

// The program answers a waiting consumer only at its deadline, as several mistakes do on some inputs.
func TestAProgramThatWakesNoConsumerIsNotSaidToOverlookSome(t *testing.T) {
	t.Parallel()
	suite, machine, rules := suiteOfTrack(t, "produce"), produce.Machine(), produce.CorrectRules()
	rules.ConsumersTurn = func(order []int, _ []bool) []int { return order }
	program := scriptedProgram{simulatedProgram(suite), func(trace *cases.Trace) (lines []string) {
		config := machine.Read(&trace.Config)
		state := rules.Begin(&config)
		for _, step := range trace.Steps {
			var reply reference.Reply
			rules.Step(&config, &state, produce.FromGeneric(&step.Command), &reply)
			lines = append(lines, trace.Model.Grammar.Lines(&trace.Config, &reply)...)
		}
		return lines
	}}
	r := gradeProgram(t, suite, program)
	for _, f := range findings.Named(findings.List(r)) {
		t.Errorf("%s is named", f.ID)
	}
	all := findings.Of(r, false /* detailed */).Findings
	if len(all) != 1 || all[0].Example == nil || !strings.Contains(all[0].Example.Text, "the answer to CONSUME") {
		t.Errorf("the findings are %q, want one about the answer to CONSUME", titlesOf(r))
	}
}
