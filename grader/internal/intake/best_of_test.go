package intake

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// With only two to choose from, a loop that compares each with the first, or with the one before it, is right too.

func TestTheBestOfManyProgramsIsGradedInAnyOrder(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		scores := rapid.SliceOfNDistinct(rapid.IntRange(0, 100), 3, 7, rapid.ID).Draw(r, "scores")
		best := strconv.Itoa(slices.Max(scores))
		does := []string{"crashes", "starter"}
		for _, score := range scores {
			does = append(does, strconv.Itoa(score))
		}
		does = rapid.Permutation(does).Draw(r, "order")
		programs := slices.Clone(does)
		if own := rapid.IntRange(-1, len(does)-1).Draw(r, "own program"); own >= 0 {
			programs[own] = "main " + programs[own]
		}
		choice, err := stagedOf(strings.Join(programs, ", ")).Choose(t.Context(), new(testerByName))
		if err != nil || strings.TrimPrefix(choice.Name, "main ") != best {
			r.Errorf("of the programs %q, %q is graded (%v)", programs, choice.Name, err)
		}
		choice, err = stagedOf("builds "+strings.Join(does, " ")).Choose(t.Context(), new(testerByName))
		if err != nil || choice.Product != best {
			r.Errorf("of the executables %q, %q is graded (%v)", does, choice.Product, err)
		}
	})
}

func TestTheLatestOfManyUploadsIsGradedInAnyOrder(t *testing.T) {
	// The numbers have one and two digits, so the order of the names is not that of the uploads.
	for platform, name := range map[string]string{
		"Canvas":      "lovelaceada_123_%d_leader.py",
		"Brightspace": "41-62 - Jo - Mar %d, 2026 930 AM - leader.py",
		"Blackboard":  "Leader_ada_attempt_2026-03-%02d-10-00-00_leader.py",
	} {
		folder := t.TempDir()
		numbers := []int{2, 9, 10, 11}
		var items []dirItem
		for _, number := range numbers {
			items = append(items, dirItem{name: fmt.Sprintf(name, number)})
			makeFile(t, filepath.Join(folder, fmt.Sprintf(name, number)), scores(50-number))
		}
		rapid.Check(t, func(r *rapid.T) {
			listed := rapid.Permutation(items).Draw(r, "order")[:rapid.IntRange(3, 4).Draw(r, "uploads")]
			latest := slices.MaxFunc(listed, func(a, b dirItem) int {
				return slices.Index(items, a) - slices.Index(items, b)
			})
			found, err := readLayout(folder, listed)
			if err != nil || len(found.Submissions) != 1 {
				r.Fatalf("%s: found %q (%v)", platform, describeSubmissions(found.Submissions), err)
			}
			uploads := found.Submissions[0].Uploads
			staged, err := Stage(uploads, "", t.TempDir())
			if err != nil || len(staged.Candidates) != 1 || uploads[staged.Candidates[0].Upload].Item != latest.name {
				r.Fatalf("%s: the programs are %+v (%v); want only %s", platform, staged.Candidates, err, latest.name)
			}
		})
	}
}
