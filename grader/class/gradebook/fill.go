package gradebook

import (
	"cmp"
	"fmt"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/result"
)

// filler holds the state of one call to Sheet.Fill. Students are identified by their index in the
// sheet's list of students.
type filler struct {
	Options
	verifies           bool // set for Sheet.Verify, which changes no cell
	sheet              *Sheet
	people             uploaded.Rows                   // what the sheet says about each student, apart from the grade
	observed           uploaded.Rows                   // the same, once for each id that a student has
	conclusions        map[string]attention.Conclusion // by id
	ids                map[int][]string                // the ids that each student has in the results
	column             int                             // the index of the column to fill
	columnID           string                          // see idOfColumn
	platform           platform                        // where that column comes from
	otherWork          map[int][]decision.Entry        // what may count in place of each student's graded files
	rowCounts          map[string]int                  // the number of rows that have each id
	sheetMax           maximum                         // the column's maximum points and decimal separator
	step               result.Points                   // the unit to which Moodle rounds grades; 0 for other sheets
	known              func(uploaded.Row) uploaded.Row // completes a row with what earlier sheets have shown
	accepted, replaced map[int]bool                    // the students that Options.Accept and Options.Replace name
	replacesAll        bool                            // Options.Replace has the word "all"
	results            map[int][]assessment.Assessment // the submissions of each student
	ungraded           map[int]students.Student        // the submission of each student who has no current result
	withoutProgram     map[int]bool                    // the students who may be in Options.NoProgram
	others             others                          // who cannot be the author of a submission without a row
	noZeroReason       map[int]noZero                  // why each student's zero for no submission might be wrong
	noZeroForAll       noZero                          // if set, why such a zero might be wrong for every student
	filling            Filling                         // the result of the call so far
}

// fill copies the sheet's text, replacing the cells whose points change.
func (f *filler) fill() (Filling, error) {
	text, copied := []byte{}, 0 // copied is the offset up to which the old text has been handled
	var rows []*row
	for at := range f.sheet.list.Students {
		r := f.newRow(at)
		f.applyAll(r)
		rows = append(rows, r)
		if f.skipIfOld(r) {
			continue
		}
		if err := f.decide(r); err != nil {
			return Filling{}, err
		}
		if r.written != "" {
			old := r.Row.Cells[f.column]
			text = append(append(text, f.sheet.text[copied:old.Start]...), f.pointsCell(r.written)...)
			copied = old.End
		}
		if err := f.compare(r); err != nil {
			return Filling{}, err
		}
	}
	f.doubtColumn(rows)
	f.doubtFirstFill(rows)
	f.doubtAge(rows)
	f.doubtEmptySections(rows)
	f.doubtMostZeros(rows)
	f.warnOfUnknownVersions(rows)
	f.warnOfNewAttempts(rows)
	if f.filling.Doubts == nil && f.filling.Changes != nil {
		f.warnOfEarlierColumns(rows)
	}
	if f.verifies || f.filling.Doubts == nil {
		return f.withText(append(text, f.sheet.text[copied:]...), rows)
	}
	return f.filling, nil
}

// withText returns the filling with its Text, given the whole filled sheet.
func (f *filler) withText(text []byte, rows []*row) (Filling, error) {
	if f.OnlyChanges {
		whole := text
		text = f.partialText(rows)
		// Brightspace can export just the columns that remain, so only missing rows tell this file from a download.
		mayBeExport := f.platform == brightspace && len(f.filling.Changes) == len(rows)
		f.filling.IsPartial = len(text) < len(whole) && !mayBeExport
	} else {
		f.filling.Risks = f.uploadRisks(rows)
	}
	if text == nil {
		return f.filling, nil
	}
	var err error
	if f.filling.Text, err = f.sheet.encoding.NewEncoder().Bytes(text); err != nil {
		return Filling{}, &Error{f.sheet.file, 0, err.Error(), useCSV}
	}
	return f.filling, nil
}

// decide decides whether to write the score into a student's cell. If so, it sets r.written to the new text. If something
// prevents that, it sets r.why to the reason.
func (f *filler) decide(r *row) error {
	change, why, err := f.changeFor(r)
	r.why = why
	switch {
	case err != nil:
		return err
	case change.New == "" && r.isReplaced:
		return &Error{f.sheet.file, r.Row.Line, "--replace: " + r.label() + ": " + why, f.insteadOfReplacing(r)}
	case change.New == "":
	case f.hasPoints(r.Row, change.New):
		r.hasItsPoints = true
	case r.isAccepted, r.hasScoreInEarlierAttempt():
	case !r.isReplaced && rules[f.stateOf(r, false /* agrees */)].isProtected:
	case f.verifies:
	case f.column >= len(r.Row.Cells):
		return &Error{f.sheet.file, r.Row.Line, "the row has no cell for the points", "use the file as the platform exported it"}
	case f.Options.Keep && f.hasGrade(r.Row) && !r.isReplaced: // the user asked not to overwrite grades
		change.Old, r.why = r.cell, "--keep leaves it"
		f.filling.Kept = append(f.filling.Kept, change)
	default:
		change.Old, r.written = r.Row.Cells[f.column].Text, change.New
		f.filling.Changes = append(f.filling.Changes, change)
	}
	return nil
}

