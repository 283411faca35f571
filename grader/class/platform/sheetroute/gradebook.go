// Package sheetroute reads the CSV grade sheets that learning platforms export and import into a
// [gradeplan.Assignment], and writes a [gradeplan.Plan] back. It writes points into one column and leaves every other
// byte unchanged, or else writes only the changed rows. To a plain roster, it adds that column.
//
// Invariants:
//   - Only the cells that the plan writes change.
//   - A student is matched by id, login or email address, unless the name contradicts the match. A name alone suffices
//     only for a Moodle group and for Brightspace.
//   - Nothing is written while there is a [Doubt] about the sheet, or from a download that is older than [MaxAge].
//   - A worksheet whose dates show that it is older than one in the history is refused.
package sheetroute

import (
	"cmp"
	"errors"
	"time"

	"golang.org/x/text/encoding"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/decision"
	"isrgrade/internal/inputfile"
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

// MaxAge is how long a platform's download may be filled. Later, an upload could undo grades that were given since.
const MaxAge = time.Hour

// Options control how a sheet is filled or verified.
type Options struct {
	gradeplan.ClassWork
	gradeplan.History
	gradeplan.Choices

	Column string // the header of the column to fill; "" selects the only column for points
	// Last takes the place of an empty Column and of a false Scale, as far as it fits the sheet.
	Last decision.SheetFlags
	// OnlyChanges limits [Upload.Text] to the rows whose grade changes, without feedback and other assignments.
	OnlyChanges bool
	// ReadBefore holds the digests of the earlier sheets without dates, in the order in which they were first read.
	ReadBefore []string
	// Age is the time since the sheet was saved; 0 if that is not known.
	Age time.Duration
}

// A Result is a filled or verified sheet.
type Result struct {
	planreport.Report
	Origin
	Upload
	Doubted

	Plan  gradeplan.Plan
	Flags decision.SheetFlags // the value of Options.Last for the next command
}

// An Origin describes the sheet and the column that were read.
type Origin struct {
	Source string // the name of the sheet's file
	Column string // the column's header
	// IsDownload is set if the column comes from a known platform, and IsMoodle if that is Moodle's worksheet.
	IsDownload, IsMoodle bool
	// IsPlain is set if the sheet has no column that a platform has made for points, and IsRoster if Column was added.
	IsPlain, IsRoster bool
	// IsStale is set for a download that is older than [MaxAge]. Nothing is written from it.
	IsStale bool
	// MayBeOld is set if the sheet was read before, and a different one with some of its students since.
	MayBeOld bool
	// HasExportedNumbers is set if every grade has as many decimals as the column's maximum, as in a platform's export.
	// It helps to tell a download from a file that isrgrade has filled.
	HasExportedNumbers bool
	AllowsOnlyChanges  bool // the sheet can be filled with Options.OnlyChanges
}

// Fill makes the plan for a column, and writes it into the sheet's text. With Options.Verify, no cell changes. Errors
// are *inputfile.Error.
func (s *Sheet) Fill(options Options) (Result, error) {
	c, err := s.chooseColumn(options)
	if err != nil {
		return Result{}, err
	}
	r := Result{Origin: c.origin()}
	r.IsStale = r.IsDownload && options.Age > MaxAge
	if options.OnlyChanges && !r.AllowsOnlyChanges {
		const what = "--write-changes is for an assignment's points in Canvas, Moodle, Blackboard or Brightspace"
		return Result{}, s.errorAt(0, what, "for this sheet, give --write")
	}
	r.Flags = c.nextFlags(options)
	options.Scale = options.Scale || c.max.points > 0 && r.Flags.Scale
	if err := c.checkMaximum(options.Results, options.Scale); err != nil {
		return Result{}, err
	}
	assignment, err := c.readAssignment(options.ClassWork, options.Rows)
	if err != nil {
		return Result{}, err
	}
	age := c.checkOrder(assignment.Students, options)
	r.MayBeOld = age.mayBeOld
	if r.Plan, err = gradeplan.Make(assignment, options.ClassWork, options.History, options.Choices); err != nil {
		return Result{}, c.explain(err)
	}
	r.Report = planreport.New(r.Plan, c.terms())
	r.Record.Digest = age.digest
	if r.Upload, err = c.changes(r.Plan, options.Verify); err != nil {
		return Result{}, err
	}
	c.raiseDoubts(&r, options.Choices)
	r.Warnings = append(r.Warnings, c.warnings(r, options.Verify)...)
	if options.Verify || r.Doubts == nil && !r.IsStale {
		err = c.write(&r.Upload, r.Plan, options.OnlyChanges)
	}
	return r, err
}

// chooseColumn checks that the sheet can take the results, and returns the column for them.
func (s *Sheet) chooseColumn(options Options) (*column, error) {
	if err := s.checkLanguage(options.Results); err != nil {
		return nil, err
	}
	if s.list.IsMoodleGradebook() { // It states no maximum.
		return nil, s.errorAt(0, "this is an export of Moodle's gradebook, and not the assignment's grading worksheet",
			`open the assignment, and choose "Submissions", "Actions", "Download grading worksheet"`)
	}
	authors := allAuthors(options.Authorships())
	if problem := s.list.CheckHeader(authors); problem != nil {
		return nil, problem.In(s.file)
	}
	s, name, err := s.withColumnFor(cmp.Or(options.Column, s.rememberedColumn(options.Last)), options.Verify)
	if err != nil {
		return nil, err
	}
	s = s.withIDColumnOf(authors)
	at, err := s.findColumn(name)
	if err != nil {
		return nil, err
	}
	if err := s.checkPointsPossible(at, options.Results); err != nil {
		return nil, err
	}
	sheetMax, err := s.findMaximum(at)
	return s.newColumn(at, sheetMax), err
}

// explain returns an error of the plan with the place in the sheet.
func (c *column) explain(err error) error {
	example := ""
	if len(c.list.Students) > 0 {
		example = c.list.Students[0].Keys[0]
	}
	problem := c.terms().Explain(err, example)
	if replace, ok := errors.AsType[*gradeplan.ReplaceError](err); ok {
		problem.Line = c.list.Students[replace.At].Row.Line
	}
	return problem.In(c.file)
}

func (s *Sheet) errorAt(line int, what, remedy string) error {
	return inputfile.ErrorAt(line, what, remedy).In(s.file)
}
