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

// FirstBatchAfter returns the first batch of Appended that ends after an offset. It uses binary search where it can,
// because a scan at every STATUS would make the time of a long trace grow with the square of its length.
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
