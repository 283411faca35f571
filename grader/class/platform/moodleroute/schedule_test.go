package moodleroute

import (
	"fmt"
	"testing"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/result"
)

func TestWhenAGradeMayOpenAnAttempt(t *testing.T) {
	for _, test := range []struct {
		situation, method, pass string
		attempts                int
		hasPenalty, want        bool
	}{
		{"the teacher opens them", "manual", "", 3, false, false},
		{"Moodle does", "automatic", "", 3, false, true},
		{"without a limit", "automatic", "", -1, false, true},
		{"Moodle tells neither setting", "", "", 0, false, true},
		{"this is the last one", "automatic", "", 1, false, false},
		{"the grade passes", "untilpass", "80,00", 3, false, false},
		{"it fails", "untilpass", "80.50", 3, false, true},
		{"a penalty may make it fail", "untilpass", "50.00", 3, true, true},
		{"every grade passes", "untilpass", "0.00", 3, true, false},
		{"the mark cannot be read", "untilpass", "", 3, false, true},
	} {
		a := moodle.Assignment{
			AttemptReopenMethod: test.method, GradeToPass: test.pass, MaxAttempts: test.attempts,
			GradePenalty: moodle.No,
		}
		if test.hasPenalty {
			a.GradePenalty = moodle.Yes
		}
		if got := attemptRules(a).Opens(0, *points(80)); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhenOneFormMayBeSavedForAGroup(t *testing.T) {
	feedback := func(comment string, file moodle.File) moodle.Attempt {
		text := `{"feedbackplugins": [{"type": "file", "fileareas": [{}]}, ` +
			`{"type": "comments", "editorfields": [{"text": "` + comment + `"}]}]}`
		a := decoded[moodle.Attempt](t, text)
		a.FeedbackPlugins[0].FileAreas[0].Files = []moodle.File{file}
		return a
	}
	later := time.Unix(1000, 0)
	notes, page := feedback("", moodle.File{Name: "notes"}), feedback("", moodle.File{Name: pageName})
	for _, test := range []struct {
		situation string
		ada, ben  moodle.Attempt
		want      bool
	}{
		{"both have the same file", notes, notes, true},
		{"one has a comment", notes, feedback("good", moodle.File{Name: "notes"}), false},
		{"the files have other names", notes, page, false},
		{"they have other sizes", notes, feedback("", moodle.File{Name: "notes", Size: 1}), false},
		{"they were uploaded apart", notes, feedback("", moodle.File{Name: "notes", TimeModified: later}), false},
		{"our pages were", page, feedback("", moodle.File{Name: pageName, TimeModified: later}), true},
		{"one was uploaded again", page, feedback("", moodle.File{Name: pageName, TimeModified: later.Add(1)}), false},
	} {
		ada, ben := &student{UserID: 5}, &student{UserID: 6}
		b := bookOf(moodle.Assignment{TeamSubmission: true})
		b.Log.Receipts = map[int64]Receipt{5: {PageName: pageName}, 6: {PageName: pageName, PageTime: later}}
		ada.Status.Newest, ben.Status.Newest = test.ada, test.ben
		if got := b.canWriteOnce([]*student{ada, ben}); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhenAWriteHasArrived(t *testing.T) {
	for _, test := range []struct {
		situation string
		given     record
		want      bool
	}{
		{"Moodle has the grade", record{attempts: []attempt{{withFile, "80"}}}, true},
		{"it has none", record{attempts: []attempt{{withFile, ""}}}, false},
		{"it has the old one", record{attempts: []attempt{{withFile, "70"}}}, false},
		{"somebody has overridden it", record{attempts: []attempt{{withFile, "80"}}, isOverridden: true}, false},
	} {
		w := Write{Grade: points(80), students: []*student{test.given.student(t)}}
		if got := bookOf(moodle.Assignment{}).hasArrived(w, draft{}); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhatElseKeepsAGroupFromSharingAForm(t *testing.T) {
	teams := moodle.Assignment{TeamSubmission: true}
	workflow := moodle.Assignment{TeamSubmission: true, MarkingWorkflow: true}
	markers := moodle.Assignment{TeamSubmission: true, MarkingWorkflow: true, MarkingAllocation: true}
	marking, review := record{workflow: "inmarking"}, record{workflow: "inreview"}
	saved := record{workflow: "inmarking", attempts: []attempt{{withFile, ""}}}
	for _, test := range []struct {
		situation       string
		settings        moodle.Assignment
		members         []record
		isPartial, want bool
	}{
		{"the members are in one state", workflow, []record{marking, marking}, false, true},
		{"they are not", workflow, []record{marking, review}, false, false},
		{"there is no workflow", teams, []record{marking, review}, false, true},
		{"a colleague may have added a file", workflow, []record{marking, saved}, false, false},
		{"the same for a group of one", workflow, []record{saved}, false, true},
		{"each may have another marker", markers, []record{marking, marking}, false, false},
		{"the teacher may not see all members", teams, []record{marking}, true, false},
		{"there are no groups", moodle.Assignment{}, []record{marking}, true, true},
	} {
		b := bookOf(test.settings)
		b.Live.IsPartial = test.isPartial
		for _, member := range test.members {
			b.students = append(b.students, member.student(t))
		}
		if got := b.canWriteOnce(b.students); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestOnlyAGroupsAssignmentIsWrittenByGroups(t *testing.T) {
	for isTeam, want := range map[bool]string{true: "[[0 2] [1]]", false: "[[0] [1] [2]]"} {
		b := bookOf(moodle.Assignment{TeamSubmission: isTeam})
		for _, group := range []int64{7, 8, 7} {
			b.students = append(b.students, &student{GroupID: group})
		}
		if got := fmt.Sprint(b.units()); got != want {
			t.Errorf("with groups %t: got %s, want %s", isTeam, got, want)
		}
	}
}

func TestWhenAPageIsSentWithoutAGrade(t *testing.T) {
	const takesFiles = `{"configs": [{"plugin": "file", "subtype": "assignfeedback", "name": "enabled", "value": "1"}]}`
	graded, reopened := []attempt{{withFile, "80"}}, []attempt{{withFile, "80"}, {noWork, ""}}
	for _, test := range []struct {
		situation, method, sent string
		attempts                []attempt
		hasScore, isLocked      bool
		want                    bool
	}{
		{"the page has changed", "manual", "old", graded, true, false, true},
		{"it has not, but Moodle no longer has it", "manual", "new", graded, true, false, true},
		{"the grade is not the score", "manual", "old", graded, false, false, false},
		{"the grade is locked", "manual", "old", graded, true, true, false},
		{"saving would open an attempt", "automatic", "old", graded, true, false, false},
		{"the page is for an earlier attempt", "automatic", "old", reopened, true, false, true},
	} {
		settings := decoded[moodle.Assignment](t, takesFiles)
		settings.AttemptReopenMethod, settings.MaxAttempts = test.method, -1
		s := record{attempts: test.attempts, gradebook: "80", isOverridden: test.isLocked}.student(t)
		b := bookOf(settings, s)
		b.Pages = map[string]pages.Page{"u5": {Digest: "new"}}
		b.Log.Receipts = map[int64]Receipt{s.UserID: {Page: test.sent}}
		it := gradeplan.Item{Recipient: s.forPlan(settings), HasScore: test.hasScore, IDs: []string{"u5"},
			Results: []assessment.Assessment{{ID: "u5"}}}
		w := b.pageAlone(new(Result), Write{Items: []gradeplan.Item{it}, students: b.students})
		if got := w.Page != nil; got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhatDropsAWriteThatWasPlanned(t *testing.T) {
	planned := record{attempts: []attempt{{withFile, ""}}}
	reopened := record{attempts: []attempt{{withFile, ""}, {noWork, ""}}}
	for _, test := range []struct {
		situation string
		now       record
		grade     *result.Points
		want      bool
	}{
		{"nothing has happened", planned, points(80), false},
		{"a colleague has given a grade", record{attempts: []attempt{{withFile, "70"}}}, points(80), true},
		{"the attempt was reopened", reopened, points(80), true},
		{"that does not matter to a page", reopened, nil, false},
	} {
		b := bookOf(moodle.Assignment{}, test.now.student(t))
		w := Write{bases: b.basesOf([]*student{planned.student(t)}), Grade: test.grade, students: b.students}
		if got := b.isOutdated(w, draft{}); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhenAGroupGetsOneGrade(t *testing.T) {
	type member struct {
		id                           string
		write, grade                 *result.Points
		hasScore, isLocked, isAbsent bool
	}
	itemOf := func(m member) gradeplan.Item {
		it := gradeplan.Item{Write: m.write, HasScore: m.hasScore, IsLocked: m.isLocked, IDs: []string{m.id}}
		it.Grade.Points, it.Grade.Max = m.grade, result.Hundred
		if !m.isAbsent {
			it.Results = []assessment.Assessment{{ID: m.id}}
		}
		return it
	}
	gets80, gets0 := member{id: "red", write: points(80)}, member{id: "ada", write: points(0), isAbsent: true}
	for _, test := range []struct {
		situation string
		ada, ben  member
		want      string
	}{
		{"both get the score", gets80, gets80, "80"},
		{"one gets other points", gets80, member{id: "red", write: points(70)}, "none"},
		{"one has the score", gets80, member{id: "red", grade: points(80), hasScore: true}, "80"},
		{"one has it, but is held", gets80, member{id: "red", grade: points(80)}, "none"},
		{"one has other points already", gets80, member{id: "red", grade: points(70), hasScore: true}, "none"},
		{"one is locked", gets80, member{id: "red", grade: points(80), hasScore: true, isLocked: true}, "none"},
		{"one has another page", gets80, member{id: "ben", write: points(80)}, "none"},
		{"both get a zero, and no page", gets0, member{id: "ben", write: points(0), isAbsent: true}, "0"},
		{"only the second has a page", gets0, member{id: "ben", write: points(0)}, "none"},
		{"only the first has one", member{id: "ben", write: points(0)}, gets0, "none"},
	} {
		if got := textOf(
			gradeplan.CommonGrade([]gradeplan.Item{itemOf(test.ada), itemOf(test.ben)}),
		); got != test.want {
			t.Errorf("%s: got %s, want %s", test.situation, got, test.want)
		}
	}
}
