package students

import "testing"

func TestTheOrderOfVersions(t *testing.T) {
	first, second := Version{Commit: "aaa", History: "aa"}, Version{Commit: "bbb", History: "bb aa"}
	for _, row := range []struct {
		situation string
		a, b      Version
		order     int
		isKnown   bool
	}{
		{"an earlier upload", Version{Upload: 8}, Version{Upload: 9}, -1, true},
		{"a file that was copied by hand", Version{}, Version{Upload: 9}, 0, false},
		{"two plain folders", Version{}, Version{}, 0, false},
		{"the same commit", first, first, 0, true},
		{"an ancestor", first, second, -1, true},
		{"a forced push", Version{Commit: "ccc", History: "cc aa"}, second, 0, false},
	} {
		order, isKnown := row.a.Compare(row.b)
		reverse, _ := row.b.Compare(row.a)
		if order != row.order || reverse != -order || isKnown != row.isKnown {
			t.Errorf("%s: got %d, %t, and %d the other way round", row.situation, order, isKnown, reverse)
		}
	}
}
