package play

import (
	"testing"

	"isrgrade/cases/tracks"
)

func TestTheOfferedTraceOpensWhereTheProgramsDiffer(t *testing.T) {
	for _, exercise := range tracks.All() {
		for entry := 0; entry < len(exercise.Catalogue); entry += 8 {
			ids := []string{exercise.Catalogue[entry].ID}
			example, err := differingExample(&exercise, ids)
			if err != nil || Play(&exercise, example.Trace, ids).Parts != example.Step-1 {
				t.Errorf("%s %s: got %+v, %v", exercise.ID, ids, example, err)
			}
		}
	}
}
