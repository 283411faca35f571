package gradebook

import "isrgrade/grader/class/uploaded"

// If Moodle grants attempts automatically, each uploaded grade opens a new attempt. The worksheet then shows the empty cell of
// that attempt, while the gradebook keeps the grade. Filling that cell again would cost the student another attempt.

// gradeOfEarlierAttempt returns the grade that was written or seen for an attempt before the one that the row shows. It returns
// nil if there is none, or if the row has a grade of its own.
func (r *row) gradeOfEarlierAttempt() *uploaded.Grade {
	base := r.person.Base
	if len(base) > 0 && base[0].Attempt != "" && base[0].Attempt == r.Modified {
		base = base[1:] // the attempt for which this grade was written is still open, so the grade has not arrived
	}
	if !r.person.Submission.IsReopened || !isBlank(r.cell) || len(base) == 0 || base[0].Points == nil {
		return nil
	}
	return &base[0]
}

// hasScoreInEarlierAttempt reports whether the row must stay empty, because an earlier attempt was given the final score.
func (r *row) hasScoreInEarlierAttempt() bool {
	earlier := r.gradeOfEarlierAttempt()
	if earlier == nil || r.isReplaced {
		return false
	}
	return r.scoreIs(uploaded.Base{*earlier}) || len(r.results) == 0 && r.Reopened && earlier.IsZero()
}

// isArrivalUnknown reports whether a grade was written into a reopened attempt, and the row may still show that attempt: in
// another time zone, or with work that was handed in since.
func (r *row) isArrivalUnknown() bool {
	earlier := r.gradeOfEarlierAttempt()
	return earlier != nil && earlier.Attempt != "" && (!r.Reopened || uploaded.MayBeSameDate(earlier.Attempt, r.Modified))
}
