package result

import "slices"

// ScoreIfFixed returns the points that a case would get without faults of output.
func (c CaseResult) ScoreIfFixed() Points {
	if c.PassesIfFixed {
		return c.MaxScore
	}
	return c.Score
}

// StagesIfFixed returns the stages with the points that they would have without faults of output. These add up to
// Result.ScoreIfFixed, if that is set. The numbers of passed cases are unchanged.
func (r Result) StagesIfFixed() []StageResult {
	if r.ScoreIfFixed == nil {
		return r.Stages
	}
	if len(r.ConvertedStagesIfFixed) > 0 {
		return r.ConvertedStagesIfFixed
	}
	stages := slices.Clone(r.Stages)
	rest, hidden := *r.ScoreIfFixed, -1
	for i := range stages {
		for _, c := range r.Cases {
			switch {
			case c.Stage != stages[i].ID:
			case c.Hidden:
				hidden = i
			default:
				stages[i].Score += c.ScoreIfFixed() - c.Score
			}
		}
		rest -= stages[i].Score
	}
	// A concealed case does not say whether it would pass. The hidden cases form one stage, so the total tells.
	// After [Result.In], the rest also has the rounding of the other stages, which must not push it out of range.
	if hidden >= 0 {
		stages[hidden].Score = min(stages[hidden].Score+max(0, rest), stages[hidden].MaxScore)
	}
	return stages
}
