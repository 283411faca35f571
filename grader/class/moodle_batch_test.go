package class

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/testing/fakemoodle"
)

// A mirroredClass is a classroom whose work is on a fake Moodle.
type mirroredClass struct {
	*classroom
	site   *fakemoodle.Site
	source mirror.Source
}

func newMirroredClass(t *testing.T, settings fakemoodle.Settings) mirroredClass {
	site := fakemoodle.Start(settings)
	t.Cleanup(site.Close)
	address, err := moodle.ParseAddress(site.Address())
	if err != nil {
		t.Fatal(err)
	}
	source := mirror.Source{Client: moodle.NewClient(address.Site, site.Token()), Address: address}
	source.Progress = func(int, int) {}
	return mirroredClass{newClassroom(t, nil), site, source}
}

// handIn hands in a right program that has a comment.
func (c mirroredClass) handIn(user int, comment string) {
	c.site.Advance(time.Minute)
	c.site.HandIn(user, fakemoodle.Work{Files: fakemoodle.Files{"a.sh": scriptWith() + "# " + comment + "\n"}})
}

func (c mirroredClass) tryBatch() (session.Report, error) {
	c.t.Helper()
	if err := batch.UpdateMirror(c.t.Context(), c.plan.Out, c.source); err != nil {
		return session.Report{}, err
	}
	found, err := collect.Find(collect.MirrorOf(c.plan.Out), nil)
	if err == nil {
		c.plan.Roster, c.plan.Gaps, err = found.MirrorRoster()
	}
	if err != nil {
		c.t.Fatal(err)
	}
	c.plan.Submissions, c.plan.Folder, c.plan.Mirror = found.Submissions, found.Folder, found.Mirror
	return batch.Run(c.t.Context(), c.plan)
}

// batch grades the class, and checks how many programs ran, and who then has a result or is missing.
func (c mirroredClass) batch(graded int, want string) grades.Grades {
	c.t.Helper()
	done, err := c.tryBatch()
	if err != nil {
		c.t.Fatal(err)
	}
	book, err := grades.Read(c.plan.Out)
	if err != nil {
		c.t.Fatal(err)
	}
	var missing []string
	for _, person := range book.Roster.Missing {
		missing = append(missing, person.ID)
	}
	slices.Sort(missing)
	if got := fmt.Sprint(slices.Sorted(maps.Keys(c.results())), missing); got != want || done.Graded != graded {
		c.t.Errorf("%d were graded, and the class is %s; want %d and %s", done.Graded, got, graded, want)
	}
	return book
}

func TestATeacherOfOneSectionRemovesNobodyElse(t *testing.T) {
	c := newMirroredClass(t, fakemoodle.Settings{Section: "A"})
	ada := c.site.Enroll(fakemoodle.Student{First: "Ada", Section: "A"})
	c.site.Enroll(fakemoodle.Student{First: "Ben", Section: "A"})
	cy := c.site.Enroll(fakemoodle.Student{First: "Cy", Section: "B"})
	dee := c.site.Enroll(fakemoodle.Student{First: "Dee", Section: "B"})
	c.handIn(ada, "ada")
	c.handIn(cy, "cy")
	c.batch(1, "[u5] [u6]")

	c.site.Change(func(s *fakemoodle.Settings) { s.Section = "B" })
	c.batch(1, "[u5 u7] [u6 u8]")
	c.site.RemoveWork(cy)
	c.handIn(dee, "dee")
	c.plan.Regrade = true
	c.batch(1, "[u5 u8] [u6 u7]")

	c.plan.Grading.Suite = hiddenSuite()
	if _, err := c.tryBatch(); err == nil || !strings.Contains(err.Error(), "whom Moodle does not show you (1)") {
		t.Errorf("other cases would drop Ada, and the error is %v", err)
	}
}

