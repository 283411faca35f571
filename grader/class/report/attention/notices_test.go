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

// runWithAdas returns a run of Ada and Ben, given the present and the newest version of Ada's submission.
func runWithAdas(now, newest students.Version) manifest.Manifest {
	return manifest.Manifest{
		Submissions: []students.Student{{ID: "ada", Program: "ada", Version: now}, {ID: "ben", Program: "ben"}},
		Newest:      map[string]manifest.Seen{"ada": {Version: newest}},
	}
}

func TestOnlyAnUnreadableCloneKeepsTheLaterWorkThatItHad(t *testing.T) {
	unreadable, fetched := students.Version{Unreadable: "no git"}, new(students.Fetched)
	for _, test := range []struct {
		name        string
		now, newest students.Version
		want        string
	}{
		{"it had fetched later work", unreadable, students.Version{Commit: "a", Fetched: fetched}, "a"},
		{"it had none", unreadable, students.Version{Commit: "a"}, ""},
		{"it can be read", students.Version{Commit: "b"}, students.Version{Commit: "a", Fetched: fetched}, "b"},
	} {
		m := runWithAdas(test.now, test.newest)
		if got := versionOf(m, m.Submissions[0]); got.Commit != test.want || got.Unreadable != test.now.Unreadable {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}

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
		m := runWithAdas(test.now, test.newest)
		m.Rollbacks = map[string]manifest.Rollback{"ada": {}}
		if got := rollbackEntries(m); len(got) != 1 || strings.Contains(got[0].Problem, "the commit") != test.want {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}

func TestAChosenProgramIsListedOnlyIfTheSubmissionLacksIt(t *testing.T) {
	for graded, want := range map[string]int{"b.c": 0, "": 1} {
		m, store := runWithAdas(students.Version{}, students.Version{}), decision.Store{}.Clone()
		m.Programs, m.Submissions[0].Choice = map[string]string{"ada": "b.c"}, graded
		store.Add(decision.Record{
			Kind: decision.Commanded, Student: m.Submissions[0], Adjustment: decision.Adjustment{Program: "b.c"},
		})
		if got := entriesWithoutEffect(m, store); len(got) != want {
			t.Errorf("if %q is graded: got %+v", graded, got)
		}
	}
}

func TestALaterBranchIsNamedInPlaceOfOneThatIsGone(t *testing.T) {
	r := adasRecord{}.build()
	r.Version.Fetched = &students.Fetched{Gone: "origin/master", Later: []students.Branch{{Name: "origin/main"}}}
	if got := askBranches(r); len(got) != 1 || !strings.Contains(got[0].Problem, "origin/main has a later") {
		t.Errorf("got %+v", got)
	}
}

func TestCommitsAfterTheDeadlineAreNamedOnlyBesideAPoorResult(t *testing.T) {
	for isStarter, want := range map[bool]int{true: 1, false: 0} {
		r := adasRecord{}.build()
		r.Result.Starter, r.Version.PastPin = isStarter, &students.Branch{Name: "main"}
		got := Conclude(r).Questions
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
		if got := askOutdated(r); len(got) != 1 || strings.Contains(got[0].Advice, "crashes") != test.want {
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
