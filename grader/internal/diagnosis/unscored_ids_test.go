package diagnosis

import (
	"fmt"
	"strings"
	"testing"
)

// The leader is always in the ISR, so only followers can expose a search in a joined string.
func TestTwoFollowersHaveIDsThatContainEachOther(t *testing.T) {
	for _, set := range unusualIDs {
		ids := withIDs([]int64{5, 6, 7}, set[:])
		if !strings.Contains(fmt.Sprint(ids[2]), fmt.Sprint(ids[1])) {
			t.Errorf("the ids are %v", ids)
		}
	}
}
