package fakemoodle

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

const (
	byteOrderMark = "\uFEFF"
	sheetDate     = "Monday, 2 January 2006, 3:04 PM"
)

// Worksheet returns the grading worksheet, as a teacher in UTC downloads it in English.
func (s *Site) Worksheet() []byte {
	defer s.lock()()
	s.allocateParticipants()
	var rows [][]string
	for _, st := range s.listed() {
		headers, cells := s.worksheetRow(st)
		if rows == nil {
			rows = append(rows, headers)
		}
		rows = append(rows, cells)
	}
	sheet := bytes.NewBufferString(byteOrderMark)
	_ = csv.NewWriter(sheet).WriteAll(rows)
	return sheet.Bytes()
}

func (s *Site) worksheetRow(st *student) (headers, cells []string) {
	add := func(present bool, header, cell string) {
		if present {
			headers, cells = append(headers, header), append(cells, cell)
		}
	}
	sub := cmp.Or(s.latest(s.ownerOf(st)), &submission{status: "new"})
	g := cmp.Or(s.newestGrade(st), &grade{})
	points, graded, handedIn, changeable := "", "-", "-", "Yes"
	if g.points != "" {
		points, graded = fixed(number(g.points), 2), formatDate(g.modified)
	}
	if g.isEmptied {
		graded = formatDate(g.modified)
	}
	if sub.status != "new" {
		handedIn = formatDate(sub.modified)
	}
	if s.isFrozen(st) {
		changeable = "No"
	}
	overrides := slices.ContainsFunc(s.students, func(other *student) bool { return !other.Due.IsZero() })

	add(true, "Identifier", fmt.Sprintf("Participant %d", st.participant))
	add(!s.blind(), "Full name", st.name())
	add(!s.blind(), "Email address", st.Email)
	add(true, "Status", s.worksheetStatus(st, sub))
	add(overrides, "Allow submissions from", "")
	add(overrides, "Due date", formatDate(s.due(st)))
	add(overrides, "Cut-off date", "")
	add(s.settings.Teams, "Group", cmp.Or(st.Group, "Default group"))
	add(true, "Grade", points)
	add(true, "Maximum grade", fixed(s.settings.Max, 2))
	add(s.settings.Workflow, "Marking workflow state", label(s.gradingStatus(st)))
	add(true, "Grade can be changed", changeable)
	add(true, "Last modified (submission)", handedIn)
	add(s.settings.OnlineText, "Online text", sub.text)
	add(true, "Last modified (grade)", graded)
	add(true, "Feedback comments", g.comment)
	return headers, cells
}

func (s *Site) worksheetStatus(st *student, sub *submission) string {
	parts := []string{label(sub.status)}
	if late := s.lateness(st, sub.modified); sub.status != "new" && late > 0 {
		parts = append(parts, formatDuration(late)+" late")
	}
	status := s.gradingStatus(st)
	if status != "notgraded" {
		parts = append(parts, label(status))
	} else if overdue := s.lateness(st, s.now()); sub.status == "new" && overdue > 0 {
		parts = append(parts, "Assignment is overdue by: "+formatDuration(overdue))
	}
	if !st.Extension.IsZero() {
		parts = append(parts, "Extension granted until: "+formatDate(st.Extension))
	}
	return strings.Join(parts, " - ") + " -  - "
}

// label returns the English text for a status or a state of the workflow.
func label(status string) string {
	return map[string]string{
		"new": "No submission", "draft": "Draft (not submitted)", "submitted": "Submitted for grading",
		"reopened": "Reopened", "graded": "Graded", "notmarked": "Not marked", "inmarking": "In marking",
		"readyforreview": "Marking completed", "inreview": "In review", "readyforrelease": "Ready for release",
		released: "Released",
	}[status]
}

func formatDate(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(sheetDate)
}

// formatDuration writes the largest unit of a duration and the one after it, such as "4 hours 45 mins".
func formatDuration(d time.Duration) string {
	counts := []int{int(d.Hours()) / 24, int(d.Hours()) % 24, int(d.Minutes()) % 60, int(d.Seconds()) % 60, 0}
	units := []string{"day", "hour", "min", "sec", ""}
	first := max(0, slices.IndexFunc(counts, func(n int) bool { return n > 0 }))
	var parts []string
	for i := first; i <= first+1; i++ {
		if counts[i] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s%s", counts[i], units[i], strings.Repeat("s", bit(counts[i] > 1))))
		}
	}
	return strings.Join(parts, " ")
}

// UploadWorksheet lets the teacher upload a worksheet. As in Moodle, it skips a grade that is empty, unchanged,
// locked, overridden, or more than a minute older than Moodle's. It ignores the comments.
func (s *Site) UploadWorksheet(sheet []byte) error {
	defer s.lock()()
	rows, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(sheet, []byte(byteOrderMark)))).ReadAll()
	if err != nil || len(rows) == 0 {
		return fmt.Errorf("not a worksheet: %v", err)
	}
	gradeColumn, dateColumn := slices.Index(rows[0], "Grade"), slices.Index(rows[0], "Last modified (grade)")
	if gradeColumn < 0 || dateColumn < 0 {
		return fmt.Errorf("not the columns of a worksheet: %q", rows[0])
	}
	for _, st := range s.listed() {
		id := fmt.Sprintf("Participant %d", st.participant)
		if i := slices.IndexFunc(rows, func(row []string) bool { return row[0] == id }); i >= 0 {
			s.importGrade(st, rows[i][gradeColumn], rows[i][dateColumn])
		}
	}
	return nil
}

func (s *Site) importGrade(st *student, points, date string) {
	if points == "" || !s.validGrade(points) || s.isFrozen(st) {
		return
	}
	inSheet, _ := time.Parse(sheetDate, date)
	if g := s.newestGrade(st); g != nil && g.points != "" {
		if g.points == normalized(points) || g.modified.Sub(inSheet) > time.Minute {
			return
		}
	}
	f := s.openForm(st, -1, TeacherID)
	f.points, f.applyToAll = normalized(points), false
	s.saveForm(st, f)
}

// Zip returns the file of "Download all submissions", with a folder for each student or group.
func (s *Site) Zip() []byte {
	defer s.lock()()
	s.allocateParticipants()
	files := Files{}
	for _, st := range s.listed() {
		if sub := s.latest(s.ownerOf(st)); sub != nil {
			maps.Copy(files, s.zipFiles(st, sub))
		}
	}
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		// The archive is in memory, so writing cannot fail.
		file, _ := w.CreateHeader(&zip.FileHeader{Name: name, Modified: s.now()})
		fmt.Fprint(file, files[name])
	}
	w.Close()
	return archive.Bytes()
}

func (s *Site) zipFiles(st *student, sub *submission) Files {
	name := strings.ReplaceAll(st.name(), "'", "")
	if s.blind() {
		name = "Participant"
	}
	prefix := fmt.Sprintf("%s_%d_assignsubmission_", name, st.participant)
	if s.settings.Teams && st.Group != "" {
		prefix = fmt.Sprintf("%s_%d_assignsubmission_", st.Group, s.groupID(st.Group))
	} else if s.settings.Teams {
		prefix = "Default group_assignsubmission_"
	}
	files := Files{}
	for path, content := range sub.files {
		files[prefix+"file/"+path] = content
	}
	if s.settings.OnlineText && sub.text != "" {
		files[prefix+"onlinetext/onlinetext.html"] = "<!DOCTYPE html><html><body>" + sub.text + "</body></html>"
	}
	return files
}
