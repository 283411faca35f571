package size

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases/limits"
	"isrgrade/cases/tracks"
)

// The greatest offset is the LEO, a sum of appends, while the widest gap is often below the offset of a fetch.
func TestLoweringASumEndsWithinTheLimit(t *testing.T) {
	exercise, _ := tracks.Find("isr")
	s := &Search{Exercise: &exercise}
	rapid.Check(t, func(t *rapid.T) {
		text, leo := "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 1 2\n", uint64(0)
		for _, count := range rapid.SliceOfN(rapid.Uint64Range(1<<32, 1<<40), 1, 12).Draw(t, "appends") {
			leo += count
			text += fmt.Sprintf("t=0 APPEND %d\n", count)
			if rapid.Bool().Draw(t, "is fetched") {
				text += fmt.Sprintf("t=0 FETCH 2 offset %d\n", leo)
			}
		}
		trace, err := exercise.Parse("large", []byte(text+"t=0 STATUS\n"))
		if err != nil {
			t.Fatal(err)
		}
		limit := leo - rapid.Uint64Range(1, leo/2).Draw(t, "excess")
		lowered := s.lowered(trace, limits.Offset, limit)
		if lowered == nil || s.sizes(lowered)[whole(limits.Offset)] > limit {
			t.Fatalf("the offsets were not lowered to %d in\n%s", limit, text)
		}
	})
}
