package gradebook

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/internal/gradesheet"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/tabletest"
)

const monday, friday = "2 March 2026, 21:00", "6 March 2026, 21:07"

// A situation starts as the first fill of a plain sheet with one empty cell. That is Ann's, who has 80 points.
type situation struct {
	Options
	t          *testing.T
	sheet      *Sheet
	ann        *gradesheet.Student
	known      uploaded.Row
	results    []result.Result
	conclusion report.Conclusion
	verifies   bool
}

func (s *situation) reset() {
	*s = situation{t: s.t, results: []result.Result{fromMoodle("Ann Ash", "5", 8000)}}
	s.Column = "Grade"
	s.Conclude = func([]report.SheetRow) map[string]report.Conclusion {
		return map[string]report.Conclusion{"5": s.conclusion}
	}
	s.read("id,name,Grade,Section,email\n5,Ann Ash,,Tuesday,ann@x.org\n")
}

func (s *situation) read(text string) {
	var err error
	if s.sheet, err = Read("sheet.csv", []byte(text)); err != nil {
		s.t.Fatal(err)
	}
	s.ann = &s.sheet.list.Students[0]
}

// rowsAbout returns the function for the rows of a table about one aspect of the outcome.
func rowsAbout[T comparable](s *situation, aspect func(Filling) T) func(string, T, ...func()) {
	return tabletest.New(s.t, s.reset, func() T {
		s.known.Keys = s.ann.Keys
		s.Known = []report.SheetRow{s.known}
		filling, err := s.sheet.process(s.results, s.Options, s.verifies)
		if err != nil {
			s.t.Fatal(err)
		}
		return aspect(filling)
	})
}

func gradeOf(cell string) uploaded.Grade { return new(filler).grade(cell) }

// moodle replaces the sheet, so it must be a row's first change.
func (s *situation) moodle() {
	s.read("Identifier,Full name,Grade,Status,Maximum Grade\nParticipant 5,Ann Ash,,No submission,100.00\n")
}

func (s *situation) verify()      { s.verifies = true }
func (s *situation) accept()      { s.Accept = []string{"Ann Ash"} }
func (s *situation) replace()     { s.Replace = []string{"Ann Ash"} }
func (s *situation) keep()        { s.Keep = true }
func (s *situation) zeroMissing() { s.ZeroMissing = true }
func (s *situation) absent()      { s.results = nil }
func (s *situation) ungraded()    { s.Ungraded, s.results = s.results, nil }
func (s *situation) graderFails() { s.results[0].Verdict = result.JudgeError }
func (s *situation) pointsSet()   { s.results[0].PointsSet = true }
func (s *situation) onlyPoints()  { s.results[0].PointsSet, s.results[0].Program = true, "" }
func (s *situation) deducted()    { s.results[0].GradedScore = new(result.Points(9000)) }
func (s *situation) late()        { s.results[0].Late = "late" }
func (s *situation) twice()       { s.results = append(s.results, resultOf("ann@x.org", 7000)) }
func (s *situation) stale()       { s.conclusion.Stale = "handed in again" }
func (s *situation) held()        { s.conclusion.IsHeld = true }
func (s *situation) handedIn()    { s.ann.HandedIn, s.ann.NoSubmission = true, false }
func (s *situation) typedText()   { s.NoProgram = []result.Person{{ID: "5", Name: "Ann Ash"}} }
func (s *situation) locked()      { s.ann.Locked = true }
func (s *situation) reopened()    { s.ann.Reopened, s.ann.Modified = true, friday }
func (s *situation) wasReopened() { s.known.Submission.IsReopened = true }
func (s *situation) repeated()    { s.known.IsRepeated = true }

func (s *situation) readBefore() {
	s.ReadBefore = []string{fmt.Sprintf("%.8x", sha256.Sum256(s.sheet.text)), "another"}
}

func (s *situation) cell(text string) func() {
	return func() { s.ann.Row.Cells[2].Text = text }
}

// base sets the grade that was last written, and then the one that it replaced.
func (s *situation) base(cells ...string) func() {
	return func() {
		for _, cell := range cells {
			s.known.Base = append(s.known.Base, gradeOf(cell))
		}
	}
}

func (s *situation) writtenInto(attempt string) func() {
	return func() { s.known.Base[0].Attempt = attempt }
}
