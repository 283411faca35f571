package moodlebook

import (
	"testing"
	"time"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/gradeplan"
	"isrgrade/grader/class/moodle"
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
		{"this is the last one", "automatic", "", 1, false, false},
		{"the grade passes", "untilpass", "80,00", 3, false, false},
		{"it fails", "untilpass", "80.50", 3, false, true},
		{"a penalty may make it fail", "untilpass", "50.00", 3, true, true},
		{"every grade passes", "untilpass", "0.00", 3, true, false},
		{"the mark cannot be read", "untilpass", "", 3, false, true},
	} {
		a := moodle.Assignment{
			AttemptReopenMethod: test.method, GradeToPass: test.pass, MaxAttempts: test.attempts,
			GradePenalty: test.hasPenalty,
		}
		if got := opensAttempt(a, 0, *points(80)); got != test.want {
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
		if got := textOf(commonGrade([]gradeplan.Item{itemOf(test.ada), itemOf(test.ben)})); got != test.want {
			t.Errorf("%s: got %s, want %s", test.situation, got, test.want)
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
	} {
		ada, ben := new(student), new(student)
		ada.Status.Newest, ben.Status.Newest = test.ada, test.ben
		if got := bookOf(moodle.Assignment{TeamSubmission: true}).canWriteOnce([]*student{ada, ben}); got != test.want {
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
