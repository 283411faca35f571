package gradeplan_test

import (
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/decision"
)

func TestWhichMatchesAreDoubtful(t *testing.T) {
	for name, test := range map[string]struct {
		match gradeplan.Match
		want  bool
	}{
		"the author is known":   {gradeplan.Match{Students: []int{0}}, false},
		"the author is unknown": {gradeplan.Match{}, true},
		"the name differs":      {gradeplan.Match{Students: []int{0}, Note: "has another name"}, true},
	} {
		if got := (situation{directory: answers{test.match}}).plan(t).Doubtful != nil; got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenUnmatchedWorkMayBeThatOfAStudentWithoutAny(t *testing.T) {
	possible := answers{gradeplan.Match{Possible: []int{0}}}
	for name, given := range map[string]situation{
		"a zero is asked for":   {directory: possible, zeroMissing: true},
		"a sheet is verified":   {directory: possible, verify: true},
		"an own list is filled": {directory: possible, ownList: true},
		"it may be anybody's":   {directory: answers{gradeplan.Match{MayBeAnybodys: true}}, zeroMissing: true},
		"it may be a group's":   {directory: answers{gradeplan.Match{MayBeOfGroup: true}}, zeroMissing: true},
	} {
		if it := given.plan(t).Items[0]; it.Write != nil || it.Missing.CanZero {
			t.Errorf("%s: writes %v, and offers a zero: %t", name, it.Write, it.Missing.CanZero)
		}
	}
}

func TestWhatFollowsFromWorkThatNoRunHasGraded(t *testing.T) {
	unknown := gradeplan.Match{Possible: []int{0}}
	ofBo := gradeplan.Match{Likely: []int{1}, Possible: []int{0, 1}}
	for name, test := range map[string]struct {
		match                               gradeplan.Match
		isPassedOver, getsZero, isUnmatched bool
	}{
		"it names nobody":             {match: unknown, isUnmatched: true},
		"batch has passed it over":    {match: unknown, isPassedOver: true, getsZero: true},
		"it names another student":    {match: ofBo},
		"so does what is passed over": {match: ofBo, isPassedOver: true},
	} {
		given := situation{absent: true, zeroMissing: true, bo: new(gradeplan.Status), directory: answers{test.match}}
		given.newWork = []decision.Work{{IsPassedOver: test.isPassedOver}}
		plan := given.plan(t)
		if (plan.Items[0].Write != nil) != test.getsZero || (plan.Unmatched != nil) != test.isUnmatched {
			t.Errorf("%s: writes %v, with the unmatched work %v", name, plan.Items[0].Write, plan.Unmatched)
		}
	}
}

func TestANoteOnTypedTextIsShownOnlyForItsSureAuthor(t *testing.T) {
	for name, test := range map[string]struct {
		given situation
		want  gradeplan.NoZeroKind
	}{
		"the id matches":        {situation{textNote: "handed in text"}, gradeplan.IsPerson},
		"only the name is near": {situation{textNote: "handed in text", directory: answers{}}, gradeplan.MayBePerson},
		"there is no note":      {situation{}, gradeplan.MayBePerson},
	} {
		test.given.absent, test.given.typedText, test.given.zeroMissing = true, true, true
		if got := test.given.plan(t).Items[0].Missing.NoZero.Kind; got != test.want {
			t.Errorf("%s: got the kind %d, want %d", name, got, test.want)
		}
	}
}
