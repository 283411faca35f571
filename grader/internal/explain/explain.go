// Package explain finds out why a program is wrong. It is modeled on golang.org/x/tools/go/analysis: each analysis
// is a file, analyses.go lists them in order, and [Explain] runs those whose condition holds.
package explain

import (
	"context"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
)

// Input is what the analyses are given.
type Input struct {
	*Exercise
	Cases       []trial.Case        // the cases of the suite
	IsSubset    bool                // set if Cases is only a selection of the suite's cases
	Runs        []trial.Run         // the program's runs on Cases
	Scored      result.Result       // the program's score, before any diagnosis
	FailFast    bool                // set if grading stopped at the first failed case
	LastFinding result.FirstFinding // the first finding of the previous check, or the zero value
	*Experimenter
	Tell func(phase string) // reports progress
}

// An analysis looks for one kind of finding, and adds it to a [pass], usually by calling [pass.report]. Its function run is
// called only if its function when reports true. It may use the findings of earlier analyses, but must work without them.
type analysis struct {
	name, doc string
	when      func(*pass) bool
	// reserve, if not nil, returns how many runs of the program this analysis needs. Earlier analyses must leave that many
	// unused, but at most a quarter of the budget.
	reserve func(*pass) int
	run     func(context.Context, *pass) error
}

// Explain runs the analyses. After an error it returns what has been found so far.
func Explain(ctx context.Context, in Input) (Diagnosis, error) { return explainWith(ctx, in, analyses) }

func explainWith(ctx context.Context, in Input, list []*analysis) (Diagnosis, error) {
	p := newPass(in)
	budget := p.runsLeft
	for i, a := range list {
		if !a.when(p) {
			continue
		}
		reserved := 0
		for _, later := range list[i+1:] {
			if later.reserve != nil && later.when(p) {
				reserved += min(later.reserve(p), budget/4)
			}
		}
		debuglog.Log(ctx, "analysis", "name", a.name, "does", a.doc)
		p.runsLeft -= reserved
		err := a.run(ctx, p)
		p.runsLeft += reserved
		if err != nil {
			return p.diagnosis(), err
		}
	}
	return p.diagnosis(), nil
}
