package gradeplan_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
)

func first(r planreport.Report) planreport.Difference {
	return append(slices.Concat(r.Differences, r.Accepted), planreport.Difference{})[0]
}

func TestWhenADifferenceOffersToSetPoints(t *testing.T) {
	var inTime gradeplan.Status
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a typed grade", situation{cell: "95", base: []string{"80"}}, true},
		{
			"a typed grade that was accepted before",
			situation{cell: "95", base: []string{"80"}, lastAccepted: acceptance("95")}, false,
		},
		{"a negative typed grade", situation{cell: "-5", base: []string{"80"}}, false},
		{"an old grade", situation{cell: "70", base: []string{"70"}, verify: true}, false},
		{"a grade in the first sheet", situation{cell: "70", verify: true}, true},
		{"an overridden grade that is shown", situation{cell: "95", locked: true, showsLocked: true}, true},
		{"a locked cell, which may hide another grade", situation{cell: "95", locked: true}, false},
		{"the platform has formed the group", situation{cell: "95", base: []string{"80"}, bo: &inTime}, false},
		{"an accepted word", situation{cell: "ill", accept: true}, false},
		{"the cell has the stale score", situation{cell: "80", held: true, accept: true}, false},
		{"two submissions", situation{cell: "95", others: byEmail(7000), accept: true}, false},
		{"a typed grade in a group", situation{cell: "95", base: []string{"80"}, members: []string{"5", "6"}}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := first(test.given.run(t)).AgreeingScore != nil; got != test.want {
				t.Errorf("offers points: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichEarlierGradeADifferenceNames(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"a grade was typed over the score", situation{cell: "95", base: []string{"80"}}, "80"},
		{"a grade was typed into an empty cell", situation{cell: "95", base: []string{""}}, ""},
		{"fill wrote only into an old download", situation{cell: "95", base: []string{"", "80"}}, ""},
		{"a word was typed over the score", situation{cell: "ill", base: []string{"80"}}, ""},
		{"an old grade is unchanged", situation{cell: "70", base: []string{"70"}, verify: true}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := first(test.given.run(t)).Before; got != test.want {
				t.Errorf("earlier grade: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhenVerifySaysThatAnUploadDidNotArrive(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"Moodle has the old grade", situation{showsWork: true, cell: "70", base: []string{"80", "70"}}, true},
		{"a platform other than Moodle has the old grade", situation{cell: "70", base: []string{"80", "70"}}, false},
		{
			"the score has changed since the upload",
			situation{showsWork: true, cell: "70", base: []string{"75", "70"}}, false,
		},
		{"the cell is empty", situation{showsWork: true, base: []string{"80", "70"}}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.given.verify = true
			if got := strings.Contains(first(test.given.run(t)).Why, "did not arrive"); got != test.want {
				t.Errorf("reports a lost upload: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenADifferenceSuggestsADoubleLatePenalty(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{
			"a late policy after a deduction",
			situation{late: true, deducted: true, cell: "70", base: []string{"80"}}, true,
		},
		{
			"only the sheet says that the work is late",
			situation{showsWork: true, lateOnPlatform: true, deducted: true, cell: "70", base: []string{"80"}}, true,
		},
		{
			"it says so for only one member of the group",
			situation{lateOnPlatform: true, bo: new(gradeplan.Status), deducted: true, cell: "70"}, true,
		},
		{"a lowered grade is accepted", situation{late: true, deducted: true, cell: "70", accept: true}, true},
		{"an old grade", situation{late: true, deducted: true, cell: "70", base: []string{"70"}, verify: true}, false},
		{
			"a typed grade above the score",
			situation{late: true, deducted: true, cell: "95", base: []string{"80"}}, false,
		},
		{
			"an old, lower grade is accepted",
			situation{late: true, deducted: true, cell: "70", base: []string{"70"}, accept: true}, true,
		},
		{
			"Moodle has only rounded the score down",
			situation{
				showsWork: true, step: 100, score: 8040,
				late: true, deducted: true, cell: "80", locked: true, accept: true,
			}, false,
		},
		{"the work was on time", situation{deducted: true, cell: "70", base: []string{"80"}}, false},
		{"late work without a deduction", situation{late: true, cell: "70", base: []string{"80"}}, false},
		{
			"late work with set points",
			situation{late: true, deducted: true, pointsSet: true, cell: "70", base: []string{"80"}}, false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := first(test.given.run(t)).LateDeduction > 0; got != test.want {
				t.Errorf("names the deduction: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenAnUploadToMoodleUsesAnAttempt(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a reopened attempt is filled", situation{showsWork: true, reopened: true, replace: true}, true},
		{"a reopened attempt is verified", situation{showsWork: true, reopened: true, verify: true}, false},
		{"a first attempt is filled", situation{showsWork: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.given.run(t).UsedAttempts != nil; got != test.want {
				t.Errorf("lists a filled attempt: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenMoodleMayAddItsOwnLatePenalty(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a deduction for late work", situation{late: true, deducted: true}, true},
		{"late work without a deduction", situation{late: true}, false},
		{"the cell shows the penalty", situation{late: true, deducted: true, cell: "70", base: []string{"80"}}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.given.showsWork = true
			if got := test.given.run(t).LateDeductions != nil; got != test.want {
				t.Errorf("lists a late deduction: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestAZeroReplacesTheGradeOfAnEarlierAttempt(t *testing.T) {
	given := situation{absent: true, earlierGrade: true, zeroMissing: true}
	if differences := given.run(t).Differences; given.written(t) != "0" || differences != nil {
		t.Errorf("wrote %q, and lists %+v", given.written(t), differences)
	}
}

func TestWhenAGradeIsSaidToBeLeftOverFromASubmission(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"the student has removed the work", situation{absent: true, cell: "80", base: []string{"80"}}, true},
		{"somebody has typed another grade", situation{absent: true, cell: "95", base: []string{"80"}}, false},
		{"a typed grade was to be replaced", situation{absent: true, cell: "95", base: []string{"80", "95"}}, false},
		{"a typed grade once agreed", situation{absent: true, cell: "80", base: []string{"external 80"}}, false},
		{"no grade was ever written", situation{absent: true, cell: "80"}, false},
		{"the work is there, with a new score", situation{cell: "70", base: []string{"70"}, verify: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := first(test.given.run(t))
			if got := strings.Contains(d.Why, "isrgrade wrote that grade"); got != test.want || d.IsLeftOver != got {
				t.Errorf("got %+v", d)
			}
		})
	}
}

func TestAPlatformThatShowsItsPenaltyGetsNoWarning(t *testing.T) {
	if warnings := (situation{late: true, deducted: true}).run(t).LateDeductions; warnings != nil {
		t.Errorf("got %+v", warnings)
	}
}

func TestWhyAGradeDiffers(t *testing.T) {
	const agrees gradeplan.Reason = -1
	sentZero, old := []string{"0", ""}, []string{"70"}
	for name, test := range map[string]struct {
		given situation
		want  gradeplan.Reason
	}{
		"a locked cell has the score":    {situation{cell: "80", locked: true}, gradeplan.MayBeOverridden},
		"the platform shows what counts": {situation{cell: "80", locked: true, showsLocked: true}, agrees},
		"a locked cell has another":      {situation{cell: "95", locked: true}, gradeplan.Locked},
		"the work is not graded":         {situation{ungraded: true}, gradeplan.NotGraded},
		"another shard grades it":        {situation{ungraded: true, inOtherShard: true}, gradeplan.InOtherShard},
		"an outdated row is verified":    {situation{outdated: true, verify: true}, gradeplan.NotWritten},
		"set points were undone": {
			situation{absent: true, hadPoints: true, cell: "70", base: old}, gradeplan.PointsUndone,
		},
		"a program has come since": {
			situation{hadPoints: true, cell: "70", base: old, verify: true}, gradeplan.NotWritten,
		},
		"a colleague has typed others": {
			situation{absent: true, hadPoints: true, cell: "60", base: old}, gradeplan.NoSubmission,
		},
		"a zero has not arrived": {situation{absent: true, base: sentZero, verify: true}, gradeplan.ZeroNotArrived},
		"the sheet may be older": {situation{absent: true, base: sentZero}, agrees},
		"the zero has arrived":   {situation{absent: true, base: sentZero, cell: "0", verify: true}, agrees},
	} {
		it := test.given.plan(t).Items[0]
		got := it.Difference.Reason
		if it.Outcome == gradeplan.Agrees {
			got = agrees
		}
		if got != test.want {
			t.Errorf("%s: got the reason %d, want %d", name, got, test.want)
		}
	}
}

func TestALostZeroIsNotAskedForOnceThereIsWork(t *testing.T) {
	given := situation{graderFails: true, base: []string{"0", ""}, verify: true}
	given.directory = answers{gradeplan.Match{Students: []int{0}}}
	if d := first(given.run(t)); d.LacksZero {
		t.Errorf("got %+v", d)
	}
}
