package moodle

import (
	"cmp"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"
)

// The plugins of a submission, as Moodle lists them.
const (
	noWork   = `[{"type":"file","fileareas":[{"files":[]}]},{"type":"onlinetext"}]`
	withFile = `[{"type":"file","fileareas":[{"files":[{"filename":"leader.c"}]}]}]`
	withText = `[{"type":"onlinetext","editorfields":[{"text":"hello"}]}]`
)

func submissionOf(t *testing.T, attempt int, plugins string) SubmissionRecord {
	t.Helper()
	s := SubmissionRecord{Attempt: attempt, TimeModified: time.Unix(1060, 0)}
	if err := decode([]byte(plugins), &s.Plugins); err != nil {
		t.Fatal(err)
	}
	return s
}

// bundleOf returns the reply to a bundle of one call.
func bundleOf(data string) cannedReply {
	return cannedReply{body: `{"responses":[{"data":` + strconv.Quote(data) + `}]}`}
}

func TestWhatCountsAsWorkAndHowLateItIs(t *testing.T) {
	due := time.Unix(1000, 0)
	for name, c := range map[string]struct {
		plugins string
		due     time.Time
		hasWork bool
		late    time.Duration
	}{
		"a file":                   {withFile, due, true, time.Minute},
		"text":                     {withText, due, true, time.Minute},
		"there is no due date":     {withFile, time.Time{}, true, 0},
		"the work was removed":     {noWork, due, false, 0},
		"a text of another plugin": {strings.Replace(withText, "onlinetext", "comments", 1), due, false, 0},
	} {
		s := submissionOf(t, 0, c.plugins)
		if s.HasWork() != c.hasWork || s.Lateness(c.due) != c.late {
			t.Errorf("%s: has work: %t, and is %v late", name, s.HasWork(), s.Lateness(c.due))
		}
	}
}

func TestTheWorkIsTheNewestAttemptThatIsNotEmpty(t *testing.T) {
	attempt := func(number int, plugins string) Attempt { return Attempt{Submission: submissionOf(t, number, plugins)} }
	// The order of the previous attempts must not matter.
	status := SubmissionStatus{
		Newest: attempt(2, noWork), Previous: []Attempt{attempt(1, withFile), attempt(0, withFile)},
	}
	if got := status.Work().Submission.Attempt; got != 1 {
		t.Errorf("got the attempt %d, want 1", got)
	}
}

func TestWhoseStatusIsReadBesideTheListOfSubmissions(t *testing.T) {
	status := bundleOf(`{"lastattempt":{},"previousattempts":[{"submission":{"plugins":` + withFile + `}}]}`)
	for name, c := range map[string]struct {
		attempt         string
		submitted, want bool
	}{
		"nothing was handed in":            {"0", false, false},
		"the attempt was reopened":         {"1", false, true},
		"the list lacks what is submitted": {"0", true, true},
	} {
		list := cannedReply{body: `{"assignments":[{"submissions":[{"userid":5,"attemptnumber":` + c.attempt + `}]}]}`}
		client, _ := serve(t, list, status)
		class := &ClassState{Students: []Participant{{UserID: 5, Submitted: flagOf(c.submitted)}}}
		if err := client.readWork(t.Context(), class); err != nil || class.Students[0].Work.HasWork() != c.want {
			t.Errorf("%s: got %+v, %v", name, class.Students[0].Work, err)
		}
	}
}

