package class

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// plan adds the waiting programs to the class's folder, and returns the plan that grades it.
func (m *platformModel) plan(r *rapid.T) batch.Plan {
	for id, program := range m.waiting {
		name := fmt.Sprintf("%s_%s_9%[2]s_leader.sh", strings.ToLower(strings.ReplaceAll(platformStudents[id], " ", "")), id)
		if m.hasLatePolicy(id) {
			name = strings.Replace(name, "_", "_LATE_", 1)
		}
		if m.isMoodle {
			name = fmt.Sprintf("%s_%s_assignsubmission_file/leader.sh", platformStudents[id], id)
		}
		m.class.write(name, program)
		m.downloaded = append(m.downloaded, id)
	}
	clear(m.waiting)
	found, err := collect.Find(m.class.dir, nil)
	if err != nil {
		r.Fatal(err)
	}
	plan := m.class.plan
	plan.Submissions, plan.Folder = found.Submissions, found.Folder
	return plan
}

func (m *platformModel) batch(r *rapid.T, only ...string) {
	plan := m.plan(r)
	plan.Only = only
	done, err := batch.Run(r.Context(), plan)
	// Everybody has handed in again, and the instructor says so.
	if errors.As(err, new(*session.OtherAssignmentError)) {
		acceptNewWork(r, plan.Out)
		done, err = batch.Run(r.Context(), plan)
	}
	if err != nil {
		r.Fatal(err)
	}
	m.endAcceptances(only...)
	m.checkList(r, done.Summary.Attention)
}

// endAcceptances notes that a run has graded the downloaded files of the given students, or else of all. An acceptance
// lasts until the submission changes, and with Canvas only new files show that.
func (m *platformModel) endAcceptances(only ...string) {
	m.downloaded = slices.DeleteFunc(m.downloaded, func(id string) bool {
		isGraded := len(only) == 0 || slices.Contains(only, id)
		if isGraded && !m.isMoodle {
			delete(m.accepted, id)
		}
		return isGraded
	})
}

func (m *platformModel) merge(r *rapid.T) {
	plan, folders := m.plan(r), []string{m.t.TempDir(), m.t.TempDir()}
	for i, out := range folders {
		plan.Out, plan.Shard = out, manifest.Shard{Index: i + 1, Count: 2}
		if _, err := batch.Run(r.Context(), plan); err != nil {
			r.Fatal(err)
		}
	}
	done, err := merge.Run(folders, m.class.plan.Out, "", findTrack)
	if err != nil {
		r.Fatal(err)
	}
	m.endAcceptances()
	m.checkList(r, done.Summary.Attention)
}

func (m *platformModel) decide(r *rapid.T) {
	value := new(result.Points(rapid.SampledFrom([]int64{0, 1000, 8000}).Draw(r, "points")))
	request := rapid.SampledFrom([]decide.Request{
		{Adjustment: decision.Adjustment{Points: value}},
		{Adjustment: decision.Adjustment{Deduct: value}},
		{Undo: true},
	}).Draw(r, "request")
	request.IDs = []string{m.student(r)}
	_, done, err := decide.Record(m.class.plan.Out, request, findTrack)
	if errors.As(err, new(*refusal.Error)) || errors.As(err, new(*students.UnknownIDError)) {
		return
	}
	if err != nil {
		r.Fatal(err)
	}
	list := m.list(r)
	said := strings.Join(done.Summary.StaleSheets, "\n")
	if m.checkList(r, list); said != reminderOf(list) {
		r.Fatalf("decide says %q, and the list is %v", said, list)
	}
}

func (m *platformModel) read(r *rapid.T, file download) (grades.Grades, *sheetroute.Sheet) {
	book, err := grades.Read(m.class.plan.Out)
	sheet, sheetErr := sheetroute.Read("sheet.csv", file.text)
	if err := errors.Join(err, sheetErr); err != nil {
		r.Fatal(err)
	}
	return book, sheet
}

func (m *platformModel) list(r *rapid.T) attention.Attention {
	book, err := grades.Read(m.class.plan.Out)
	if err != nil {
		r.Fatal(err)
	}
	return attention.NeedsAttention(book.Index())
}

// scores returns the final scores, and "?" for a submission that has none.
func (m *platformModel) scores(r *rapid.T) map[string]string {
	book, err := grades.Read(m.class.plan.Out)
	if err != nil {
		r.Fatal(err)
	}
	scores := map[string]string{}
	for _, graded := range book.Ungraded {
		scores[graded.ID] = "?"
	}
	for _, graded := range book.Results {
		if scores[graded.ID] = "?"; graded.Verdict != result.JudgeError || graded.PointsSet {
			scores[graded.ID] = graded.Score().String()
		}
	}
	return scores
}

func hasScore(cell, score string) bool {
	return cell == score || cell == "EX" || cell == "0" && score == ""
}

func (m *platformModel) isAccepted(id, cell, score string) bool {
	accepted, found := m.accepted[id]
	return found && accepted == [2]string{cell, strings.Trim(score, "?")}
}

