package class

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader"
	"isrgrade/grader/gradebook"
	"isrgrade/internal/tier"
)

// platformModel is a learning platform during a term. It checks one sentence: after "grades fill", each student's cell
// equals the final score in the gradebook, or the output names that student with both values and the reason. After any
// other step, that still holds for the file that was written last, or the step's output says that the file is stale.
type platformModel struct {
	t        *testing.T
	class    *classroom
	isMoodle bool

	cells            map[string]string // the platform's gradebook, by student
	locked, handedIn map[string]bool
	waiting          map[string]string // programs that were handed in, and not yet downloaded

	file    string            // what "grades fill --write" writes
	written map[string]string // its cells; nil before the first
	named   map[string]string // the scores with which its output named students
}

var platformStudents = map[string]string{"101": "Ada Ash", "102": "Ben Birch", "103": "Cy Dale"}

func (m *platformModel) student(r *rapid.T) string {
	return rapid.SampledFrom(slices.Sorted(maps.Keys(platformStudents))).Draw(r, "student")
}

func (m *platformModel) sheet() []byte {
	text := "Student,ID,SIS User ID,SIS Login ID,Section,Replication (77)\n    Points Possible,,,,,100.00\n"
	if m.isMoodle {
		text = "Identifier,Full name,Status,Maximum Grade,Grade can be changed,Grade\n"
	}
	for _, id := range slices.Sorted(maps.Keys(platformStudents)) {
		if m.isMoodle {
			status := map[bool]string{false: "No submission", true: "Submitted for grading"}[m.handedIn[id]]
			editable := map[bool]string{false: "Yes", true: "No"}[m.locked[id]]
			text += fmt.Sprintf("Participant %s,%s,%s,100.00,%s,%s\n", id, platformStudents[id], status, editable, m.cells[id])
		} else {
			text += fmt.Sprintf("%s,%s,S%[2]s,login%[2]s,A,%s\n", platformStudents[id], id, m.cells[id])
		}
	}
	return []byte(text)
}

func (m *platformModel) handIn(r *rapid.T, id string) {
	m.handedIn[id], m.waiting[id] = true, rapid.SampledFrom([]string{scriptWith(), scriptWith("shrink-at-limit"), script(faultDirective)}).Draw(r, "program")
}

// download adds the waiting programs to the class's folder, and returns the plan that grades it.
func (m *platformModel) download(r *rapid.T) Plan {
	for id, program := range m.waiting {
		name := fmt.Sprintf("%s_%s_9%[2]s_leader.sh", strings.ToLower(strings.ReplaceAll(platformStudents[id], " ", "")), id)
		if m.isMoodle {
			name = fmt.Sprintf("%s_%s_assignsubmission_file/leader.sh", platformStudents[id], id)
		}
		m.class.write(name, program)
	}
	clear(m.waiting)
	found, err := Find(m.class.dir, nil)
	if err != nil {
		r.Fatal(err)
	}
	plan := m.class.plan
	plan.Entries, plan.Folder = found.Entries, found.Folder
	return plan
}

func (m *platformModel) batch(r *rapid.T) {
	plan := m.download(r)
	if rapid.IntRange(0, 3).Draw(r, "--only") == 3 {
		plan.Only = []string{"101"}
	}
	done, err := Run(r.Context(), plan)
	if err != nil {
		r.Fatal(err)
	}
	m.checkFile(r, fmt.Sprint(done.Summary.Attention))
}

func (m *platformModel) merge(r *rapid.T) {
	plan, folders := m.download(r), []string{m.t.TempDir(), m.t.TempDir()}
	for i, out := range folders {
		plan.Out, plan.Shard = out, Shard{Index: i + 1, Count: 2}
		if _, err := Run(r.Context(), plan); err != nil {
			r.Fatal(err)
		}
	}
	done, err := Merge(folders, m.class.plan.Out, "", findTrack)
	if err != nil {
		r.Fatal(err)
	}
	m.checkFile(r, fmt.Sprint(done.Summary.Attention))
}

