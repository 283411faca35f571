package mistakesearch

import (
	"testing"
)

func TestReusedProgramEqualsANewOne(t *testing.T) {
	forEachTrack(t, func(t *testing.T, engine *Engine) {
		track := engine
		used := track.Program(nil)
		for entry := range track.Entries {
			for variant := range track.Entries[entry].Variants {
				h := Hypothesis{{Entry: entry, Variant: variant}}
				track.Reuse(used, h)
				for _, trace := range engine.Random(0)[:10] {
					if Differ(used, track.Program(h), trace) {
						t.Fatalf("after Reuse with %v, the output differs from a new program's on\n%s", h, trace)
					}
				}
			}
		}
	})
}