func TestAStatusMustBeThatOfItsStudent(t *testing.T) {
	for name, c := range map[string]struct {
		submission string
		want       error
	}{
		"the student's own":    {`{"userid":5}`, nil},
		"there is none so far": {`{}`, nil},
		"another student's":    {`{"userid":6}`, ErrBadReply},
	} {
		client, _ := serve(t, bundleOf(`{"lastattempt":{"submission":`+c.submission+`}}`))
		if _, err := client.Read(t.Context(), Assignment{}, Query{Statuses: []int64{5}}); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestWhichTextsAreGrades(t *testing.T) {
	for text, want := range map[string]bool{"0.00000": true, "-1.00000": false, "": false} {
		if _, isSet := (Grade{Text: text}).Points(); isSet != want {
			t.Errorf("%q is a grade: %t", text, isSet)
		}
	}
}

func TestWhichItemOfTheGradebookIsTheStudentsGrade(t *testing.T) {
	for name, c := range map[string]struct {
		user, item string
		want       bool
	}{
		"the assignment's":     {"5", `{"cmid":42}`, true},
		"another student's":    {"6", `{"cmid":42}`, false},
		"another assignment's": {"5", `{"cmid":43}`, false},
		"an outcome":           {"5", `{"cmid":42,"itemnumber":1000}`, false},
	} {
		client, _ := serve(t, bundleOf(`{"usergrades":[{"userid":`+c.user+`,"gradeitems":[`+c.item+`]}]}`))
		r, err := client.Read(t.Context(), Assignment{Module: 42}, Query{Gradebook: []int64{5}})
		if isFound := r.Items[5].Module == 42; isFound != c.want || err != nil {
			t.Errorf("%s: got %v, %v", name, r.Items, err)
		}
	}
}

func TestWhatIsReadAtTheAddressOfAnAssignment(t *testing.T) {
	found := cannedReply{body: `{"cm":{"modname":"assign"}}`}
	for name, c := range map[string]struct {
		module   cannedReply
		settings string
		want     error
		isBlind  bool
	}{
		"an assignment":           {module: found},
		"blind marking":           {module: found, settings: `"blindmarking":1`, isBlind: true},
		"identities are revealed": {module: found, settings: `"blindmarking":1,"revealidentities":1`},
		"a quiz":                  {module: cannedReply{body: `{"cm":{"modname":"quiz"}}`}, want: ErrUnknownAssignment},
		"it was deleted":          {module: exception("invalidrecord"), want: ErrUnknownAssignment},
		"the token has expired":   {module: exception("invalidtoken"), want: ErrToken},
	} {
		settings := cmp.Or(c.settings, `"blindmarking":0`)
		list := cannedReply{body: `{"courses":[{"assignments":[{"cmid":42,"gradepenalty":0,` + settings + `}]}]}`}
		client, _ := serve(t, c.module, list)
		if a, err := client.Assignment(t.Context(), 42); !errors.Is(err, c.want) || a.IsBlind() != c.isBlind {
			t.Errorf("%s: got %+v, %v; want %v", name, a, err, c.want)
		}
	}
}

func TestASiteNeedsBothOfItsServices(t *testing.T) {
	for flags, want := range map[string]error{
		`"enablewebservices":1,"enablemobilewebservice":1`:       nil,
		`"enablewebservices":true,"enablemobilewebservice":true`: nil,
		`"enablewebservices":0,"enablemobilewebservice":1`:       ErrServiceOff,
		`"enablewebservices":1,"enablemobilewebservice":0`:       ErrServiceOff,
	} {
		client, _ := serve(t, cannedReply{body: `[{"data":{` + flags + `}}]`})
		if _, err := client.PublicConfig(t.Context()); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", flags, err, want)
		}
	}
}

func TestErrorsOfALogin(t *testing.T) {
	for reply, want := range map[cannedReply]error{
		{body: `{"token":"abc","userid":5}`}:   nil,
		{body: `{"errorcode":"invalidlogin"}`}: ErrLogin,
		{body: `{}`}:                           ErrBadReply,
	} {
		client, _ := serve(t, reply)
		_, tokenErr := client.RequestToken(t.Context(), "tess", "secret")
		_, infoErr := client.SiteInfo(t.Context())
		if !errors.Is(tokenErr, want) || !errors.Is(infoErr, want) {
			t.Errorf("%s: got %v and %v, want %v", reply.body, tokenErr, infoErr, want)
		}
	}
}
