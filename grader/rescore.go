package grader

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// Rescore recomputes a result's points with this suite's weights and output penalty, without running anything.
// The result must have been graded on the same cases; an unknown case or mistake is an error.
func (s *Suite) Rescore(r result.Result) (result.Result, error) {
	byName := make(map[string]*trial.Case, len(s.cases))
	for i := range s.cases {
		byName[s.cases[i].Name] = &s.cases[i]
		byName[s.cases[i].SecretName] = &s.cases[i] // as results up to release 1.12.0 have it
	}
	rescored := r
	rescored.Score, rescored.MaxScore, rescored.Stages, rescored.Cases = 0, 0, nil, nil
	s.initStages(&rescored)
	var failed []*trial.Case
	for _, c := range r.Cases {
		suiteCase, found := byName[c.Name]
		if !found {
			return result.Result{}, fmt.Errorf("rescore %s: the suite has no case %s", r.Program, c.Name)
		}
		c.MaxScore, c.Score = result.Points(suiteCase.Max), 0
		if c.Verdict == result.Accepted {
			c.Score = result.Points(suiteCase.Max)
		} else {
			failed = append(failed, suiteCase)
		}
		addCase(&rescored, c)
	}
	rescored.ScoreIfFixed = scoreIfFixed(rescored.Cases)
	rescored = rescored.WithOutputPenalty(s.outputPenalty)
	var err error
	rescored.Mistakes, err = s.recomputeCosts(r.Mistakes, failed)
	return rescored, err
}

// recomputeCosts recomputes the points that each mistake costs.
func (s *Suite) recomputeCosts(claims []result.Claim, failed []*trial.Case) ([]result.Claim, error) {
	engine := s.Engine()
	claims = slices.Clone(claims)
	for i := range claims {
		if claims[i].ByEffect {
			continue
		}
		entry := engine.Find(claims[i].ID)
		if entry < 0 {
			return nil, fmt.Errorf("rescore a result: unknown mistake %s", claims[i].ID)
		}
		// A mistake can have several variants. The field Variant says which of them the program has.
		mistake := mistakesearch.Hypothesis{{Entry: entry, Variant: claims[i].Variant}}
		claims[i].Costs = 0
		for _, c := range failed {
			if engine.Shows(mistake, c.Trace) { // the mistake changes the output
				claims[i].Costs += result.Points(c.Max)
			}
		}
	}
	return claims, nil
}
