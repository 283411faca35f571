package class

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/testing/fakemoodle"
)

// A routedClass has the students Ada and Ben on a fake Moodle, and takes one of the two routes there.
type routedClass struct {
	mirroredClass
	usesWorksheet bool
	ada, ben      int
}

// grade runs batch on what Moodle has now.
func (c routedClass) grade() {
	c.t.Helper()
	if !c.usesWorksheet {
		c.mustBatch()
		return
	}
	c.check(c.gradeDownload())
}

// gradeDownload runs batch on a new worksheet and a new download of the submissions.
func (c routedClass) gradeDownload() error {
	c.t.Helper()
	roster, err := collect.ParseRoster("grades.csv", c.site.Worksheet())
	file := filepath.Join(c.dir, "submissions.zip")
	c.check(errors.Join(err, os.WriteFile(file, c.site.Zip(), 0o600)))
	found, remove, err := collect.FindInArchive(file)
	c.check(err)
	defer remove()
	c.plan.Roster, c.plan.Gaps = roster, roster.Join(found.Submissions)
	c.plan.Submissions, c.plan.Folder = found.Submissions, found.Folder
	_, err = batch.Run(c.t.Context(), c.plan)
	return err
}

// handInLater hands in a right program, at a later minute than anything before.
func (c routedClass) handInLater(user int) {
	c.site.Advance(2 * time.Minute)
	c.site.HandIn(user, fakemoodle.Work{Files: fakemoodle.Files{"a.sh": scriptWith() + "# later\n"}})
}

// write gets the grades to Moodle, with zeros for missing work. It names the given students in --replace.
func (c routedClass) write(replaced ...int) {
	c.t.Helper()
	c.site.Advance(2 * time.Minute)
	how := gradeplan.Choices{ZeroMissing: true}
	for _, user := range replaced {
		how.Replace = append(how.Replace, map[int]string{c.ada: "ada@example.com", c.ben: "ben@example.com"}[user])
	}
	if !c.usesWorksheet {
		_, _, err := c.trySend(c.t.Context(), how)
		c.checkUnlessRefused(err)
		return
	}
	download := c.site.Worksheet()
	book, err := grades.Read(c.plan.Out)
	sheet, sheetErr := sheetroute.Read("grades.csv", download)
	c.check(errors.Join(err, sheetErr))
	filled, err := book.FillSheet(sheet, sheetroute.Options{Choices: how, OnlyChanges: true})
	if c.checkUnlessRefused(err); err != nil {
		return
	}
	c.check(book.RememberFilled(download, filled, findTrack))
	if filled.Text != nil {
		c.check(c.site.UploadWorksheet(filled.Text))
	}
}

func (c routedClass) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c routedClass) checkUnlessRefused(err error) {
	c.t.Helper()
	if !errors.As(err, new(*refusal.Error)) && !errors.As(err, new(*inputfile.Error)) {
		c.check(err)
	}
}

// saveDraft lets Ada save a program that earns all points, or none.
func (c routedClass) saveDraft(isRight bool) {
	program := script(crashDirective)
	if isRight {
		program = scriptWith()
	}
	c.site.Advance(2 * time.Minute)
	c.site.HandIn(c.ada, fakemoodle.Work{Files: fakemoodle.Files{"a.sh": program}, Draft: true})
	c.grade()
}

// state returns a student's grade in the gradebook, or "-", and the attempt if it is not the first.
func (c routedClass) state(user int) string {
	record := c.site.Record(user)
	text := cmp.Or(record.Gradebook, "-")
	if record.Attempt > 0 {
		text += " in attempt " + strconv.Itoa(record.Attempt+1)
	}
	return text
}

// A situation begins with a right program of Ada's, which was handed in ten days ago and has been graded, and with
// nothing of Ben's. The grades are written once more after play.
type situation struct {
	settings fakemoodle.Settings
	dueIn    int // days; by default, the due date was a week ago
	student  fakemoodle.Student
	isDraft  bool
	isLate   bool // by 30 hours, under a rule that deducts 10% for each day
	play     func(routedClass)

	ada, ben string // see [routedClass.state]; "" is not checked
	// byWorksheet takes the place of ben where the worksheet cannot know, and onlyByService leaves that route out.
	byWorksheet   string
	onlyByService bool
}

func inDays(days int) time.Time { return time.Now().AddDate(0, 0, days) }

