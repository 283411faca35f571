package e2e

import (
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// lessonLeader has more mistakes than the diagnosis looks for at once, so it has its own test.
const lessonLeader = "submissions/kafka/wrong_answer/described/leader-of-the-lesson.py"

func TestIntegrationDescribedProgramsOfTheOtherTracksGetTheNamesInTheirFirstComment(t *testing.T) {
	tier.IntegrationAndEval(t)
	for file, track := range submissionsOfTracks(t, "wrong_answer/described") {
		if file == lessonLeader {
			continue
		}
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			r := gradeOnAllCases(t, track, file)
			checkPlaygroundLinks(t, r)
			if r.Verdict != result.WrongAnswer {
				t.Errorf("verdict %s, want wrong_answer", r.Verdict)
			}
			for _, mismatch := range describedBy(t, file).mismatches(r) {
				t.Errorf("%s; named %v, likeness %v", mismatch, idsOf(r.Mistakes), r.Likeness)
			}
		})
	}
}
