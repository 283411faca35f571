package class

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/internal/testing/fakemoodle"
)

func TestAPageGoesBesideAColleaguesFeedbackAndAgainOnlyIfItHasChanged(t *testing.T) {
	c, ada, ben := newGradedClass(t, fakemoodle.Settings{})
	c.site.TypeComment(ada, "<p>Well done.</p>")
	c.site.AddFeedbackFile(ada, "feedback.html", "the colleague's")
	c.send(true)
	c.want(ada, "100/100 0 [feedback.html isrgrade-feedback.html]")
	c.want(ben, "0/0 0 []")
	if sent := c.site.Record(ben).Notifications; sent != 1 {
		t.Errorf("Ben got %d notifications; want 1", sent)
	}

	c.plan.Regrade = true
	c.mustBatch()
	c.site.ClearRequests()
	c.send(true)
	if writes := c.site.Count(saveForm); writes != 0 {
		t.Errorf("new measurements cause %d writes", writes)
	}

	c.decideOnFirst(decision.Adjustment{Points: points(100).Points, Note: "looked at twice"})
	c.send(true)
	seen := c.site.Seen(ada)
	isKept := seen.Comment == "<p>Well done.</p>" && seen.Files["feedback.html"] == "the colleague's"
	if !isKept || len(seen.Files) != 2 || !strings.Contains(seen.Files["isrgrade-feedback.html"], "looked at twice") {
		t.Errorf("Ada sees the comment %q and the files %q", seen.Comment, slices.Sorted(maps.Keys(seen.Files)))
	}
}

func TestWhatHappensJustBeforeAWriteStopsIt(t *testing.T) {
	for name, test := range map[string]struct {
		act  func(c mirroredClass, ada int)
		want string
	}{
		"a colleague types a grade": {func(c mirroredClass, ada int) { c.site.TypeGrade(ada, "55") }, "55/55 0 []"},
		"she adds a file": {func(c mirroredClass, ada int) { c.site.AddFeedbackFile(ada, "a.txt", "a") },
			"/ 0 [a.txt]"},
		"she overrides the grade": {func(c mirroredClass, ada int) { c.site.Override(ada, "55") }, "/55 0 []"},
		"the student hands in":    {func(c mirroredClass, ada int) { c.handIn(ada, "second") }, "/ 0 []"},
	} {
		t.Run(name, func(t *testing.T) {
			c, ada, _ := newGradedClass(t, fakemoodle.Settings{})
			c.site.After(once(fakemoodle.Upload, func() fakemoodle.Action {
				test.act(c, ada)
				return fakemoodle.Proceed
			}))
			c.wantNote(c.send(false), moodleroute.ChangedMeanwhile)
			c.want(ada, test.want)
		})
	}
}

func TestAnExtensionJustBeforeAZeroStopsIt(t *testing.T) {
	c, _, ben := newGradedClass(t, fakemoodle.Settings{})
	c.site.After(once(saveForm, func() fakemoodle.Action {
		c.site.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Due = time.Now().Add(time.Hour) })
		return fakemoodle.Proceed
	}))
	c.send(false)
	c.send(true)
	c.want(ben, "/ 0 []")
}

func TestAGradeThatReopensBetweenTwoReadsIsLeft(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 3, Workflow: true, Reopen: "manual"})
	c.site.After(once(fakemoodle.Upload, func() fakemoodle.Action {
		c.site.Before(once("mod_assign_get_grades", func() fakemoodle.Action {
			c.site.TypeGrade(ada, "55")
			c.site.AllowAttempt(ada)
			return fakemoodle.Proceed
		}))
		return fakemoodle.Proceed
	}))
	c.send(false)
	c.want(ada, "55/ 1 []")
}

