package manifest

import (
	"testing"

	"isrgrade/grader/class/record/students"
)

func TestOnlyASubmissionCanWaitForAnotherProgram(t *testing.T) {
	run := Manifest{Submissions: []students.Student{{ID: "ada", Program: "ada.zip"}, {ID: "absent"}}}
	for id, want := range map[string]bool{"ada": true, "absent": false, "unknown": false} {
		if run.IsPending(id, "other.py") != want || run.IsPending(id, "") {
			t.Errorf("%s: want %t for another program, and false for the same", id, want)
		}
	}
}
