package moodleroute

import "isrgrade/grader/class/platform/gradeplan"

// A curve is an offset or a multiplier by which the gradebook raises the assignment's grades. The web service does not
// tell of it, so the first raised grade is a [Surprise]. Once the instructor has accepted one, the others are counted.

// hasCurve reports whether the instructor has accepted a raised grade, earlier or by the choices of a plan.
func (b *Book) hasCurve(plan gradeplan.Plan) bool {
	for at, s := range b.students {
		if plan.Items[at].Difference.IsNewlyAccepted && b.isOnlyRaised(s) {
			return true
		}
	}
	return b.Log.HasCurve
}

// isOnlyRaised reports whether the gradebook has more than the student's grade, and nothing else has been a surprise.
func (b *Book) isOnlyRaised(s *student) bool {
	_, grade := s.gradedAttempt(b.Live.Assignment)
	final, surprise := s.inGradebook(), b.Log.receiptOf(s).Surprise
	isRaised := grade != nil && final != nil && *final > *grade && !s.isLocked()
	return isRaised && (surprise == nil || len(surprise.Changes) == 1)
}

// recordAnswers stores what the choices of a plan say about the surprises.
func (b *Book) recordAnswers(r Result) error {
	hasCurve := b.hasCurve(r.Plan)
	if r.answered == nil && hasCurve == b.Log.HasCurve {
		return nil
	}
	b.Log.HasCurve = hasCurve
	return b.Log.update(r.answered, func(_ int, receipt *Receipt) { receipt.Surprise = nil })
}