func TestAStudentWhomAFilterHidesGetsNoZero(t *testing.T) {
	c, _, ben := newGradedClass(t, fakemoodle.Settings{})
	c.site.Change(func(s *fakemoodle.Settings) { s.StatusFilter = true })
	c.site.HandIn(ben, fakemoodle.Work{}) // He has submitted without a file, so the filter hides him.
	_, verified, err := c.trySend(t.Context(), gradeplan.Choices{ZeroMissing: true})
	if said := fmt.Sprint(verified.Record.Entries); err != nil || !strings.Contains(said, "has handed in something") {
		t.Errorf("the entries are %s, and the error is %v", said, err)
	}
	c.want(ben, "/ 0 []")
}

func TestALostWriteUsesOneAttempt(t *testing.T) {
	for name, lose := range map[string]func(*fakemoodle.Site, context.CancelFunc){
		"the request is lost": func(site *fakemoodle.Site, _ context.CancelFunc) {
			site.Before(once(saveForm, func() fakemoodle.Action { return fakemoodle.Drop }))
		},
		"the reply is lost": func(site *fakemoodle.Site, _ context.CancelFunc) {
			site.After(once(saveForm, func() fakemoodle.Action { return fakemoodle.Drop }))
		},
		"the upload is lost": func(site *fakemoodle.Site, _ context.CancelFunc) {
			site.After(once(fakemoodle.Upload, func() fakemoodle.Action { return fakemoodle.Drop }))
		},
		"the command is killed": func(site *fakemoodle.Site, kill context.CancelFunc) {
			site.After(once(saveForm, func() fakemoodle.Action {
				kill()
				return fakemoodle.Drop
			}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 5})
			ctx, kill := context.WithCancel(t.Context())
			defer kill()
			lose(c.site, kill)
			if _, _, err := c.trySend(ctx, gradeplan.Choices{}); (err != nil) != (ctx.Err() != nil) {
				t.Errorf("the first command ends with %v", err)
			}
			c.send(true)
			c.want(ada, "100/100 1 [feedback.html]")
			c.decideOnFirst(points(90))
			_, verified, err := c.trySend(t.Context(), gradeplan.Choices{})
			if err != nil || verified.Plan.Items[0].State != gradeplan.OursChanged {
				t.Errorf("the grade is not known to be ours: %+v, %v", verified.Differences, err)
			}
			c.send(true, "Ada Example")
			c.want(ada, "90/90 2 [feedback.html]")
		})
	}
}

func TestAPageAloneOpensNoAttempt(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 5, Reopen: "manual"})
	c.send(true)
	c.site.Change(func(s *fakemoodle.Settings) { s.Reopen = "automatic" })
	c.decideOnFirst(decision.Adjustment{Points: points(100).Points, Note: "looked at twice"})
	c.wantNote(c.send(true), moodleroute.PageWouldReopen)
	c.want(ada, "100/100 0 [feedback.html]")
}

func TestHowAGroupIsWritten(t *testing.T) {
	const both, onlyAda = "100/100 0 [feedback.html]", "55/55 0 []"
	for _, test := range []struct {
		name       string
		attempts   int
		toBen      func(site *fakemoodle.Site, ben int)
		writes     int
		ada, ben   string
		hasArrived bool
	}{
		{"all get the same", 1, func(*fakemoodle.Site, int) {}, 1, both, both, true},
		{"a grade must be left", 1, func(s *fakemoodle.Site, ben int) { s.TypeGrade(ben, "55") }, 1, both, onlyAda,
			false},
		{"a comment must be left", 1, func(s *fakemoodle.Site, ben int) { s.TypeComment(ben, "Ben") }, 2, both, both,
			true},
		{
			"all get the same, which reopens", 3, func(*fakemoodle.Site, int) {}, 1,
			"100/100 1 [feedback.html]", "100/100 1 [feedback.html]", true,
		},
		{"the first would reopen", 3, func(s *fakemoodle.Site, ben int) { s.Override(ben, "55") }, 0, "/ 0 []",
			"/55 0 []", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			c, ada, ben := newGradedClass(t, fakemoodle.Settings{Teams: true, Attempts: test.attempts})
			test.toBen(c.site, ben)
			comment := c.site.Record(ben).Comment
			c.send(test.hasArrived)
			c.want(ada, test.ada)
			c.want(ben, test.ben)
			if writes := c.site.Count(saveForm); writes != test.writes || c.site.Record(ben).Comment != comment {
				t.Errorf("%d writes, want %d; Ben's comment is %q", writes, test.writes, c.site.Record(ben).Comment)
			}
		})
	}
}

