package gradebook

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/grader/internal/admin/platform"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// parsePoints parses a number with a decimal point or comma.
func parsePoints(text string) (result.Points, bool) {
	value, ok := classlist.ParseNumber(text)
	return result.Points(value*100 + 0.5), ok // Points counts hundredths
}

// filler holds the state of one call to Sheet.FillWith. Students are identified by their index in the
// sheet's list of students.
type filler struct {
	Options
	verifies       bool // no cell changes
	sheet          *Sheet
	ids            map[int][]string        // the ids by which the class knows each student
	column         int                     // the index of the column to fill
	sheetMax       maximum                 // the column's maximum points and decimal separator
	results        map[int][]result.Result // the submissions of each student
	ungraded       map[int]result.Result   // the submission of each student who has no current result
	withoutProgram map[int]bool            // who may have handed in something that the class knows to have no program
	noZeroReason   map[int]string          // for each student, why a zero for a missing submission might be wrong
	noZeroForAll   string                  // if set, why such a zero might be wrong for every student
	filling        Filling                 // the result so far
}

// assign finds the students of each submission: one, or the members of a group.
func (f *filler) assign(results []result.Result) {
	var class []classlist.Submission
	for _, result := range slices.Concat(results, f.Ungraded) {
		class = append(class, authors(result)...)
	}
	matcher := f.sheet.list.Matcher(class)
	for _, result := range results {
		for person, match := range matches(matcher, result) {
			f.assignTo(result, person.ID, match)
			f.exemptFromZero(result, person, match, "the unmatched submission")
		}
	}
	for _, result := range f.Ungraded { // submissions that have no result yet
		for person, match := range matches(matcher, result) {
			f.exemptFromZero(result, person, match, "the ungraded submission")
			for _, at := range match.Students {
				f.ungraded[at] = result
			}
		}
	}
	for i, result := range slices.Concat(f.NoProgram, f.Gone) { // students who handed in something, such as text
		for _, at := range f.sheet.list.PossibleAuthors(classlist.Submission{ID: result.ID, Name: result.Name}) {
			f.noZeroReason[at], f.withoutProgram[at] = "may be "+result.Label(), f.withoutProgram[at] || i < len(f.NoProgram)
		}
	}
}

// matches yields each author of a submission, together with the rows of the sheet that match the
// author.
func matches(matcher classlist.Matcher, result result.Result) iter.Seq2[classlist.Submission, classlist.Match] {
	return func(yield func(classlist.Submission, classlist.Match) bool) {
		// Prefer the sheet's Group column to the result's list of members. That list came from the
		// roster at grading time, so the sheet is more recent.
		if match := matcher.Match(wholeSubmission(result)); match.ByGroupName {
			yield(wholeSubmission(result), match)
			return
		}
		for _, person := range authors(result) {
			if !yield(person, matcher.Match(person)) {
				return
			}
		}
	}
}

// exemptFromZero marks every student to whom a submission may belong, so that Options.ZeroMissing does not
// treat them as having handed in nothing. The argument what names the kind of submission in messages.
func (f *filler) exemptFromZero(r result.Result, person classlist.Submission, match classlist.Match, what string) {
	if !f.ZeroMissing {
		return
	}
	label := result.Person{ID: person.ID, Name: r.Name}.Label()
	rows := match.Students
	if len(rows) == 0 {
		person.Name = r.Name
		rows = f.sheet.list.PossibleAuthors(person)
	}
	switch {
	case match.MayHaveOtherAuthors:
		f.noZeroForAll = "may be in a group with " + label
	case len(rows) == 0 && r.Name == "":
		f.noZeroForAll = what + " " + label + " may belong to any student"
	}
	for _, at := range rows {
		f.noZeroReason[at] = what + " " + label + " may be theirs"
	}
}

// wholeSubmission describes a submission as a unit, without regard to the members of its group.
func wholeSubmission(result result.Result) classlist.Submission {
	return classlist.Submission{ID: result.ID, Name: result.Name, Email: result.Email, RosterKeys: result.Keys, DownloadName: result.Program}
}

// authors returns the author of a submission, or each member of its group.
func authors(result result.Result) []classlist.Submission {
	if len(result.Members) == 0 {
		return []classlist.Submission{wholeSubmission(result)}
	}
	var members []classlist.Submission
	for _, id := range result.Members {
		members = append(members, classlist.Submission{ID: id, DownloadName: result.Program, IsGroupMember: true})
	}
	return members
}

