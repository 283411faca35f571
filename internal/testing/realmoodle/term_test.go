package realmoodle

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// A report is what Moodle's own code says about the course.
type report struct {
	Students    []student
	Groups      []string // those that Tess may choose; "" stands for all participants
	Preferences []string // those of hers that concern grading
}

type student struct {
	Name, Team       string
	Due, HandedIn    int64
	Grade, Gradebook string
	Attempts         int

	MayGrade, IsInActiveGroup, IsInGradebookView bool
}

// score returns the student's right grade by the late rule, or "" while there is time to hand in.
func (s student) score() string {
	switch {
	case s.HandedIn != 0:
		daysLate := (max(s.HandedIn-s.Due, 0) + day - 1) / day
		return strconv.FormatInt(20-2*daysLate, 10)
	case s.Due < time.Now().Unix():
		return "0"
	}
	return ""
}

func (r report) any(matches func(student) bool) bool { return slices.ContainsFunc(r.Students, matches) }

func (r report) isPartial() bool { return !slices.Contains(r.Groups, "") }

func lacksDate(s student) bool { return s.MayGrade && !s.IsInActiveGroup }

func TestEachRowOnARealMoodle(t *testing.T) {
	s := site{os.Getenv("MOODLE_CONFIG"), os.Getenv("MOODLE_ADDRESS"), os.Getenv("ISRGRADE"), t.TempDir()}
	if s.config == "" {
		t.Skip("needs a Moodle; see make moodle")
	}
	if !isLoopback(s.address) {
		t.Fatalf("the test creates courses and users, so MOODLE_ADDRESS must be on loopback; it is %q", s.address)
	}
	for at, r := range readTable(t) {
		t.Run(fmt.Sprintf("%02d", at+1), func(t *testing.T) {
			t.Log(r)
			c, address := newCourse(t, s, r)
			c.playTerm(address)
		})
	}
}

// playTerm grades the class. If a setting holds grades, it goes on with each remedy that isrgrade names.
func (c *course) playTerm(address string) {
	before := c.report()
	text, status := c.run("init", "--moodle", address)
	if len(before.Groups) == 0 {
		if status != 2 || !strings.Contains(text, "this account is in none of them") {
			c.t.Fatal("message: Tess is not told that she is in no group")
		}
		before = c.report(step{"do": "allowAllGroups"})
		c.mustRun("init", "--moodle", address)
	}
	text = c.mustRun("batch", "-o", "graded")
	after := c.send(false, text)
	if c.row["attempts"] == "automatic" && c.row["workflow"] == "yes" {
		c.play(step{"do": "grantAttemptsManually"})
		c.row["attempts"] = "manual"
		after = c.send(false, text)
	}
	if before.any(lacksDate) {
		c.send(true, c.batchWithWorksheets(before))
		c.play(step{"do": "allowAllGroups"})
		after = c.send(false, c.mustRun("batch", "-o", "graded"))
	}
	if !slices.Equal(before.Preferences, after.Preferences) {
		c.t.Errorf("Tess now has the preferences %v", after.Preferences)
	}
	if c.row["workflow"] == "yes" || c.row["blind"] == "yes" {
		after = c.report(step{"do": "release"})
		c.mustRun("grades", "verify", "--results", "graded")
	}
	for _, s := range after.Students {
		if s.Gradebook != s.Grade {
			c.t.Errorf("grade: %s has %q in the assignment, and %q in the gradebook", s.Name, s.Grade, s.Gradebook)
		}
	}
}

func (c *course) report(first ...step) report {
	return c.ask[report](append(first, step{"do": "report", "who": "Tess"})...)
}

// mustRun runs a command that may leave grades open, but must not fail.
func (c *course) mustRun(args ...string) string {
	c.t.Helper()
	text, status := c.run(args...)
	if status > 1 {
		c.t.Fatalf("status: %s exits with %d", args[0], status)
	}
	return text
}

