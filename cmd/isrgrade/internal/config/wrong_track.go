package config

import (
	"bytes"
	"fmt"
	"slices"
	"sync"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/submission"
)

// A program that fails may have been written for another track, or for another dialect.
// This file provides what submission.Grader needs to find that out.

// OtherTracks returns a small suite for each track except the one being checked.
func OtherTracks(checkedID string) ([]submission.OtherTrack, error) {
	var others []submission.OtherTrack
	for _, exercise := range tracks.Exercises() {
		if exercise.ID == checkedID {
			continue
		}
		suite, err := BuiltInSuite(&exercise)
		if err != nil {
			return nil, err
		}
		others = append(others, submission.OtherTrack{
			ID: exercise.ID, Suite: suite.SmokeTest(),
			Hint: fmt.Sprintf("the program answers the commands of the track %s (%s), and nothing of the track %s; "+
				"to check it as it is, add --track %[1]s", exercise.ID, exercise.Title, checkedID),
		})
	}
	return others, nil
}

// OtherCommands returns the commands that other tracks have and the checked one does not.
func OtherCommands(checkedID string) []string {
	var ofChecked, all []string
	for _, track := range tracks.All() {
		for _, verb := range track.Grammar.Verbs {
			all = append(all, verb.Name)
			if track.ID == checkedID {
				ofChecked = append(ofChecked, verb.Name)
			}
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return slices.Contains(ofChecked, name) })
}

// OtherDialect returns a function that builds the track's built-in suite in the built-in dialect that
// suite does not use. The function does the work only once.
func OtherDialect(suite *grader.Suite) func() (submission.OtherDialect, error) {
	return sync.OnceValues(func() (other submission.OtherDialect, err error) {
		if track, found := InOtherDialect(suite.Track()); found {
			other.Suite, err = BuiltInSuite(&track)
		}
		return other, err
	})
}

// WithTraceAdvice adds advice to the syntax error of a trace: the track in which its text is valid, or else the header
// that it lacks.
func WithTraceAdvice(err error, text []byte, track *cases.Track) error {
	var valid []string
	for _, other := range tracks.All() {
		if _, invalid := other.Parse("", text); invalid == nil {
			valid = append(valid, other.ID)
		}
	}
	if len(valid) > 0 && !slices.Contains(valid, track.ID) {
		return fmt.Errorf("%w\nif this is a trace of the track %s, give --track %[2]s", err, valid[0])
	}
	reader := cases.NewReader(track.Model, "", bytes.NewReader(text))
	_, _ = reader.Header() // err has the problems already
	if advice := reader.HeaderAdvice(); advice != "" {
		return fmt.Errorf("%w\n%s", err, advice)
	}
	return err
}
