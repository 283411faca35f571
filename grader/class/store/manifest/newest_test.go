package manifest

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/students"
)

func TestTheNewestOfManyVersionsIsRememberedInAnyOrder(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		uploads := rapid.SliceOfNDistinct(rapid.Int64Range(0, 20), 3, 6, rapid.ID).Draw(r, "uploads, or 0 if unknown")
		var folders []map[string]Seen
		for _, upload := range uploads {
			folders = append(folders, map[string]Seen{"ada": {students.Version{Upload: upload}, fmt.Sprint(upload)}})
		}
		if got, want := JoinNewest(folders...)["ada"].Files, fmt.Sprint(slices.Max(uploads)); got != want {
			r.Errorf("the newest files are %s, want %s", got, want)
		}
	})
}
