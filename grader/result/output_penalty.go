package result

// This file applies the setting output-penalty, which limits what faults of output, such as a debug print, can cost.

// OutputPenaltyKey is the name of that setting in grading.yaml.
const OutputPenaltyKey = "output-penalty"

// The values of CaseResult.Unreadable.
const (
	TooMuchOutput     = "too-much-output"
	SeveralCandidates = "several-candidates" // there are more lines that could be the reply than commands that ask for one
	IncompleteReply   = "incomplete-reply"   // a reply lacks a field, or has a value that cannot be read
)

// ScoreOfCases returns the points of the cases that passed.
func (r Result) ScoreOfCases() Points { return sumOfScores(r.Stages) }

func sumOfScores(stages []StageResult) (score Points) {
	for _, stage := range stages {
		score += stage.Score
	}
	return score
}

// UnreadablePoints returns the points of the failed cases whose replies cannot be read. If there are any,
// Result.ScoreIfFixed is only a lower bound.
func (r Result) UnreadablePoints() (points Points) {
	for _, c := range r.Cases {
		if c.Unreadable != "" {
			points += c.MaxScore
		}
	}
	return points
}

// PenaltyShare returns the most that faults of output cost in this result. The penalty is a percentage, so a
// result with only some of the cases bears only its share.
func (r Result) PenaltyShare() Points {
	if r.OutputPenalty == nil {
		return r.MaxScore
	}
	return (*r.OutputPenalty*r.MaxScore + Hundred/2) / Hundred
}

// RestoredPoints returns how much the measured score exceeds [Result.ScoreOfCases] because of the output penalty.
func (r Result) RestoredPoints() Points {
	if r.OutputPenalty == nil || r.ScoreIfFixed == nil {
		return 0
	}
	return max(0, r.Score-r.ScoreOfCases())
}

// WithOutputPenalty returns the result with the measured score that a penalty gives it. A nil penalty is no limit.
func (r Result) WithOutputPenalty(penalty *Points) Result {
	r.OutputPenalty = penalty
	r.Score = r.ScoreOfCases()
	if penalty != nil && r.ScoreIfFixed != nil {
		r.Score = max(r.Score, *r.ScoreIfFixed-r.PenaltyShare())
	}
	return r
}
