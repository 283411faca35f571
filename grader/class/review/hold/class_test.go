package hold

import (
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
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

func TestWhichCopiedResultsCountAsDecided(t *testing.T) {
	for _, test := range []struct {
		name                    string
		isReviewed, isSet, want bool
		doubt                   string
	}{
		{"no decision", false, false, false, ""},
		{"accepted", true, false, true, ""},
		{"points", false, true, true, ""},
		{"points, and a doubt about the files", false, true, true, result.DoubtUnused},
		{"outdated points", false, true, false, assessment.DoubtOverride},
		{"an outdated review", false, true, false, assessment.DoubtReview},
	} {
		a := assessment.Assessment{Reviewed: test.isReviewed, PointsSet: test.isSet, Program: "a.c"}
		a.Doubts = []result.Doubt{{Kind: test.doubt}}
		s := summary.Of(a)
		if s.IsDecided != test.want || (Record{Result: &s}).isDecidedInCopy() != test.want {
			t.Errorf("%s: is decided: %t", test.name, s.IsDecided)
		}
		if (Record{Result: &s, Decision: new(decision.Decision)}).isDecidedInCopy() {
			t.Errorf("%s: the result overrules the output folder's decision", test.name)
		}
	}
}

func TestANewerSubmissionIsAskedAboutUntilItIsAccepted(t *testing.T) {
	row := uploaded.Row{Submission: uploaded.SubmissionState{IsNewer: true}}
	r := Record{Result: &summary.Summary{Program: "a.c"}, Rows: uploaded.Rows{row}}
	before := r.newerWork()
	r.Decision = &decision.Decision{}
	r.Decision.Seen.SheetEntries = []string{decision.ResubmissionKey(row)}
	if after := r.newerWork(); len(before) != 1 || after != nil {
		t.Errorf("asks %d questions, and then %d", len(before), len(after))
	}
}
