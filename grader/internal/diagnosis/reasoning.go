package diagnosis

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// reasoningBetween returns the commands from first to last inclusive, each followed by the reference's reasoning, indented. It
// also returns the positions in the trace, counted from 1, of the commands among them that make an important change to the
// state; see [isImportant].
func reasoningBetween(trace *cases.Trace, first, last int) (lines []string, changes []int) {
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	var reply reference.Reply
	for i := range trace.Steps[:last+1] {
		command := &trace.Steps[i].Command
		if i < first {
			simulator.Step(command, &reply)
			continue
		}
		lines = append(lines, trace.Text(i))
		for _, reason := range simulator.Explain(command) {
			lines = append(lines, "  "+reason)
		}
		before := simulator.View()
		simulator.Step(command, &reply)
		if isImportant(before, simulator.View()) {
			changes = append(changes, i+1)
		}
	}
	return lines, changes
}

// isImportant reports whether a step changes a fact of the partition such as the epoch, a broker's role or the leader's HW,
// cuts a log, or leaves a request waiting.
func isImportant(before, after reference.View) bool {
	isSameBroker := func(a, b reference.BrokerView) bool {
		return a.InISR == b.InISR && a.Also == b.Also && a.Leads == b.Leads && (!a.Leads || a.HW == b.HW) && len(a.Log) <= len(b.Log)
	}
	isNew := func(request string) bool { return !slices.Contains(before.Waiting, request) }
	return !slices.Equal(before.Facts, after.Facts) || !slices.EqualFunc(before.Brokers, after.Brokers, isSameBroker) ||
		slices.ContainsFunc(after.Waiting, isNew)
}
