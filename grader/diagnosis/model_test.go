package diagnosis

import (
	"testing"
)

func TestAProgramThatIsUsedAgainPrintsWhatANewOneDoes(t *testing.T) {
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track := engine
		used := track.Program(nil)
		for entry := range track.Entries {
			for way := range track.Entries[entry].Ways {
				set := Hypothesis{{Entry: entry, Way: way}}
				track.Reuse(used, set)
				for _, trace := range engine.Random(0)[:10] {
					if Differ(used, track.Program(set), trace) {
						t.Fatalf("with %v something is left from before on\n%s", set, trace)
					}
				}
			}
		}
	})
}
