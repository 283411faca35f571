package copies

import (
	"cmp"
	"slices"
)

// Group is a group of submissions that are the same program.
type Group struct {
	Members   []int // indexes into the class
	SameBytes bool  // whether even their comments and whitespace are identical
}

// Find returns the groups of duplicate submissions. The groups of byte-identical submissions
// come first, followed by the groups that differ only in comments and whitespace. A submission can be in
// one group of each kind. The functions return the digest of a submission's bytes, and its [Digest].
func Find[S any](class []S, ofBytes, ofSource func(S) string) []Group {
	identical := duplicatesBy(class, ofBytes)
	var all []Group
	for _, members := range identical {
		all = append(all, Group{Members: members, SameBytes: true})
	}
	for _, members := range duplicatesBy(class, ofSource) {
		first := ofBytes(class[members[0]])
		if slices.ContainsFunc(members, func(i int) bool { return ofBytes(class[i]) != first }) {
			all = append(all, Group{Members: members})
		}
	}
	return all
}

// duplicatesBy returns the groups of two or more submissions with the same non-empty key, largest
// first.
func duplicatesBy[S any](class []S, key func(S) string) [][]int {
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