func (c *course) batchWithWorksheets(r report) (text string) {
	if !r.isPartial() {
		r.Groups = []string{""}
	}
	for _, group := range r.Groups {
		c.write("grades.csv", c.play(step{"do": "worksheet", "who": "Tess", "group": group}))
		text = c.mustRun("batch", "--roster", "grades.csv", "-o", "graded")
	}
	return text
}

// send sends the grades after a batch that has printed a text, and checks both commands.
func (c *course) send(hasWorksheets bool, ofBatch string) report {
	ofSend, status := c.run("grades", "send", "--results", "graded", "--zero-missing", "--yes")
	r, text := c.report(), ofBatch+ofSend
	isComplete := true
	for _, s := range r.Students {
		cause := c.causeOfHold(r, s, hasWorksheets)
		isComplete = isComplete && (!s.MayGrade || s.Grade == s.score())
		switch {
		case s.Attempts > 2:
			c.t.Errorf("grade: %s has lost an attempt", s.Name)
		case s.Grade != "" && (s.Grade != s.score() || !s.MayGrade):
			c.t.Errorf("grade: %s has the wrong grade %s: %+v", s.Name, s.Grade, s)
		case s.Grade == s.score() || !s.MayGrade:
		case cause == "":
			c.t.Errorf("grade: %s has no grade, for no reason: %+v", s.Name, s)
		case !strings.Contains(text, cause):
			c.t.Errorf("message: %s has no grade, and nothing says %q", s.Name, cause)
		}
	}
	if status > 1 || isComplete && status != 0 {
		c.t.Errorf("status: send exits with %d", status)
	}
	c.checkMessages(r, ofBatch, ofSend)
	if c.t.Failed() {
		c.t.FailNow()
	}
	return r
}

// causeOfHold returns words that name the true reason why a student may stay without a grade, or "" if there is none.
func (c *course) causeOfHold(r report, s student, hasWorksheets bool) string {
	isMissing, isTeam := s.HandedIn == 0, c.row["work"] == "group"
	isKeptBack := c.row["workflow"] == "yes" || c.row["blind"] == "yes"
	differs := func(other student) bool { return other.Team == s.Team && other.score() != s.score() }
	switch {
	case isTeam && isMissing && isKeptBack:
		return "does not show that of a group without a submission"
	case lacksDate(s) && (isMissing || !hasWorksheets):
		return "gives this account only the due dates of"
	case r.any(differs):
		return "different due dates"
	case c.row["attempts"] == "automatic" && c.row["workflow"] == "yes":
		return "would open the next attempt before its release"
	case c.row["attempts"] == "automatic" && isTeam && r.isPartial():
		return "cannot be written together"
	}
	return ""
}

func (c *course) checkMessages(r report, ofBatch, ofSend string) {
	for _, blame := range []string{"filter", "notingroup", "suspended", "otherwise than planned"} {
		if strings.Contains(ofBatch+ofSend, blame) {
			c.t.Errorf("message: %q is not the cause of anything", blame)
		}
	}
	for _, text := range []string{ofBatch, ofSend} {
		_, part, isTold := strings.Cut(text, "shows this account only")
		part, _, _ = strings.Cut(part, "\n")
		isUnnamed := func(group string) bool { return !strings.Contains(part, group) }
		if isTold != r.isPartial() || isTold && slices.ContainsFunc(r.Groups, isUnnamed) {
			c.t.Errorf("message: Tess sees the groups %q, and is told %q", r.Groups, part)
		}
	}
	isUnchecked := r.any(func(s student) bool { return s.Grade != "" && !s.IsInGradebookView })
	isInGradebook := c.row["workflow"] == "no" && c.row["blind"] == "no"
	count := strings.Count(ofSend, "checked only in the assignment")
	if count > 1 || (count == 1) != (isUnchecked && isInGradebook) {
		c.t.Errorf("message: send says %d times that it has not checked the gradebook", count)
	}
}