// see notes a cell that isrgrade has read or written.
func (m *platformModel) see(id, cell, score string) {
	if hasScore(cell, strings.Trim(score, "?")) {
		m.ours[id] = append(m.ours[id], cell)
	}
	if !m.isAccepted(id, cell, score) {
		delete(m.accepted, id)
	}
}

// fillOld fills an earlier download, which may be refused only if it is a worksheet that has changed since.
func (m *platformModel) fillOld(r *rapid.T, file download, options sheetroute.Options) {
	book, _ := m.read(r, file)
	term := moodleTerm{r, book}
	if !term.refusesAsOlder(file.text) {
		m.fill(r, file, options)
	} else if !m.isMoodle || slices.Equal(file.text, m.download(file.section).text) {
		r.Fatalf("this sheet is refused as older:\n%s", file.text)
	}
}

// fill does what "grades fill --write" does, and returns the file of --write-changes.
func (m *platformModel) fill(r *rapid.T, file download, options sheetroute.Options) download {
	book, sheet := m.read(r, file)
	filling, err := book.FillSheet(sheet, options)
	onlyChanges := options
	onlyChanges.OnlyChanges = true
	changes, changesErr := book.FillSheet(sheet, onlyChanges)
	if filling.Doubts != nil {
		return m.confirm(r, file, options, filling)
	}
	name := filepath.Join(m.t.TempDir(), "filled.csv")
	if err := errors.Join(err, changesErr, os.WriteFile(name, filling.Text, 0o644), book.RememberFilled(file.text, filling, findTrack)); err != nil {
		r.Fatal(err)
	}
	if !book.HasWritten(name) || !book.HasFilled(file.text) {
		r.Fatal("the files are not recognized")
	}
	before, scores := file.cells(), m.scores(r)
	file.text = filling.Text
	cells := file.cells()
	// These worksheets have no date of grading, so an old one with an empty, reopened attempt looks like a later attempt.
	for _, d := range filling.Reopened {
		if !m.isReopened || d.ID != "104" || cells[d.ID] != "" || !slices.Contains(m.ours[d.ID], d.Score) {
			r.Fatalf("the score is said to be in an earlier attempt: %+v", d)
		}
		m.remembered[d.ID] = d.Score
		delete(cells, d.ID)
	}
	// An export that may be old leaves out, with a warning, each student whose typed grade it lacks.
	maps.DeleteFunc(cells, func(id, cell string) bool {
		isWarnedOf := strings.Contains(strings.Join(filling.Warnings, "\n"), platformStudents[id])
		return filling.MayBeOld && isWarnedOf && cell == before[id]
	})
	for id, cell := range cells {
		isOthers := before[id] != "" && !slices.Contains(m.ours[id], before[id])
		if isOthers && cell != before[id] && !slices.Contains(options.Replace, id) {
			r.Fatalf("the grade %s of %s was set on the platform, and is replaced by %s", before[id], id, cell)
		}
		if m.hasEmptyAttempt(id) && scores[id] == "" && cell != before[id] {
			r.Fatalf("the attempt of %s is reopened, and gets %s", id, cell)
		}
		if cell != before[id] {
			m.ours[id] = append(m.ours[id], cell, before[id]) // the upload may be skipped
		}
		m.see(id, cell, scores[id])
		m.checkNamed(r, filling, id, cell, scores[id])
	}
	m.checkAcceptedBefore(r, filling.Differences, cells)
	maps.Copy(m.remembered, cells)
	m.checkList(r, attention.NeedsAttention(book.Index()))
	file.text = changes.Text
	m.filled = append(m.filled, file)
	return file
}

// confirm repeats a fill that has written nothing, with the --replace that it asks for.
func (m *platformModel) confirm(
	r *rapid.T, file download, options sheetroute.Options, doubted sheetroute.Result,
) download {
	if doubted.Text != nil {
		r.Fatalf("a file is written despite %+v", doubted.Doubts)
	}
	for _, id := range doubted.ToConfirm {
		if cell := file.cells()[id]; cell != "" && !slices.Contains(m.ours[id], cell) {
			r.Fatalf("the grade %s of %s was set on the platform, and the advice is to replace it", cell, id)
		}
	}
	options.Replace = slices.Concat(options.Replace, doubted.ToConfirm)
	if doubted.ToConfirm == nil { // every cell has another grade
		options.Replace = slices.Concat(options.Replace, doubted.ToOverwrite)
	}
	return m.fill(r, file, options)
}

