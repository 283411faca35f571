package config

import (
	"fmt"
	"slices"
	"sync"

	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/submission"
)

// OtherTracks returns a small suite for each track except the one being checked. If a program passes no
// case, the grader runs these suites to find out whether the user chose the wrong --track.
func OtherTracks(checked string) ([]submission.OtherTrack, error) {
	var others []submission.OtherTrack
	for _, exercise := range tracks.Exercises() {
		if exercise.ID == checked {
			continue
		}
		suite, err := BuiltInSuite(&exercise)
		if err != nil {
			return nil, err
		}
		others = append(others, submission.OtherTrack{
			ID: exercise.ID, Suite: suite.SmokeTest(),
			Hint: fmt.Sprintf("the program answers the commands of the track %s (%s), and nothing of the track %s yet. If you are just starting it, "+
				"docs/%s.md says what to write first; to check the program as it is, add --track %s", exercise.ID, exercise.Title, checked, checked, exercise.ID),
		})
	}
	return others, nil
}

// OtherCommands returns the commands that other tracks have and the checked one does not.
func OtherCommands(checked string) []string {
	var own, all []string
	for _, track := range tracks.All() {
		for _, verb := range track.Grammar.Verbs {
			if all = append(all, verb.Name); track.ID == checked {
				own = append(own, verb.Name)
			}
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return slices.Contains(own, name) })
}

// OtherDialect returns a function that builds the track's built-in suite in the other built-in dialect
// (format of input and output): the dialect of the course "Build Kafka" if the given suite uses that of
// the handout, and otherwise the dialect of the handout. The function builds the new suite only once.
// Grading uses that suite to detect programs that were written for the other dialect.
func OtherDialect(trackID string, suite *grader.Suite) func() (submission.OtherDialect, error) {
	return sync.OnceValues(func() (other submission.OtherDialect, err error) {
		if track, found := InOtherDialect(trackID, suite.Model()); found {
			other.Suite, err = BuiltInSuite(&track)
		}
		return other, err
	})
}
