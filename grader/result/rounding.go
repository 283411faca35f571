package result

// This file keeps rounding from giving all points to a program that has lost some.

// ScaleScore converts a score from one maximum to another, and rounds it to the nearest multiple of step. The result
// reaches the new maximum only if the score reaches the old one. A step of 0 is a hundredth. If either maximum is 0,
// which means unknown, the score keeps the other one.
func ScaleScore(score, from, to, step Points) Points {
	step = max(step, 1)
	if from == 0 || to == 0 {
		from = max(from, to)
		to = from
	}
	if from == 0 {
		return (2*score + step) / (2 * step) * step
	}
	rounded := Scale(score, from*step, to) * step
	switch {
	case score < from:
		return min(rounded, (to-1)/step*step)
	case score == from:
		return to
	}
	return max(rounded, to)
}

// withholdUnearned takes a hundredth from each stage of r that has all of its points only by rounding, and lowers the
// scores that include the stage. The argument exact is the result of 100 points from which r was converted.
func (r *Result) withholdUnearned(exact Result) {
	visible := exact.countVisibleStages()
	ofVisible, ofHidden := withholdFromStages(r.Stages, exact.Stages, visible)
	if exact.RestoredPoints() == 0 {
		r.Score -= ofVisible + ofHidden
	}
	if exact.Score < exact.MaxScore {
		r.Score = min(r.Score, max(0, r.MaxScore-1))
	}
	if exact.ScoreIfFixed == nil {
		return
	}
	ofVisible, ofHidden = withholdFromStages(r.ConvertedStagesIfFixed, exact.StagesIfFixed(), visible)
	ifFixed := *r.ScoreIfFixed - ofVisible - ofHidden
	r.Score = max(r.ScoreOfCases(), min(r.Score, ifFixed))
	r.ScoreIfFixed = new(max(ifFixed, r.Score))
	if r.VisibleScoreIfFixed != nil {
		r.VisibleScoreIfFixed = new(*r.VisibleScoreIfFixed - ofVisible)
	}
}

// withholdFromStages changes the shown stages, of which the given number are visible. It returns what it has taken
// from those, and from the others.
func withholdFromStages(shown, exact []StageResult, visible int) (ofVisible, ofHidden Points) {
	var hasLost, showsLoss bool
	for i, stage := range exact {
		if stage.Score == stage.MaxScore {
			continue
		}
		hasLost = true
		showsLoss = showsLoss || shown[i].MaxScore > 0
		if shown[i].Score < shown[i].MaxScore || shown[i].MaxScore == 0 {
			continue
		}
		shown[i].Score--
		if i < visible {
			ofVisible++
		} else {
			ofHidden++
		}
	}
	// The stages that have lost points are worth less than a hundredth, so one of them takes that from a passed stage.
	if hasLost && !showsLoss && sumOfScores(shown) > 0 {
		moveMaximum(shown, exact, -1)
		ofHidden++
	}
	return ofVisible, ofHidden
}
