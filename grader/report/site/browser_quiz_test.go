package site_test

import (
	"slices"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader/report/browsertest"
	"isrgrade/reference"
)

// quizWorks takes each track's quiz as a correct program and as one with a mistake. Ten questions
// miss up to a tenth of the mistakes (cases/play tests that rate), so it tries up to three.
func quizWorks(t *testing.T, b browsertest.Tab, dir string) {
	for _, track := range tracks.All() {
		visit(t, b, address(dir, "quiz.html", "track="+track.ID))
		b.Capture(t, "quiz-"+track.ID)
		if end := browsertest.Value[[]string](t, b, takeQuiz+"([])"); len(end) != 1 || end[0] != "10 of 10 right" {
			t.Errorf("%s: after ten right answers the page says %q", track.ID, end)
		}
		if browsertest.Value[bool](t, b, `byID("end").textContent.includes("null")`) {
			t.Errorf("%s: the summary prints null for an empty list of rules", track.ID)
		}
		named := slices.ContainsFunc(track.Catalogue[:3], func(metadata reference.Metadata) bool {
			end := browsertest.Value[[]string](t, b, takeQuiz+"(["+quoted(metadata.ID)+"])")
			return slices.Contains(end[1:], metadata.ID)
		})
		if !named {
			t.Errorf("%s: the quiz names none of the first three mistakes", track.ID)
		}
		b.Capture(t, "quiz-end-"+track.ID)
	}
	b.CheckQuiet(t)
}
