package class

import (
	"errors"
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/internal/testing/fakemoodle"
)

func TestGradesAreSentIfOnlyTheGradebookIsHidden(t *testing.T) {
	c, ada, ben := newGradedClass(t, fakemoodle.Settings{NonEditing: true, CourseGroupMode: "separate"})
	if kinds := c.send(true); !slices.Equal(kinds, []moodleroute.NoteKind{moodleroute.GradebookRefused}) {
		t.Errorf("the notes are of the kinds %v", kinds)
	}
	c.want(ada, "100/100 0 [feedback.html]")
	c.want(ben, "0/0 0 []")
	c.site.TypeGrade(ada, "55")
	c.send(false)
}

// accept does what "grades verify --accept" does.
func (c mirroredClass) accept(id string) {
	c.t.Helper()
	book, err := grades.Read(c.plan.Out)
	if err != nil {
		c.t.Fatal(err)
	}
	live, err := book.ReadMoodle(c.t.Context(), c.source.Client, findTrack)
	if err != nil {
		c.t.Fatal(err)
	}
	how := gradeplan.Choices{Verify: true, Accept: []string{id}}
	verified, err := live.Plan(book.Class(), book.GradeHistory(), how)
	if err := errors.Join(err, book.RememberMoodle(live, verified, how, findTrack)); err != nil {
		c.t.Fatal(err)
	}
}

func TestACurveIsAnsweredOnce(t *testing.T) {
	c, ada, ben := newGradedClass(t, fakemoodle.Settings{Offset: 5})
	c.decideOnFirst(points(80))
	if found := c.surprises(gradeplan.Choices{ZeroMissing: true}); len(found) != 1 {
		t.Fatalf("got %+v", found)
	}
	c.accept("u5")
	c.wantNote(c.send(true), moodleroute.Raised)
	c.want(ada, "80/85 0 [feedback.html]")
	c.want(ben, "0/5 0 []")

	c.site.Change(func(s *fakemoodle.Settings) { s.Offset = -5 })
	c.decideOnFirst(points(70))
	if found := c.surprises(gradeplan.Choices{}); len(found) != 1 {
		t.Errorf("a lower grade gives the surprises %+v", found)
	}
}

func TestNoOtherAnswerAcceptsACurve(t *testing.T) {
	accept := func(c mirroredClass) { c.accept("u5") }
	replace := func(c mirroredClass) { c.surprises(gradeplan.Choices{Replace: []string{"u5"}}) }
	for name, test := range map[string]struct {
		offset  float64
		comment string
		answer  func(mirroredClass)
	}{
		"the gradebook had less":    {-5, "", accept},
		"a comment has changed too": {5, "a", accept},
		"the grade is replaced":     {5, "", replace},
	} {
		t.Run(name, func(t *testing.T) {
			c, ada, _ := newGradedClass(t, fakemoodle.Settings{Offset: test.offset})
			c.decideOnFirst(points(80))
			c.duringWrite(func() { c.site.TypeComment(ada, test.comment) })
			c.surprises(gradeplan.Choices{})
			test.answer(c)
			c.site.Change(func(s *fakemoodle.Settings) { s.Offset = 5 })
			if found := c.surprises(gradeplan.Choices{ZeroMissing: true}); len(found) != 1 || found[0].ID != "u6" {
				t.Errorf("got %+v", found)
			}
		})
	}
}

func TestReplaceWritesAGradeThatTheGradebookHasLost(t *testing.T) {
	c, ada, ben := newGradedClass(t, fakemoodle.Settings{})
	c.send(true)
	c.site.Reenroll(ada)
	c.site.Reenroll(ben)
	c.wantNote(c.send(false), moodleroute.GradebookDiffers)
	c.want(ada, "100/ 0 [feedback.html]")
	c.send(true, "u5", "u6")
	c.want(ada, "100/100 0 [feedback.html]")
	c.want(ben, "0/0 0 []")
}

func TestWithoutADueDateNoZeroComesBeforeTheCutOffDate(t *testing.T) {
	c, _, ben := newGradedClass(t, fakemoodle.Settings{CutOff: time.Now().Add(time.Hour)})
	c.site.Change(func(s *fakemoodle.Settings) { s.Due = time.Time{} })
	c.send(true)
	c.want(ben, "/ 0 []")

	c.site.Change(func(s *fakemoodle.Settings) { s.CutOff = time.Now().Add(-time.Hour) })
	c.site.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Extension = time.Now().Add(time.Hour) })
	c.send(true)
	c.want(ben, "/ 0 []")

	c.site.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Extension = time.Time{} })
	c.send(true)
	c.want(ben, "0/0 0 []")
}
