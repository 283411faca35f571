package class

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

func TestWhichStoredResultMayBeKept(t *testing.T) {
	for _, test := range []struct {
		situation, id string
		verdict       result.Verdict
		want          bool
	}{
		{"a wrong answer", "ada", result.WrongAnswer, true},
		{"a failure of the grader", "ada", result.JudgeError, false},
		{"a new student", "ben", result.WrongAnswer, false},
	} {
		b := batch{session: sessionWith(t, result.Result{Verdict: test.verdict})}
		got, err := b.candidateOf(job{entries: []Entry{{ID: test.id}}})
		if err != nil || (got.last != nil) != test.want || !got.isSelected {
			t.Errorf("%s: got %+v, %v", test.situation, got, err)
		}
	}
}

func TestWhichSubmissionsShareARun(t *testing.T) {
	var second job
	runs := tabletest.New(t, func() { second = job{} }, func() int {
		return len(jobsToExecute([]job{{}, second}, []task{{action: execute}, {action: execute}}))
	})
	runs("identical files", 1)
	runs("other files", 2, func() { second.key.Content = "other" })
	runs("unreadable files", 2, func() { second.readErr = os.ErrPermission })
}

func TestWhenKeptResultsMayIncludeSkippedCases(t *testing.T) {
	var b batch
	warns := tabletest.New(t, func() {
		b = batch{session: &session{plan: Plan{Skipped: "a.bak"}}, work: work{keptDiffers: []journal.Part{journal.Suite}}}
	}, func() bool { return b.caseWarnings() != nil })
	warns("they have other cases", true)
	warns("the same cases", false, func() { b.work.keptDiffers = nil })
	warns("nothing is skipped", false, func() { b.session.plan.Skipped = "" })
}

func TestWhenASubmissionWasDownloaded(t *testing.T) {
	dir, now := t.TempDir(), time.Now().Add(time.Hour).Truncate(time.Second)
	ages := map[string]time.Duration{"a": 2 * time.Hour, "b": 3 * time.Hour, "future": -time.Hour}
	for name, age := range ages {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.WriteFile(file, nil, 0o600), os.Chtimes(file, now, now.Add(-age))); err != nil {
			t.Fatal(err)
		}
	}
	entry := Entry{Files: []File{{Path: dir}, {Path: filepath.Join(dir, "gone")}}}
	for class, newest := range map[string]string{".": "a", "gone": "a", "b": "b"} {
		b := batch{session: &session{plan: Plan{Folder: filepath.Join(dir, class)}}}
		b.session.stamp.Time = now
		if got := now.Sub(b.downloadTime(entry)); got != ages[newest] {
			t.Errorf("with the class in %s, it is %s old", class, got)
		}
	}
}
