package moodleroute

import (
	"fmt"
	"testing"
	"time"

	"isrgrade/grader/class/platform/moodle"
)

func TestWhatAWriteOf80MayDo(t *testing.T) {
	const gradebook = "[the grade in the gradebook: none -> 70, and not 80]"
	penalty, blind := moodle.Assignment{GradePenalty: moodle.Yes}, moodle.Assignment{BlindMarking: true}
	workflow, plain := moodle.Assignment{MarkingWorkflow: true}, moodle.Assignment{}
	graded, reopened := []attempt{{withFile, "80"}}, []attempt{{withFile, "80"}, {noWork, ""}}
	lowered := record{attempts: graded, gradebook: "70"}
	for _, test := range []struct {
		situation string
		settings  moodle.Assignment
		lateness  string // "late", "in time" or "unknown"
		mayReopen bool
		after     record
		want      string
	}{
		{"the grade arrives", plain, "late", false, record{attempts: graded, gradebook: "80"}, "[]"},
		{"the gradebook has less", plain, "late", false, lowered, gradebook},
		{"a penalty lowers late work", penalty, "late", false, lowered, "[]"},
		{"it lowers work that may be late", penalty, "unknown", false, lowered, "[]"},
		{"it lowers work in time", penalty, "in time", false, lowered, gradebook},
		{"late work gets more", penalty, "late", false, record{attempts: graded, gradebook: "90"},
			"[the grade in the gradebook: none -> 90, and not 80]"},
		{"the gradebook stays empty", plain, "late", false, record{attempts: graded},
			"[the grade in the gradebook: none -> none, and not 80]"},
		{"it is not shown", plain, "late", false, record{attempts: graded, hidesItem: true}, "[]"},
		{"blind marking keeps it empty", blind, "late", false, record{attempts: graded}, "[]"},
		{"so does a workflow", workflow, "late", false, record{attempts: graded}, "[]"},
		{"it has less despite the workflow", workflow, "late", false, lowered, gradebook},
		{"the workflow moves on", workflow, "late", false, record{attempts: graded, workflow: "inreview"},
			"[the state in the marking workflow: none -> inreview]"},
		{"a known attempt opens", plain, "late", true, record{attempts: reopened, gradebook: "80"}, "[]"},
		{"another one does", plain, "late", false, record{attempts: reopened, gradebook: "80"},
			"[the newest attempt: 1 -> 2]"},
		{"two do", plain, "late", true, record{attempts: append(reopened, attempt{noWork, ""}), gradebook: "80"},
			"[the newest attempt: 1 -> 3]"},
	} {
		before := record{attempts: []attempt{{withFile, ""}}}.student(t)
		before.Status.Newest.Submission.TimeModified = time.Unix(2000, 0)
		dueDates := map[string]time.Time{"late": time.Unix(1000, 0), "in time": time.Unix(3000, 0)}
		before.dates.Due = dueDates[test.lateness]
		before.isDueKnown = test.lateness != "unknown"
		w := Write{Grade: points(80), OpensAttempt: test.mayReopen}
		got := bookOf(test.settings).unplanned(before, test.after.student(t), w, draft{})
		if fmt.Sprint(got) != test.want {
			t.Errorf("%s: got %v, want %s", test.situation, got, test.want)
		}
	}
}

func TestNoPenaltyIsPlannedForAnEmptyReopenedAttempt(t *testing.T) {
	b := bookOf(moodle.Assignment{GradePenalty: moodle.Yes})
	if b.mayPenalize(record{attempts: []attempt{{withFile, "80"}, {noWork, ""}}}.student(t), 1) {
		t.Error("the penalty may lower a correction")
	}
	missing := record{attempts: []attempt{{noWork, ""}}}.student(t)
	missing.isDueKnown = true
	if !b.mayPenalize(missing, 0) {
		t.Error("the penalty may not lower the points of a student without work")
	}
}