func TestBlindMarkingGetsNoPageUntilItIsRevealed(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Blind: true, NoNotifications: true})
	c.wantNote(c.send(true), moodleroute.Unrevealed)
	c.want(ada, "100/ 0 []")
	c.site.Reveal()
	c.send(true)
	c.want(ada, "100/100 0 [feedback.html]")
	if sent := c.site.Record(ada).Notifications; sent != 0 {
		t.Errorf("Ada got %d notifications, although they are off", sent)
	}
}

func TestAMarkingWorkflowKeepsItsStateAndItsUnseenFiles(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Workflow: true, LocksReleased: true})
	c.wantNote(c.send(true), moodleroute.Unreleased)
	c.want(ada, "100/ 0 [feedback.html]")
	c.site.Advance(time.Minute)
	c.site.AddFeedbackFile(ada, "notes.txt", "a")
	c.site.SetWorkflowState(ada, "inreview")
	c.decideOnFirst(points(90))
	c.wantNote(c.send(true), moodleroute.PageAfterRelease)
	c.want(ada, "90/ 0 [feedback.html notes.txt]")
	if r := c.site.Record(ada); r.Workflow != "inreview" {
		t.Errorf("the state has become %q", r.Workflow)
	}

	c.site.SetWorkflowState(ada, "released")
	c.send(true)
	page := c.site.Seen(ada).Files["feedback.html"]
	c.decideOnFirst(points(80))
	c.wantNote(c.send(false), moodleroute.Frozen)
	c.want(ada, "90/90 0 [feedback.html notes.txt]")
	if !strings.Contains(page, "<strong>90</strong>") || c.site.Seen(ada).Files["feedback.html"] != page {
		t.Error("the page does not show the grade that Moodle has")
	}
}

func TestWhatTheGradebookDoesWithAGrade(t *testing.T) {
	for _, test := range []struct {
		name       string
		settings   fakemoodle.Settings
		isLocked   bool
		want       moodleroute.NoteKind
		hasArrived bool
	}{
		{"a late penalty", fakemoodle.Settings{LatePenalty: 10}, false, moodleroute.Penalized, true},
		{"hidden grades", fakemoodle.Settings{HiddenGrades: true}, false, moodleroute.Hidden, true},
		{"no feedback files", fakemoodle.Settings{NoFeedbackFiles: true}, false, moodleroute.NoFeedbackFiles, true},
		{"blind marking that reopens", fakemoodle.Settings{Blind: true, Attempts: 3}, false, moodleroute.Unrevealed,
			true},
		{"a lock on the score", fakemoodle.Settings{}, true, moodleroute.LockedAtScore, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			c, ada, _ := newGradedClass(t, test.settings)
			if test.isLocked {
				c.site.TypeGrade(ada, "100")
				c.site.Lock(ada, true)
			}
			c.wantNote(c.send(test.hasArrived), test.want)
		})
	}
}

func TestAnExtensionOfOneMemberKeepsTheZeroFromTheGroup(t *testing.T) {
	c, _, _ := newGradedClass(t, fakemoodle.Settings{Teams: true})
	cy := c.site.Enroll(fakemoodle.Student{First: "Cy", Group: "Blue"})
	c.site.Enroll(fakemoodle.Student{First: "Di", Group: "Blue", Extension: time.Now().Add(48 * time.Hour)})
	ed := c.site.Enroll(fakemoodle.Student{First: "Ed", Group: "Green"})
	c.mustBatch()
	c.send(true)
	c.want(cy, "/ 0 []")
	c.want(ed, "0/0 0 []")
}

