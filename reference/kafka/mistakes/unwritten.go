package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// unwrittenStages returns catalogue entries that each imitate a program in which the student has not yet written one
// stage of the exercise, as in the starter programs. The entries are marked Nameless, so the diagnosis never reports
// them as mistakes. Stage 7 needs no entry, because a program that lacks that stage behaves like one that makes several
// of the named mistakes.
func unwrittenStages() []Mistake {
	unwritten := func(stage string, apply func(*kafka.Rules)) Mistake {
		return Mistake{ID: stage, Stage: stage, Replaces: stepsField, Nameless: true, Apply: apply}
	}
	return []Mistake{
		unwritten("2-fetch", leaderAlone),
		unwritten("3-acks", func(r *kafka.Rules) {
			// An append with acks=all is never acknowledged.
			r.Answered = func(_ *kafka.State, p kafka.Produced) bool { return !p.All }
		}),
		unwritten("4-shrink", func(r *kafka.Rules) { r.Steps.Check = nil }),
		unwritten("5-expand", func(r *kafka.Rules) { r.Steps.Fetch = steplist.Without(r.Steps.Fetch, kafka.ProposeJoin) }),
		unwritten("6-min-isr", func(r *kafka.Rules) {
			r.Refuses = func(*kafka.Rules, *kafka.Config, *kafka.State, bool) bool { return false }
			// The HW keeps rising even if the ISR is smaller than MIN_ISR.
			r.HWStands = func(*kafka.Rules, *kafka.Config, *kafka.State) bool { return false }
		}),
		unwritten("8-epochs", func(r *kafka.Rules) {
			r.Applies = func(*kafka.State, int64) bool { return true } // no LEADER is ignored as outdated
			r.WrongEpoch = func(*kafka.State, int64) kafka.FetchError { return kafka.Served }
			r.Diverges = func(*kafka.Rules, *kafka.State, int64, int64) bool { return false }
		}),
	}
}

// leaderAlone changes the rules so that the leader ignores all followers. Each APPEND then moves the
// high watermark to the end of the leader's log.
func leaderAlone(r *kafka.Rules) {
	r.Steps.Fetch = nil
	r.Steps.Lead = steplist.Without(r.Steps.Lead, kafka.RaiseHW)
	r.MaximalISR = func(*kafka.State) kafka.Set { return kafka.SetOf(kafka.Leader) } // only the leader limits the HW
	r.WaitsFor = func(*kafka.Rules, *kafka.Config, *kafka.State, int, int64) bool { return false }
}
