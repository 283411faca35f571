package class

import (
	"errors"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/result"
)

// These helpers check what the generic code must provide for any track.

// completeSuite returns the suite of seed 1. It checks that the suite exposes and separates all
// mistakes, and that its traces parse and satisfy the invariants.
func completeSuite(t *testing.T, exercise *gen.Exercise) []cases.Case {
	t.Helper()
	suite, err := gen.Suite(t.Context(), exercise, gen.Options{Seed: 1})
	if err != nil || !suite.Complete() || !strings.Contains(suite.Cases[0].Trace.Title(), "seed 1, track "+exercise.ID) {
		t.Fatalf("the suite leaves %v and %v; %v", suite.Survivors, suite.Unseparated, err)
	}
	for _, one := range suite.Cases {
		if _, err := exercise.Parse(one.Name, []byte(one.Trace.String())); err != nil {
			t.Error(err)
		}
		if err := exercise.CheckInvariants(&one.Trace.Config, one.Trace.Commands()); err != nil {
			t.Error(err)
		}
	}
	return suite.Cases
}

// examExposesAll checks that the exam covers every transition of every bounded model, that a
// correct program passes it, and that every program with a mistake fails it.
func examExposesAll(t *testing.T, exercise *gen.Exercise) {
	t.Helper()
	exam, err := gen.NewExam(t.Context(), exercise)
	if err != nil {
		t.Fatal(err)
	}
	for _, model := range exam.Worlds {
		if model.Covered == 0 || model.Covered != model.Transitions {
			t.Errorf("the exam is %+v; want every transition covered", model)
		}
	}
	s := newClassroomOf(t, exercise, nil, exam.Cases, map[string]string{"right.sh": scriptWith()})
	for _, words := range exercise.Catalogue {
		s.write(words.ID+".sh", scriptWith(words.ID))
	}
	s.run()
	for id, r := range s.results() {
		if (r.Verdict == result.Accepted) != (id == "right") {
			t.Errorf("in the exam %s is %s", id, r.Verdict)
		}
	}
}

// examIsRefused checks that NewExam fails with an error that contains because.
func examIsRefused(t *testing.T, exercise *gen.Exercise, because string) {
	t.Helper()
	if _, err := gen.NewExam(t.Context(), exercise); err == nil || !strings.Contains(err.Error(), because) {
		t.Errorf("the exam's error is %v; want one with %q", err, because)
	}
}

// brokenIf returns the invariant as an error if it is broken.
func brokenIf(broken bool, invariant string) error {
	if broken {
		return errors.New(invariant)
	}
	return nil
}
