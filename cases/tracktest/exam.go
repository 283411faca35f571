package tracktest

import (
	"iter"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Exam checks that the traces of an exam are valid, and that every mistake in the catalogue causes
// wrong output on at least one of them. The final arguments are the ids of mistakes that the exam
// is not expected to expose.
func Exam(t *testing.T, model *reference.Model, exam iter.Seq[*cases.Trace], beyond ...string) {
	t.Helper()
	track := cases.Track{Model: model}
	var unseen []int
	for entry, words := range model.Catalogue {
		if !slices.Contains(beyond, words.ID) {
			unseen = append(unseen, entry)
		}
	}
	for trace := range exam {
		if _, err := track.Parse("exam", trace.Input()); err != nil {
			t.Fatal(err)
		}
		if len(unseen) == 0 {
			continue
		}
		commands := trace.Commands()
		right := rightReplies(trace, commands)
		unseen = slices.DeleteFunc(unseen, func(entry int) bool {
			return differs(model.NewPlayer(reference.Mutation{Entry: entry}), &trace.Config, commands, right)
		})
	}
	for _, entry := range unseen {
		t.Errorf("the exam does not expose %s", model.Catalogue[entry].ID)
	}
}
