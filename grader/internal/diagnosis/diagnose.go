// Package diagnosis finds out why a program is wrong. Start reading at [subject.diagnose] in phases.go, which takes the
// phases in order.
//
// A phase calls analyses, each of which has a file of its own. An analysis is a method of [subject], the program under
// diagnosis. It takes the earlier results that it needs as arguments and returns its own, which the phase records in
// [findings]. Its first lines say when it does not apply.
package diagnosis

import (
	"cmp"
	"context"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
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
	Folder      string              // the folder of the program's sources, or ""
	*Experimenter
	Tell func(phase string) // reports progress
}

// Diagnose diagnoses a program. After an error it returns what has been found so far.
func Diagnose(ctx context.Context, in Input) (Diagnosis, error) { return newSubject(in).explain(ctx) }

func (s *subject) explain(ctx context.Context) (Diagnosis, error) {
	var f progress
	err := s.diagnose(ctx, &f)
	f.Mistakes = findings.MistakesInOrder(f.diagnosis().AddTo(s.Scored))
	d := f.diagnosis()
	// The top-level counterexample is the trace of the first fault, unless it shows a crash that no other trace shows.
	if d.Counterexample == nil || d.Counterexample.Verdict != result.RunTimeError {
		d.Counterexample = cmp.Or(f.firstExample(), d.Counterexample)
	}
	if d.Remaining != nil {
		d.Remaining.Field = s.exercise.Word(d.Remaining.Field) // as the dialect names it
	}
	d.evidence = map[string]*result.Evidence{}
	for i, run := range s.runs {
		if d.Remaining != nil && run.Name == d.Remaining.Example || d.Crash != nil && run.Name == d.Crash.Case {
			d.evidence[run.Name] = s.EvidenceOf(&s.runs[i])
		}
	}
	if f.hung != nil {
		d.hungCase = f.hung.Name
		d.hungEvidence = s.EvidenceOf(f.hung)
	}
	d.Tolerance = s.Tolerance
	for _, run := range s.runs {
		if !run.Failed() {
			d.PassedWithTolerance = append(d.PassedWithTolerance, run.Name)
		}
	}
	d.EndedByClock = s.expired && !s.passed()
	return d, err
}