func TestMoodleSaysWhichWorkIsTheNewest(t *testing.T) {
	c := newMirroredClass(t, fakemoodle.Settings{})
	ada, ben := c.site.Enroll(fakemoodle.Student{First: "Ada"}), c.site.Enroll(fakemoodle.Student{First: "Ben"})
	c.handIn(ada, "first")
	c.batch(1, "[u5] [u6]")
	c.handIn(ada, "second")
	c.batch(1, "[u5] [u6]")
	c.handIn(ada, "first")
	if book := c.batch(0, "[u5] [u6]"); len(book.Run.Rollbacks) > 0 {
		t.Errorf("a return to earlier files is taken for an old download: %v", book.Run.Rollbacks)
	}

	// No submission is left that the last run had, but the class is the same.
	c.site.RemoveWork(ada)
	c.handIn(ben, "ben")
	c.batch(1, "[u6] [u5]")

	c.source.Address.Module++
	if _, err := c.tryBatch(); err == nil || !strings.Contains(err.Error(), "an output folder of its own") {
		t.Errorf("for another assignment, the error is %v", err)
	}
}

func TestMoodleStudentsHaveTheirResultsAndVersions(t *testing.T) {
	c := newMirroredClass(t, fakemoodle.Settings{Teams: true})
	for _, group := range []string{"Red", "Red", "Blue", ""} {
		if user := c.site.Enroll(fakemoodle.Student{First: "Sam", Group: group}); group != "Blue" {
			c.handIn(user, group)
		}
	}
	live, err := c.source.Client.Class(t.Context(), c.source.Address.Module)
	if err != nil {
		t.Fatal(err)
	}
	red := fmt.Sprint(live.Student(5).GroupID)
	book := c.batch(2, "["+red+" Default group] [u7]")
	all, err := book.MoodleStudents(live)
	for user, id := range map[int64]string{5: red, 6: red, 7: "u7", 8: "Default group"} {
		got := all[user]
		if got.ID != id || got.Graded != live.Student(user).Work.Version() || got.Keys[0] != fmt.Sprint("u", user) {
			t.Errorf("user %d is %+v, %v; want the id %s", user, got, err, id)
		}
	}
	book.Run.IsFromMoodle = false
	if _, err := book.MoodleStudents(live); err == nil {
		t.Error("the results of files count as those of Moodle's work")
	}
}

func TestADownloadGetsTheIDsOfTheWebService(t *testing.T) {
	const file = "_assignsubmission_file"
	worksheet, err := collect.ParseRoster("grades.csv",
		[]byte("Identifier,Full name,Email address,Status,Grade,Maximum grade\n"+
			"Participant 9,Ada,ada@example.com,Submitted,,100\nParticipant 10,Ben,,Submitted,,100\n"))
	if err != nil {
		t.Fatal(err)
	}
	ada := students.Student{ID: "u5", Name: "Ada", Email: "Ada@example.com", Program: "Ada_u5" + file}
	for name, c := range map[string]struct {
		known        students.Student
		isGone       bool
		roster       *collect.Roster
		download, id string // id is "" if the download is refused
	}{
		"the number is the id":   {students.Student{ID: "9", Program: "Ada_9" + file}, false, nil, "Ada_9", "9"},
		"the number was learned": {students.Student{ID: "u5", Program: "Ada_9" + file}, false, nil, "Ada_9", "u5"},
		"by email address":       {ada, false, worksheet, "Ada_9", "u5"},
		"another student":        {ada, false, worksheet, "Ben_10", "10"},
		"only the name fits":     {ada, false, nil, "Ada_9", ""},
		"addresses are hidden": {students.Student{ID: "u6", Program: "Ben_u6" + file}, false, worksheet, "Ben_10",
			""},
		"has left the course": {ada, true, nil, "Ben_10", "10"},
		"has only points": {students.Student{ID: "u5", Email: "ada@example.com"}, false, worksheet, "Ada_9",
			"9"},
		"has points, is unlinked": {students.Student{ID: "u5"}, false, worksheet, "Ada_9", ""},
		"the default group": {students.Student{ID: "Default group", Program: "Default group" + file}, false, nil,
			"Standardgruppe", "Default group"},
	} {
		last := manifest.Manifest{Moodle: "address", Submissions: []students.Student{c.known}}
		if c.isGone {
			last.Submissions, last.Gone = nil, last.Submissions
		}
		submissions := []collect.Submission{
			{ID: c.download[strings.Index(c.download, "_")+1:], Program: c.download + file},
		}
		err := (&session.StoredState{Previous: last}).LinkDownload(submissions, c.roster)
		if (err != nil) != (c.id == "") || err == nil && submissions[0].ID != c.id {
			t.Errorf("%s: got %q, %v; want %q", name, submissions[0].ID, err, c.id)
		}
	}
}
