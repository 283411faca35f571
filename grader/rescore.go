package grader

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

// Rescore recomputes a result's points with this suite's weights, without running anything. The result
// must have been graded on the same cases; an unknown case or mistake is an error.
func (s *Suite) Rescore(result Result) (Result, error) {
	byName := make(map[string]*trial.Case, len(s.cases))
	for i := range s.cases {
		byName[s.cases[i].Name] = &s.cases[i]
	}
	rescored := result
	rescored.Score, rescored.MaxScore, rescored.Stages, rescored.Cases = 0, 0, nil, nil
	s.beginStages(&rescored)
	var failed []*trial.Case
	for _, one := range result.Cases {
		of, found := byName[one.Name]
		if !found {
			return Result{}, fmt.Errorf("rescore %s: the suite has no case %s", result.Program, one.Name)
		}
		one.MaxScore, one.Score = Points(of.Max), 0
		if one.Verdict == Accepted {
			one.Score = Points(of.Max)
		} else {
			failed = append(failed, of)
		}
		rescored.Score += one.Score
		addToStage(rescored.Stages, one)
		rescored.Cases = append(rescored.Cases, one)
	}
	var err error
	rescored.Mistakes, err = s.recost(result.Mistakes, failed)
	return rescored, err
}

// recost recomputes the points that each mistake costs, and sorts the most costly first.
func (s *Suite) recost(claims []Claim, failed []*trial.Case) ([]Claim, error) {
	track := s.engine()
	claims = slices.Clone(claims)
	for i := range claims {
		entry := track.Find(claims[i].ID)
		if entry < 0 {
			return nil, fmt.Errorf("rescore a result: unknown mistake %s", claims[i].ID)
		}
		claims[i].Costs = 0
		for _, one := range failed {
			if track.Shows(diagnosis.Hypothesis{{Entry: entry, Way: claims[i].Way}}, one.Trace) {
				claims[i].Costs += Points(one.Max)
			}
		}
	}
	slices.SortStableFunc(claims, func(a, b Claim) int { return cmp.Compare(b.Costs, a.Costs) })
	return claims, nil
}
