package grades

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// Grades holds the results that a finished run wrote to its output folder.
type Grades struct {
	Results    []assessment.Assessment
	Roster     *students.RosterGaps // where the roster and the submissions disagree; nil without a roster
	OtherCases []string             // set if the results mix two sets of cases; see [pages.Summary.OtherCases]
	// Ungraded are the submissions that have no result because the run graded only a part of the class.
	Ungraded []students.Student
	// EditedCSV is [session.Report.EditedCSV]. The methods that store something in the output folder set it.
	EditedCSV string
	// Gone are the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone    []students.Person
	Notices hold.Notices

	out    string // the output folder; "" if the results file was copied elsewhere
	Run    manifest.Manifest
	Store  decision.Store
	roster folder.Roster // the stored copy

	// [Grades.FindUngraded] sets these: the work that the last run did not see, and who has typed text by now.
	NewWork  []decision.Work
	typedNow []students.Person

	newerRoster string // the sheet that was just read, if it is a newer copy of the roster
}

// Index returns the summaries of the results and the notices about the class, in the form that
// [attention.NeedsAttention] takes.
func (b Grades) Index() attention.Index {
	roster := cmp.Or(hold.ClassOf(b.Run, b.Store).Roster, b.Roster)
	summaries := summary.OfAll(b.Results)
	return attention.Index{Summaries: summaries, Roster: roster, OtherCases: b.OtherCases, Notices: b.Notices}
}

// Total returns the points of the assignment, as far as the output folder knows them.
func (b Grades) Total() result.Total { return b.Run.Total }

// Folder returns the output folder, or "" if the results file was copied elsewhere.
func (b Grades) Folder() string { return b.out }

// RecheckConfig calls recheck to find out whether the configuration file has changed since the last run. If it has, the
// file is added to the settings that b.Notices asks the instructor to check.
func (b *Grades) RecheckConfig(recheck func(manifest.ConfigFile) manifest.ConfigFile) {
	b.Run.Config = recheck(b.Run.Config)
	b.Notices.Settings = attention.SettingsToCheck(b.Run)
}

// Decisions returns the students who have a decision, each with a note that describes it.
func (b Grades) Decisions() []students.Person {
	var all []students.Person
	known := b.Run.Directory(b.Store)
	for _, id := range decision.IDs(b.Store.State) {
		note := b.Store.Describe(id, b.Run.Total)
		all = append(all, known.Person(id, note))
	}
	return all
}

// History looks up a student by id, name or email address. It returns the student, and a line of text for each decision
// about that student, the earliest first. Any error is an *UnknownIDError.
func (b Grades) History(name string) (students.Person, []string, error) {
	found, err := b.find(name, b.storedRoster())
	if err != nil {
		return students.Person{}, nil, err
	}
	student := found.Person()
	student.Note = b.Store.Describe(student.ID, b.Run.Total)
	lines := b.Store.DescribeHistory(student.ID, b.Run.Total)
	if found.Late.Source == late.WholeClass {
		lines = append(lines, "the present version is on time by decide --late 0, which named no student")
	}
	return student, lines, nil
}

// storedRoster reads the output folder's copy of the roster. It returns nil if there is none.
func (b Grades) storedRoster() *collect.Roster { return session.LoadState(b.out).StoredRoster() }

// find looks up a student by id, name or email address, in the same way as decide.Record.
func (b Grades) find(name string, roster *collect.Roster) (students.Student, error) {
	scope := session.Scope{Submissions: collect.FromStored(b.Run.Submissions), Roster: roster, Gaps: b.Run.Roster}
	found, err := session.FindStudents([]string{name}, b.Run, b.Store, scope)
	if err != nil {
		return students.Student{}, err
	}
	return found[0], nil
}

// HandedInNoProgram returns the students who handed in something, but no program, such as those who only typed text.
// They are the students in Roster.Missing who have a note; those without a note handed in nothing at all.
func (b Grades) HandedInNoProgram() []students.Person {
	if b.Roster == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(b.Roster.Missing), func(p students.Person) bool { return p.Note == "" })
}

