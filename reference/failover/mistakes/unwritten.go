package mistakes

import (
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// unwrittenStages returns catalogue entries that each imitate a program in which the student has not yet written one
// stage of the exercise, as in the starter programs. Each entry removes the rules that its stage introduces. The
// entries are marked Nameless, so the diagnosis never reports them as mistakes.
//
// Of the lists of actions in r.Steps, Down is for CRASH and STOP, Up is for START, and Lead is for a broker that
// becomes leader.
func unwrittenStages() []Mistake {
	unwritten := func(stage string, apply func(*failover.Rules)) Mistake {
		return Mistake{ID: stage, Stage: stage, Replaces: "Steps", Nameless: true, Apply: apply}
	}
	return []Mistake{
		unwritten("1-copies", appendOnly),
		unwritten("2-members", func(r *failover.Rules) {
			r.Steps.Down = steplist.Without(steplist.Without(r.Steps.Down, failover.LoseTail), failover.LeaveISR)
			r.Steps.Fetch = steplist.Without(r.Steps.Fetch, failover.JoinISR)
		}),
		unwritten("3-election", func(r *failover.Rules) {
			r.Steps.Down = steplist.Without(r.Steps.Down, failover.ReplaceLeader)
			r.Steps.Up = steplist.Without(r.Steps.Up, failover.ElectIfVacant)
		}),
		unwritten("5-loss", func(r *failover.Rules) {
			r.Steps.Restart = nil
			r.Steps.Lead = steplist.Without(r.Steps.Lead, failover.UpdateLost)
		}),
		unwritten("6-operator", func(r *failover.Rules) {
			r.PreferredMayLead = func(*failover.Broker) bool { return false }
			r.UncleanMayLead = func(*failover.State) bool { return false }
		}),
		// A program without this stage ignores the eligible leader replicas, as if every header said "ELR off".
		unwritten("8-elr", func(r *failover.Rules) {
			r.LeavesISR = func(_ *failover.Config, s *failover.State) bool { return s.ISRSize() > 1 }
			r.LeavesOnRestart = func(*failover.Config) bool { return false }
			r.StaysEligible = func(*failover.Config, failover.Membership) bool { return false }
		}),
	}
}

// appendOnly changes the rules so that the leader appends records but never replicates or acknowledges
// them.
func appendOnly(r *failover.Rules) {
	r.Steps.Produce = steplist.Without(r.Steps.Produce, failover.RaiseHW)
	r.Steps.Fetch = nil
	r.Steps.Down = steplist.Without(r.Steps.Down, failover.RaiseHW)
	r.Steps.Restart = steplist.Without(r.Steps.Restart, failover.RaiseHW)
	r.Steps.Lead = steplist.Without(r.Steps.Lead, failover.RaiseHW)
}
