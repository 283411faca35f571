package attention

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

func TestAStepBackNamesCommitsOnlyIfOneIsKnownToBeOlder(t *testing.T) {
	for _, test := range []struct {
		name        string
		now, newest students.Version
		want        bool
	}{
		{"an ancestor", students.Version{Commit: "a"}, students.Version{Commit: "b", History: "b a"}, true},
		{"a rewritten history", students.Version{Commit: "a"}, students.Version{Commit: "b", History: "b"}, false},
		{"an earlier upload", students.Version{Upload: 4}, students.Version{Upload: 5}, false},
	} {
		m := manifest.Manifest{
			Submissions: []students.Student{{ID: "ada", Program: "ada", Version: test.now}},
			Newest:      map[string]manifest.Seen{"ada": {Version: test.newest}},
			Rollbacks:   map[string]manifest.Rollback{"ada": {}},
		}
		if got := Holds(IndexOf(m, decision.Store{}, nil))["ada"]; len(got) != 1 ||
			strings.Contains(got[0].Problem, "the commit") != test.want {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}

func TestALaterBranchIsNamedInPlaceOfOneThatIsGone(t *testing.T) {
	r := adasRecord{}.build()
	r.Version.Fetched = &students.Fetched{Gone: "origin/master", Later: []students.Branch{{Name: "origin/main"}}}
	if got := Questions(r.Record); len(got) != 1 || !strings.Contains(got[0].Problem, "origin/main has a later") {
		t.Errorf("got %+v", got)
	}
}

func TestCommitsAfterTheDeadlineAreNamedOnlyBesideAPoorResult(t *testing.T) {
	for isStarter, want := range map[bool]int{true: 1, false: 0} {
		r := adasRecord{}.build()
		r.Result.Starter, r.Version.PastPin = isStarter, &students.Branch{Name: "main"}
		got := Questions(r.Record)
		if len(got) != want || want > 0 && !strings.Contains(got[0].Problem, "main has later commits") {
			t.Errorf("if the starter is graded (%t): got %+v", isStarter, got)
		}
	}
}

func TestTheNewFaultsAreNamedOnlyIfPointsWereSetForOtherFiles(t *testing.T) {
	for _, test := range []struct {
		name, files     string
		pointsSet, want bool
	}{
		{"points, and a resubmission", "new", true, true},
		{"points, and new cases", "old", true, false},
		{"a deduction, and a resubmission", "new", false, false},
	} {
		seen, now := decision.Facts{Files: "old", Score: "70"}, decision.Facts{Files: test.files, Score: "80"}
		r := adasRecord{pointsSet: test.pointsSet, seen: &seen, now: &now}.build()
		r.Result.FirstFinding = "the program crashes"
		if got := Questions(r.Record); len(got) != 1 || strings.Contains(got[0].Advice, "crashes") != test.want {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}

func TestNoKeySettlesAFailureOfTheGraderOrAScoreAboveTheMaximum(t *testing.T) {
	class := Index{Summaries: []summary.Summary{
		{ID: "ada", Program: "ada.c", Verdict: result.JudgeError},
		{ID: "ben", Program: "ben.c", Score: 110 * point, MaxScore: 100 * point, PointsSet: true},
		{ID: "cy", Program: "cy.c", Score: 80 * point, MaxScore: 100 * point, Flaky: true},
	}}
	if got := EntryKeys(class); len(got) != 1 || got["cy"] == nil {
		t.Errorf("got %q; want only a key for cy", got)
	}
}

func TestAClassThatAnswersNoOtherExerciseGetsNoWarning(t *testing.T) {
	class := classWith()
	class.Notices.AcceptedTrack = "produce"
	if got := class.otherTrackWarning(); got != nil {
		t.Errorf("got %q", got)
	}
}
