package gradeplan_test

import (
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/result"
)

var (
	automatic = &gradeplan.AttemptRules{Max: 3}
	manual    = &gradeplan.AttemptRules{Max: 3, OpensBelow: new(result.Points(0))}
)

func TestWhenAGradeOpensAnAttempt(t *testing.T) {
	untilPass := gradeplan.AttemptRules{Max: -1, OpensBelow: new(result.Points(5000))}
	for name, test := range map[string]struct {
		rules   gradeplan.AttemptRules
		attempt int
		grade   result.Points
		want    bool
	}{
		"automatically":    {*automatic, 1, 10000, true},
		"the last attempt": {*automatic, 2, 0, false},
		"by hand":          {*manual, 0, 0, false},
		"below the mark":   {untilPass, 7, 4999, true},
		"at the mark":      {untilPass, 0, 5000, false},
	} {
		if got := test.rules.Opens(test.attempt, test.grade); got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhatIsWrittenIntoAnEmptyAttempt(t *testing.T) {
	empty := func(s *gradeplan.Status) { s.IsReopened, s.Attempt = true, 1 }
	late := func(s *gradeplan.Status) { s.IsReopened, s.PenalizesEmptyAttempt = true, true }
	penalized := func(s *gradeplan.Status) { s.PenalizesEmptyAttempt = true }
	written := []string{"70"}
	for name, test := range map[string]struct {
		given situation
		want  gradeplan.Reason // None if the score is written
	}{
		"a first grade that opens none": {situation{attempts: manual, status: empty}, gradeplan.None},
		"one that opens the next":       {situation{attempts: automatic, status: empty}, gradeplan.IntoEmptyAttempt},
		"the rules are unknown":         {situation{reopened: true}, gradeplan.IntoEmptyAttempt},
		"a correction": {
			situation{attempts: manual, status: empty, cell: "70", base: written}, gradeplan.IntoEmptyAttempt,
		},
		"on request":          {situation{attempts: automatic, status: empty, replace: true}, gradeplan.None},
		"the attempt is late": {situation{attempts: manual, status: late}, gradeplan.EmptyAttemptIsLate},
		"also with all": {
			situation{attempts: manual, status: late, replaceAll: true}, gradeplan.EmptyAttemptIsLate,
		},
		"it is asked for again": {situation{reopened: true, base: []string{"80"}, writtenInto: friday}, gradeplan.None},
		"it was for an earlier attempt": {
			situation{reopened: true, cell: "70", base: []string{"80", "70"}, writtenInto: monday},
			gradeplan.IntoEmptyAttempt,
		},
		"the attempt has work": {situation{status: penalized}, gradeplan.None},
	} {
		it := test.given.plan(t).Items[0]
		if it.Obstacle != test.want || (it.Write != nil) != (test.want == gradeplan.None) {
			t.Errorf("%s: got the obstacle %d, and writes %v", name, it.Obstacle, it.Write)
		}
		if it.Difference.CanReplace != (test.want == gradeplan.IntoEmptyAttempt) {
			t.Errorf("%s: offers --replace: %t", name, it.Difference.CanReplace)
		}
	}
}

func TestWhichDraftIsHeld(t *testing.T) {
	for name, test := range map[string]struct {
		given   situation
		attempt int
		want    bool
	}{
		"its grade does no harm":       {situation{attempts: manual}, 0, false},
		"it opens an attempt":          {situation{attempts: automatic}, 0, true},
		"it has its score already":     {situation{attempts: automatic, cell: "80"}, 0, false},
		"it has no score":              {situation{attempts: automatic, graderFails: true}, 0, false},
		"it is not downloaded":         {situation{attempts: automatic, absent: true, typedText: true}, 0, false},
		"an earlier attempt":           {situation{attempts: manual}, 1, true},
		"graded work was taken back":   {situation{attempts: manual, cell: "90", base: []string{"90", ""}}, 0, true},
		"an earlier draft was graded":  {situation{attempts: manual, cell: "90", base: []string{"draft 90"}}, 0, false},
		"the first grade has not come": {situation{attempts: manual, base: []string{"90", ""}}, 0, false},
		"a colleague has graded it":    {situation{attempts: manual, cell: "90"}, 0, false},
		"no row is reopened":           {situation{}, 0, false},
		"another row is":               {situation{bo: &gradeplan.Status{IsReopened: true}}, 0, true},
	} {
		test.given.status = func(s *gradeplan.Status) { s.Work, s.Attempt = gradeplan.Draft, test.attempt }
		if hold := test.given.plan(t).Items[0].Hold; (hold != nil) != test.want {
			t.Errorf("%s: got the hold %v", name, hold)
		}
	}
}

func TestAGradeIsThatOfADraftUntilTheWorkIsSubmitted(t *testing.T) {
	for name, test := range map[string]struct {
		given situation
		work  gradeplan.WorkState
		want  bool
	}{
		"written for a draft": {situation{}, gradeplan.Draft, true},
		"seen again": {
			situation{cell: "80", base: []string{"draft 80"}, verify: true}, gradeplan.Draft, true,
		},
		"submitted unchanged":  {situation{cell: "80", base: []string{"draft 80"}}, gradeplan.Submitted, false},
		"taken back unchanged": {situation{cell: "80", base: []string{"80"}}, gradeplan.Draft, false},
	} {
		test.given.status = func(s *gradeplan.Status) { s.Work = test.work }
		if got := test.given.plan(t).Items[0].Next.Base[0].IsOfDraft; got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
