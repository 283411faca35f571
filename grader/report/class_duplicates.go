package report

import (
	"cmp"
	"slices"
)

// duplicateGroup is a group of submissions that are the same program.
type duplicateGroup struct {
	Members   []int // indexes into the slice of the class's summaries
	SameBytes bool  // whether even their comments and whitespace are identical
}

// findDuplicates returns the groups of duplicate submissions. The groups of byte-identical submissions
// come first, followed by the groups that differ only in comments and whitespace. A submission can be in
// one group of each kind.
func findDuplicates(class []Summary) []duplicateGroup {
	identical := duplicatesBy(class, func(s Summary) string { return s.SHA256 })
	var all []duplicateGroup
	for _, members := range identical {
		all = append(all, duplicateGroup{Members: members, SameBytes: true})
	}
	for _, members := range duplicatesBy(class, func(s Summary) string { return s.SourceSHA256 }) {
		first := class[members[0]].SHA256
		if slices.ContainsFunc(members, func(i int) bool { return class[i].SHA256 != first }) {
			all = append(all, duplicateGroup{Members: members})
		}
	}
	return all
}

// duplicatesBy returns the groups of two or more submissions with the same non-empty key, largest
// first.
func duplicatesBy(class []Summary, key func(Summary) string) [][]int {
	byKey := map[string][]int{}
	for i, submission := range class {
		if text := key(submission); text != "" {
			byKey[text] = append(byKey[text], i)
		}
	}
	var all [][]int
	for _, members := range byKey {
		if len(members) > 1 {
			all = append(all, members)
		}
	}
	slices.SortFunc(all, func(a, b []int) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a[0], b[0])) })
	return all
}
