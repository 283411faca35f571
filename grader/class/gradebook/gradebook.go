// Package gradebook fills in the CSV grade sheets that learning platforms export and import, and verifies
// them. It writes points into one column and leaves every other byte unchanged, or else writes only the changed rows.
// To a plain roster, it adds that column.
//
// Invariants:
//   - Only cells of the chosen column change, and only for students who have points or get
//     a zero on request. In a plain roster, later fills repeat that zero.
//   - A student is matched by id, login or email address, unless the name contradicts the
//     match. A name alone suffices only for a Moodle group and for Brightspace.
//   - Uncertain scores are reported instead of filled in: a failure of the grader, a different
//     maximum, or a cell that Moodle's import would skip.
//   - The cell of a held student (see [attention.Hold]) stays as it is, and is among the Differences.
//   - A grade that the package did not write is replaced only on request.
//   - Nothing is written while there is a [SheetDoubt] about the sheet.
//   - A worksheet whose dates show that it is older than one in Options.Known is refused.
//   - In the filled sheet, each student's cell equals the final score, or is among the
//     Differences, or the Accepted, Excused or Reopened rows.
package gradebook

import (
	"cmp"
	"fmt"
	"strings"

	"golang.org/x/text/encoding"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/result"
)

// Sheet is a parsed grade sheet.
type Sheet struct {
	file string // for errors
	text []byte // CSV in UTF-8
	list *gradesheet.List

	encoding   encoding.Encoding // that of the file
	isWorkbook bool              // the text was converted from an .xlsx file
	isRoster   bool              // the last column is not in the file; see roster.go
}

// Error describes a problem with a sheet or with the options, and how to correct it.
type Error struct {
	File       string
	Line       int    // from 1; 0 for the sheet as a whole
	What, Want string // the problem and its remedy
}

func (e *Error) Error() string {
	where := e.File
	if e.Line > 0 {
		where = fmt.Sprintf("%s:%d", e.File, e.Line)
	}
	return fmt.Sprintf("%s: %s; %s", where, e.What, e.Want)
}

// Change is a cell whose points change.
type Change struct {
	Line     int    // the line in the sheet, from 1
	Student  string // the student's id in the sheet
	Name     string // the student's name in the results, or else in the sheet
	Old, New string
}

// Replaces reports whether the cell had a grade, perhaps one entered by hand.
func (c Change) Replaces() bool { return !isBlank(gradeIn(strings.TrimSpace(c.Old))) }

// Unsure is a student whose row was found but not filled in, with the reason.
type Unsure struct{ Student, Why string }

// Filling is the result of filling a sheet.
type Filling struct {
	// Doubts are reasons to think that the sheet or the column is the wrong one. If there are any, a fill has no Text.
	// ToConfirm has the ids that Options.Replace must name in addition, to write their scores all the same.
	Doubts    []SheetDoubt
	ToConfirm []string
	// ToOverwrite has the further ids that it must name to replace the grades that have raised a doubt.
	ToOverwrite []string
	// These are for [Filling.ReplaceList]: the students whose score "all" writes, those whose zero it confirms, and
	// whether the word is a student's id.
	partOfAll, zerosOfAll map[string]bool
	hasStudentAll         bool
	// Source is the name of the sheet's file. Flags holds the value of Options.Last for the next command.
	Source string
	Flags  decision.SheetFlags
	// IsDownload is set if the column comes from a known platform.
	IsDownload bool
	// IsRoster is set if the sheet is a plain list of students, to which Column was added.
	IsRoster bool
	// IsPlain is set if the sheet has no column that a platform has made for points, as a roster has none.
	IsPlain bool
	// Digest identifies a sheet that has no dates. MayBeOld is set if it was read before, and a different one with some
	// of its students since.
	Digest   string
	MayBeOld bool
	// Warnings are sentences about the sheet that the instructor must see, although they change nothing.
	Warnings []string
	Text     []byte // the sheet, filled; see also Options.OnlyChanges
	Column   string // the header of the filled column
	Changes  []Change
	Same     int      // the number of rows that already had the right points
	Unknown  []string // submissions without a row
	Missing  []string // rows of students without a submission
	Unsure   []Unsure
	Kept     []Change // changes that were not made because of Options.Keep
	// Differences lists every student whose cell in Text is not the final score, whatever the instructor has decided.
	Differences []Difference
	// Names maps the id of each submission that has a row to the student's name in the sheet. The name
	// is "" for a group's submission.
	Names map[string]string
	// HasStatus reports whether the sheet has a status column that marks unsubmitted drafts, as
	// Moodle's worksheet does.
	HasStatus bool
	Drafts    []students.Person // submissions that were uploaded, but never submitted
	// Late maps the id of each submission that Moodle's worksheet marks as late to the text, such as
	// "2 hours late".
	Late map[string]string
	// MayBeLate takes the place of Late for a row whose due date may be switched off.
	MayBeLate map[string]string
	// Entries holds Unknown, Missing, Unsure and the doubtful matches as entries for the list "Needs your attention".
	// Each has the id that names its student in "isrgrade decide".
	Entries []decision.Entry
	// Rows lists the same students as Students, each with the grade that the student's cell has in Text.
	Rows []uploaded.Row
	// Excused lists the students whose cell has EX, Canvas's mark for an excused student.
	Excused []Difference
	// Accepted lists the rows that differ from the results, but about which the user has said that the platform is right (see
	// Options.Accept).
	Accepted []Difference
	Count    int // the number of students in the sheet
	// IsMoodle is set for Moodle's worksheet.
	IsMoodle bool
	// HasExportedNumbers is set if every grade in the column is written with as many decimals as the column's maximum, as in a
	// platform's export. It helps to tell a download from a file that isrgrade has filled.
	HasExportedNumbers bool
	// File is set by the caller to the name of the file to which it has written Text, if any.
	File string
	// AllowsOnlyChanges is set if the sheet can be filled with Options.OnlyChanges. IsPartial is set if that option has left
	// something out of Text.
	AllowsOnlyChanges, IsPartial bool
	// Risks says what an upload of Text could do besides the Changes. Each phrase begins with a verb.
	Risks []string
	// HasCorrections is set if a score is to go into a row that Moodle already has a grade or feedback for. Moodle skips such a
	// row if it misreads the row's date, unless the teacher ticks a box.
	HasCorrections bool
	// Reopened lists the students whose cell stays empty, because the final score was written for an earlier attempt.
	// FilledAttempts lists those whose score was written into a reopened attempt.
	Reopened, FilledAttempts []Difference
	// LateDeductions lists the late submissions in Moodle's worksheet from which the instructor has deducted points. The
	// worksheet does not show whether Moodle takes a penalty too.
	LateDeductions []Difference
}