// Read reads an output folder, or the JSONFile in it. It refuses a folder whose last run
// is unfinished, since its reports may have outdated scores.
func Read(path string) (Grades, error) {
	info, err := os.Stat(path)
	if err == nil && info.IsDir() || errors.Is(err, fs.ErrNotExist) && filepath.Ext(path) != ".json" {
		path = filepath.Join(path, folder.JSONFile)
	}
	out := folder.Folder(filepath.Dir(path))
	// Without the lock, another command could change the folder between the files that are read here.
	lock, err := out.LockShared()
	_, isBusy := errors.AsType[*folder.BusyError](err)
	switch {
	case err == nil:
		defer lock.Close()
	case isBusy && out.Has(folder.Unfinished):
		return Grades{}, fmt.Errorf("a batch or merge is running in %s; wait until it has finished", out)
	case isBusy:
		return Grades{}, err
	}
	state, stateErr := session.ReadState(string(out))
	run := state.Run
	hasRun := run.Schema != "" // there is none if the results file was copied elsewhere
	book, err := readReports(path, run)
	notWrittenYet := hasRun && errors.Is(err, fs.ErrNotExist) && filepath.Base(path) == folder.JSONFile
	switch {
	case errors.As(stateErr, new(*folder.NewerError)):
		return Grades{}, stateErr
	case out.Has(folder.Unfinished) || notWrittenYet:
		return Grades{}, fmt.Errorf("the last run in %s is unfinished; run the same batch or merge command again, and let it finish", out)
	case out.Has(folder.Deciding):
		return Grades{}, fmt.Errorf("a decision in %s is not in the reports yet; run isrgrade decide with only that folder", out)
	case errors.Is(err, fs.ErrNotExist) && filepath.Base(path) == folder.JSONFile:
		return Grades{}, fmt.Errorf("%s has no results yet; run isrgrade batch first, with that folder as -o", out)
	case err != nil || !hasRun:
		return book, err
	}
	book.out = string(out)
	book.Run = run
	book.Run.Folder = run.Relocate(run.Folder, book.out)
	book.Run.Config.Path = run.Relocate(run.Config.Path, book.out)
	book.OtherCases = pages.LastRecord(out).Summary.OtherCases
	book.Store = state.Store
	book.roster, _ = out.Roster() // It is for batch to report a damaged copy.
	book.Notices = attention.IndexOf(book.Run, book.Store, nil).Notices
	return book, stateErr
}

// Lock waits until no other command writes or verifies the grades of an output folder, or of the JSONFile in it.
// The caller must call unlock, unless there is an error.
func Lock(path string) (unlock func(), err error) {
	if osfile.IsFile(path) {
		path = filepath.Dir(path)
	}
	lock, err := folder.Folder(path).LockGrades()
	if errors.As(err, new(*folder.BusyError)) {
		return nil, err
	}
	if err != nil { // It is no output folder, or one that this user cannot change. Reading it tells which.
		return func() {}, nil
	}
	return func() { lock.Close() }, nil
}

// readReports reads the results file (JSONFile) at path. From the description of the run that wrote the file, it adds
// the submissions that have no result, and those that have left the class's folder.
func readReports(path string, run manifest.Manifest) (Grades, error) {
	file, err := os.Open(path)
	if err != nil {
		return Grades{}, err
	}
	defer file.Close()
	var book Grades
	if book.Results, book.Roster, err = assessment.ReadClass(file); err != nil {
		return Grades{}, fmt.Errorf("%s: %w; give the results.json that isrgrade batch wrote", path, err)
	}
	graded := map[string]bool{}
	for _, result := range book.Results {
		graded[result.ID] = true
	}
	for _, student := range run.Submissions {
		if !graded[student.ID] {
			book.Ungraded = append(book.Ungraded, student)
		}
	}
	for _, student := range run.Gone {
		book.Gone = append(book.Gone, students.Person{ID: student.ID, Name: student.Name, Note: "graded earlier, but no longer in the folder of submissions"})
	}
	return book, nil
}

// InOtherShards returns the ids of the submissions that have no result here because another shard grades them.
func (b Grades) InOtherShards() map[string]bool {
	ids := map[string]bool{}
	for _, student := range b.Ungraded {
		if !b.Run.Shard.Has(student.ID) {
			ids[student.ID] = true
		}
	}
	return ids
}

// PointsArgument returns points of the assignment as the value of "isrgrade decide --points" or "--deduct".
func (b Grades) PointsArgument(points result.Points) string {
	return session.UnitOf(b.Run, b.Store, &b.roster).Argument(points)
}
