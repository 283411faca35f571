package diagnosis_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// scriptedProgram prints the lines that a function returns for its input.
type scriptedProgram struct {
	faults.Runner
	lines func(*cases.Trace) []string
}

func (p scriptedProgram) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := p.Exercise.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	return gradertest.Printed(strings.Join(append(p.lines(trace), ""), "\n")), nil
}

func shortHeadings(r result.Result) (all []string) {
	for _, f := range findings.Of(r, false /* detailed */).Findings {
		all = append(all, f.Heading())
	}
	return all
}

// withSmallestAsLeader prints what a program does that sorts REPLICAS.
func withSmallestAsLeader(trace *cases.Trace) (lines []string) {
	config, commands := isr.ReadConfig(&trace.Config), isr.AllFromGeneric(trace.Commands())
	given := config.Replicas
	config.Replicas = slices.Sorted(slices.Values(given))
	for i, command := range commands {
		commands[i].Follower = slices.Index(config.Replicas, given[command.Follower])
	}
	ofLeader := func(c isr.Command) bool { return c.Kind == isr.Fetch && c.Follower == isr.Leader }
	rules := isr.CorrectRules()
	for _, reply := range rules.Run(&config, slices.DeleteFunc(commands, ofLeader)) {
		lines = append(lines, reply.String())
	}
	return lines
}

// withToggledFollowers prints what a program does whose STATUS brings back a late follower that had left.
func withToggledFollowers(trace *cases.Trace) (lines []string) {
	config, rules := isr.ReadConfig(&trace.Config), isr.CorrectRules()
	rules.Leaves = func(*isr.Config, *isr.State, int, int64) bool { return false }
	state := rules.Begin(&config)
	for _, command := range isr.AllFromGeneric(trace.Commands()) {
		for i := 1; i < len(state.Replicas) && command.Kind == isr.Status; i++ {
			if follower := &state.Replicas[i]; command.Time-follower.LastCaughtUpTime > config.LagMax {
				follower.InISR = !follower.InISR
			}
		}
		var reply isr.Reply
		rules.Step(&config, &state, command, &reply)
		if command.Kind == isr.Status {
			lines = append(lines, reply.String())
		}
	}
	return lines
}

func TestAReportNamesTheCauseAndNoSymptom(t *testing.T) {
	withExtraFirstLine := func(trace *cases.Trace) []string {
		status := []isr.Command{{Kind: isr.Status}}
		config, rules := isr.ReadConfig(&trace.Config), isr.CorrectRules()
		return append([]string{rules.Run(&config, status)[0].String()}, slices.Concat(trace.Expected()...)...)
	}
	withIndexes := func(trace *cases.Trace) []string {
		output := strings.Join(slices.Concat(trace.Expected()...), "\n")
		return []string{strings.ReplaceAll(output, ",", "[1],")}
	}
	for _, test := range []struct {
		situation string
		lines     func(*cases.Trace) []string
		want      string
	}{
		{"the smallest id leads", withSmallestAsLeader, "removes the leader"},
		{"a late follower is toggled", withToggledFollowers, "rejoin without a fetch"},
		{"the rest of the header is answered", withExtraFirstLine, "too many before its first reply"},
		{"a debug print is inside the ISR", withIndexes, "`ISR=1[1],2`, which is malformed"},
	} {
		t.Run(test.situation, func(t *testing.T) {
			suite := builtInSuite(t)
			got := shortHeadings(gradeProgram(t, suite, scriptedProgram{simulatedProgram(suite), test.lines}))
			if len(got) != 1 || !strings.Contains(got[0], test.want) {
				t.Errorf("the findings are %q; want only one with %q", got, test.want)
			}
		})
	}
}

// Every HW is wrong, so no trace shows lag-in-records alone.
func TestACertainMistakeIsNotHiddenByTheNameOfItsEffect(t *testing.T) {
	suite := builtInSuite(t)
	r := gradeHypothesis(t, suite, hypothesisOfIDs(suite, "hw-off-by-one", "hw-decreases", "lag-in-records"))
	if !shownClaim(t, r, "lag-in-records").Certain || claimed(r, "lenient-shrink") {
		t.Errorf("named %v", namesOf(r))
	}
}
