// Package diagnosis finds out why a program is wrong. Start reading at [subject.diagnose] in phases.go, which takes the
// phases in order.
//
// A phase calls analyses, each of which has a file of its own. An analysis is a method of [subject], the program under
// diagnosis. It reads earlier results from the [Diagnosis], and either returns its own or adds them there.
// Its first lines say when it does not apply.
package diagnosis

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// Input is what the analyses are given.
type Input struct {
	*Exercise
	Cases       []trial.Case        // the cases of the suite
	IsSubset    bool                // set if Cases is only a selection of the suite's cases
	Runs        []trial.Run         // the program's runs on Cases
	Scored      result.Result       // the program's score on Cases, before any diagnosis
	FailFast    bool                // set if grading stopped at the first failed case
	LastFinding result.FirstFinding // the first finding of the previous check, or the zero value
	Folder      string              // the folder of the program's sources, or ""
	*Experimenter
	Tell func(phase string) // reports progress
}

// Diagnose adds the diagnosis of a program to its result r, which may cover more cases than in. After an error it
// returns what has been found so far.
func Diagnose(ctx context.Context, in Input, r result.Result) (Diagnosis, error) {
	return newSubject(in).explain(ctx, r)
}

func (s *subject) explain(ctx context.Context, r result.Result) (Diagnosis, error) {
	d := Diagnosis{Result: r}
	// The caller keeps r, so the phases must not write to its slices.
	d.Cases, d.Hints = slices.Clone(r.Cases), slices.Clone(r.Hints)
	err := s.diagnose(ctx, &d)
	s.conclude(&d)
	return d, err
}

// conclude adds what follows from the outcome of all phases. It runs the program no more.
func (s *subject) conclude(d *Diagnosis) {
	// The size of a case has its own finding, so a hint about a case that is too large would describe only a symptom.
	d.Hints = slices.DeleteFunc(d.Hints, func(hint result.Hint) bool { return slices.Contains(d.TooLarge, hint.Case) })
	if d.absentHeader != nil {
		d.Hints = d.Hints.WithCause(0, *d.absentHeader)
	}
	if d.Remaining != nil {
		d.Remaining.Field = s.exercise.Word(d.Remaining.Field) // as the dialect names it
	}
	d.Tolerance = s.Tolerance
	for i, run := range s.runs {
		isExample := d.Remaining != nil && run.Name == d.Remaining.Example || d.Crash != nil && run.Name == d.Crash.Case
		if isExample && d.caseNamed(run.Name).Evidence == nil {
			d.caseNamed(run.Name).Evidence = s.EvidenceOf(&s.runs[i])
		}
		if !run.Failed() {
			d.PassedWithTolerance = append(d.PassedWithTolerance, run.Name)
		}
	}
	d.EndedByClock = s.expired && !s.passed()
}
