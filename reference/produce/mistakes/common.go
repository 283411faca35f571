package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// moveBeforeOrDrop edits the steps of a command. It moves action to directly before the step mark.
// Unlike steplist.MoveBefore, it drops action if mark is not in the list, which happens when another
// mistake has removed mark.
func moveBeforeOrDrop(steps []produce.Action, action, mark produce.Action) []produce.Action {
	if !slices.Contains(steps, action) {
		return steps
	}
	return steplist.InsertBefore(steplist.Without(steps, action), mark, action)
}

// editEachCommand replaces the list of steps of each of the six commands with the result of edit. It leaves
// Steps.Before and Steps.After unchanged.
func editEachCommand(steps *produce.Steps, edit func([]produce.Action) []produce.Action) {
	for _, list := range []*[]produce.Action{
		&steps.Append, &steps.Fetch, &steps.Status, &steps.Produce, &steps.Consume, &steps.Resign,
	} {
		*list = edit(*list)
	}
}

// checkOnlyIfHWRose changes the rules so that waiting requests are checked only after the HW has risen, as in Kafka.
// That does not change the output of a correct program. It does change the output of some mistakes, which therefore
// have a variant that includes it.
func checkOnlyIfHWRose(r *produce.Rules) { r.Looks = func(rose bool) bool { return rose } }

// compose returns one function that applies all the given changes to the rules, in order.
func compose(changes ...func(*produce.Rules)) func(*produce.Rules) {
	return func(r *produce.Rules) {
		for _, change := range changes {
			change(r)
		}
	}
}

// countReplicas returns the number of replicas for which match is true.
func countReplicas(s *produce.State, match func(replica int) bool) int {
	n := 0
	for i := range s.Replicas {
		if match(i) {
			n++
		}
	}
	return n
}

// replicasWithRecords counts the replicas that have a producer's records, which end at p.Need.
func replicasWithRecords(s *produce.State, p *produce.Producer) int {
	return countReplicas(s, func(i int) bool { return s.Replicas[i].LEO >= p.Need })
}
