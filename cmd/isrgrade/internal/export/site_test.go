package export

import (
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/reference"
)

// The shortest trace for the lesson's "strictly greater" rule has one command, and the
// example shows both the correct and the wrong reply.
func TestTheSiteShowsAMistakesFirstWrongLine(t *testing.T) {
	exercise, _ := tracks.Find("isr")
	example, err := siteExample(t.Context(), &exercise, reference.Mutation{Entry: exercise.Find("shrink-at-limit")})
	if err != nil {
		t.Fatal(err)
	}
	if len(example.Trace.Steps) != 1 || example.Right == example.Wrong || example.Right == "" || example.Picture == "" {
		t.Errorf("the example has %d commands, right %q, wrong %q, and a picture of %d bytes",
			len(example.Trace.Steps), example.Right, example.Wrong, len(example.Picture))
	}
}
