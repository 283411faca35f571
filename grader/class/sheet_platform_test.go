package class

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
)

// platformModel is a learning platform during a term, with one sheet for each of two sections. The instructor uploads
// only the changes, and ticks Moodle's box for corrections; [simulatedMoodle] has the rules for other uploads. It checks that:
//   - after "grades fill", each cell equals the final score, or the output names the student with both values and the reason;
//   - the list names exactly the people whose final score is not the value that was last written or seen;
//   - "grades verify" on a fresh download agrees exactly when every cell is the final score or was accepted;
//   - following the advice of "grades verify" reaches that state, and accepts no changed cell whose score was never uploaded,
//     unless that cell was accepted before;
//   - no grade that someone else set is replaced without --replace, except by the first fill;
//   - a reopened attempt gets no zero, in any language;
//   - an accepted grade whose score has moved is named as such, and can be accepted again;
//   - "grades verify" warns of two deductions only for a late student who has one of the instructor's, and always if Canvas has
//     taken its own from the final score.
//
// Grades change on the platform too: an assistant types one, and Canvas deducts for lateness and copies a group's grade.
type platformModel struct {
	t          *testing.T
	class      *classroom
	isMoodle   bool
	words      moodleWords
	isReopened bool // Di's attempt is reopened until she hands in

	clock              int
	cells              map[string]string // the platform's gradebook, by student
	gradedAt, handedAt map[string]int
	locked             map[string]bool
	waiting            map[string]string // programs that were handed in, and not yet downloaded
	downloaded         []string          // the students whose downloaded program is not yet graded
	isUnseen           map[string]bool   // no sheet has shown the student's latest submission

	downloads  []download        // an instructor may fill an old one
	filled     []download        // and may upload an old one, or none
	remembered map[string]string // the cells that were last written or verified

	isLate, inGroup bool                 // Canvas deducts 10 points from Ben's grade, and copies Ada's to Cy
	ours            map[string][]string  // every cell that a fill has written, or that a sheet showed with the final score
	accepted        map[string][2]string // the cell and the score that were accepted
	lastAccepted    map[string][2]string // the same, for as long as the sheets show that cell
}

// moodleWords are the statuses of one of Moodle's language packs.
type moodleWords struct{ none, submitted, reopened, followUp string }

var platformLanguages = []moodleWords{
	{"No submission - Assignment is overdue by: 1 day", "Submitted for grading", "Reopened", "Graded - resubmitted"},
	{"Keine Abgabe", "Zur Bewertung abgegeben", "Erneut geöffnet", "Bewertet - Folgeabgabe empfangen"},
	{"Sin entrega", "Enviado para calificar", "Reabierto", "Calificado - envío de seguimiento recibido"},
}

func (m *platformModel) hasEmptyAttempt(id string) bool {
	return m.isMoodle && m.isReopened && id == "104" && m.handedAt[id] == 0
}

func (m *platformModel) hasLatePolicy(id string) bool { return m.isLate && !m.isMoodle && id == "102" }

// A download is the sheet of a section at one time.
type download struct {
	section int
	text    []byte
}

var (
	platformStudents = map[string]string{"101": "Ada Ash", "102": "Ben Birch", "103": "Cy Dale", "104": "Di Elm"}
	platformSections = [][]string{{"101", "103"}, {"102", "104"}}
)

func (m *platformModel) now() int { m.clock++; return m.clock }

func (m *platformModel) student(r *rapid.T) string {
	return rapid.SampledFrom(slices.Sorted(maps.Keys(platformStudents))).Draw(r, "student")
}

