package grader

import (
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// Suite is a set of cases and their points. It is safe for concurrent use.
type Suite struct {
	exercise *gen.Exercise

	stages   []stage
	cases    []trial.Case
	isSubset bool // set if the suite was returned by [Suite.Only]

	outputPenalty *result.Points // see [Suite.WithOutputPenalty]

	// edited returns the cases of [Suite.WithEditedCases]. It is nil for other suites, and for a subset.
	edited func() []cases.Case

	// Exercise has the engine and the caches with which programs are diagnosed. It is shared with the suites that
	// [Suite.Only] returns.
	*diagnosis.Exercise
}

type stage struct {
	id, title string
	maxScore  result.Points
	hidden    bool
}

// Part is a group of cases in a suite, usually one stage.
type Part struct {
	ID     string // the stage's id
	Title  string
	Weight int64 // relative to the other parts
	Hidden bool
	// Long marks cases that are scored but are too long to use in the diagnosis.
	Long bool
	// Public marks a course's own tests, which are always run and are compared strictly.
	Public bool
	Cases  []cases.Case
}

// NewSuite returns a suite for the exercise. It divides 100 points among the parts by weight, and each part's points evenly
// among its cases. Variations (hidden copies of cases, with other numbers) are an exception: they are weighted by the points
// of their originals. Parts without cases are dropped.
func NewSuite(exercise *gen.Exercise, parts []Part) (*Suite, error) {
	parts = slices.DeleteFunc(slices.Clone(parts), func(part Part) bool { return len(part.Cases) == 0 })
	weights := make([]int64, len(parts))
	for i, part := range parts {
		weights[i] = part.Weight
	}
	suite := &Suite{exercise: exercise, Exercise: diagnosis.NewExercise(exercise)}
	pointsOf := map[string]result.Points{}
	for i, points := range apportion(result.Hundred, weights) {
		suite.stages = append(suite.stages, stage{parts[i].ID, parts[i].Title, points, parts[i].Hidden})
		for k, maxScore := range apportion(points, caseWeights(parts[i].Cases, pointsOf)) {
			c := parts[i].Cases[k]
			if _, seen := pointsOf[c.Name]; seen {
				return nil, fmt.Errorf("two cases are named %s; each case needs a unique name", c.Name)
			}
			pointsOf[c.Name] = maxScore
			suite.cases = append(suite.cases, newSuiteCase(c, parts[i], maxScore))
		}
	}
	return suite, nil
}

func newSuiteCase(c cases.Case, part Part, maxScore result.Points) trial.Case {
	c.Stage = part.ID
	graded := trial.NewCase(c)
	graded.Hidden, graded.Long, graded.Public, graded.Max = part.Hidden, part.Long, part.Public, int64(maxScore)
	return graded
}

// StageParts groups cases into one part per stage of the track, plus one for the user's own cases.
func StageParts(track *cases.Track, found []cases.Case) []Part {
	byStage := map[string][]cases.Case{}
	for _, c := range found {
		byStage[c.Stage] = append(byStage[c.Stage], c)
	}
	var parts []Part
	for _, stage := range track.Stages {
		parts = append(parts, Part{ID: stage.ID, Title: stage.Title, Weight: int64(stage.Weight), Cases: byStage[stage.ID]})
	}
	return append(parts, Part{ID: cases.OwnStage, Title: ownStageTitle, Weight: ownStageWeight, Cases: byStage[cases.OwnStage]})
}

// ownStageWeight is the weight of the user's own cases that belong to no stage. It equals the sum of the weights of a track's
// stages.
const ownStageWeight = 100

// ownStageTitle is part of the digests that output folders store, so it must not change.
const ownStageTitle = "cases of your own"

// Only returns a suite of the cases for which keep reports true. Each case keeps its points.
func (s *Suite) Only(keep func(c cases.Case) bool) *Suite {
	subset := &Suite{exercise: s.exercise, isSubset: true, Exercise: s.Exercise, outputPenalty: s.outputPenalty}
	stagePoints := map[string]result.Points{}
	for _, c := range s.cases {
		if keep(c.Case) {
			subset.cases = append(subset.cases, c)
			stagePoints[c.Stage] += result.Points(c.Max)
		}
	}
	for _, stage := range s.stages {
		if maxScore, found := stagePoints[stage.id]; found {
			stage.maxScore = maxScore
			subset.stages = append(subset.stages, stage)
		}
	}
	return subset
}

// Stages returns the parts of the suite with their points and numbers of cases, as in a result in which nothing has run.
func (s *Suite) Stages() []result.StageResult {
	var r result.Result
	s.initStages(&r)
	return r.Stages
}

// PointsByCase returns the points that each case is worth, by its name.
func (s *Suite) PointsByCase() map[string]result.Points {
	points := map[string]result.Points{}
	for _, c := range s.cases {
		points[c.Name] = result.Points(c.Max)
	}
	return points
}

// VisibleCases returns every trace that may be revealed to the student, shortest first.
func (s *Suite) VisibleCases() ([]trial.Case, error) { return s.Exercise.VisibleCases(s.cases) }

// Len returns the number of cases.
func (s *Suite) Len() int { return len(s.cases) }

func (s *Suite) casesOf(stage string) []trial.Case {
	return lists.Filter(s.cases, func(c trial.Case) bool { return c.Stage == stage })
}
