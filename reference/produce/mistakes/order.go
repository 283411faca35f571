package mistakes

import (
	"slices"

	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// orderRule is the type of Rules.ProducersTurn and Rules.ConsumersTurn. It appends to order the
// indices of the waiting requests to answer now, given which of them are ready.
type orderRule = func(order []int, ready []bool) []int

// answerOrder returns the mistakes about when waiting requests are checked, and in which order. The steps WakeProducers
// and WakeConsumers do the checking.
func answerOrder() []Mistake {
	return []Mistake{oneAnswerPerCommand(), newestFirst(), answersAtStatusOnly()}
}

func oneAnswerPerCommand() Mistake {
	apply := func(r *produce.Rules) { r.ProducersTurn = onlyFirst(r.ProducersTurn) }
	return Mistake{
		ID: "one-answer-a-command", Title: "the program answers only one waiting producer per command",
		Topic: waitTopic, Stage: "2-wait",
		Does: "The program answers only the first of several waiting producers whose records the high watermark " +
			"passes in one command.",
		Tempting:   "One line per command seems natural, and simple traces pass with an if in place of a loop.",
		LessonSays: "Each request that the HW has passed is answered, in order of arrival, however many there are.",
		Shows: "PRODUCE 1 and PRODUCE 2, both acks all, at t=0. Broker 6 fetches both at t=10. A right program " +
			"prints two lines; this one stops after t=10 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint: "When the HW rises, look at all waiting requests. Do you stop after the first answer, or remove from " +
			"the list that you loop over?",
		Replaces: "ProducersTurn",
		Apply:    apply,
		Variants: []func(*produce.Rules){
			compose(apply, checkOnlyIfHWRose),
			compose(apply, func(r *produce.Rules) { r.ConsumersTurn = onlyFirst(r.ConsumersTurn) }),
		},
	}
}

func onlyFirst(rule orderRule) orderRule {
	return func(order []int, ready []bool) []int {
		order = rule(order, ready)
		return order[:min(1, len(order))]
	}
}

func newestFirst() Mistake {
	apply := func(r *produce.Rules) { r.ProducersTurn = reversed(r.ProducersTurn) }
	return Mistake{
		ID: "newest-first", Title: "the program answers the newest waiting producer first",
		Topic: waitTopic, Stage: "2-wait",
		Does:       "The program puts the newest first when it answers several waiting producers in one command.",
		Tempting:   "Popping from a list, or walking it backwards in order to delete, yields the last element first.",
		LessonSays: "Waiting producers are answered in order of arrival, and so are waiting consumers.",
		Shows: "PRODUCE 1 and PRODUCE 2, both acks all, at t=0. Broker 6 fetches both at t=10. A right program " +
			"prints PRODUCE=1 first; this one begins with t=10 PRODUCE=2 ERROR=NONE OFFSET=1.",
		Hint:     "When the HW rises, answer the waiting producers in order of arrival. Do you go through your list from its end?",
		Replaces: "ProducersTurn",
		Apply:    apply,
		Variants: []func(*produce.Rules){
			compose(apply, func(r *produce.Rules) { r.ConsumersTurn = reversed(r.ConsumersTurn) }),
		},
	}
}

func reversed(rule orderRule) orderRule {
	return func(order []int, ready []bool) []int {
		order = rule(order, ready)
		slices.Reverse(order)
		return order
	}
}

func answersAtStatusOnly() Mistake {
	onlyInStatus := func(actions ...produce.Action) func(*produce.Rules) {
		return func(r *produce.Rules) {
			r.Steps.Append = steplist.Without(r.Steps.Append, actions...)
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, actions...)
			r.Steps.Produce = steplist.Without(r.Steps.Produce, actions...)
		}
	}
	return Mistake{
		ID: "answers-at-status-only", Title: "the program answers waiting producers only at STATUS",
		Topic: waitTopic, Stage: "2-wait",
		Does:     "The program answers waiting producers only at STATUS, even if the high watermark passed their records earlier.",
		Tempting: "In the lesson only STATUS printed anything, so that is where the printing code is.",
		LessonSays: "A FETCH tells the leader which records the follower has. That can raise the HW, and the waiting " +
			"requests are then answered at once.",
		Shows: "PRODUCE 1 acks all at t=0, broker 6 fetches it at t=10. A right program prints " +
			"t=10 PRODUCE=1 ERROR=NONE OFFSET=0; this one prints nothing before a STATUS.",
		Hint:     "Each time the HW rises, look at all waiting requests. Do you look at the waiting producers only in STATUS?",
		Replaces: stepsField,
		Apply:    onlyInStatus(produce.WakeProducers),
		Variants: []func(*produce.Rules){
			onlyInStatus(produce.WakeProducers, produce.WakeConsumers),
			compose(onlyInStatus(produce.WakeProducers), checkOnlyIfHWRose),
		},
	}
}