func (r *row) label() string { return students.Person{ID: r.DisplayID, Name: r.Name}.Label() }

// changeFor returns the value that the results give a student's cell. If the cell cannot take one, the
// returned New field is "". The string says why the cell does not get a score.
func (f *filler) changeFor(r *row) (Change, string, error) {
	at, student, results := r.at, r.Student, r.results
	change := Change{Line: student.Row.Line, Student: student.DisplayID, Name: student.Name}
	person := students.Person{ID: student.DisplayID, Name: student.Name}
	// An ungraded submission needs no warning from here, because the class's reports already list it.
	if waiting, found := f.ungraded[at]; found && len(results) == 0 {
		f.identify(at, waiting.ID)
		if f.InOtherShards[waiting.ID] {
			return change, inOtherShard, nil
		}
		return change, noCurrentResult, nil
	}
	if len(results) == 0 && !f.sheet.list.MustHandIn(student) { // staff are not listed as missing, and get no zero
		f.identify(at, f.absentID(student))
		return change, noSubmission, nil
	}
	if len(results) == 0 {
		change.New = f.cellOfMissing(r, person)
		return change, noSubmission, nil
	}
	// Prefer the name in the result, except for a group: its name lists the members at the time of grading, so the student's
	// name in the sheet is better.
	if len(results[0].Members) == 0 || change.Name == "" {
		change.Name = cmp.Or(results[0].Name, student.Name)
	}
	why := f.whyNotFilled(r)
	if why == "" {
		score, err := f.score(results[0])
		if err != nil {
			return Change{}, "", err
		}
		change.New = f.formatPoints(score)
		if !f.hasPoints(student.Row, change.New) {
			why = f.whySkipped(student, score)
		}
	}
	if why != "" {
		change.New = ""
		f.filling.Unsure = append(f.filling.Unsure, Unsure{person.Label(), why})
	}
	// The class's reports already list a failure of the grader, and what holds a student.
	if why != "" && r.hold == nil && why != graderFailed && !r.isAccepted {
		person.Note = why
		f.addEntry(decision.Entry{Kind: decision.KindUnfilled, ID: results[0].ID, Detail: person.Label()}, person, "")
	}
	return change, why, nil
}

// cellOfMissing lists a student without a submission. It returns "0" if the student gets a zero, and otherwise "".
func (f *filler) cellOfMissing(r *row, person students.Person) (cell string) {
	if r.HandedIn {
		person.Note = fmt.Sprintf("the status is %q", r.Status)
	}
	if r.Extension != "" && f.hasPoints(r.Row, "0") {
		person.Note = fmt.Sprintf("the grade is 0, but the status is %q", cmp.Or(r.Status, r.Extension))
	}
	var reason noZero
	if f.wantsZero(r) {
		reason = f.whyNoZero(r)
	}
	if reason.why != "" {
		person.Note = "no zero: " + reason.why
	} else if f.wantsZero(r) {
		cell = "0"
	}
	f.listMissing(r, person, reason)
	return cell
}

// isNotDownloaded is for a student who has no graded submission. It reports whether the sheet says that the student has handed
// in something, which must then be missing from the downloaded submissions. No decision of the instructor removes the warning
// about such a student.
func (f *filler) isNotDownloaded(at int, student gradesheet.Student) bool {
	return student.HandedIn && !student.Reopened && !f.withoutProgram[at]
}

// addEntry lists a person, whose note says what the problem is.
func (f *filler) addEntry(entry decision.Entry, person students.Person, advice string) {
	f.filling.Entries = append(f.filling.Entries, entry.Saying(decision.About(person, advice)))
}

// identify records that the sheet's student with the index at has the given id in the results.
func (f *filler) identify(at int, id string) { f.ids[at] = append(f.ids[at], id) }

