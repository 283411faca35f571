package isr

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestFirstBatchAfterAgreesWithAScan(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		ends := rapid.SliceOf(rapid.Int64Range(0, 9)).Draw(t, "ends")
		if rapid.Bool().Draw(t, "ascending") {
			slices.Sort(ends)
		}
		var s State
		for i, end := range ends {
			s.noteBatch(end, int64(i))
		}
		clone, offset := s.Clone(), rapid.Int64Range(0, 9).Draw(t, "offset")
		var last Batch
		for _, batch := range s.Appended {
			if batch.End <= offset {
				last = batch
			}
		}
		if got := clone.LastBatchUpTo(offset); got != last {
			t.Fatalf("the last batch is %v, want %v", got, last)
		}
		want := slices.IndexFunc(ends, func(end int64) bool { return end > offset })
		if got, found := clone.FirstBatchAfter(offset); found != (want >= 0) || found && got.Time != int64(want) {
			t.Fatalf("got %v, %v; want the batch at %d", got, found, want)
		}
	})
}