// verify does what "grades verify" does with a fresh download, and returns the differences.
func (m *platformModel) verify(r *rapid.T, section int, accept ...string) []planreport.Difference {
	file := m.download(section)
	book, sheet := m.read(r, file)
	verified, err := book.FillSheet(sheet, sheetroute.Options{Verify: true, Accept: accept})
	if err := errors.Join(err, book.RememberVerified(verified, findTrack)); err != nil {
		r.Fatal(err)
	}
	differences, scores := slices.DeleteFunc(verified.Differences, func(d planreport.Difference) bool { return d.IsUnmatched }), m.scores(r)
	isSet := func(id string) bool {
		isSet := func(r assessment.Assessment) bool { return r.ID == id && r.PointsSet }
		return slices.ContainsFunc(book.Results, isSet)
	}
	for id, cell := range file.cells() {
		at := slices.IndexFunc(differences, func(d planreport.Difference) bool { return d.ID == id })
		_, isWaiting := m.waiting[id]
		if slices.Contains(accept, id) {
			m.accepted[id] = [2]string{cell, strings.Trim(scores[id], "?")}
			m.lastAccepted[id] = m.accepted[id]
		}
		m.see(id, cell, scores[id])
		switch {
		case slices.Contains(accept, id) && at >= 0:
			r.Fatalf("%s was accepted, but is named: %+v", id, differences[at])
		case m.isAccepted(id, cell, scores[id]) && at < 0:
		case m.isAccepted(id, cell, scores[id]) && m.isMoodle: // the student has handed in, or the row was locked
			delete(m.accepted, id)
		case m.locked[id] && cell != "EX" && at < 0:
			r.Fatalf("%s is locked, and is not named", id)
		case m.locked[id], m.hasEmptyAttempt(id) && scores[id] == "" && at >= 0:
		case at >= 0 && differences[at].Hold != nil && isSet(id): // term_test.go checks points for other files
		case at >= 0 && differences[at].Hold != nil && isListed(m.list(r), "--only", id):
		case at >= 0 && differences[at].LacksZero && cell == "" && scores[id] == "" && slices.Contains(m.ours[id], "0"):
		case at < 0 && !hasScore(cell, scores[id]):
			r.Fatalf("%s has %q on the platform and %q in the results, and is not named", id, cell, scores[id])
		case at >= 0 && hasScore(cell, scores[id]) && !(m.isMoodle && strings.Contains(differences[at].Why, "download the submissions again")):
			r.Fatalf("%s has the final score, but is named: %+v", id, differences[at])
		case at < 0 && m.isMoodle && isWaiting && m.isUnseen[id] && cell != "EX" && scores[id] == "":
			r.Fatalf("%s has handed in since the download, and is not named", id)
		}
		delete(m.isUnseen, id)
	}
	m.checkAcceptedBefore(r, differences, file.cells())
	m.checkTwoDeductions(r, book, slices.Concat(differences, verified.Accepted))
	maps.Copy(m.remembered, file.cells())
	m.checkList(r, attention.NeedsAttention(book.Index()))
	return differences
}

// deductAndAccept uploads a deduction for Ben, who may be late, accepts what the platform makes of it, and moves the score.
// Random steps would seldom come in this order.
func (m *platformModel) deductAndAccept(r *rapid.T) {
	const id, section = "102", 1
	if m.scores(r)[id] == "?" {
		return
	}
	deduct := func(points result.Points) {
		request := decide.Request{IDs: []string{id}, Adjustment: decision.Adjustment{Deduct: &points}}
		_, _, err := decide.Record(m.class.plan.Out, request, findTrack)
		if err != nil && !errors.As(err, new(*refusal.Error)) { // the grader may have failed
			r.Fatal(err)
		}
	}
	deduct(500)
	m.upload(m.fill(r, m.download(section), sheetroute.Options{}))
	m.verify(r, section)
	m.verify(r, section, id)
	deduct(0)
	m.fill(r, m.download(section), sheetroute.Options{})
	m.verify(r, section)
}

func reminderOf(list attention.Attention) string {
	if len(list) == 0 || list[0].Title != "grades to upload or verify" {
		return ""
	}
	return list[0].Entries[0].Text
}

// checkList checks the list that a step has shown.
func (m *platformModel) checkList(r *rapid.T, list attention.Attention) {
	if stored := m.list(r); fmt.Sprint(stored) != fmt.Sprint(list) {
		r.Fatalf("the step shows %v, and decide %v", list, stored)
	}
	page, scores := m.class.file(folder.IndexFile), m.scores(r)
	if entries := strings.Count(page[:strings.Index(page, "</section>")], "<h3>"); entries != len(list.ByStudent()) || !strings.Contains(page, reminderOf(list)) {
		r.Fatalf("the class page has %d titles, and the list is %v", entries, list)
	}
	for id := range platformStudents {
		cell, isKnown := m.remembered[id]
		want := len(m.remembered) > 0 && scores[id] != "?" && (!isKnown && scores[id] != "" || isKnown && !hasScore(cell, scores[id]))
		if isHeldBack(list, id) { // the list asks for the new files instead
			const firstSubmissions = 2
			hasReason := m.isMoodle || isListed(list, "--only", id) || isListed(list, "older than the submission", id)
			if !hasReason || m.handedAt[id] <= firstSubmissions {
				r.Fatalf("%s has not handed in again, but the list is %v", id, list)
			}
			want = false
		}
		if m.isAccepted(id, cell, scores[id]) && m.isMoodle { // a change of the status also ends an acceptance
			continue
		}
		if named := strings.Contains(reminderOf(list), "("+id+")"); named != (want && !m.isAccepted(id, cell, scores[id])) {
			r.Fatalf("%s last had %q (%t), and has %q in the results; the list is %v", id, cell, isKnown, scores[id], list)
		}
	}
}
