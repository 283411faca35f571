package hold

import "testing"

func TestASecondSubmissionHoldsItsAuthorButNotAGroup(t *testing.T) {
	all := Conclusions{"5": {Hold: Hold{{Kind: Several}}}, "6": {Hold: Hold{{Kind: Newer}}}}
	for _, test := range []struct {
		name    string
		ids     []string
		sharers int
		want    bool
	}{
		{"its only author", []string{"5"}, 1, true},
		{"another member of the group", []string{"5"}, 2, false},
		{"the member who has both", []string{"5", "7"}, 2, true},
		{"a group that is held for another reason", []string{"6"}, 2, true},
	} {
		if got := all.HoldOf(test.ids, test.sharers); (got != nil) != test.want {
			t.Errorf("%s has the hold %+v", test.name, got)
		}
	}
}