// assignTo gives a result to the students that its author matched, and notes what the instructor should know.
func (f *filler) assignTo(r result.Result, id string, match classlist.Match) {
	label := result.Person{ID: id, Name: r.Name, Note: match.Note}.Label()
	switch {
	case len(match.Students) == 0:
		f.filling.Unknown = append(f.filling.Unknown, label)
		entry := report.Entry{Kind: report.KindNotInSheet, ID: r.ID, Text: label}
		if match.Note != "" {
			entry.Detail = label
		}
		f.list(entry)
		if r.Verdict != result.JudgeError || r.GradedScore != nil {
			student := result.Person{ID: id, Name: r.Name}.Label()
			f.filling.Differences = append(f.filling.Differences, Difference{Student: student, ID: r.ID, Score: r.Score.String(), Why: "no row of the sheet matches", NoRow: true})
		}
	case match.Note != "":
		f.filling.Notes = append(f.filling.Notes, label)
		f.list(report.Entry{Kind: report.KindMatch, ID: r.ID, Text: label, Detail: label})
	}
	for _, at := range match.Students {
		f.results[at] = append(f.results[at], r)
		student := f.sheet.list.Students[at]
		f.filling.Names[r.ID] = "" // records that the submission has a row; a group gets no name
		if len(match.Students) == 1 && len(r.Members) == 0 {
			f.filling.Names[r.ID] = student.Name
		}
		f.identify(at, r.ID)
		if student.Late != "" && f.sheet.list.ParticipantPrefix() != "" { // the sheet is Moodle's
			f.filling.Late[r.ID] = student.Late
		}
		if student.Draft { // uploaded, but never submitted
			f.filling.Drafts = append(f.filling.Drafts, result.Person{ID: r.ID, Name: r.Name})
		}
	}
}

// fill copies the sheet's text, replacing the cells whose points change.
func (f *filler) fill() (Filling, error) {
	text, copied := []byte{}, 0 // copied is an offset in the old text
	for i, student := range f.sheet.list.Students {
		results := f.preferDecided(f.results[i], result.Person{ID: student.DisplayID, Name: student.Name})
		change, why, err := f.changeFor(i, student, results)
		if err != nil {
			return Filling{}, err
		}
		cell := student.Row.Text(f.column)
		switch row := student.Row; {
		case change.New == "": // f.changeFor has recorded why the cell is left alone
		case f.hasPoints(row, change.New):
			f.filling.Same++
		case f.verifies:
		case f.column >= len(row.Cells):
			return Filling{}, &Error{f.sheet.file, row.Line, "the row has no cell for the points", "use the file as the platform exported it"}
		case f.Options.Keep && f.hasGrade(row): // the user asked not to overwrite grades
			change.Old, why = cell, "--keep leaves it"
			f.filling.Kept = append(f.filling.Kept, change)
		default:
			old := row.Cells[f.column]
			text = append(append(text, f.sheet.text[copied:old.Start]...), csvCell(change.New)...)
			copied, change.Old, cell = old.End, old.Text, change.New
			f.filling.Changes = append(f.filling.Changes, change)
		}
		if err := f.compare(i, cell, results, why); err != nil {
			return Filling{}, err
		}
	}
	f.filling.Text = append(text, f.sheet.text[copied:]...)
	return f.filling, nil
}

// changeFor returns the new value of the cell of a student with the given results. If the cell must be left alone, the
// returned New field is "". The string says why the cell does not get a score.
func (f *filler) changeFor(at int, student classlist.Student, results []result.Result) (Change, string, error) {
	change := Change{Line: student.Row.Line, Student: student.DisplayID, Name: student.Name}
	person := result.Person{ID: student.DisplayID, Name: student.Name}
	if waiting, found := f.ungraded[at]; found && len(results) == 0 { // the class lists it
		f.identify(at, waiting.ID)
		return change, noCurrentResult, nil
	}
	if len(results) == 0 {
		if student.HandedIn {
			person.Note = fmt.Sprintf("the status is %q", student.Status)
		}
		if f.ZeroMissing {
			if why := f.whyNoZero(at, student); why != "" {
				person.Note = "no zero: " + why
			} else {
				change.New = "0"
			}
		}
		f.listMissing(at, student, person)
		return change, "there is no submission", nil
	}
	if results[0].Program == "" && results[0].PointsSet && len(f.results[at]) == 1 && f.isNotDownloaded(at, student) {
		person.Note = fmt.Sprintf("you set %s points, but the status is %q; %s", results[0].Score, student.Status, platform.DownloadAgain)
		f.list(report.Entry{Kind: report.KindNoSubmission, ID: results[0].ID, Text: person.Label(), Stays: true})
		person.Note = ""
	}
	if len(results[0].Members) == 0 || change.Name == "" { // a group's name is that of its members when it was graded
		change.Name = cmp.Or(results[0].Name, student.Name)
	}
	why := f.whyNotFilled(student, results)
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
	if why != "" && why != graderFailed { // the class lists that itself
		text := person.Label() + ": " + why
		f.list(report.Entry{Kind: report.KindUnfilled, ID: results[0].ID, Text: text, Detail: text})
	}
	return change, why, nil
}

// isNotDownloaded reports whether the sheet shows a submission of a student of whom the class knows none. No decision
// settles that.
func (f *filler) isNotDownloaded(at int, student classlist.Student) bool {
	return student.HandedIn && !f.withoutProgram[at]
}

func (f *filler) list(entry report.Entry) { f.filling.Entries = append(f.filling.Entries, entry) }

