package gradeplan

import (
	"cmp"

	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// A Difference says why a student's grade is not the final score, and what can be done about it.
type Difference struct {
	Reason Reason
	Remedies
	// Before is the grade that isrgrade wrote, if somebody has changed it on the platform since.
	Before *uploaded.Grade
	// AcceptedScores are the final scores at the time for which [Remedies.WasAccepted] is set.
	AcceptedScores []result.Points
}

// Remedies say which advice suits a grade that differs from the final score.
type Remedies struct {
	CanWrite bool // a plan that writes corrects the grade
	// LacksZero is set if that takes [Choices.ZeroMissing].
	LacksZero bool
	// PlatformMayBeRight is set if the user must choose between the grade and the results. CanReplace is set if
	// [Choices.Replace] would write the score.
	PlatformMayBeRight, CanReplace bool
	// IsChanged is set if the grade was set on the platform, and IsConflict if also the score was never written.
	IsChanged, IsConflict bool
	// IsLeftOver is set if the student has no submission, and still has the grade that isrgrade wrote for one.
	IsLeftOver bool
	// WasAccepted is set if the user has accepted this grade before, when the student had another final score.
	// PlatformMayBeRight is then set too, even if IsConflict is.
	WasAccepted     bool
	IsNewlyAccepted bool // [Choices.Accept] names the student
	// AgreeingScore is the final score with which the student's page would agree with a changed or accepted grade. It
	// is nil if the two agree, or if the student has no page of their own.
	AgreeingScore *result.Points
	// LateDeduction is what the instructor has deducted from late work, if the grade is even lower than the resulting
	// score. The platform's late policy may then have punished the lateness a second time.
	LateDeduction result.Points
	// RuleDeduction is the same for the late rule.
	RuleDeduction result.Points
}

// compare compares the student's grade, as the plan leaves it, with the final score. It does not rely on the decision
// whether to write the grade, so a mistake in that decision cannot hide a difference.
func (p *planner) compare(it *Item, isNewlyAccepted bool) {
	d, grade := &it.Difference, it.gradeAfter()
	agrees := true
	for _, scored := range it.Scored {
		agrees = agrees && grade.Agrees(scored.Score(), scored.MaxScore)
	}
	if len(it.Scored) == 0 {
		d.LacksZero = p.lacksWrittenZero(it)
		agrees = grade.AgreesWithNoScore() && !it.Obstacle.awaitsGrading() && !d.LacksZero
	}
	if !agrees {
		it.State = it.stateIfDifferent()
	}
	if it.isBelowScore() {
		d.LateDeduction = p.deductionIfLate(it)
		d.RuleDeduction = it.Scored[0].LateDeduction()
	}
	if it.IsAccepted {
		d.IsNewlyAccepted = isNewlyAccepted
		d.AgreeingScore = p.agreeingScore(it)
	}
	it.Outcome = p.classify(it, agrees)
	it.MayLoseTwice = p.Features.HidesPenalty && it.Write != nil &&
		len(it.Scored) == 1 && it.Scored[0].LateDeduction() > 0
	if p.Features.HidesPenalty && d.LateDeduction == 0 {
		if deduction := p.deductionIfLate(it); deduction > p.history.LateWarnings[it.ID()] {
			it.PenaltyWarning = deduction
		}
	}
}

// ID returns the id that names the student in "isrgrade decide".
func (it Item) ID() string {
	if len(it.Scored) > 0 {
		return it.Scored[len(it.Scored)-1].ID
	}
	return it.IDs[0]
}

// classify returns the outcome, and puts the advice for one that differs into it.Difference. It is the same with and
// without [Choices.Verify], so that both name the same students.
func (p *planner) classify(it *Item, agrees bool) Outcome {
	d := &it.Difference
	d.Reason = it.Obstacle
	mayBeOverridden := it.IsLocked && !p.Features.ShowsLockedGrades
	switch {
	case it.gradeAfter().IsExcused():
		return Excused
	case it.IsAccepted && agrees && !mayBeOverridden && it.Hold == nil:
		return Agrees // There was nothing to accept.
	case it.IsAccepted:
		return Accepted
	case it.Hold != nil:
		d.Reason = Held
	case it.hasScoreInEarlierAttempt() && it.isArrivalUnknown():
		d.Reason = ArrivalUnknown
		d.PlatformMayBeRight, d.CanReplace = true, true
	case it.Obstacle.awaitsGrading():
	case it.hasScoreInEarlierAttempt():
		return Reopened
	case len(it.Results) == 0 && it.Status.HidesEarlierAttempt:
		d.Reason, d.PlatformMayBeRight = EmptyAttempt, true
	case it.keepsEarlierGrade():
		d.Reason, d.PlatformMayBeRight = EarlierGradeCounts, true
	case p.hasZeroOfLostSubmission(it):
		d.Reason, d.PlatformMayBeRight = SubmissionGone, true
	case d.LacksZero:
		d.Reason = ZeroNotArrived
		d.CanWrite, d.PlatformMayBeRight = true, true
	case agrees && mayBeOverridden:
		d.Reason, d.PlatformMayBeRight = MayBeOverridden, true
	case agrees:
		return Agrees
	case p.hasUndonePoints(it):
		d.Reason = PointsUndone
		d.LacksZero = p.undonePoints(it) == UndoneAllowsZero
		d.CanWrite = d.LacksZero
	default:
		p.advise(it)
	}
	return Differs
}

// advise completes it.Difference by the rule of the student's [State].
func (p *planner) advise(it *Item) {
	d, rule, base := &it.Difference, it.State.rule(), it.Known.Base
	canReplace := len(it.Scored) == 1 && p.whyRefused(it, it.Scored[0].Converted) == None
	// A penalty that the platform does not show cannot be the reason why an old grade is still there.
	if p.Features.HidesPenalty && it.scoreIs(base) && base.HasSurvived(it.Grade) {
		rule.reason = NotArrived
	}
	d.Reason = cmp.Or(it.Obstacle, rule.reason)
	if it.Obstacle == NoSubmission && base.WroteLast(it.Grade) {
		d.Reason, d.IsLeftOver = LeftOver, true
	}
	switch {
	case rule.remedy == replaceIt && canReplace:
		d.IsConflict, d.CanReplace = true, true
	case it.Obstacle == EmptyAttemptIsLate, it.Obstacle == LostOnReopening, it.Obstacle == UnseenGrade,
		it.Obstacle == GroupWouldReopen:
		// The reason says what to do.
	case rule.remedy == writeIt && it.Obstacle == None:
		d.CanWrite = true
	default:
		d.PlatformMayBeRight, d.CanReplace = true, canReplace
	}
	d.IsChanged = rule.isProtected && it.Obstacle == None
	last := it.Known.LastAccepted
	if !d.CanWrite && last.IsAbout(it.Grade) && !last.HasSameScores(p.acceptance(it)) {
		d.WasAccepted, d.PlatformMayBeRight = true, true
		for _, score := range last.Scores {
			d.AcceptedScores = append(d.AcceptedScores, result.ScaleScore(score, last.OutOf.Max(), p.Max, 0))
		}
		return
	}
	if d.IsChanged || it.Obstacle == Locked {
		d.AgreeingScore = p.agreeingScore(it)
	}
	if d.IsChanged && it.State != External && base[0].Points != nil {
		d.Before = &base[0]
	}
}

// agreeingScore returns the value of [Remedies.AgreeingScore].
func (p *planner) agreeingScore(it *Item) *result.Points {
	grade := it.gradeAfter()
	if len(it.Scored) != 1 || grade.Points == nil || it.IsLocked && !p.Features.ShowsLockedGrades {
		return nil
	}
	scored := it.Scored[0]
	if grade.Agrees(scored.Score(), scored.MaxScore) || p.sharers[scored.ID] > 1 || len(scored.Members) > 1 {
		return nil
	}
	return new(result.Scale(*grade.Points, grade.Max, scored.MaxScore))
}

// isBelowScore reports whether the platform has a lower grade than the final score, and not just an outdated one.
func (it *Item) isBelowScore() bool {
	grade := it.gradeAfter()
	if len(it.Scored) != 1 || grade.Points == nil || !it.IsAccepted && it.State.rule().remedy == writeIt {
		return false
	}
	return *grade.Points < it.Scored[0].Converted && !grade.Agrees(it.Scored[0].Score(), it.Scored[0].MaxScore)
}

// deductionIfLate returns the instructor's deduction if the work is late, and otherwise 0.
func (p *planner) deductionIfLate(it *Item) result.Points {
	if len(it.Scored) != 1 {
		return 0
	}
	scored := it.Scored[0]
	if !scored.Lateness().IsLate() && !p.lateness[scored.ID].IsLate() || scored.PointsSet {
		return 0
	}
	return scored.Result.Score - scored.LateDeduction() - scored.Score()
}
