package grader

import (
	"context"
	"slices"
	"sync"

	"isrgrade/cases"
	"isrgrade/cases/vary"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A program that has memorized the answers of the visible cases can pass their hidden variations too, by copying numbers
// from its input. It fails an edited case, in which one command is left out and another is repeated. This file runs such
// cases. They give no points, and only the instructor learns the outcome.

// WithEditedCases returns a suite that also detects programs that have memorized the answers. It runs each program on edited
// copies of the visible cases that the program passes, and records the outcome in [result.Grade.Edited]. The seed
// chooses the edits, and must be kept from students.
func (s *Suite) WithEditedCases(seed uint64) *Suite {
	var originals []cases.Case
	for _, c := range s.Visible().cases {
		originals = append(originals, c.Case)
	}
	extended := *s
	extended.edited = sync.OnceValue(func() []cases.Case { return vary.Edited(s.Track(), originals, seed) })
	return &extended
}

// HasEnoughEditedCases reports whether a right program would run so many edited cases that their outcome counts. It makes the
// edits if no program has needed them yet.
func (s *Suite) HasEnoughEditedCases() bool {
	return s.edited != nil && len(s.edited()) >= result.MinEditedCases
}

// runEdited runs the edited copies of the visible cases that passed in runs, and counts the failures. It returns nil if the
// suite has no edited cases, if some case was skipped, if too few cases passed for the count to mean anything, or if ctx ends.
func (g *Grading) runEdited(ctx context.Context, runs []trial.Run) *result.EditedCases {
	if g.suite.edited == nil || len(runs) < g.suite.Len() {
		return nil
	}
	// Right replies count whatever their form, so that a debug print does not hide memorized answers.
	passed := map[string]bool{}
	for i, reading := range trial.ReadAll(runs) {
		passed[runs[i].Name] = reading.Passes
	}
	var edited []trial.Case
	for _, c := range g.suite.edited() {
		if passed[c.Name] && len(edited) < result.MaxEditedCases {
			secret := trial.NewCase(c)
			secret.Hidden = true // a student who learned the edits could memorize them too
			edited = append(edited, secret)
		}
	}
	if len(edited) < result.MinEditedCases {
		return nil
	}
	outcome := g.countEdited(ctx, edited)
	// A warm run may fail where a fresh process would pass, so run the cases again before
	// the instructor is told that the program fails them. The second round uses fresh processes, because an input gets at
	// most one warm run.
	if outcome.FailsMost() && slices.ContainsFunc(edited, func(c trial.Case) bool { return g.warm.RanWarm(c.Input) }) {
		outcome = g.countEdited(ctx, edited)
	}
	return outcome
}

// countEdited runs the edited cases, and counts those that the program fails. It ignores runs that end in a judge error, and
// returns nil if ctx ends.
func (g *Grading) countEdited(ctx context.Context, edited []trial.Case) *result.EditedCases {
	runs, err := runAll(ctx, g.warm.Wrap(g.runners), g.program, edited, g.options.withoutEarlyStop(), nil)
	if err != nil {
		return nil
	}
	runs = slices.DeleteFunc(runs, func(r trial.Run) bool { return r.Verdict == result.JudgeError })
	failed := lists.Filter(trial.ReadAll(runs), func(r trial.Reading) bool { return !r.Passes })
	return &result.EditedCases{Run: len(runs), Failed: len(failed)}
}
