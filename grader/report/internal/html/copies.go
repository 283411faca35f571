package html

import (
	"cmp"
	"slices"

	"isrgrade/grader/report/internal/overview"
)

// copies is a group of submissions that are the same program.
type copies struct {
	Members   []int
	SameBytes bool // otherwise comments and blanks differ
}

// sameSubmissions gives the groups of two or more that are the same, those of the
// same bytes first. A group that comments and blanks alone tell apart has all of
// them, also those that are the same to the byte.
func sameSubmissions(class []overview.Summary) []copies {
	bytes := groups(class, func(s overview.Summary) string { return s.SHA256 })
	var all []copies
	for _, person := range bytes {
		all = append(all, copies{person, true})
	}
	for _, person := range groups(class, func(s overview.Summary) string { return s.SourceSHA256 }) {
		first := class[person[0]].SHA256
		if slices.ContainsFunc(person, func(i int) bool { return class[i].SHA256 != first }) {
			all = append(all, copies{person, false})
		}
	}
	return all
}

// groups gives the submissions that have the same key, at least two each, the
// largest group first; those with the key "" are in none.
func groups(class []overview.Summary, key func(overview.Summary) string) [][]int {
	byKey := map[string][]int{}
	for i, one := range class {
		if text := key(one); text != "" {
			byKey[text] = append(byKey[text], i)
		}
	}
	var all [][]int
	for _, person := range byKey {
		if len(person) > 1 {
			all = append(all, person)
		}
	}
	slices.SortFunc(all, func(a, b []int) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a[0], b[0])) })
	return all
}
