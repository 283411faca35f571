package moodle

import (
	"errors"
	"net/http"
	"testing"
	"time"

	"isrgrade/internal/testing/fakemoodle"
)

const ada, ben, cy = 5, 6, 7

// siteOf returns a site on which Ada, Ben and Cy have handed in, and its client.
func siteOf(t *testing.T, settings fakemoodle.Settings) (*fakemoodle.Site, *Client) {
	site := fakemoodle.Start(settings)
	t.Cleanup(site.Close)
	for _, name := range []string{"Ada", "Ben", "Cy"} {
		work := fakemoodle.Work{Files: fakemoodle.Files{"leader.c": name}}
		site.HandIn(site.Enroll(fakemoodle.Student{First: name}), work)
	}
	client := NewClient(site.URL, site.Token())
	client.Backoff = time.Microsecond
	return site, client
}

func classOf(t *testing.T, client *Client) *ClassState {
	t.Helper()
	class, err := client.Class(t.Context(), 42)
	if err != nil {
		t.Fatal(err)
	}
	return class
}

func TestWhoIsSuspended(t *testing.T) {
	for situation, settings := range map[string]fakemoodle.Settings{
		"the teacher hides such students": {},
		"she lists them":                  {ListsSuspended: true},
		"she is a non-editing teacher":    {ListsSuspended: true, NonEditing: true},
	} {
		site, client := siteOf(t, settings)
		site.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Suspended = true })
		for _, s := range classOf(t, client).Students {
			if s.IsSuspended != flagOf(s.UserID == ben) {
				t.Errorf("%s: user %d has the flag %d", situation, s.UserID, s.IsSuspended)
			}
		}
	}
}

func TestASuspensionIsUnknownIfMoodleDoesNotTell(t *testing.T) {
	for situation, replies := range map[string][]cannedReply{
		"the service lacks the function":  {exception("accessexception")},
		"the teacher may ask in no way":   {exception("nopermissions")},
		"the gradebook is being computed": {exception("nopermissions"), {body: `{"courses":[{}]}`}, {body: `{}`}},
	} {
		client, _ := serve(t, replies...)
		class := &ClassState{Students: []Participant{{UserID: ada}, {UserID: ben, HasSuspendedAccount: true}}}
		err := client.readSuspensions(t.Context(), class)
		if err != nil || class.Students[0].IsSuspended != Unknown || class.Students[1].IsSuspended != Yes {
			t.Errorf("%s: got %+v, %v", situation, class.Students, err)
		}
	}
}

func TestAStudentHasSubmittedEvenWithoutFiles(t *testing.T) {
	site, client := siteOf(t, fakemoodle.Settings{Attempts: 3})
	site.HandIn(ada, fakemoodle.Work{})
	site.HandIn(ben, fakemoodle.Work{})
	site.AllowAttempt(ben)
	site.RemoveWork(cy)
	for _, s := range classOf(t, client).Students {
		if s.HasSubmitted() != flagOf(s.UserID != cy) || s.Work.HasWork() {
			t.Errorf("user %d: got %+v", s.UserID, s)
		}
	}
}

func TestWhatMoodleLeavesOutIsUnknown(t *testing.T) {
	site, client := siteOf(t, fakemoodle.Settings{Rubric: true, SubmitButton: true, LatePenalty: 10})
	read := func() (Assignment, Cell) {
		a := classOf(t, client).Assignment
		r, err := client.Read(t.Context(), a, Query{Gradebook: []int64{ada}})
		if err != nil {
			t.Fatal(err)
		}
		return a, r.Items[ada].Grade
	}
	if a, cell := read(); a.HasRubric != Yes || a.SubmissionDrafts != Yes || a.GradePenalty != Yes || !cell.IsEmpty() {
		t.Errorf("with all rights: got %+v and %+v", a, cell)
	}
	site.Change(func(s *fakemoodle.Settings) { s.NonEditing, s.NoGradeColumn, s.Release = true, true, "4.5.17" })
	if a, cell := read(); a.HasRubric != Unknown || a.GradePenalty != No || cell.IsShown {
		t.Errorf("with few rights, on a site without penalties: got %+v and %+v", a, cell)
	}
}

func TestARubricThatTheTeacherCannotSeeTakesNoWrite(t *testing.T) {
	site, client := siteOf(t, fakemoodle.Settings{Rubric: true, NonEditing: true})
	site.TypeGrade(ada, "10")
	err := client.SubmitGradingForm(t.Context(), classOf(t, client).Assignment, GradingForm{UserID: ada, Grade: "20"})
	if grade := site.Record(ada).Grade; !errors.Is(err, ErrRubric) || grade != "10" {
		t.Errorf("got %v, and the grade %q", err, grade)
	}
}

func TestTheDueDateIsTheLaterOfAnExtensionAndTheClasss(t *testing.T) {
	due := time.Unix(1_000_000, 0)
	site, client := siteOf(t, fakemoodle.Settings{Due: due})
	site.ChangeStudent(ada, func(s *fakemoodle.Student) { s.Extension = due.Add(-time.Hour) })
	site.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Extension = due.Add(time.Hour) })
	class := classOf(t, client)
	dates, _, err := client.DueDates(t.Context(), class.Assignment, class.Students...)
	if err != nil || !dates[ada].Due.Equal(due) || !dates[ben].Due.Equal(due.Add(time.Hour)) ||
		!dates[cy].Due.Equal(due) {
		t.Errorf("got %v, %v", dates, err)
	}
}

func TestABundleGoesOnAfterOneStudentsErrorAndAfterATimeout(t *testing.T) {
	for _, maxCalls := range []int{0, 1, 2} {
		site, client := siteOf(t, fakemoodle.Settings{MaxCalls: maxCalls})
		site.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Unconfirmed = true })
		all := []int64{ada, ben, cy}
		r, err := client.Read(t.Context(), classOf(t, client).Assignment, Query{Gradebook: all, Statuses: all})
		if err != nil || len(r.Refusals) != 1 || r.Refusals[ben] == nil || len(r.Items) != 2 ||
			r.Statuses[cy].Newest.Submission.UserID != cy {
			t.Errorf("with a limit of %d calls: got %+v, %v", maxCalls, r, err)
		}
	}
}

func TestThePauseThatASiteAsksFor(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"8": 8 * time.Second, "Sat, 09 Jan 2027 10:01:00 GMT": time.Minute, "": 0, "soon": 0,
	} {
		header := http.Header{"Retry-After": {text}, "Date": {"Sat, 09 Jan 2027 10:00:00 GMT"}}
		if got := retryAfter(header); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

func TestARequestWaitsForABusySiteUpToALimit(t *testing.T) {
	for wait, want := range map[time.Duration]error{time.Microsecond: nil, time.Hour: ErrBusy} {
		refusals := 2 * maxRetries
		_, err := NewClient("", "").retrying(t.Context(), func() (int, error) {
			if refusals--; refusals >= 0 {
				return 0, busyError{ErrBusy, wait}
			}
			return 0, nil
		})
		if !errors.Is(err, want) {
			t.Errorf("after pauses of %v: got %v, want %v", wait, err, want)
		}
	}
	client, _ := serve(t)
	if _, isBusy := errors.AsType[busyError](client.failureIn([]byte(`{"errorcode":"maxdraftitemids"}`))); !isBusy {
		t.Error("the limit on draft areas is no reason to wait")
	}
}
