package grader

import (
	"sync"
	"testing"

	"isrgrade/cases/tracks"
)

// makeSuites builds each track's suite of hand-written cases once. It reuses makeBuiltIn for the
// lesson so that tests share that suite's cache.
var makeSuites = sync.OnceValues(func() ([]*Suite, error) {
	lesson, err := makeBuiltIn()
	if err != nil {
		return nil, err
	}
	var suites []*Suite
	for _, exercise := range tracks.Exercises() {
		if exercise.ID == lesson.exercise.ID {
			suites = append(suites, lesson)
			continue
		}
		found, err := exercise.BuiltIn()
		if err != nil {
			return nil, err
		}
		suite, err := NewSuite(&exercise, StageParts(&exercise.Track, found))
		if err != nil {
			return nil, err
		}
		suites = append(suites, suite)
	}
	return suites, nil
})

// forEachTrack runs test as a subtest for each track's suite.
func forEachTrack(t *testing.T, test func(*testing.T, *Suite)) {
	t.Helper()
	suites, err := makeSuites()
	if err != nil {
		t.Fatal(err)
	}
	for _, suite := range suites {
		t.Run(suite.exercise.ID, func(t *testing.T) { test(t, suite) })
	}
}
