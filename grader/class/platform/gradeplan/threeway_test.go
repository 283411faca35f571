package gradeplan_test

import (
	"strings"
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/uploaded"
)

// describeBase lists the grades of a base, each with the date of its attempt. A dash is a cell without points.
func describeBase(base uploaded.Base) string {
	var cells []string
	for _, grade := range base {
		cell := "-" + grade.Text
		if grade.Points != nil {
			cell = grade.Points.String()
		}
		if grade.IsExternal {
			cell = "external " + cell
		}
		cells = append(cells, cell+grade.Attempt)
	}
	return strings.Join(cells, " ")
}

func TestWhatFillRemembers(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"a first fill", situation{modified: friday}, "80 -"},
		{"a grade was deleted", situation{base: []string{"70"}}, "80 -"},
		{"an old download", situation{base: []string{"70"}, wasFilled: true}, "70 80"},
		{"an old download with --replace", situation{base: []string{"70"}, wasFilled: true, replace: true}, "80 -"},
		{"the last download is filled again", situation{base: []string{"70", ""}, wasFilled: true}, "80 -"},
		{"an old download with a typed grade", situation{base: []string{"70"}, wasFilled: true, cell: "95"}, "70"},
		{"verify sees the score", situation{base: []string{"80", "70"}, cell: "80", verify: true}, "80"},
		{"fill sees the score", situation{base: []string{"80", "70"}, cell: "80", accept: true}, "80 70"},
		{"the first sheet has the score", situation{cell: "80"}, "external 80"},
		{"the score was typed", situation{base: []string{"70"}, cell: "80"}, "external 80"},
		{"the cell has one of two scores", situation{others: byEmail(7000), cell: "70", verify: true}, "-"},
		{"the grade was converted", situation{base: []string{"80"}, cell: "16", max: 2000, scale: true}, "16"},
		{"an excused student", situation{base: []string{"70"}, cell: "EX", verify: true}, "70"},
		{"a typed grade", situation{base: []string{"80"}, cell: "95", verify: true}, "80"},
		{"the first sheet is verified", situation{cell: "70", verify: true}, "-"},
		{"a grade in the first sheet is accepted", situation{cell: "70", verify: true, accept: true}, "-"},
		{"the first sheet has a grade without a submission", situation{cell: "70", verify: true, absent: true}, "-"},
		{"a zero has not arrived", situation{base: []string{"0", ""}, verify: true, absent: true}, "0 -"},
		{
			"its empty cell is accepted",
			situation{base: []string{"0", ""}, verify: true, absent: true, accept: true}, "0 -",
		},
		{
			"the student has got an extension since",
			situation{base: []string{"0", ""}, verify: true, absent: true, extension: "extension"}, "- - 0",
		},
		{
			"it arrives later",
			situation{base: []string{"", "", "0"}, cell: "0", verify: true, absent: true}, "0",
		},
		{"a zero was seen and removed", situation{base: []string{"0"}, verify: true, absent: true}, "-"},
		{"the old grade is still there", situation{base: []string{"80", "70"}, cell: "70", verify: true}, "80 70"},
		{
			"the old grade is accepted",
			situation{base: []string{"80", "70"}, cell: "70", verify: true, accept: true}, "80",
		},
		{
			"a reopened attempt is filled",
			situation{reopened: true, base: []string{"70"}, replace: true}, "80" + friday + " 70",
		},
		{
			"the filled attempt is still open",
			situation{reopened: true, base: []string{"80", "70"}, writtenInto: friday, verify: true},
			"80" + friday + " 70",
		},
		{
			"the attempt after the filled one is open",
			situation{reopened: true, base: []string{"80", "70"}, writtenInto: monday}, "80",
		},
		{
			"work came after a reopened attempt was filled",
			situation{wasReopened: true, base: []string{"80"}, writtenInto: monday}, "80" + monday,
		},
		{
			"that work has a date of its own",
			situation{wasReopened: true, base: []string{"80"}, writtenInto: monday, modified: friday}, "80" + monday,
		},
		{
			"accepting work that came after a reopened attempt was filled",
			situation{wasReopened: true, base: []string{"80"}, writtenInto: monday, accept: true}, "80",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := describeBase(test.given.run(t).Record.Rows[0].Base); got != test.want {
				t.Errorf("new base: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhenAWriteIsRememberedAsRepeated(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a first write", situation{}, false},
		{"a deleted grade is written again", situation{base: []string{"80"}}, false},
		{"fill sees that the old grade survived", situation{base: []string{"80", "70"}, cell: "70"}, true},
		{
			"verify sees that the old grade survived",
			situation{base: []string{"80", "70"}, cell: "70", verify: true}, false,
		},
		{"the second write arrived", situation{base: []string{"80", "70"}, cell: "80", repeated: true}, false},
		{"the same score replaces a typed grade", situation{base: []string{"80"}, cell: "95", replace: true}, true},
		{"a first score replaces a typed grade", situation{cell: "95", replace: true}, false},
		{"a new score replaces a typed grade", situation{base: []string{"70"}, cell: "95", replace: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.given.run(t).Record.Rows[0].IsRepeated; got != test.want {
				t.Errorf("is repeated: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenAReopenedRowIsRememberedAsGraded(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"the last attempt has the score", situation{reopened: true, base: []string{"80"}}, true},
		{"the empty cell is accepted", situation{reopened: true, base: []string{"80"}, accept: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.given.run(t).Record.Rows[0].Grade.Points != nil; got != test.want {
				t.Errorf("has a grade: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestOnlyAZeroThatARosterGetsIsRemembered(t *testing.T) {
	for name, test := range map[string]struct {
		given situation
		want  bool
	}{
		"a zero in a roster":   {situation{roster: true, absent: true, zeroMissing: true}, true},
		"a zero on a platform": {situation{absent: true, zeroMissing: true}, false},
		"a score":              {situation{roster: true}, false},
		"no zero is asked for": {situation{roster: true, absent: true}, false},
	} {
		if got := test.given.plan(t).Items[0].Next.HasRosterZero; got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAGradeThatIsTypedForAStudentWithoutAScoreIsNoConflict(t *testing.T) {
	given := situation{absent: true, cell: "95", base: []string{"70"}}
	if got := given.plan(t).Items[0].State; got != gradeplan.TheirsChanged {
		t.Errorf("got the state %d", got)
	}
}
