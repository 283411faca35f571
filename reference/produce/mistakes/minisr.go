package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// minISR returns the mistakes about refusing a PRODUCE. A request with acks all should be refused, and not appended,
// while the ISR has fewer than MIN_ISR members.
func minISR() []Mistake {
	return []Mistake{
		minISRUnchecked(),
		minISRForEveryAcks(),
		minISRStrict(),
		refusedButAppended(),
		isrCheckedAtProduce(),
	}
}

func minISRUnchecked() Mistake {
	apply := func(r *produce.Rules) {
		r.Refuses = func(*produce.Config, *produce.State, produce.Acks) bool { return false }
	}
	return Mistake{
		ID: "min-isr-unchecked", Title: "the program does not refuse acks all below MIN_ISR",
		Topic: minISRTopic, Stage: "4-min-isr",
		Does:       "The program appends a request with acks all although the ISR is below MIN_ISR.",
		Tempting:   "STATUS already says NOT_ENOUGH_REPLICAS, and the append works just as well without a check.",
		LessonSays: "While the ISR has fewer than MIN_ISR members, the leader refuses a request with acks all.",
		Shows: "LAG_MAX 500, MIN_ISR 2. STATUS at t=501 leaves the leader alone. PRODUCE 1 acks all at t=510: " +
			"a right program prints ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1; this one prints ERROR=NONE OFFSET=0.",
		Hint: "With acks all and fewer than MIN_ISR members in the ISR, answer NOT_ENOUGH_REPLICAS. Do you accept " +
			"the request anyway?",
		Replaces: "Refuses",
		Apply:    apply,
		Variants: []func(*produce.Rules){
			// In this variant, the program tests the size of the ISR after the append instead of before it.
			compose(apply, func(r *produce.Rules) { r.ErrorAtOnce = r.ErrorAtHW }),
		},
	}
}

func minISRForEveryAcks() Mistake {
	refuses := func(appliesTo func(produce.Acks) bool) func(*produce.Rules) {
		return func(r *produce.Rules) {
			r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
				return appliesTo(acks) && s.ISRSize() < c.MinISR
			}
		}
	}
	return Mistake{
		ID: "min-isr-for-every-acks", Title: "the program also refuses acks 1 below MIN_ISR",
		Topic: minISRTopic, Stage: "4-min-isr",
		Does:       "The program refuses requests with acks 1, like those with acks all, while the ISR is below MIN_ISR.",
		Tempting:   "The line says WRITES=NOT_ENOUGH_REPLICAS, and a write is a write.",
		LessonSays: "MIN_ISR matters only for acks all. A producer with acks 0 or 1 needs no copy on a follower.",
		Shows: "LAG_MAX 500, MIN_ISR 2. STATUS at t=501 leaves the leader alone. PRODUCE 1 acks 1 at t=510: a " +
			"right program prints ERROR=NONE OFFSET=0; this one prints ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1.",
		Hint:     "Only acks all is refused when the ISR has fewer than MIN_ISR members. Do you refuse acks 1 too?",
		Replaces: "Refuses",
		Apply:    refuses(func(acks produce.Acks) bool { return acks != produce.AcksNone }),
		Variants: []func(*produce.Rules){
			refuses(func(produce.Acks) bool { return true }),
		},
	}
}