func (m *platformModel) decide(r *rapid.T) {
	value := new(grader.Points(rapid.SampledFrom([]int64{0, 1000, 8000}).Draw(r, "points")))
	request := rapid.SampledFrom([]Request{{Override: Override{Points: value}}, {Override: Override{Deduct: value}}, {Override: Override{Reviewed: true}}, {Undo: true}}).Draw(r, "request")
	request.IDs = []string{m.student(r)}
	decided, err := Decide(m.class.plan.Out, request, findTrack)
	if errors.As(err, new(*RequestError)) || errors.As(err, new(*UnknownIDError)) {
		return
	}
	if err != nil {
		r.Fatal(err)
	}
	m.checkFile(r, decided[0].StaleSheets)
}

// fill does what "grades fill --write" does.
func (m *platformModel) fill(r *rapid.T) {
	book, err := ReadGradebook(m.class.plan.Out)
	sheet, sheetErr := gradebook.Read("sheet.csv", m.sheet())
	if err := errors.Join(err, sheetErr); err != nil {
		r.Fatal(err)
	}
	filling, err := sheet.FillWith(book.Results, gradebook.Options{
		Keep: rapid.Bool().Draw(r, "--keep"), ZeroMissing: rapid.Bool().Draw(r, "--zero-missing"), Ungraded: book.Ungraded, AbsentID: book.AbsentIDs(),
	})
	if err != nil || m.written != nil && !book.HasWritten(m.file) {
		r.Fatalf("the error is %v, or the last file is not recognized", err)
	}
	if err := errors.Join(os.WriteFile(m.file, filling.Text, 0o644), book.RecordWritten(m.file, filling.Text, "fill again", filling.Students, findTrack),
		book.RecordFill(book.LastFill(), filling.Students)); err != nil {
		r.Fatal(err)
	}
	m.written, m.named = map[string]string{}, map[string]string{}
	for id, name := range platformStudents {
		for line := range strings.Lines(string(filling.Text)) {
			if strings.Contains(line, name) {
				m.written[id] = strings.TrimSpace(line[strings.LastIndex(line, ",")+1:])
			}
		}
		for _, d := range filling.Differences {
			if strings.Contains(d.Student, name) && d.Cell == m.written[id] && d.Why != "" {
				m.named[id] = d.Score
			}
		}
	}
	m.checkFile(r, "")
}

// checkFile checks the sentence after a step with the given output.
func (m *platformModel) checkFile(r *rapid.T, output string) {
	page, results := m.class.file(IndexFile), m.class.results()
	if strings.Contains(page, "is stale") != strings.Contains(output, m.file+" is stale") {
		r.Fatalf("the class page and the output disagree on whether the file is stale: %s", output)
	}
	for id, cell := range m.written {
		score := ""
		if result, found := results[id]; found && (result.Verdict != grader.JudgeError || result.PointsSet) {
			score = result.Score.String()
		}
		namedWith, isNamed := m.named[id]
		if cell != score && (!isNamed || namedWith != score) && !strings.Contains(output, "is stale") {
			r.Fatalf("%s has %q in the file and %q in the gradebook; the output is %s", id, cell, score, output)
		}
	}
}

func (m *platformModel) upload(*rapid.T) {
	for id, cell := range m.written {
		if _, err := strconv.ParseFloat(cell, 64); err == nil && !m.locked[id] {
			m.cells[id] = cell
		}
	}
}

func TestTheFilledSheetIsNeverSilentlyWrong(t *testing.T) {
	checkSeeded(t, tier.Rounds(3, 12), func(r *rapid.T) {
		m := &platformModel{
			t: t, class: newClassroom(t, nil), isMoodle: rapid.Bool().Draw(r, "Moodle"), file: filepath.Join(t.TempDir(), "filled.csv"),
			cells: map[string]string{}, locked: map[string]bool{}, handedIn: map[string]bool{}, waiting: map[string]string{},
		}
		m.class.plan.Grading.Options.ScoreOnly = true
		m.handIn(r, "101")
		m.handIn(r, "102")
		m.batch(r)
		steps := []func(*rapid.T){
			m.decide, m.fill, m.upload, m.batch, m.merge, m.decide, m.fill,
			func(r *rapid.T) { m.handIn(r, m.student(r)) },
			func(r *rapid.T) { m.locked[m.student(r)] = true },
			func(r *rapid.T) { m.cells[m.student(r)] = rapid.SampledFrom([]string{"EX", "55"}).Draw(r, "by hand") },
		}
		for range 30 {
			steps[rapid.IntRange(0, len(steps)-1).Draw(r, "step")](r)
		}
	})
}
