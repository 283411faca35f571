package gradeplan

import (
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
	"slices"
)

// If a platform grants attempts automatically, each grade opens a new attempt. It then shows the empty grade of that
// attempt, while its gradebook keeps the old one. Writing the score again would cost the student another attempt.

// gradeOfEarlierAttempt returns the grade that was written or seen for an attempt before the present one. It returns
// nil if there is none, or if the present attempt has a grade of its own.
func (it *Item) gradeOfEarlierAttempt() *uploaded.Grade {
	base := it.Known.Base
	if len(base) > 0 && base[0].Attempt != "" && base[0].Attempt == it.Version {
		base = base[1:] // The attempt for which this grade was written is still open, so the grade has not arrived.
	}
	if !it.Known.Submission.IsReopened || !it.isBlank() || len(base) == 0 || base[0].Points == nil {
		return nil
	}
	return &base[0]
}

// hasScoreInEarlierAttempt reports whether the grade must stay empty, because an earlier attempt has the final score.
func (it *Item) hasScoreInEarlierAttempt() bool {
	earlier := it.gradeOfEarlierAttempt()
	if earlier == nil || it.IsReplaced {
		return false
	}
	return it.scoreIs(uploaded.Base{*earlier}) ||
		len(it.Results) == 0 && it.Status.HidesEarlierAttempt && earlier.IsZero()
}

// keepsEarlierGrade reports whether a student without a score is left with the grade of an earlier attempt, as after a
// new attempt that has only text.
func (it *Item) keepsEarlierGrade() bool {
	if len(it.Results) > 0 || it.Write != nil {
		return false
	}
	return it.Status.EarlierGrade != nil || it.gradeOfEarlierAttempt() != nil
}

// isArrivalUnknown reports whether a grade was written into a reopened attempt, and the platform may still show that
// attempt: with its version written in another way, or with work that was handed in since. The student must have a
// [Item.gradeOfEarlierAttempt].
func (it *Item) isArrivalUnknown() bool {
	earlier := it.gradeOfEarlierAttempt()
	if earlier.Attempt == "" {
		return false
	}
	return !it.Status.HidesEarlierAttempt || uploaded.MayBeSameDate(earlier.Attempt, it.Version)
}

// mayLoseAttempt reports whether a grade would go into an empty, reopened attempt, and may do harm there. It may use
// that attempt up, or replace a grade that somebody has given for the earlier one.
func (p *planner) mayLoseAttempt(it *Item, grade result.Points) bool {
	if !it.Status.IsReopened {
		return false
	}
	if base := it.Known.Base; it.scoreIs(base) && base[0].Attempt != "" && base[0].Attempt == it.Version {
		return false // The user has asked for this very grade, and it has not arrived.
	}
	rules := p.Features.Attempts
	return rules == nil || it.Grade.Points != nil || rules.Opens(it.Status.Attempt, grade)
}

// holdsDraft reports whether the student's work is a draft whose grade would use up an attempt, or replace the grade
// of submitted work.
func (p *planner) holdsDraft(it *Item) bool {
	if it.Status.Work != Draft || len(it.Matched) != 1 || !it.Matched[0].HasScore() {
		return false
	}
	score, outOf := it.Matched[0].Score(), it.Matched[0].MaxScore
	if it.Grade.Agrees(score, outOf) {
		return false
	}
	rules := p.Features.Attempts
	if rules == nil { // Only a reopened attempt shows that the assignment has several.
		return slices.ContainsFunc(p.Students, func(s Recipient) bool { return s.Status.IsReopened })
	}
	base := p.recall(it.Ref).Base
	isTakenBack := it.Grade.Points != nil && base.MayReplace(it.Grade) && !base.IsOfDraft(it.Grade)
	grade := result.ScaleScore(score, outOf, p.Max, 0)
	usesUpAttempt := rules.Max >= 0 && rules.Opens(it.Status.Attempt, grade) // A negative number means no limit.
	return isTakenBack || it.Status.Attempt > 0 || usesUpAttempt
}
