package summary

import (
	"isrgrade/cases"
	"isrgrade/grader/result"
)

// StageScore is a submission's score in one stage, without its faults of output.
type StageScore struct {
	ID, Title       string
	Score, MaxScore result.Points
	// AllRulesScore and AllRulesMax are the part of Score and MaxScore that comes from the cases in which all rules
	// meet. Nearly every wrong program fails those, so they say nothing about the rule of the stage.
	AllRulesScore, AllRulesMax result.Points
	// LacksCases is set if the result does not list all cases of the stage, as after a failed build. AllRulesMax may
	// then be too low.
	LacksCases bool
}

func stageScore(stage result.StageResult, all []result.CaseResult) StageScore {
	score := StageScore{ID: stage.ID, Title: stage.Title, Score: stage.Score, MaxScore: stage.MaxScore}
	listed := 0
	for _, c := range all {
		if c.Stage != stage.ID {
			continue
		}
		listed++
		if hasAllRules(c) {
			score.AllRulesScore += c.ScoreIfFixed()
			score.AllRulesMax += c.MaxScore
		}
	}
	score.LacksCases = listed < stage.Cases
	return score
}

// hasAllRules excludes the hidden cases, which form a stage of their own and whose names --show may conceal.
func hasAllRules(c result.CaseResult) bool { return !c.Hidden && cases.HasAllRules(c.Name) }

// firstFailure describes where a program with an unexplained fault first goes wrong. The stage is "" if the program
// passes the stage's own cases, so that the fault is not counted under the topic of that stage.
func firstFailure(r result.Result) (title, stage string) {
	const prefix = "the program first goes wrong in "
	failsAllRules, failsOwn := false, false
	for _, c := range r.Cases {
		if c.Stage == r.NextStage && c.Verdict != result.Accepted {
			failsAllRules = failsAllRules || hasAllRules(c)
			failsOwn = failsOwn || !hasAllRules(c)
		}
	}
	if failsAllRules && !failsOwn {
		return prefix + "the all-rules cases", ""
	}
	if r.NextStage == "hidden" {
		return prefix + "the hidden cases", r.NextStage
	}
	return prefix + r.NextStage, r.NextStage
}
