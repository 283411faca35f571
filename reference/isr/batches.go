package isr

import (
	"slices"
	"sort"
)

// Batch is what one APPEND added to the log.
type Batch struct {
	End  int64 // the leader's LEO after the APPEND
	Time int64 // ms
}

func (s *State) noteBatch(end, time int64) {
	s.hasShrunk = len(s.Appended) > 0 && (s.hasShrunk || end < s.Appended[len(s.Appended)-1].End)
	s.Appended = append(s.Appended, Batch{end, time})
}

// FirstBatchAfter returns the first element of s.Appended that ends after offset. For a follower whose LEO is offset,
// that is the oldest APPEND that it has not fully fetched. It uses binary search if s.Appended is sorted, because a
// scan at every STATUS would make the time for a long trace grow with the square of its length.
func (s *State) FirstBatchAfter(offset int64) (batch Batch, found bool) {
	var i int
	if s.hasShrunk {
		i = slices.IndexFunc(s.Appended, func(b Batch) bool { return b.End > offset })
	} else {
		i = sort.Search(len(s.Appended), func(k int) bool { return s.Appended[k].End > offset })
	}
	if i < 0 || i == len(s.Appended) {
		return Batch{}, false
	}
	return s.Appended[i], true
}

// LastBatchUpTo returns the last element of s.Appended that ends at or before offset, or the zero value. Like
// [State.FirstBatchAfter], it uses binary search if it can.
func (s *State) LastBatchUpTo(offset int64) Batch {
	end := len(s.Appended)
	if !s.hasShrunk {
		end = sort.Search(end, func(k int) bool { return s.Appended[k].End > offset })
	}
	for _, batch := range slices.Backward(s.Appended[:end]) {
		if batch.End <= offset {
			return batch
		}
	}
	return Batch{}
}