func TestPointsWithoutASubmissionGetTheLatePenalty(t *testing.T) {
	c, _, ben := newGradedClass(t, fakemoodle.Settings{LatePenalty: 10})
	request := decide.Request{IDs: []string{"Ben Example"}, Adjustment: points(60)}
	if _, _, err := decide.Record(c.plan.Out, request, c.plan.Tracks); err != nil {
		t.Fatal(err)
	}
	c.send(true)
	c.want(ben, "60/50 0 [feedback.html]")
}

func TestAWriteKnowsTheGradeOfAnEarlierAttempt(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 3})
	c.site.TypeGrade(ada, "5")
	c.site.Advance(time.Minute)
	c.handIn(ada, "second")
	c.mustBatch()
	planned, _, err := c.trySend(t.Context(), gradeplan.Choices{})
	if err != nil || len(planned.Writes) != 1 || fmt.Sprint(planned.Writes[0].Items[0].Status.EarlierGrade) != "5" {
		t.Errorf("%d writes, and the error is %v; want one that replaces 5", len(planned.Writes), err)
	}
}

func TestADecisionOutdatesTheGradesThatWereRead(t *testing.T) {
	c, _, _ := newGradedClass(t, fakemoodle.Settings{})
	book, err := grades.Read(c.plan.Out)
	if err := errors.Join(err, book.CheckCurrent()); err != nil {
		t.Fatal(err)
	}
	c.decideOnFirst(points(1))
	if book.CheckCurrent() == nil {
		t.Error("the grades from before the decision count as current")
	}
}

func TestOneChangeInALargeClassTakesFewRequests(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 3})
	for i := range 498 {
		c.site.Enroll(fakemoodle.Student{First: fmt.Sprint("S", i)})
	}
	c.site.ClearRequests()
	if _, _, err := c.trySend(t.Context(), gradeplan.Choices{}); err != nil {
		t.Fatal(err)
	}
	c.want(ada, "100/100 1 [feedback.html]")
	// The command makes one more, to test the token. It reads the class before and after the write.
	if requests := 1 + len(c.site.Requests()); requests >= 2*25 {
		t.Errorf("%d requests; want fewer than 25 for each reading", requests)
	}
}

func TestAGradeThatIsReopenedBeforeItsReleaseIsListed(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Workflow: true, Attempts: 3, Reopen: "manual"})
	c.send(true)
	c.site.AllowAttempt(ada)
	c.wantNote(c.send(false), moodleroute.Stranded)
}

func TestVerifyAdvisesNoSendForAGroupThatCannotBeWritten(t *testing.T) {
	c, _, ben := newGradedClass(t, fakemoodle.Settings{Teams: true, Attempts: 3})
	c.site.Override(ben, "55")
	verified, _, err := c.trySend(t.Context(), gradeplan.Choices{Verify: true})
	if err != nil || len(verified.Unsent) != 1 || verified.Unsent[0].Kind != moodleroute.GroupWouldReopen {
		t.Fatalf("the notes are %v, and the error is %v", verified.Unsent, err)
	}
	if ada := verified.Differences[0]; ada.CanWrite || !strings.Contains(ada.Why, "grade the group in Moodle") {
		t.Errorf("the line about Ada is %+v", ada)
	}
}

func TestAGradeThatMoodleHidesOfAGroupsNewMemberIsLeft(t *testing.T) {
	for name, settings := range map[string]fakemoodle.Settings{
		"a workflow": {Teams: true, Workflow: true}, "blind marking": {Teams: true, Blind: true},
	} {
		t.Run(name, func(t *testing.T) {
			c, _, _ := newGradedClass(t, settings)
			cy := c.site.Enroll(fakemoodle.Student{First: "Cy", Group: "Red"})
			c.site.TypeGrade(cy, "9")
			c.mustBatch()
			_, verified, err := c.trySend(t.Context(), gradeplan.Choices{})
			if err != nil || len(verified.Differences) != 1 ||
				verified.Plan.Items[2].Obstacle != gradeplan.UnseenGrade {
				t.Errorf("the differences are %+v, and the error is %v", verified.Differences, err)
			}
			c.want(cy, "9/ 0 []")
		})
	}
}
