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
	s.initStages(&rescored)
	var failed []*trial.Case
	for _, c := range result.Cases {
		suiteCase, found := byName[c.Name]
		if !found {
			return Result{}, fmt.Errorf("rescore %s: the suite has no case %s", result.Program, c.Name)
		}
		c.MaxScore, c.Score = Points(suiteCase.Max), 0
		if c.Verdict == Accepted {
			c.Score = Points(suiteCase.Max)
		} else {
			failed = append(failed, suiteCase)
		}
		addCase(&rescored, c)
	}
	var err error
	rescored.Mistakes, err = s.recomputeCosts(result.Mistakes, failed)
	return rescored, err
}

// recomputeCosts recomputes the points that each mistake costs, and sorts the most costly first.
func (s *Suite) recomputeCosts(claims []Claim, failed []*trial.Case) ([]Claim, error) {
	engine := s.engine()
	claims = slices.Clone(claims)
	for i := range claims {
		entry := engine.Find(claims[i].ID)
		if entry < 0 {
			return nil, fmt.Errorf("rescore a result: unknown mistake %s", claims[i].ID)
		}
		mistake := diagnosis.Hypothesis{{Entry: entry, Way: claims[i].Way}} // Way is the variant
		claims[i].Costs = 0
		for _, c := range failed {
			if engine.Shows(mistake, c.Trace) { // the mistake changes the output
				claims[i].Costs += Points(c.Max)
			}
		}
	}
	slices.SortStableFunc(claims, func(a, b Claim) int { return cmp.Compare(b.Costs, a.Costs) })
	return claims, nil
}
