package result

import (
	"cmp"
	"slices"
)

// Programs are scored and stored of 100 points, so that a change of the assignment's total runs none of them. This
// file converts a result to that total, just before a person or a platform gets it.

// Hundred is the number of points of which programs are scored. A number of these points is a percentage.
const Hundred = 100 * point

// A Total is the number of points that an assignment is worth. The zero value stands for 100.
type Total Points

// NewTotal returns the total with the given maximum. That of 100 points is the zero value.
func NewTotal(maximum Points) Total {
	if maximum == Hundred {
		return 0
	}
	return Total(maximum)
}

// Max returns the total as points.
func (t Total) Max() Points { return cmp.Or(Points(t), Hundred) }

// Of converts points of 100 to the total.
func (t Total) Of(percent Points) Points { return Scale(percent, Hundred, t.Max()) }

// String formats the total as [Points] does.
func (t Total) String() string { return t.Max().String() }

// MarshalJSON writes the total as a JSON number.
func (t Total) MarshalJSON() ([]byte, error) { return t.Max().MarshalJSON() }

// UnmarshalJSON reads a JSON number with at most two decimals.
func (t *Total) UnmarshalJSON(text []byte) error {
	var maximum Points
	err := maximum.UnmarshalJSON(text)
	*t = NewTotal(maximum)
	return err
}

// Scale converts points from one maximum to another, and rounds them to the nearest hundredth. If either maximum is 0,
// which means unknown, it returns them unchanged. A student's score needs [ScaleScore] instead.
func Scale(score, from, to Points) Points {
	if from == 0 || to == 0 {
		return score
	}
	return (score*to*2 + from) / (from * 2)
}

// SameShare reports whether two scores with different maxima can both be the same share, rounded to hundredths. Scores
// with the same maximum must be equal.
func SameShare(a, maxA, b, maxB Points) bool {
	gap := a*maxB - b*maxA
	return 2*max(gap, -gap) < maxA+maxB
}

// In converts a result of 100 points to a total. The score is rounded once, as a whole, but neither it nor a stage is
// rounded up to all points. The stages' maxima add up to the result's, their points to the cases' score, and the cases
// to their stage.
func (r Result) In(total Total) Result {
	if total == 0 {
		return r
	}
	exact := r
	if exact.ScoreIfFixed != nil {
		r.ConvertedStagesIfFixed = total.stages(exact.StagesIfFixed(), exact.countVisibleStages())
	}
	r.Stages = total.stages(exact.Stages, exact.countVisibleStages())
	r.Score, r.MaxScore = total.Of(r.Score), total.Of(r.MaxScore)
	r.ScoreIfFixed, r.VisibleScoreIfFixed = total.ofOptional(r.ScoreIfFixed), total.ofOptional(r.VisibleScoreIfFixed)
	if !exact.mayRoundUpToAll() {
		r.withholdUnearned(exact)
	}
	r.Cases = slices.Clone(r.Cases)
	for i, stage := range r.Stages {
		divideAmongCases(r.Cases, exact.Stages[i], stage)
	}
	r.Mistakes = slices.Clone(r.Mistakes)
	for i, claim := range r.Mistakes {
		r.Mistakes[i].Costs = total.Of(claim.Costs)
	}
	r.ChoiceDoubts = total.doubts(r.ChoiceDoubts)
	return r
}

func (t Total) ofOptional(percent *Points) *Points {
	if percent == nil {
		return nil
	}
	return new(t.Of(*percent))
}

// countVisibleStages returns the number of stages before the first one with a hidden case.
func (r Result) countVisibleStages() int {
	if at := slices.IndexFunc(r.Cases, func(c CaseResult) bool { return c.Hidden }); at >= 0 {
		return max(0, slices.IndexFunc(r.Stages, func(s StageResult) bool { return s.ID == r.Cases[at].Stage }))
	}
	return len(r.Stages)
}