// Options control how a sheet is filled.
type Options struct {
	Column      string // the header of the column to fill; "" selects the only column for points
	Scale       bool   // scale the points to the sheet's maximum; otherwise the maximums must be equal
	Keep        bool   // do not overwrite cells that already have a grade
	ZeroMissing bool   // put 0 into the empty cells of students who handed in nothing
	// Last takes the place of an empty Column and of a false Scale, as far as it fits the sheet.
	Last decision.SheetFlags
	// OnlyChanges limits Filling.Text to the rows whose grade changes, without feedback and other assignments. Text is nil if
	// there are no such rows.
	OnlyChanges bool
	// Ungraded lists the submissions that have no result. NoProgram lists the students who handed in
	// something, but have no program in the class's folder. ZeroMissing gives no zero to either group.
	Ungraded  []students.Student
	NoProgram []students.Person
	// InOtherShards has the ids of those in Ungraded whom another shard grades.
	InOtherShards map[string]bool
	// Unseen lists the work that no run has graded. Its authors are held.
	Unseen []decision.Work
	// Gone lists the students whose submission was graded earlier, and has left the class's folder. They get no zero either.
	Gone []students.Person
	// AbsentID returns the id that the class's reports use for a student of the sheet who has no submission. If it is nil, the
	// student's first id in the sheet is used.
	AbsentID func(students.Student) string
	// HadPoints has the ids of the students whose points the instructor has ever set.
	HadPoints map[string]bool
	// Missing lists the students of the roster who have no submission.
	Missing []students.Student
	// Conclude is the [attention.Index.ConcludeWith] of the class. It is required.
	Conclude func([]uploaded.Row, []decision.Entry) map[string]attention.Conclusion
	// Known holds the rows remembered from earlier sheets. They show which cells have since been changed on the platform.
	Known []uploaded.Row
	// WasFilled is set if a sheet with exactly this content was filled before, so that it may be an outdated download.
	WasFilled bool
	// ReadBefore holds the [Filling.Digest] of the earlier sheets, in the order in which they were first read.
	ReadBefore []string
	// Accept names the students whose cell is to count as right, although it differs from the results. Replace names those who
	// get the final score whatever their cell has, and despite any [SheetDoubt]. Each name is looked up in the sheet
	// first. If that fails and FindID is not nil, FindID is asked for the id of the submission with that name.
	// Replace may also have the word "all".
	Accept, Replace []string
	FindID          func(name string) (string, error)
	// LateWarnings holds, by id, the deductions that Filling.LateDeductions has listed. Only a larger one is listed again.
	LateWarnings map[string]result.Points
}

