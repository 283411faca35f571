package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// movedBefore moves action to directly before the step mark. Unlike steplist.MoveBefore, it drops
// action if mark is not in the list, which happens when another mistake has removed mark.
func movedBefore(steps []produce.Action, action, mark produce.Action) []produce.Action {
	if !slices.Contains(steps, action) {
		return steps
	}
	return steplist.InsertBefore(steplist.Without(steps, action), mark, action)
}

// everyCommand edits the steps of each command.
func everyCommand(steps *produce.Steps, edit func([]produce.Action) []produce.Action) {
	for _, list := range []*[]produce.Action{
		&steps.Append, &steps.Fetch, &steps.Status, &steps.Produce, &steps.Consume, &steps.Resign,
	} {
		*list = edit(*list)
	}
}

// onlyWhenRisen changes the rules to check waiting requests only after the HW has risen, as Kafka
// does. This does not affect the output of a correct program, but it does affect the output of some
// mistakes.
func onlyWhenRisen(r *produce.Rules) { r.Looks = func(rose bool) bool { return rose } }

// and returns one function that applies all the given changes to the rules, in order.
func and(changes ...func(*produce.Rules)) func(*produce.Rules) {
	return func(r *produce.Rules) {
		for _, change := range changes {
			change(r)
		}
	}
}

// count returns the number of replicas for which fits is true.
func count(s *produce.State, fits func(replica int) bool) int {
	n := 0
	for i := range s.Replicas {
		if fits(i) {
			n++
		}
	}
	return n
}

// holders counts the replicas that have a producer's records.
func holders(s *produce.State, p *produce.Producer) int {
	return count(s, func(i int) bool { return s.Replicas[i].LEO >= p.Need })
}
