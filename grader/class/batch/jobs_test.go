package batch

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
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
			b := batch{session: sessionWithResult(t, assessment.Assessment{Verdict: test.verdict})}
			got, err := b.candidateOf(job{submissions: collect.FromStored([]students.Student{{ID: test.id}})})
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
	submission := collect.Submission{Files: []collect.File{{Path: dir}, {Path: filepath.Join(dir, "gone")}}}
	for class, newest := range map[string]string{".": "a", "gone": "a", "b": "b"} {
		b := batch{session: &session.Session{Scope: session.Scope{Folder: filepath.Join(dir, class)}}}
		b.session.Stamp.Time = now
		if got := now.Sub(b.downloadTime(submission)); got != ages[newest] {
			t.Errorf("with the class in %s, it is %s old", class, got)
		}
	}
}

// sessionWithResult returns a session whose journal has one result, which is Ada's.
func sessionWithResult(t *testing.T, r assessment.Assessment) *session.Session {
	results, err := journal.Open(filepath.Join(t.TempDir(), "journal"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { results.Close() })
	r.Schema = result.Schema
	if err := results.Add("ada", journal.Key{}, r); err != nil {
		t.Fatal(err)
	}
	s := &session.Session{
		Journal:     results,
		Submissions: collect.FromStored([]students.Student{{ID: "ada"}}),
		Keys:        map[string]journal.Key{"ada": {}},
	}
	s.Store.Shown = map[string]decision.Facts{"ada": {Score: "80"}}
	return s
}
