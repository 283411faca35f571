package fakemoodle

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/rogpeppe/go-internal/testscript"
)

func TestAGradeHasTheEffectsThatItHasInMoodle(t *testing.T) {
	page := Files{"feedback.html": "page"}
	for _, test := range []struct {
		name     string
		settings Settings
		before   func(client)
		user     int // whom to look at, after Ada got 12 points and a page
		want     View
		attempt  int
	}{
		{name: "an ordinary grade", user: ada, want: View{Grade: "12", Files: page}},
		{name: "a colleague's file is replaced, and her comment stays", user: ada,
			before: func(c client) { c.AddFeedbackFile(ada, "notes.txt", "n"); c.TypeComment(ada, "Good") },
			want:   View{Grade: "12", Comment: "Good", Files: page}},
		{name: "a locked grade stays", user: ada, before: func(c client) { c.Lock(ada, true) },
			want: View{Files: page}},
		{name: "an override stays", user: ada, before: func(c client) { c.Override(ada, "3") },
			want: View{Grade: "3", Files: page}},
		{name: "blind marking hides only the grade", settings: Settings{Blind: true}, user: ada,
			want: View{Files: page}},
		{name: "a workflow hides everything", settings: Settings{Workflow: true}, user: ada},
		{name: "a released grade stays released", settings: Settings{Workflow: true}, user: ada,
			before: func(c client) { c.SetWorkflowState(ada, released) }, want: View{Grade: "12", Files: page}},
		{name: "Moodle 5.3 keeps a released grade", settings: Settings{Workflow: true, LocksReleased: true}, user: ada,
			before: func(c client) { c.TypeGrade(ada, "5"); c.SetWorkflowState(ada, released) },
			want:   View{Grade: "5", Files: page}},
		{name: "the penalty is a share of the maximum", settings: Settings{LatePenalty: 10}, user: ada,
			want: View{Grade: "10", Files: page}},
		{name: "the whole group gets the grade", settings: Settings{Teams: true, Attempts: 3}, user: ben,
			want: View{Grade: "12", Files: page}, attempt: 1},
		{name: "a correction uses another attempt", settings: Settings{Attempts: 3}, user: ada,
			before: func(c client) { c.TypeGrade(ada, "5") }, want: View{Grade: "12", Files: page}, attempt: 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := recordedClass(t, test.settings)
			if test.before != nil {
				test.before(c)
			}
			if got := c.submitWithPage(ada, "attemptnumber=-1&grade=12"); got.body != "[]" {
				t.Errorf("the reply is %s, want success", got.body)
			}
			if diff := cmp.Diff(test.want, c.Seen(test.user), cmpopts.EquateEmpty()); diff != "" {
				t.Error(diff)
			}
			if got := c.Record(test.user).Attempt; got != test.attempt {
				t.Errorf("the newest attempt is %d, want %d", got, test.attempt)
			}
		})
	}
}

func TestACorrectionOfAnOlderAttemptDoesNotReachTheGradebook(t *testing.T) {
	c := recordedClass(t, Settings{Attempts: 3})
	c.submit(ada, "attemptnumber=0&grade=12")
	c.submit(ada, "attemptnumber=0&grade=15")
	if got := c.Record(ada); got.Grade != "15" || got.Gradebook != "12" || got.Attempt != 1 {
		t.Errorf("got %+v, want 15 in the assignment, 12 in the gradebook, and attempt 1", got)
	}
	if got := c.call("mod_assign_get_grades", "assignmentids[0]=7").body; !strings.Contains(got, "No grades") {
		t.Errorf("after the reopening, get_grades gives %s", got)
	}
}

func TestAHookLosesARequestOrItsReply(t *testing.T) {
	for _, action := range []Action{Drop, Fail, Empty, Truncate} {
		c := recordedClass(t, Settings{})
		for _, step := range []struct {
			set  func(Hook)
			want string
		}{{c.Before, ""}, {c.After, "12"}} {
			step.set(func(Request) Action { return action })
			got, err := c.tryCall("mod_assign_submit_grading_form", gradingForm(ada, "grade=12"))
			if grade := c.Record(ada).Grade; grade != step.want || err == nil && got.body == "[]" {
				t.Errorf("action %d: got the reply %q and the grade %q, want %q", action, got.body, grade, step.want)
			}
			step.set(nil)
		}
		if got := c.Count("mod_assign_submit_grading_form"); got != 2 {
			t.Errorf("the log has %d writes, want 2", got)
		}
	}
}

func TestAScriptSteersTheSite(t *testing.T) {
	commands := map[string]func(*testscript.TestScript, bool, []string){"moodle": ScriptCommand()}
	testscript.Run(t, testscript.Params{Dir: "testdata", Cmds: commands})
}
