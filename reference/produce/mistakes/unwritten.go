package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// unwrittenStages returns entries that model programs in which a stage of the exercise is not written yet, such as the
// starter programs. Each entry has the id of its stage, and is marked Nameless so that it is never
// reported as a mistake. A student may instead begin with a solution of the isr track. Such a program behaves
// differently where a stage is missing, and some of the named mistakes describe that behaviour.
func unwrittenStages() []Mistake {
	unwritten := func(stage string, apply func(*produce.Rules), variants ...func(*produce.Rules)) Mistake {
		return Mistake{
			ID: stage, Stage: stage, Replaces: stepsField, Nameless: true,
			Apply:    apply,
			Variants: variants,
		}
	}
	return []Mistake{
		unwritten("2-wait",
			func(r *produce.Rules) { removeStep(&r.Steps, produce.RaiseHW) },
			// A solution of the isr track already raises the HW.
			func(r *produce.Rules) { r.Answered = func(acks produce.Acks) bool { return acks == produce.AcksOne } },
		),
		unwritten("3-shrink", func(r *produce.Rules) { removeStep(&r.Steps, produce.ShrinkISR) }),
		unwritten("4-min-isr", func(r *produce.Rules) {
			removeStep(&r.Steps, produce.RefuseBelowMin)
			r.Lesson.AcceptsWrites = func(*produce.Config, int) bool { return true } // Lesson holds the isr track's rules
		}),
		unwritten("7-consume",
			func(r *produce.Rules) { r.Steps.Consume = nil },
			// If the student has already implemented RESIGN, the program handles CONSUME only by
			// rejecting it after a RESIGN.
			func(r *produce.Rules) { r.Steps.Consume = []produce.Action{produce.RejectIfNotLeader} },
		),
		unwritten("8-resign", func(r *produce.Rules) { r.Steps.Resign = nil }),
	}
}

// removeStep removes an action, which is one step of a command, from every command.
func removeStep(steps *produce.Steps, action produce.Action) {
	without := func(list []produce.Action) []produce.Action { return steplist.Without(list, action) }
	steps.Before, steps.After = without(steps.Before), without(steps.After)
	editEachCommand(steps, without)
}
