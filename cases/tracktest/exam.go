package tracktest

import (
	"iter"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Exam checks that the traces of an exam are valid, and that every mistake in the catalogue causes
// wrong output on at least one of them. exceptions are the ids of mistakes that the exam
// is not expected to expose.
func Exam(t *testing.T, model *reference.Model, exam iter.Seq[*cases.Trace], exceptions ...string) {
	t.Helper()
	track := cases.Track{Model: model}
	var unexposed []int
	for entry, mistake := range model.Catalogue {
		if !slices.Contains(exceptions, mistake.ID) {
			unexposed = append(unexposed, entry)
		}
	}
	for trace := range exam {
		if _, err := track.Parse("exam", trace.Input()); err != nil {
			t.Fatal(err)
		}
		if len(unexposed) == 0 {
			continue
		}
		commands := trace.Commands()
		expected := correctReplies(trace, commands)
		unexposed = slices.DeleteFunc(unexposed, func(entry int) bool {
			return differs(model.NewSimulator(reference.Mutation{Entry: entry}), &trace.Config, commands, expected)
		})
	}
	for _, entry := range unexposed {
		t.Errorf("the exam does not expose %s", model.Catalogue[entry].ID)
	}
}