func (m *platformModel) download(section int) download {
	text := "Student,ID,SIS User ID,SIS Login ID,Section,Replication (77)\n    Points Possible,,,,,100.00\n"
	if m.isMoodle {
		text = "Identifier,Full name,Status,Maximum Grade,Grade can be changed,Last modified (submission),Grade\n"
	}
	for _, id := range platformSections[section] {
		status, date := m.words.none, "-"
		if m.hasEmptyAttempt(id) {
			status = m.words.reopened
		}
		if m.handedAt[id] > 0 {
			status, date = m.words.submitted, `"`+teacherInUTC.date(recordingTime.AddDate(0, 0, m.handedAt[id]))+`"`
		}
		if m.cells[id] != "" && m.handedAt[id] > m.gradedAt[id] {
			status += " - " + m.words.followUp
		}
		if m.isMoodle {
			editable := map[bool]string{false: "Yes", true: "No"}[m.locked[id]]
			text += fmt.Sprintf("Participant %s,%s,%s,100.00,%s,%s,%s\n", id, platformStudents[id], status, editable, date, m.cells[id])
		} else {
			text += fmt.Sprintf("%s,%s,S%[2]s,login%[2]s,A,%s\n", platformStudents[id], id, m.cells[id])
		}
	}
	m.downloads = append(m.downloads, download{section, []byte(text)})
	return m.downloads[len(m.downloads)-1]
}

func (d download) cells() map[string]string {
	cells := map[string]string{}
	for line := range strings.Lines(string(d.text)) {
		for _, id := range platformSections[d.section] {
			if strings.Contains(line, platformStudents[id]) {
				cells[id] = strings.TrimSpace(line[strings.LastIndex(line, ",")+1:])
				cells[id] = strings.Replace(cells[id], "0.000001", "0", 1) // Moodle stores five decimals.
			}
		}
	}
	return cells
}

func (m *platformModel) setGrade(id, cell string) {
	if m.cells[id] != cell {
		m.cells[id], m.gradedAt[id] = cell, m.now()
	}
}

func (m *platformModel) upload(file download) {
	for id, cell := range file.cells() {
		_, err := strconv.ParseFloat(cell, 64)
		if !m.isMoodle || err == nil && !m.locked[id] {
			m.importGrade(id, cell)
		}
	}
	if cell, found := file.cells()["101"]; found && m.inGroup && !m.isMoodle && cell != "" {
		m.setGrade("103", cell)
	}
}

func (m *platformModel) importGrade(id, cell string) {
	if points, err := strconv.ParseFloat(cell, 64); err == nil && m.hasLatePolicy(id) && cell != m.cells[id] {
		cell = result.Points(max(0, points*100-1000) + 0.5).String()
	}
	m.setGrade(id, cell)
}

// handIn gives each submission other bytes, as a student's would have.
func (m *platformModel) handIn(id, program string) {
	m.handedAt[id], m.isUnseen[id] = m.now(), true
	m.waiting[id] = program + fmt.Sprintln("# version", m.clock)
}

// checkAcceptedBefore checks the differences of a sheet with the given cells.
func (m *platformModel) checkAcceptedBefore(r *rapid.T, differences []planreport.Difference, cells map[string]string) {
	for id, cell := range cells {
		if m.lastAccepted[id][0] != cell {
			delete(m.lastAccepted, id)
		}
	}
	for _, d := range differences {
		last, found := m.lastAccepted[d.Key]
		hasMoved := found && last[1] != d.Score
		if d.WasAccepted && !(hasMoved && d.PlatformMayBeRight) || d.IsChanged && hasMoved && !d.WasAccepted {
			r.Fatalf("the cell and the score that were last accepted are %q, and the row is %+v", last, d)
		}
	}
}

func (m *platformModel) checkTwoDeductions(r *rapid.T, book grades.Grades, rows []planreport.Difference) {
	for _, d := range rows {
		var want result.Points
		isSure := true
		at := slices.IndexFunc(book.Results, func(graded assessment.Assessment) bool { return graded.ID == d.ID })
		if deduct := book.Store.Commands[d.ID].Adjustment.Deduct; deduct != nil && at >= 0 && m.hasLatePolicy(d.ID) {
			want = *deduct
			isSure = d.IsChanged && d.Grade == (book.Results[at].Score()-1000).String()
		}
		if d.LateDeduction != want && (isSure || d.LateDeduction != 0) {
			r.Fatalf("want a warning of the deduction %s: %+v", want, d)
		}
	}
}