// A divider converts the parts of a sum one after the other, so that the converted parts add up to the converted sum.
type divider struct{ from, to, sum Points }

func (d *divider) next(part Points) Points {
	before := Scale(d.sum, d.from, d.to)
	d.sum += part
	if d.to == 0 {
		return 0
	}
	return Scale(d.sum, d.from, d.to) - before
}

// Stages converts stages of 100 points to the total.
func (t Total) Stages(exact []StageResult) []StageResult { return t.stages(exact, len(exact)) }

// stages rounds the first ones, which are visible, by themselves. Their points then say nothing about hidden cases.
func (t Total) stages(exact []StageResult, visible int) []StageResult {
	shown, maxima := slices.Clone(exact), divider{from: Hundred, to: t.Max()}
	for i, stage := range exact {
		shown[i].MaxScore = maxima.next(stage.MaxScore)
		shown[i].Score = (&divider{from: stage.MaxScore, to: shown[i].MaxScore}).next(stage.Score)
	}
	t.spreadRounding(shown[:visible], exact[:visible], 0)
	t.spreadRounding(shown, exact, visible)
	return shown
}

// spreadRounding moves single hundredths until the points of the shown stages add up to the converted sum of the exact
// ones. It prefers the stages from the index first on.
func (t Total) spreadRounding(shown, exact []StageResult, first int) {
	missing := t.Of(sumOfScores(exact)) - sumOfScores(shown)
	for missing != 0 {
		step := Points(cmp.Compare(missing, 0))
		if !t.roundPartialStage(shown[first:], exact[first:], step) && !t.roundPartialStage(shown, exact, step) {
			moveMaximum(shown, exact, step)
		}
		missing -= step
	}
}

// roundPartialStage adds step to the partly passed stage that is furthest from its exact points, and reports whether
// there was one with room for it.
func (t Total) roundPartialStage(shown, exact []StageResult, step Points) bool {
	remainder := func(i int) Points { return step * (exact[i].Score*t.Max() - shown[i].Score*Hundred) }
	best := -1
	for i, stage := range shown {
		isPartial := 0 < exact[i].Score && exact[i].Score < exact[i].MaxScore
		hasRoom := 0 <= stage.Score+step && stage.Score+step <= stage.MaxScore
		if isPartial && hasRoom && (best < 0 || remainder(i) > remainder(best)) {
			best = i
		}
	}
	if best >= 0 {
		shown[best].Score += step
	}
	return best >= 0
}

// moveMaximum adds step to a passed stage, and moves that much of the maximum from a failed stage to it. A passed stage
// thus keeps all of its points, and a failed one gets none.
func moveMaximum(shown, exact []StageResult, step Points) {
	var passed, failed int
	for i, stage := range shown {
		if exact[i].Score > 0 && stage.Score == stage.MaxScore && stage.Score+step >= 0 {
			passed = i
		}
		if exact[i].Score < exact[i].MaxScore && stage.MaxScore-step >= stage.Score {
			failed = i
		}
	}
	shown[passed].Score += step
	shown[passed].MaxScore += step
	shown[failed].MaxScore -= step
}

// divideAmongCases gives a converted stage's points to its passed cases, and the rest of its maximum to the others.
func divideAmongCases(all []CaseResult, exact, shown StageResult) {
	earned := divider{from: exact.Score, to: shown.Score}
	lost := divider{from: exact.MaxScore - exact.Score, to: shown.MaxScore - shown.Score}
	for i, c := range all {
		if c.Stage == exact.ID {
			all[i].Percent = c.MaxScore
			all[i].Score = earned.next(c.Score)
			all[i].MaxScore = all[i].Score + lost.next(c.MaxScore-c.Score)
		}
	}
}

// Share returns what the case is worth of 100 points. Unlike MaxScore, it is not rounded to 0 by a small total.
func (c CaseResult) Share() Points { return cmp.Or(c.Percent, c.MaxScore) }
