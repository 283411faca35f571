package grader

import (
	"testing"

	"isrgrade/grader/diagnosis"
)

func TestAProgramThatIsUsedAgainPrintsWhatANewOneDoes(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		track := suite.known.track()
		used := track.Program(nil)
		for entry := range track.Entries {
			for way := range track.Entries[entry].Ways {
				set := diagnosis.Set{{Entry: entry, Way: way}}
				track.Reuse(used, set)
				for _, trace := range suite.known.short(0, 10) {
					if differ(used, track.Program(set), trace) {
						t.Fatalf("with %v something is left from before on\n%s", set, trace)
					}
				}
			}
		}
	})
}