func minISRStrict() Mistake {
	apply := func(r *produce.Rules) {
		r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
			return acks == produce.AcksAll && s.ISRSize() <= c.MinISR
		}
	}
	strictAtHW := func(r *produce.Rules) {
		r.ErrorAtHW = func(c *produce.Config, s *produce.State) produce.Error {
			if s.ISRSize() <= c.MinISR {
				return produce.NotEnoughReplicasAfterAppend
			}
			return produce.None
		}
	}
	strictInStatus := func(r *produce.Rules) { // Lesson holds the rules of the isr track
		r.Lesson.AcceptsWrites = func(c *produce.Config, isrSize int) bool { return isrSize > c.MinISR }
	}
	return Mistake{
		ID: "min-isr-strict", Title: "the program refuses acks all at exactly MIN_ISR members",
		Topic: minISRTopic, Stage: "4-min-isr",
		Seen:       "the isr track, where it is common",
		Does:       "The program refuses a request with acks all when the ISR has exactly MIN_ISR members.",
		Tempting:   `"At least two replicas" is easily read as two besides the leader, and it is easy to type > for >=.`,
		LessonSays: "The leader refuses acks all only below MIN_ISR, so an ISR of exactly that size is enough.",
		Shows: "MIN_ISR 2 and both replicas in sync. PRODUCE 1 acks all at t=0: a right program lets it wait; " +
			"this one prints t=0 PRODUCE=1 ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1.",
		Hint:     "An ISR of exactly MIN_ISR members is enough, and the leader counts as one. Do you refuse a request then?",
		Replaces: "Refuses",
		Apply:    apply,
		Variants: []func(*produce.Rules){
			compose(apply, strictInStatus), compose(apply, strictAtHW), compose(apply, strictAtHW, strictInStatus),
		},
	}
}

func refusedButAppended() Mistake {
	return Mistake{
		ID: "refused-but-appended", Title: "the program appends a request that it refuses",
		Topic: minISRTopic, Stage: "4-min-isr",
		Does:     "The program answers NOT_ENOUGH_REPLICAS, but still appends the records.",
		Tempting: "Appending comes first for every value of acks, and the answer is worked out afterwards.",
		LessonSays: "A refused request writes nothing. Otherwise its records would be in the log twice when the producer " +
			"sends them again.",
		Shows: "LAG_MAX 500, MIN_ISR 2. The leader is alone from t=501. PRODUCE 1 acks all is refused at t=510. " +
			"STATUS at t=520: a right program prints LEO=0 HW=0; this one prints LEO=1 HW=1.",
		Hint:     "With NOT_ENOUGH_REPLICAS, nothing is written. Does your LEO grow although you refuse the request?",
		Replaces: "AfterRefusal",
		Apply: func(r *produce.Rules) {
			r.AfterRefusal = func(s *produce.State, n int64) { s.Replicas[produce.Leader].LEO += n }
		},
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) {
				r.Steps.Produce = steplist.InsertBefore(steplist.Without(r.Steps.Produce, produce.GrowLog, produce.RaiseHW),
					produce.RefuseBelowMin, produce.GrowLog, produce.RaiseHW)
			},
		},
	}
}

func isrCheckedAtProduce() Mistake {
	insertBeforeRefusal := func(actions ...produce.Action) func(*produce.Rules) {
		return func(r *produce.Rules) {
			r.Steps.Produce = steplist.InsertBefore(r.Steps.Produce, produce.RefuseBelowMin, actions...)
		}
	}
	return Mistake{
		ID: "isr-checked-at-produce", Title: "the program removes late followers at PRODUCE",
		Topic: minISRTopic, Stage: "4-min-isr",
		Does:       "The program drops late followers from the ISR before it accepts a request.",
		Tempting:   "Counting an outdated ISR seems careless when the current time is known.",
		LessonSays: "Only STATUS runs the check for late followers. PRODUCE uses the ISR as it is.",
		Shows: "LAG_MAX 500, MIN_ISR 2, no fetch. PRODUCE 1 acks all at t=501, with no STATUS before it: a right " +
			"program lets it wait; this one prints t=501 PRODUCE=1 ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1.",
		Hint:     "Only STATUS removes followers from the ISR; PRODUCE runs no check. Do you run the check in PRODUCE too?",
		Replaces: stepsField,
		Apply:    insertBeforeRefusal(produce.ShrinkISR, produce.RaiseHW, produce.WakeConsumers, produce.WakeProducers),
		Variants: []func(*produce.Rules){insertBeforeRefusal(produce.ShrinkISR)},
	}
}
