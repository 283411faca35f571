package decision

import (
	"slices"
	"testing"
)

func TestWhichQuestionsAboutOtherWorkACommandAnswers(t *testing.T) {
	ungraded, notDownloaded := Entry{Kind: KindUngraded}.Key(), Entry{Kind: KindNotDownloaded}.Key()
	several, named := Entry{Kind: KindSeveral}.Key(), Entry{Kind: KindNamed}.Key()
	lostChoice := Entry{Kind: KindLostChoice}.Key()
	all := []string{ungraded, notDownloaded, several, named, lostChoice, KeyLate}
	for _, test := range []struct {
		name          string
		set           Adjustment
		settled, want []string
	}{
		{"an acceptance", Adjustment{Reviewed: true}, nil, all},
		{"points", Adjustment{Points: points("5")}, nil, []string{several, named, lostChoice, KeyLate}},
		{"a deduction", Adjustment{Deduct: points("5")}, nil, []string{KeyLate}},
		{"one after an acceptance", Adjustment{Deduct: points("5")}, []string{ungraded}, []string{ungraded, KeyLate}},
	} {
		if got := withoutUnanswered(all, test.settled, test.set); !slices.Equal(got, test.want) {
			t.Errorf("%s: answers %q, want %q", test.name, got, test.want)
		}
	}
}
