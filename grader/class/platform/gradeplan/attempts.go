package gradeplan

import "isrgrade/grader/class/record/uploaded"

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
	return it.scoreIs(uploaded.Base{*earlier}) || len(it.Results) == 0 && it.Status.IsReopened && earlier.IsZero()
}

// keepsEarlierGrade reports whether a student without a score is left with the grade of an earlier attempt, as after a
// new attempt that has only text.
func (it *Item) keepsEarlierGrade() bool {
	if len(it.Results) > 0 || it.Write != nil {
		return false
	}
	return it.Status.HasEarlierGrade || it.gradeOfEarlierAttempt() != nil
}

// isArrivalUnknown reports whether a grade was written into a reopened attempt, and the platform may still show that
// attempt: with its version written in another way, or with work that was handed in since. The student must have a
// [Item.gradeOfEarlierAttempt].
func (p *planner) isArrivalUnknown(it *Item) bool {
	earlier := it.gradeOfEarlierAttempt()
	if earlier.Attempt == "" {
		return false
	}
	return !it.Status.IsReopened || p.Features.MayBeSameVersion(earlier.Attempt, it.Version)
}