func zeroSituations() map[string]situation {
	return map[string]situation{
		"after the due date":      {ada: "100", ben: "0"},
		"before the due date":     {dueIn: 2, ben: "-"},
		"an extension runs":       {student: fakemoodle.Student{Extension: inDays(2)}, ada: "100", ben: "-"},
		"the extension has ended": {student: fakemoodle.Student{Extension: inDays(-5)}, ada: "100", ben: "0"},
		"an override runs":        {student: fakemoodle.Student{Due: inDays(2)}, ada: "100", ben: "-"},
		"the override has ended":  {student: fakemoodle.Student{Due: inDays(-2)}, ada: "100", ben: "0"},
		"the date of the class has moved beyond an extension": {
			dueIn: 2, student: fakemoodle.Student{Extension: inDays(-2)}, ben: "-",
			play: func(c routedClass) { c.site.Enroll(fakemoodle.Student{First: "Cy"}) },
		},
		"a member of the group has an extension": {
			settings: fakemoodle.Settings{Teams: true}, student: fakemoodle.Student{Group: "Blue"},
			ada: "100", ben: "-",
			play: func(c routedClass) {
				c.site.Enroll(fakemoodle.Student{First: "Cy", Group: "Blue", Extension: inDays(2)})
			},
		},
		"there is no due date": {
			play: func(c routedClass) { c.site.Change(func(s *fakemoodle.Settings) { s.Due = time.Time{} }) },
			ben:  "0", byWorksheet: "-",
		},
		"there is none, and the instructor names the student": {
			play: func(c routedClass) {
				c.site.Change(func(s *fakemoodle.Settings) { s.Due = time.Time{} })
				c.write(c.ben)
			},
			ada: "100", ben: "0",
		},
		"naming a student gives no zero during an extension": {
			student: fakemoodle.Student{Extension: inDays(2)}, play: func(c routedClass) { c.write(c.ben) }, ben: "-",
		},
		"submitted without files": {
			play: func(c routedClass) { c.site.HandIn(c.ben, fakemoodle.Work{}) }, ada: "100", ben: "-",
		},
		"suspended": {
			settings: fakemoodle.Settings{ListsSuspended: true}, student: fakemoodle.Student{Suspended: true},
			ada: "100", ben: "-", onlyByService: true,
		},
	}
}

func attemptSituations() map[string]situation {
	automatic := fakemoodle.Settings{Attempts: 3}
	correct := func(replaces bool) func(routedClass) {
		return func(c routedClass) {
			c.write()
			c.decideOnFirst(points(95))
			if replaces {
				c.write(c.ada)
			}
		}
	}
	return map[string]situation{
		"a colleague has typed a grade": {play: func(c routedClass) { c.site.TypeGrade(c.ada, "7") }, ada: "7"},
		"that grade has opened an attempt": {
			settings: automatic, play: func(c routedClass) { c.site.TypeGrade(c.ada, "7") }, ada: "7 in attempt 2",
		},
		"the same score again": {settings: automatic, play: func(c routedClass) { c.write() },
			ada: "100 in attempt 2"},
		"a correction":             {play: correct(false), ada: "95"},
		"one would use an attempt": {settings: automatic, play: correct(false), ada: "100 in attempt 2"},
		"the instructor wants it":  {settings: automatic, play: correct(true), ada: "95 in attempt 3"},
		"a latecomer is the only one in the download": {
			settings: automatic, ada: "95 in attempt 3", ben: "100 in attempt 3",
			play: func(c routedClass) {
				c.write()
				c.decideOnFirst(decision.Adjustment{Deduct: points(5).Points})
				c.handInLater(c.ben)
				c.grade()
				c.write(c.ada)
			},
		},
		"the penalty would call that attempt late": {
			settings: fakemoodle.Settings{Attempts: 3, LatePenalty: 100}, play: correct(true), ada: "100 in attempt 2",
			onlyByService: true,
		},
	}
}

func draftSituations() map[string]situation {
	single := fakemoodle.Settings{SubmitButton: true}
	automatic := fakemoodle.Settings{SubmitButton: true, Attempts: 3}
	saveAfterGrade := func(c routedClass) {
		c.write()
		c.saveDraft(false)
	}
	reopenBen := func(c routedClass) { c.site.TypeGrade(c.ben, "7") }
	return map[string]situation{
		"a draft":                      {settings: single, isDraft: true, ada: "100"},
		"a draft after a draft":        {settings: single, isDraft: true, play: saveAfterGrade, ada: "0"},
		"a draft would use an attempt": {settings: automatic, isDraft: true, play: reopenBen, ada: "-"},
		"no row shows that it would":   {settings: automatic, isDraft: true, ada: "-", onlyByService: true},
		"unlimited attempts are not used up": {
			settings: fakemoodle.Settings{SubmitButton: true, Attempts: -1}, isDraft: true,
			ada: "100 in attempt 2", onlyByService: true,
		},
		"that draft is accepted": {
			settings: automatic, isDraft: true, ada: "100 in attempt 2",
			play: func(c routedClass) {
				reopenBen(c)
				c.write()
				c.decideOnFirst(decision.Adjustment{Reviewed: true})
			},
		},
		"a note accepts no draft": {
			settings: automatic, isDraft: true, ada: "-",
			play: func(c routedClass) {
				reopenBen(c)
				c.write()
				c.decideOnFirst(decision.Adjustment{Deduct: points(1).Points, Note: "seen"})
			},
		},
		"a draft in the last attempt would replace a grade": {
			settings: fakemoodle.Settings{SubmitButton: true, Attempts: 2}, ada: "100 in attempt 2",
			play: func(c routedClass) {
				reopenBen(c)
				saveAfterGrade(c)
			},
		},
		"graded work has become a draft again": {settings: single, play: saveAfterGrade, ada: "100",
			onlyByService: true},
	}
}

