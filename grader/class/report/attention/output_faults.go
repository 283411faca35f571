package attention

import (
	"fmt"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// This file has the questions about faults of output. The setting output-penalty answers them for the whole class, so
// points are set by hand only where it cannot apply.

// examplePenalty is the deduction that the list suggests.
const examplePenalty = "10%"

// isCoveredByPenalty reports whether the output penalty has settled what the program's faults of output cost.
func isCoveredByPenalty(s summary.Summary) bool { return s.HasOutputPenalty && s.ScoreIfFixed != nil }

// lowScoreKey returns the key of the question whether a low score is fair, under whichever heading it is asked.
func lowScoreKey(s summary.Summary) string {
	if s.Measured() == 0 {
		return decision.KeyZero
	}
	return decision.KeyCostlyFault
}

// askUnreadableReplies lists a program whose faults of output may cost more than the output penalty, which does not
// cover replies that cannot be read. It leaves out a low score, which has its own entry, and points that are set.
func askUnreadableReplies(r StudentRecord) []Question {
	s := r.Program()
	if !s.HasOutputPenalty || isLow(s) || s.PointsSet {
		return nil
	}
	best := s.Measured() + s.UnreadablePoints
	if s.ScoreIfFixed != nil {
		best = *s.ScoreIfFixed + s.UnreadablePoints
	}
	if best-s.Measured() <= s.PenaltyShare {
		return nil
	}
	const problem = "%s points; its replies cannot be read in cases that are worth %s more"
	return r.askForPoints(decision.KeyUnreadable, fmt.Sprintf(problem, s.Measured(), s.UnreadablePoints))
}

// oldResultsWarning returns a warning if some results are too old for the output penalty, or nil.
func (class Index) oldResultsWarning() []string {
	var old []string
	for _, s := range class.Summaries {
		if s.HasOutputPenalty && s.PredatesIfFixed {
			old = append(old, students.Person{ID: s.ID, Name: s.Name}.Label())
		}
	}
	if old == nil {
		return nil
	}
	const text = "%s does not apply to results that are too old to have score_if_fixed (%s); run batch with --regrade"
	return []string{fmt.Sprintf(text, result.OutputPenaltyKey, countAndName(old))}
}