// listMissing records a student without a submission.
func (f *filler) listMissing(r *row, person students.Person, reason noZero) {
	at, student, id := r.at, r.Student, f.absentID(r.Student)
	advice := reason.advice
	f.identify(at, id)
	f.filling.Missing = append(f.filling.Missing, result.WithAdvice(person.Label(), advice))
	if r.isAccepted || r.hasScoreInEarlierAttempt() ||
		f.hasPoints(student.Row, "0") && !student.HandedIn && student.Extension == "" && f.noZeroReason[at].why == "" {
		return // no warning is needed: the instructor has accepted the row, or has already given a zero
	}
	entry := decision.Entry{Kind: decision.KindNoSubmission, ID: id, Detail: result.WithAdvice(person.Note, advice)}
	entry.DependsOn = reason.submission
	// An extension only explains why there is no submission yet, so a decision about the latter covers it.
	if f.grade(r.cell).AgreesWithNoScore() && student.NoSubmission &&
		cmp.Or(student.Extension, student.OwnDueDate) != "" {
		entry.Detail = ""
	}
	if isBlank(r.cell) && f.whyNoZero(r).why == "" {
		if !f.wantsZero(r) {
			entry.CanZero = true
		} else if student.NoSubmission {
			return // the instructor has asked for the zero, and the worksheet confirms that nothing was handed in
		}
	}
	if f.isNotDownloaded(at, student) {
		entry.Stays = true
		advice = cmp.Or(advice, uploaded.DownloadAgain)
	}
	if student.Extension != "" && f.hasPoints(student.Row, "0") && r.hold == nil {
		advice = cmp.Or(advice, "if the student still has time, empty the grade on the platform")
	}
	f.addEntry(entry, person, advice)
}

// score returns the final score of a result, scaled to the sheet's maximum if Options.Scale is set.
func (f *filler) score(a assessment.Assessment) (result.Points, error) {
	switch resultMax := a.MaxScore; {
	case f.sheetMax.points == 0 || f.sheetMax.points == resultMax:
		return a.Score(), nil
	case f.Options.Scale && resultMax > 0:
		return result.Scale(a.Score(), resultMax, f.sheetMax.points), nil
	default:
		return 0, &Error{f.sheet.file, 0, fmt.Sprintf("the sheet gives at most %s points and the results at most %s", f.sheetMax.points, resultMax),
			fmt.Sprintf("set points: %s in grading.yaml, which isrgrade init writes, and run batch again; "+
				"or change the maximum on the platform, or convert with --scale", f.sheetMax.points)}
	}
}

const noSubmission = "there is no submission"

// These are reasons for leaving a cell unchanged. Unlike the other reasons, their texts also tell the user what to do.
const (
	graderFailed    = "the grader failed, not the program: grade it again"
	noCurrentResult = "the submission has no current result; run batch"
	inOtherShard    = "the submission is in another shard; merge the shards"
)

// whyNotFilled returns the reason why a student's cell must not be filled, or "" if there is none. One such
// reason is text in the cell, such as EX for "excused", which the instructor entered on purpose.
func (f *filler) whyNotFilled(r *row) string {
	switch {
	case r.hold != nil:
		return r.whyHeld()
	case !r.results[0].HasScore():
		return graderFailed
	case f.grade(r.cell).Text != "" && !r.isReplaced:
		return fmt.Sprintf("the sheet says %q", r.cell)
	}
	return ""
}

func (r *row) whyHeld() string { return "held: " + r.hold.Reason() }

// whySkipped returns why Moodle's import would silently ignore a score, or "". See
// process_import_grades in mod/assign/feedback/offline/locallib.php.
func (f *filler) whySkipped(student gradesheet.Student, score result.Points) string {
	switch worksheet := f.sheet.list.Worksheet; { // a column index is -1 if the column is absent
	case f.column != worksheet.GradeColumn:
		return ""
	case worksheet.ScaleColumn >= 0:
		return fmt.Sprintf("Moodle would skip %s, because the assignment is graded on a scale", score)
	case student.Locked:
		return fmt.Sprintf("Moodle would skip %s, because the grade is locked or overridden in its gradebook", score)
	case worksheet.MaximumColumn >= 0 && f.sheetMax.points > 0 && score > f.sheetMax.points:
		return fmt.Sprintf("Moodle would skip %s, because the maximum is %s", score, f.sheetMax.points)
	}
	return ""
}

// A noZero says why a student without a result must not get 0. It is empty if nothing speaks against that.
type noZero struct {
	why, advice string
	submission  string // the id of the submission that may be the student's, if that is the reason
}

func (f *filler) whyNoZero(r *row) noZero {
	switch {
	case f.hasPoints(r.Row, "0"):
		return noZero{}
	case !isBlank(r.cell) && !f.hasUndonePoints(r):
		return noZero{why: fmt.Sprintf("the sheet says %q", r.cell)}
	}
	if why, advice := f.sheet.list.WhyNoZero(r.Student); why != "" {
		return noZero{why: why, advice: advice}
	}
	reason := f.noZeroReason[r.at]
	if r.hold != nil {
		return noZero{why: r.hold[0].Problem, advice: r.hold[0].Advice, submission: reason.submission}
	}
	if f.keepsZero(r) { // a submission that may be anybody's does not take back the zeros of the whole class
		return reason
	}
	return cmp.Or(reason, f.noZeroForAll, noZero{why: f.whySkipped(r.Student, 0)})
}
