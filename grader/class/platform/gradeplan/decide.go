package gradeplan

import "isrgrade/grader/result"

// This file decides whether a student's score is written.

// findScores converts the final scores of the results that count to the platform's maximum.
func (p *planner) findScores(it *Item) error {
	for _, graded := range it.Results {
		if !graded.HasScore() {
			continue
		}
		canConvert := p.choices.Scale && graded.MaxScore > 0
		if p.Max != 0 && p.Max != graded.MaxScore && !canConvert {
			return &MaximumError{OfPlatform: p.Max, OfResults: graded.MaxScore}
		}
		converted := result.ScaleScore(graded.Score(), graded.MaxScore, p.Max, 0)
		it.Scored = append(it.Scored, ScoredResult{graded, converted})
	}
	return nil
}

// decide sets it.Write, even for a plan that only verifies, or else perhaps it.Obstacle. It reports whether there is
// a grade that could be written.
func (p *planner) decide(it *Item) bool {
	due := p.dueGrade(it)
	switch {
	case due == nil:
		return false
	case it.Has(*due) && !(it.IsReplaced && it.Status.IsLostInGradebook):
		it.HasScore = true
	case it.IsAccepted, it.hasScoreInEarlierAttempt():
	case !it.IsReplaced && !it.stateIfDifferent().IsProtected() && p.mayLoseAttempt(it, *due):
		it.Obstacle = IntoEmptyAttempt
	case it.IsReplaced:
		it.Write = due
	case it.stateIfDifferent().IsProtected():
	case p.choices.Keep && !p.choices.Verify && it.Grade.Points != nil:
		it.Obstacle = Kept
		it.Kept = due
	default:
		it.Write = due
	}
	return true
}

// dueGrade returns the grade that the results give the student, or nil if there is none that the platform can take. It
// sets it.Obstacle unless that grade is a score.
func (p *planner) dueGrade(it *Item) *result.Points {
	if len(it.Results) > 0 {
		if it.Obstacle = p.obstacleToScore(it); it.Obstacle != None {
			return nil
		}
		return new(it.Scored[0].Converted)
	}
	switch {
	case p.class.InOtherShards[it.waitingID]:
		it.Obstacle = InOtherShard
	case it.IsWaiting:
		it.Obstacle = NotGraded
	case it.IsStaff:
		it.Obstacle = NoSubmission
	default:
		it.Obstacle = NoSubmission
		it.Missing = p.missing(it)
		if p.wantsZero(it) && it.Missing.NoZero.Kind == ZeroIsAllowed {
			return new(result.Points(0))
		}
	}
	return nil
}

func (p *planner) obstacleToScore(it *Item) Reason {
	switch {
	case it.Hold != nil:
		return Held
	case !it.Results[0].HasScore():
		return GraderFailed
	case it.Grade.Text != "" && !it.IsReplaced:
		return HasText
	case it.Has(it.Scored[0].Converted):
		return None
	}
	return p.whyRefused(it, it.Scored[0].Converted)
}

// whyRefused returns why the platform would not take a grade for the student as it is, or None.
func (p *planner) whyRefused(it *Item, grade result.Points) Reason {
	switch {
	case p.Features.HasScale:
		return OnScale
	case it.IsLocked:
		return Locked
	case p.Features.EnforcesMax && grade > p.Max:
		return AboveMaximum
	case it.Status.IsReopened && it.Status.PenalizesEmptyAttempt:
		return EmptyAttemptIsLate
	case it.Status.LosesGradeOnReopening && p.Features.Attempts.Opens(it.Status.Attempt, grade):
		return LostOnReopening
	case it.Status.MayHideGrade && it.Grade.Points == nil:
		return UnseenGrade
	}
	return None
}
