package casescmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// A scoring says what a set of cases gives to programs that each make one mistake of the catalogue.
type scoring struct {
	parts   []grader.Part
	scores  map[string]result.Points // by the id of the mistake
	points  map[string]result.Points // what each case is worth, by its name
	exposed map[string][]string      // the ids of the mistakes that each case exposes, by its name
}

func newScoring(ctx context.Context, cfg config.Config, track *gen.Exercise) (scoring, error) {
	parts, err := cfg.Parts(ctx, track)
	if err != nil {
		return scoring{}, err
	}
	suite, err := grader.NewSuite(track, parts)
	if err != nil {
		return scoring{}, fmt.Errorf("divide the points among the cases: %w", err)
	}
	s := scoring{parts, map[string]result.Points{}, suite.PointsByCase(), map[string][]string{}}
	for _, part := range parts {
		table := gen.Matrix(track.Model, part.Cases)
		for m, mistake := range table.Mistakes {
			for c, name := range table.Cases {
				if table.Exposed[m][c] {
					s.exposed[name] = append(s.exposed[name], mistake.ID)
				} else {
					s.scores[mistake.ID] += s.points[name]
				}
			}
		}
	}
	return s, nil
}

// visible returns the cases that students see.
func (s scoring) visible() (all []cases.Case) {
	for _, part := range s.parts {
		if !part.Hidden {
			all = append(all, part.Cases...)
		}
	}
	return all
}

// cheapestFirst returns the mistakes in the order of their scores, the highest first.
func (s scoring) cheapestFirst(mistakes []reference.Metadata) []reference.Metadata {
	return slices.SortedStableFunc(slices.Values(mistakes), func(a, b reference.Metadata) int {
		return cmp.Compare(s.scores[b.ID], s.scores[a.ID])
	})
}
