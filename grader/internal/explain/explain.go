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
	Cases       []trial.Case        // of the suite
	IsSubset    bool                // the cases are a selection
	Runs        []trial.Run         // the program's runs on them
	Scored      result.Result       // the result of the runs
	FailFast    bool                // the runs end at the first failure
	LastFinding result.FirstFinding // of an earlier check; it may be the zero value
	*Experimenter
	Tell func(phase string) // reports progress
}

// An analysis adds one kind of finding to a pass, as a rule by [pass.report]. It may use the findings of earlier analyses, but must work without them.
type analysis struct {
	name, doc string
	when      func(*pass) bool
	reserve   func(*pass) int // if not nil, the runs that earlier analyses must leave, up to a quarter of the budget
	run       func(context.Context, *pass) error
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