func lateSituations() map[string]situation {
	extend := func(c routedClass) {
		c.site.ChangeStudent(c.ada, func(s *fakemoodle.Student) { s.Extension = inDays(-9) })
	}
	extendAndGrade := func(c routedClass) {
		extend(c)
		c.grade()
	}
	return map[string]situation{
		"late work":                        {isLate: true, ada: "80"},
		"an extension that batch has seen": {isLate: true, play: extendAndGrade, ada: "100"},
		"one that was granted since":       {isLate: true, play: extend, ada: "-"},
	}
}

func TestBothRoutesToMoodleGiveTheSameGrades(t *testing.T) {
	all := []map[string]situation{zeroSituations(), attemptSituations(), draftSituations(), lateSituations()}
	for _, situations := range all {
		for name, s := range situations {
			t.Run(name+"/service", func(t *testing.T) { s.run(t, false) })
			if !s.onlyByService {
				t.Run(name+"/worksheet", func(t *testing.T) { s.run(t, true) })
			}
		}
	}
}

func (s situation) run(t *testing.T, usesWorksheet bool) {
	t.Parallel()
	s.settings.Due = inDays(cmp.Or(s.dueIn, -7))
	if s.isLate {
		s.settings.Due = inDays(-10).Add(-30 * time.Hour)
	}
	c := routedClass{mirroredClass: newMirroredClass(t, s.settings), usesWorksheet: usesWorksheet}
	c.plan.Grading.Options.ScoreOnly = true
	if s.isLate {
		c.plan.Late = &late.Rule{Deduct: result.Hundred / 10, IsPercent: true, Per: late.Day, Until: late.Forever}
	}
	c.ada = c.site.Enroll(fakemoodle.Student{First: "Ada", Group: "Red"})
	s.student.First = "Ben"
	c.ben = c.site.Enroll(s.student)
	files := fakemoodle.Files{"a.sh": scriptWith()}
	c.site.HandIn(c.ada, fakemoodle.Work{Files: files, Draft: s.isDraft, At: inDays(-10)})
	c.grade()
	if s.play != nil {
		s.play(c)
	}
	c.write()
	if usesWorksheet {
		s.ben = cmp.Or(s.byWorksheet, s.ben)
	}
	got := []string{c.state(c.ada), c.state(c.ben)}
	if want := []string{cmp.Or(s.ada, got[0]), cmp.Or(s.ben, got[1])}; !slices.Equal(got, want) {
		t.Errorf("Ada and Ben have %q; want %q", got, want)
	}
}

func TestADownloadWithoutAReopenedStudentKeepsTheResult(t *testing.T) {
	settings := fakemoodle.Settings{Attempts: 3, Due: inDays(2)}
	c := routedClass{mirroredClass: newMirroredClass(t, settings), usesWorksheet: true}
	c.plan.Grading.Options.ScoreOnly = true
	c.ada = c.site.Enroll(fakemoodle.Student{First: "Ada"})
	c.ben = c.site.Enroll(fakemoodle.Student{First: "Ben"})
	cy := c.site.Enroll(fakemoodle.Student{First: "Cy"})
	c.handInLater(c.ada)
	c.grade()
	c.site.TypeGrade(c.ada, "7")
	c.handInLater(c.ben)
	c.handInLater(cy)
	c.grade()
	if got := len(c.results()); got != 3 {
		t.Errorf("with Ada's attempt reopened, there are %d results; want 3", got)
	}

	c.site.RemoveWork(cy)
	c.grade()
	if got := len(c.results()); got != 2 {
		t.Errorf("with Cy's work removed, there are %d results; want those of Ada and Ben", got)
	}

	c.plan.Grading.Suite = hiddenSuite()
	if err := c.gradeDownload(); err == nil || !strings.Contains(err.Error(), "with reopened attempts (1)") {
		t.Errorf("other cases would drop Ada, and the error is %v", err)
	}
}
