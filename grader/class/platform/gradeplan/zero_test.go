package gradeplan_test

import (
	"isrgrade/grader/class/platform/gradeplan"
	"testing"
	"time"
)

func TestWhoGetsNoZero(t *testing.T) {
	for name, given := range map[string]situation{
		"the platform has work":        {handedIn: true},
		"the due date has not passed":  {mayHandIn: true},
		"the cell has a word":          {cell: "EX"},
		"the cell waits for a grade":   {cell: "Needs Grading"},
		"the student typed a text":     {typedText: true},
		"the submission has gone away": {gone: true},
	} {
		given.absent = true
		given.zeroMissing = true
		if got := given.written(t); got != "" {
			t.Errorf("%s: wrote %q", name, got)
		}
	}
}

func TestWhatFollowsWithoutASubmission(t *testing.T) {
	type facts struct{ needsAttention, canZero, hasEarlyZero, hasMoreTime bool }
	for name, test := range map[string]struct {
		given situation
		want  facts
	}{
		"no zero is asked for": {
			situation{showsWork: true}, facts{needsAttention: true, canZero: true},
		},
		"a sure zero":                            {situation{showsWork: true, zeroMissing: true}, facts{}},
		"a zero from a sheet that shows no work": {situation{zeroMissing: true}, facts{needsAttention: true}},
		"a zero that is refused": {
			situation{showsWork: true, zeroMissing: true, locked: true}, facts{needsAttention: true},
		},
		"an accepted empty cell": {situation{accept: true}, facts{canZero: true}},
		"a zero":                 {situation{cell: "0"}, facts{}},
		"a zero beside work":     {situation{cell: "0", handedIn: true}, facts{needsAttention: true}},
		"an extension": {
			situation{showsWork: true, extension: "extension"}, facts{needsAttention: true, hasMoreTime: true},
		},
		"an own due date": {
			situation{showsWork: true, ownDueDate: true, mayHandIn: true},
			facts{needsAttention: true, hasMoreTime: true},
		},
		"verify repeats no zero of an own list": {
			situation{ownList: true, rosterZero: true, verify: true}, facts{needsAttention: true, canZero: true},
		},
		"an extension and work": {
			situation{showsWork: true, extension: "extension", handedIn: true}, facts{needsAttention: true},
		},
		"an extension and points": {
			situation{showsWork: true, extension: "extension", cell: "70"}, facts{needsAttention: true},
		},
		"an extension and a zero": {
			situation{extension: "extension", cell: "0"}, facts{needsAttention: true, hasEarlyZero: true},
		},
	} {
		test.given.absent = true
		m := test.given.plan(t).Items[0].Missing
		if got := (facts{m.NeedsAttention, m.CanZero, m.HasEarlyZero, m.HasMoreTime}); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

func TestWhichFactsAllowAZero(t *testing.T) {
	for name, test := range map[string]struct {
		change       func(*gradeplan.Status)
		plain, named string // the grade that is written without and with --replace; "refused" if that is an error
	}{
		"all is known":        {func(*gradeplan.Status) {}, "0", "0"},
		"the work is unknown": {func(s *gradeplan.Status) { s.Work = gradeplan.WorkUnknown }, "", "0"},
		"the date is unknown": {func(s *gradeplan.Status) { s.Due.State = gradeplan.DueUnknown }, "", "0"},
		"so is the enrolment": {func(s *gradeplan.Status) { s.Enrollment = gradeplan.EnrollmentUnknown }, "", "0"},
		"a draft":             {func(s *gradeplan.Status) { s.Work = gradeplan.Draft }, "", "refused"},
		"there is time":       {func(s *gradeplan.Status) { s.Due.State = gradeplan.DueAhead }, "", "refused"},
		"the date is off":     {func(s *gradeplan.Status) { s.Due.State = gradeplan.DueOff }, "", "refused"},
		"suspended":           {func(s *gradeplan.Status) { s.Enrollment = gradeplan.Suspended }, "", "refused"},
		"a hidden grade":      {func(s *gradeplan.Status) { s.MayHideGrade = true }, "", "refused"},
	} {
		given := situation{absent: true, zeroMissing: true, showsWork: true, showsEnrollment: true}
		given.status = func(s *gradeplan.Status) {
			s.Enrollment = gradeplan.Enrolled
			test.change(s)
		}
		isNamed := len(given.run(t).UnknownZeros) == 1
		if got := given.written(t); got != test.plain || isNamed != (test.plain == "" && test.named == "0") {
			t.Errorf("%s: wrote %q, and offers --replace: %t", name, got, isNamed)
		}
		given.replace = true
		got := "refused"
		if _, err := given.tryPlan(); err == nil {
			got = given.written(t)
		}
		if got != test.named {
			t.Errorf("%s: with --replace, got %q", name, got)
		}
	}
}

func TestASheetWithoutDueDatesAllowsAZeroUnlessItShowsAnExtension(t *testing.T) {
	for hasExtension, want := range map[bool]string{false: "0", true: ""} {
		given := situation{absent: true, zeroMissing: true}
		given.status = func(s *gradeplan.Status) { s.Due.HasExtension = hasExtension }
		if got := given.written(t); got != want {
			t.Errorf("with an extension %t: wrote %q", hasExtension, got)
		}
	}
}

func TestWhenAnotherStudentsDueDateForbidsAZero(t *testing.T) {
	own := func(state gradeplan.DueState) gradeplan.Due { return gradeplan.Due{State: state, IsOwn: true} }
	for name, test := range map[string]struct {
		annsGroup string
		bo        gradeplan.Status
		replace   bool
		want      gradeplan.NoZeroKind
	}{
		"a member has more time": {
			"Red", gradeplan.Status{Group: "Red", Due: own(gradeplan.DueAhead)}, false, gradeplan.GroupHasTime,
		},
		"a member may have": {
			"Red", gradeplan.Status{Group: "Red", Due: own(gradeplan.DueUnknown)}, false, gradeplan.GroupHasTime,
		},
		"the instructor knows better": {
			"Red", gradeplan.Status{Group: "Red", Due: own(gradeplan.DueUnknown)}, true, gradeplan.ZeroIsAllowed,
		},
		"that time has ended": {
			"Red", gradeplan.Status{Group: "Red", Due: own(gradeplan.DuePassed)}, false, gradeplan.ZeroIsAllowed,
		},
		"a member of another group has": {
			"Red", gradeplan.Status{Group: "Blue", Due: own(gradeplan.DueAhead)}, false, gradeplan.ZeroIsAllowed,
		},
		"there are no groups": {
			"", gradeplan.Status{Due: own(gradeplan.DueAhead)}, false, gradeplan.ZeroIsAllowed,
		},
	} {
		given := situation{absent: true, zeroMissing: true, showsWork: true, bo: &test.bo, replace: test.replace}
		given.status = func(s *gradeplan.Status) { s.Group = test.annsGroup }
		if got := given.plan(t).Items[0].Missing.NoZero.Kind; got != test.want {
			t.Errorf("%s: got the reason %d, want %d", name, got, test.want)
		}
	}
}

func TestWhatADueDateMeansNow(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	past, future := now.Add(-time.Second), now.Add(time.Second)
	for name, test := range map[string]struct {
		own, ofClass time.Time
		want         gradeplan.DueState
	}{
		"it has passed":              {past, past, gradeplan.DuePassed},
		"it is ahead":                {future, past, gradeplan.DueAhead},
		"the assignment has none":    {want: gradeplan.DuePassed},
		"an override has removed it": {ofClass: past, want: gradeplan.DueOff},
		"an override is earlier":     {past, future, gradeplan.DuePassed},
	} {
		if got := gradeplan.DueAt(test.own, test.ofClass, now).State; got != test.want {
			t.Errorf("%s: got %d, want %d", name, got, test.want)
		}
	}
}

func TestForWhomAGroupWaits(t *testing.T) {
	ahead := gradeplan.Due{State: gradeplan.DueAhead, IsOwn: true}
	for name, test := range map[string]struct {
		group string
		due   gradeplan.Due
		want  bool
	}{
		"a member with more time":         {"Red", ahead, true},
		"one whose time has ended":        {"Red", gradeplan.Due{State: gradeplan.DuePassed, IsOwn: true}, false},
		"one with the date of the class":  {"Red", gradeplan.Due{}, false},
		"another student without a group": {"", ahead, false},
	} {
		other := gradeplan.Status{Group: test.group, Due: test.due}
		if got := (gradeplan.Status{Group: test.group}).WaitsFor(other); got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAZeroIsEarlyOnlyDuringAnExtension(t *testing.T) {
	for due, want := range map[gradeplan.Due]bool{
		{State: gradeplan.DueAhead, IsOwn: true, HasExtension: true}:  true,
		{State: gradeplan.DuePassed, IsOwn: true, HasExtension: true}: false,
		{IsOwn: true}: false,
	} {
		given := situation{absent: true, showsWork: true, cell: "0", status: func(s *gradeplan.Status) { s.Due = due }}
		if got := given.plan(t).Items[0].Missing.HasEarlyZero; got != want {
			t.Errorf("%+v: got %t", due, got)
		}
	}
}
