package exit

import (
	"strings"
	"testing"

	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

func TestOthersAreMentionedOnlyIfSomeWereGraded(t *testing.T) {
	for failed, want := range map[int]string{1: "1 of 2 submissions and graded the others; ", 2: "2 of 2 submissions; "} {
		var done session.Report
		done.Summary.Count = 2
		done.Summary.Verdicts = map[result.Verdict]int{result.JudgeError: failed}
		if err := ClassVerdict(done); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with %d failed, got %v, want an error with %q", failed, err, want)
		}
	}
}
