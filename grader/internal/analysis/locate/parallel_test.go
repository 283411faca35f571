package locate

import (
	"io"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestResultsAreUsedInOrderWhicheverRunEndsFirst(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		delays := rapid.SliceOfN(rapid.IntRange(0, 200), 0, 20).Draw(r, "delays")
		last, failing := rapid.IntRange(0, 20).Draw(r, "last"), rapid.IntRange(0, 20).Draw(r, "failing")
		var got []int
		work := func(_, i int) (int, error) {
			time.Sleep(time.Duration(delays[i]) * time.Microsecond)
			if i == failing {
				return 0, io.EOF
			}
			return delays[i], nil
		}
		err := inOrder(rapid.IntRange(1, 8).Draw(r, "workers"), len(delays), work, func(i, value int) bool {
			got = append(got, value)
			return i < last
		})
		end := min(len(delays), last+1)
		if want := delays[:min(end, failing)]; !slices.Equal(got, want) || (err != nil) != (failing < end) {
			r.Errorf("got %v and %v, want %v", got, err, want)
		}
	})
}
