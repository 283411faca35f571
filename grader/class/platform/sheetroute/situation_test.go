package sheetroute

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

const monday, friday = "2 March 2026, 21:00", "6 March 2026, 21:07"

const (
	plainSheet = "id,name,Grade,Section,email\n5,Ann Ash,,Tuesday,ann@x.org\n"
	inMoodle   = "Identifier,Full name,Grade,Status,Maximum Grade\n" +
		"Participant 5,Ann Ash,,No submission - 1 day,100.00\n"
)

// A situation holds the inputs of one fill or verify. The zero value is the first fill of plainSheet, in which Ann's
// cell is empty. Her only submission has 80 points.
type situation struct {
	// These fields are the command and its flags. The flags --accept and --replace name Ann.
	verify, accept, replace, zeroMissing bool

	// These fields are the sheet and what it says in its first row, which is Ann's.
	sheet, cell                             string
	status, modified, extension, ownDueDate string
	handedIn, locked, hasGradeDate          bool
	nameless                                bool
	reopened                                bool // A new attempt was opened on Friday.

	// These fields are what batch has found out about Ann.
	result                            *assessment.Assessment  // If set, it replaces her 80 points.
	others                            []assessment.Assessment // These are her further submissions.
	members                           []string
	absent, gone, typedText, ungraded bool
	pointsSet, noPath, held           bool

	// These fields are what the output folder remembers of earlier sheets.
	base        []string // The grade that was last written comes first, and then the one that it replaced.
	typedBefore string   // An earlier sheet had this typed grade.
	readBefore  []string // These are the texts of the earlier sheets, the oldest first.
}

// run fills or verifies a newly read sheet.
func (s situation) run(t *testing.T) Result {
	t.Helper()
	sheet, err := Read("sheet.csv", []byte(cmp.Or(s.sheet, plainSheet)))
	if err != nil {
		t.Fatal(err)
	}
	ann := &sheet.list.Students[0]
	s.editRow(ann)
	results, options := s.results(), s.options()
	options.Rows = []uploaded.Row{s.knownRow(ann.Keys)}
	if s.ungraded {
		options.Ungraded, results = studentsOf(results...), nil
	}
	filling, err := sheet.planAlone(results, options, s.verify)
	if err != nil {
		t.Fatal(err)
	}
	return filling
}

func (s situation) editRow(ann *gradesheet.StudentRow) {
	ann.Row.Cells[2].Text = s.cell
	ann.Status.Text = cmp.Or(s.status, s.extension, ann.Status.Text)
	ann.Modified = s.modified
	if s.extension != "" || s.ownDueDate != "" {
		ann.Status.Due = gradeplan.Due{Date: s.ownDueDate, IsOwn: true, HasExtension: s.extension != ""}
	}
	ann.Locked, ann.HasGradeDate = s.locked, s.hasGradeDate
	if s.handedIn {
		ann.Status.Work = gradeplan.Submitted
	}
	if s.reopened {
		ann.Status.IsReopened, ann.Status.HidesEarlierAttempt = true, true
		ann.Modified = friday
	}
	if s.nameless {
		ann.Name = ""
	}
}

func (s situation) results() []assessment.Assessment {
	if s.absent {
		return nil
	}
	r := fromMoodle("Ann Ash", "5", 8000)
	if s.result != nil {
		r = *s.result
	}
	r.PointsSet, r.Members = s.pointsSet, s.members
	if s.noPath {
		r.Program = ""
	}
	return append([]assessment.Assessment{r}, s.others...)
}

func (s situation) options() Options {
	o := Options{
		Column: "Grade", ZeroMissing: s.zeroMissing,
	}
	if s.held {
		o.Observed.Notices.Entries = []decision.Entry{{Kind: decision.KindLostChoice, ID: "5"}}
	}
	if s.accept {
		o.Accept = []string{"Ann Ash"}
	}
	if s.replace {
		o.Replace = []string{"Ann Ash"}
	}
	if s.typedText {
		o.NoProgram = []students.Person{{ID: "5", Name: "Ann Ash"}}
	}
	if s.gone {
		o.Gone = []students.Person{{ID: "5", Name: "Ann Ash"}}
	}
	for _, text := range s.readBefore {
		o.ReadBefore = append(o.ReadBefore, fmt.Sprintf("%.8x", sha256.Sum256([]byte(text))))
	}
	return o
}

func (s situation) knownRow(keys []string) uploaded.Row {
	var known uploaded.Row
	known.Keys = keys
	for _, cell := range s.base {
		known.Base = append(known.Base, gradeOf(cell))
	}
	if s.typedBefore != "" {
		known.Manual = new(gradeOf(s.typedBefore))
	}
	return known
}

func gradeOf(cell string) uploaded.Grade { return new(column).grade(cell) }

// byEmail returns a further submission of Ann's, which is filed under her address.
func byEmail(score result.Points) []assessment.Assessment {
	return []assessment.Assessment{resultOf("ann@x.org", score)}
}

// studentsOf returns the authors of the results.
func studentsOf(results ...assessment.Assessment) (all []students.Student) {
	for _, r := range results {
		all = append(all, students.Student{ID: r.ID, Name: r.Name, Email: r.Email, Keys: r.Keys, Program: r.Program})
	}
	return all
}