// identify records an id by which the class knows a student.
func (f *filler) identify(at int, id string) {
	f.ids[at] = append(f.ids[at], id)
	f.filling.Students = append(f.filling.Students, identity(id, f.sheet.list.Students[at]))
}

func identity(id string, student classlist.Student) result.Result {
	return result.Result{ID: id, Name: student.Name, Email: student.Email, Keys: student.Keys}
}

// preferDecided returns the one of a student's results for which the instructor has set points, if there is exactly one.
// Otherwise it returns them all.
func (f *filler) preferDecided(results []result.Result, person result.Person) []result.Result {
	isDecided := func(r result.Result) bool { return r.PointsSet }
	at := slices.IndexFunc(results, isDecided)
	others := slices.DeleteFunc(slices.Clone(results), isDecided)
	if at < 0 || len(others) == 0 || len(others) < len(results)-1 {
		return results
	}
	if results[at].Program != "" { // the instructor saw both, unlike a submission that came after the points
		return results[at : at+1]
	}
	person.Note = fmt.Sprintf("the %s points that you set for %s count, and not the %s of the submission %s", results[at].Score, results[at].ID, others[0].Score, others[0].ID)
	f.filling.Notes = append(f.filling.Notes, person.Label())
	f.list(report.Entry{Kind: report.KindMatch, ID: results[at].ID, Text: person.Label(), Detail: person.Note})
	return results[at : at+1]
}

// listMissing records a student without a submission.
func (f *filler) listMissing(at int, student classlist.Student, person result.Person) {
	absent := identity(student.Keys[0], student)
	if f.AbsentID != nil {
		absent.ID = f.AbsentID(absent)
	}
	f.identify(at, absent.ID)
	f.filling.Missing = append(f.filling.Missing, person.Label())
	if f.hasPoints(student.Row, "0") && !student.HandedIn && student.Extension == "" && f.noZeroReason[at] == "" {
		return // the instructor has already given the zero
	}
	entry := report.Entry{Kind: report.KindNoSubmission, ID: absent.ID, Text: person.Label(), Detail: person.Note}
	if f.isNotDownloaded(at, student) {
		entry.Text, entry.Stays = entry.Text+"; "+platform.DownloadAgain, true
	}
	f.list(entry)
}

// score returns the final score of a result, scaled to the sheet's maximum if Options.Scale is set.
func (f *filler) score(result result.Result) (result.Points, error) {
	switch resultMax := result.MaxScore; {
	case f.sheetMax.points == 0 || f.sheetMax.points == resultMax:
		return result.Score, nil
	case f.Options.Scale && resultMax > 0:
		return platform.Scale(result.Score, resultMax, f.sheetMax.points), nil
	default:
		return 0, &Error{f.sheet.file, 0, fmt.Sprintf("the sheet gives at most %s points and the results at most %s", f.sheetMax.points, resultMax),
			"set the assignment's maximum to match, or convert with --scale"}
	}
}

func (f *filler) formatPoints(score result.Points) string {
	if f.sheetMax.decimalComma {
		return strings.Replace(score.String(), ".", ",", 1)
	}
	return score.String()
}

// These reasons for leaving a cell unchanged include their remedy.
const (
	graderFailed    = "the grader failed, not the program: grade it again"
	noCurrentResult = "the submission has no current result; run batch"
)

// whyNotFilled returns the reason why a student's cell must not be filled, or "" if there is none. One such
// reason is text in the cell, such as EX for "excused", which the instructor entered on purpose.
func (f *filler) whyNotFilled(student classlist.Student, results []result.Result) string {
	switch before := student.Row.Text(f.column); {
	case len(results) > 1:
		var ids []string
		for _, r := range results {
			ids = append(ids, r.ID)
		}
		return "several submissions: " + strings.Join(ids, ", ")
	case results[0].Verdict == result.JudgeError && results[0].GradedScore == nil: // and the instructor set no points
		return graderFailed
	case !isBlank(before) && before != needsGrading && !f.hasGrade(student.Row):
		return fmt.Sprintf("the sheet says %q", before)
	}
	return ""
}

// whySkipped returns why Moodle's import would silently ignore a score, or "". See
// process_import_grades in mod/assign/feedback/offline/locallib.php.
func (f *filler) whySkipped(student classlist.Student, score result.Points) string {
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

// whyNoZero returns why a student without a result must not get 0, or "".
func (f *filler) whyNoZero(at int, student classlist.Student) string {
	switch before := student.Row.Text(f.column); {
	case f.hasPoints(student.Row, "0"):
		return ""
	case !isBlank(before):
		return fmt.Sprintf("the sheet says %q", before)
	case student.HandedIn || student.Extension != "":
		return fmt.Sprintf("the status is %q", cmp.Or(student.Status, student.Extension))
	}
	return cmp.Or(f.noZeroReason[at], f.noZeroForAll, f.whySkipped(student, 0))
}

// needsGrading is what Canvas puts into the cell of a submission without a grade.
const needsGrading = "Needs Grading"
