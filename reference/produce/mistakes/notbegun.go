package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// notBegun returns entries that model programs in which a stage is not written yet, like
// the starters. Some named mistakes describe the same gap in a program that began as a
// solution of the isr track.
func notBegun() []Mistake {
	nameless := func(stage string, apply func(*produce.Rules), variants ...func(*produce.Rules)) Mistake {
		return Mistake{
			Words: words{ID: stage, Stage: stage, Replaces: stepsField, Nameless: true}, Apply: apply, Variants: variants,
		}
	}
	return []Mistake{
		nameless("2-wait", func(r *produce.Rules) { leaveOut(&r.Steps, produce.RaiseHW) }),
		nameless("3-shrink", func(r *produce.Rules) { leaveOut(&r.Steps, produce.ShrinkISR) }),
		nameless("4-min-isr", func(r *produce.Rules) {
			leaveOut(&r.Steps, produce.RefuseBelowMin)
			r.Lesson.AcceptsWrites = func(*produce.Config, int) bool { return true }
		}),
		nameless("7-consume",
			func(r *produce.Rules) { r.Steps.Consume = nil },
			// If RESIGN was written first, consumers are rejected after it.
			func(r *produce.Rules) { r.Steps.Consume = []produce.Action{produce.TurnAway} },
		),
		nameless("8-resign", func(r *produce.Rules) { r.Steps.Resign = nil }),
	}
}

// leaveOut removes an action from every command.
func leaveOut(steps *produce.Steps, action produce.Action) {
	without := func(list []produce.Action) []produce.Action { return steplist.Without(list, action) }
	steps.Before, steps.After = without(steps.Before), without(steps.After)
	everyCommand(steps, without)
}