// Fill puts the final scores of results into a column. Errors are *Error.
func (s *Sheet) Fill(results []assessment.Assessment, options Options) (Filling, error) {
	return s.process(results, options, false)
}

// Verify compares a column with the final scores of results, and changes no cell. The Why of each difference says what
// to do about it. Errors are *Error.
func (s *Sheet) Verify(results []assessment.Assessment, options Options) (Filling, error) {
	options.Keep, options.ZeroMissing, options.Replace = false, false, nil
	options.OnlyChanges = false
	return s.process(results, options, true)
}

func (s *Sheet) process(results []assessment.Assessment, options Options, verifies bool) (Filling, error) {
	if err := s.checkLanguage(results); err != nil {
		return Filling{}, err
	}
	if s.list.IsMoodleGradebook() { // it states no maximum
		return Filling{}, s.needWorksheet()
	}
	if problem := s.list.CheckHeader(allAuthors(results, options.Ungraded)); problem != nil {
		return Filling{}, &Error{s.file, problem.Line, problem.What, problem.Remedy}
	}
	s, name, err := s.withColumnFor(cmp.Or(options.Column, s.rememberedColumn(options.Last)), verifies)
	if err != nil {
		return Filling{}, err
	}
	s = s.withIDColumnOf(results, options.Ungraded)
	at, err := s.findColumn(name)
	if err != nil {
		return Filling{}, err
	}
	if err := s.checkPointsPossible(at, results); err != nil {
		return Filling{}, err
	}
	sheetMax, err := s.findMaximum(at)
	if err != nil {
		return Filling{}, err
	}
	f := s.newFiller(at, sheetMax, options)
	f.verifies = verifies
	if err := f.prepare(results); err != nil {
		return Filling{}, err
	}
	return f.fill()
}

// prepare checks the options against the sheet, and finds the rows of the results and of the students that they name.
func (f *filler) prepare(results []assessment.Assessment) (err error) {
	s := f.sheet
	f.filling.AllowsOnlyChanges = f.allowsPartial()
	if f.OnlyChanges && !f.filling.AllowsOnlyChanges {
		const what = "--write-changes is for an assignment's points in Canvas, Moodle, Blackboard or Brightspace"
		return &Error{s.file, 0, what, "for this sheet, give --write"}
	}
	f.applyLastFlags()
	if err := f.checkMaximum(results); err != nil {
		return err
	}
	f.assign(results)
	if err := f.observe(); err != nil {
		return err
	}
	f.checkOrder()
	f.conclude()
	if f.accepted, err = f.rowsNamed("--accept", f.Accept); err != nil {
		return err
	}
	f.replaced, err = f.rowsNamed("--replace", f.withoutAll())
	return err
}

// needWorksheet returns the error for an export of Moodle's gradebook.
func (s *Sheet) needWorksheet() error {
	return &Error{s.file, 0, "this is an export of Moodle's gradebook, and not the assignment's grading worksheet",
		`open the assignment, and choose "Submissions", "Actions", "Download grading worksheet"`}
}

// newFiller returns a filler for the column with the index at.
func (s *Sheet) newFiller(at int, sheetMax maximum, options Options) *filler {
	f := &filler{Options: options, sheet: s, column: at, sheetMax: sheetMax, results: map[int][]assessment.Assessment{},
		noZeroReason: map[int]noZero{},
		ids:          map[int][]string{}, ungraded: map[int]students.Student{}, withoutProgram: map[int]bool{}}
	f.otherWork = map[int][]decision.Entry{}
	f.filling = Filling{Column: s.list.Header.Text(at), Names: map[string]string{}, Late: map[string]string{},
		HasStatus: s.list.Worksheet.HasStatus(), Count: len(s.list.Students)}
	f.filling.MayBeLate = map[string]string{}
	f.known = uploaded.Rows(options.Known).Updater()
	f.filling.IsRoster = s.isRoster
	f.filling.IsPlain = s.isRoster || s.isPlain()
	f.platform = s.platformOf(at)
	f.filling.Source = s.file
	f.filling.partOfAll, f.filling.zerosOfAll = map[string]bool{}, map[string]bool{}
	f.filling.IsDownload = s.isDownloaded(at)
	f.filling.IsMoodle = f.platform == moodle
	f.columnID = f.idOfColumn(at)
	decimals, isUniform := s.decimals(at, sheetMax)
	// A download from Brightspace has no sign that is known to tell it from a filled file.
	f.filling.HasExportedNumbers = isUniform || f.platform == brightspace
	if f.filling.IsMoodle {
		f.step = []result.Points{100, 10, 1}[min(decimals, 2)] // the precision of the sheet's grades, in hundredths of a point
	}
	return f
}
