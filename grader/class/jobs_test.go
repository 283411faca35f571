package class

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
)

func TestWhichStoredResultMayBeKept(t *testing.T) {
	for _, test := range []struct {
		name, id string
		verdict  result.Verdict
		want     bool
	}{
		{"a wrong answer", "ada", result.WrongAnswer, true},
		{"a failure of the grader", "ada", result.JudgeError, false},
		{"a new student", "ben", result.WrongAnswer, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			b := batch{session: sessionWith(t, assessment.Assessment{Verdict: test.verdict})}
			got, err := b.candidateOf(job{submissions: fromStored([]students.Student{{ID: test.id}})})
			if err != nil || (got.last != nil) != test.want || !got.isSelected {
				t.Errorf("got %+v, %v; want it selected, and with a stored result: %t", got, err, test.want)
			}
		})
	}
}

func TestWhichSubmissionsShareARun(t *testing.T) {
	for _, test := range []struct {
		name   string
		second job
		want   int
	}{
		{"identical files", job{}, 1},
		{"different files", job{key: journal.Key{Content: "other"}}, 2},
		{"unreadable files", job{readErr: os.ErrPermission}, 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := len(jobsToExecute([]job{{}, test.second}, []task{{action: execute}, {action: execute}}))
			if got != test.want {
				t.Errorf("runs: got %d, want %d", got, test.want)
			}
		})
	}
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
	submission := Submission{Files: []File{{Path: dir}, {Path: filepath.Join(dir, "gone")}}}
	for class, newest := range map[string]string{".": "a", "gone": "a", "b": "b"} {
		b := batch{session: &session{plan: Plan{Folder: filepath.Join(dir, class)}}}
		b.session.stamp.Time = now
		if got := now.Sub(b.downloadTime(submission)); got != ages[newest] {
			t.Errorf("with the class in %s, it is %s old", class, got)
		}
	}
}
