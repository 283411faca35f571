package produce_test

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
	"isrgrade/reference/produce"
	"isrgrade/reference/produce/mistakes"
)

// gap is a way in which a program can lack the rules of a stage.
type gap struct {
	description string
	edit        func(*produce.Rules)
}

// gaps returns, by stage, how a program may behave before it implements that stage. Stages 7 and 8
// add commands instead, so they have no gaps.
func gaps(t *testing.T) map[string][]gap {
	return map[string][]gap{
		"2-wait": {gapFromMistake(t, "acks-all-at-once"), {"acks all is never answered", func(r *produce.Rules) {
			r.Reached = func(*produce.Config, *produce.State, *produce.Producer) bool { return false }
		}}},
		"3-shrink": {
			gapFromMistake(t, "answers-not-at-status"), gapFromMistake(t, "acks-all-every-replica"),
			{"answers are given in FETCH alone", func(r *produce.Rules) {
				r.Steps.Status = []produce.Action{produce.ShrinkISR, produce.RaiseHW, produce.Print}
				r.Steps.Append = []produce.Action{produce.GrowLog, produce.RaiseHW}
				r.Steps.Produce = []produce.Action{produce.RefuseBelowMin, produce.GrowLog, produce.AnswerOrQueueProducer, produce.ExpireNewProducer, produce.RaiseHW}
			}},
		},
		"4-min-isr":      {gapFromMistake(t, "min-isr-unchecked")},
		"5-after-append": {gapFromMistake(t, "after-append-unknown")},
		"6-timeout":      {gapFromMistake(t, "no-timeout")},
	}
}

func gapFromMistake(t *testing.T, id string) gap {
	t.Helper()
	for _, mistake := range mistakes.All() {
		if mistake.ID == id {
			return gap{id, mistake.Apply}
		}
	}
	t.Fatalf("the catalogue has no %s", id)
	return gap{}
}

func TestNoCaseNeedsARuleOfALaterStage(t *testing.T) {
	all := gaps(t)
	for _, tc := range tracktest.BuiltIn(t, &exercise) {
		var laterEdits []func(*produce.Rules)
		for _, stage := range exercise.Stages[exercise.StageIndex(tc.Stage)+1:] {
			for _, gap := range all[stage.ID] {
				if exposes(tc, gap.edit) {
					t.Errorf("%s fails a program that lacks stage %s only: %s", tc.Name, stage.ID, gap.description)
				}
			}
			if len(all[stage.ID]) > 0 {
				laterEdits = append(laterEdits, all[stage.ID][0].edit)
			}
		}
		if exposes(tc, laterEdits...) {
			t.Errorf("%s fails a program that lacks all later stages", tc.Name)
		}
	}
}

// Otherwise points would be given for work not done.
func TestEveryCaseNeedsARuleOfItsOwnStage(t *testing.T) {
	all := gaps(t)
	for _, tc := range tracktest.BuiltIn(t, &exercise) {
		stageGaps := all[tc.Stage]
		if len(stageGaps) > 0 && !slices.ContainsFunc(stageGaps, func(gap gap) bool { return exposes(tc, gap.edit) }) {
			t.Errorf("%s passes a program without the rules of its stage", tc.Name)
		}
	}
}

// That no trace has a command of a later stage is tested for every track in cases/tracks.
func TestTheTracesOfAStageHaveItsCommands(t *testing.T) {
	for _, tc := range tracktest.BuiltIn(t, &exercise) {
		index := exercise.StageIndex(tc.Stage)
		has := verbsOf(tc)
		for _, verb := range exercise.Stages[index].Verbs {
			if !has[verb] {
				t.Errorf("%s has no %s", tc.Name, verb)
			}
		}
		if index < exercise.StageIndex("2-wait") && (has["FETCH"] || has["acks all"]) {
			t.Errorf("%s: stage 1 has no FETCH and no acks all", tc.Name)
		}
	}
}

func verbsOf(tc cases.Case) map[string]bool {
	has := map[string]bool{}
	for _, step := range tc.Trace.Steps {
		name := exercise.Grammar.Verbs[step.Command.Verb].Name
		has[name] = true
		if name == "PRODUCE" && step.Command.Args[1] == int64(produce.AcksAll) {
			has["acks all"] = true
		}
	}
	return has
}

// From the exercise: "timeouts beyond the end of the trace before stage 6".
func TestNoRequestTimesOutBeforeStage6(t *testing.T) {
	for _, tc := range tracktest.BuiltIn(t, &exercise) {
		if exercise.StageIndex(tc.Stage) >= exercise.StageIndex("6-timeout") {
			continue
		}
		end := tc.Trace.Steps[len(tc.Trace.Steps)-1].Command.Time
		for i, step := range tc.Trace.Steps {
			args := step.Command.Args
			if exercise.Grammar.Verbs[step.Command.Verb].Name == "PRODUCE" && args[1] == int64(produce.AcksAll) && step.Command.Time+args[3] <= end {
				t.Errorf("%s: %s times out before the trace ends", tc.Name, tc.Trace.Text(i))
			}
		}
	}
}
