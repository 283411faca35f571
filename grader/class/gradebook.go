package class

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/folder"
	"isrgrade/grader/class/gradebook"
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/pages"
	"isrgrade/grader/class/students"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// Gradebook holds the results that a finished run wrote to its output folder.
type Gradebook struct {
	Results    []result.Result
	Roster     *result.RosterGaps // where the roster and the submissions disagree; nil without a roster
	OtherCases []string           // set if the results mix two sets of cases; see [Report.OtherCases]
	// Ungraded are the submissions that have no result because the run graded only a part of the class. Only
	// the fields that identify the student are set.
	Ungraded []result.Result
	// EditedCSV is [Report.EditedCSV]. The methods that store something in the output folder set it.
	EditedCSV string
	// Gone are the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone    []result.Person
	Notices report.Notices

	out   string // the output folder; "" if the results file was copied elsewhere
	run   manifest.Run
	facts decision.Store

	// [Gradebook.FindUnseen] sets these: the work that the last run did not see, and who has typed text by now.
	unseen   []gradebook.Unseen
	typedNow []result.Person
}

// Index returns the summaries of the results and the notices about the class, in the form that [report.NeedsAttention] takes.
func (b Gradebook) Index() report.Index {
	index := report.Index{Roster: cmp.Or(b.run.Index(b.facts, nil).Roster, b.Roster), OtherCases: b.OtherCases, Notices: b.Notices}
	for _, result := range b.Results {
		index.Summaries = append(index.Summaries, report.Summarize(result))
	}
	return index
}

// Folder returns the output folder, or "" if the results file was copied elsewhere.
func (b Gradebook) Folder() string { return b.out }

// RecheckConfig calls recheck to find out whether the configuration file has changed since the last run. If it has, the file
// is added to the settings that b.Notices asks the instructor to check.
func (b *Gradebook) RecheckConfig(recheck func(ConfigFile) ConfigFile) {
	b.run.Config = recheck(b.run.Config)
	b.Notices.Settings = b.run.SettingsToCheck()
}

// BatchAdvice says how to make an edit of the configuration file count.
func (b Gradebook) BatchAdvice() string { return b.run.Config.BatchAdvice() }

// Decisions returns the students who have a decision, each with a note that describes it.
func (b Gradebook) Decisions() []result.Person {
	var all []result.Person
	for _, id := range decision.IDs(b.facts.Combined(b.run.Overrides)) {
		all = append(all, b.run.Person(id, b.facts, b.facts.Describe(id, b.run.Overrides, b.Notices.ConfigFile)))
	}
	return all
}

// History looks up a student by id, name or email address. It returns the student, and a line of text for each decision about
// that student, the earliest first. Any error is an *UnknownIDError.
func (b Gradebook) History(name string) (result.Person, []string, error) {
	found, err := b.find(name)
	if err != nil {
		return result.Person{}, nil, err
	}
	student := found.Person()
	student.Note = b.facts.Describe(student.ID, b.run.Overrides, b.Notices.ConfigFile)
	return student, b.facts.DescribeHistory(student.ID), nil
}

// find looks up a student by id, name or email address, in the same way as [RecordDecision].
func (b Gradebook) find(name string) (students.Student, error) {
	plan := Plan{Entries: fromStored(b.run.Entries), Roster: b.run.Roster, Students: Recall(b.out).storedRoster()}
	found, err := findStudents([]string{name}, b.run, b.facts, plan)
	if err != nil {
		return students.Student{}, err
	}
	return found[0], nil
}

// HandedInNoProgram returns the students who handed in something, but no program, such as those who only typed text. They are
// the students in Roster.Missing who have a note; those without a note handed in nothing at all.
func (b Gradebook) HandedInNoProgram() []result.Person {
	if b.Roster == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(b.Roster.Missing), func(p result.Person) bool { return p.Note == "" })
}

// ReadGradebook reads an output folder, or the JSONFile in it. It refuses a folder whose last run
// is unfinished, since its reports may have outdated scores.
func ReadGradebook(path string) (Gradebook, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, JSONFile)
	}
	out := folder.Folder(filepath.Dir(path))
	// Without the lock, another command could change the folder between the files that are read here.
	if lock, err := out.LockShared(); err == nil {
		defer lock.Close()
	} else if errors.As(err, new(*BusyError)) && !out.Has(folder.Unfinished) {
		return Gradebook{}, err
	}
	run, manifestErr := out.Manifest() // the manifest is missing if the results file was copied elsewhere
	book, err := readReports(path, run)
	notWrittenYet := manifestErr == nil && errors.Is(err, fs.ErrNotExist) && filepath.Base(path) == JSONFile
	switch {
	case errors.As(manifestErr, new(*NewerError)):
		return Gradebook{}, manifestErr
	case out.Has(folder.Unfinished) || notWrittenYet:
		return Gradebook{}, fmt.Errorf("the last run in %s is unfinished; run the same batch or merge command again, and let it finish", out)
	case out.Has(folder.Deciding):
		return Gradebook{}, fmt.Errorf("a decision in %s is not in the reports yet; run isrgrade decide with only that folder", out)
	case err != nil || manifestErr != nil:
		return book, err
	}
	book.out, book.run, book.OtherCases = string(out), run, pages.LastRecord(out).Summary.OtherCases
	book.facts, err = storedFacts(book.out, run)
	book.Notices = run.Index(book.facts, nil).Notices
	book.Notices.Decisions = run.Decisions(book.facts)
	return book, err
}

// readReports reads the results file (JSONFile) at path. From the description of the run that wrote the file, it adds the
// submissions that have no result, and those that have left the class's folder.
func readReports(path string, run manifest.Run) (Gradebook, error) {
	file, err := os.Open(path)
	if err != nil {
		return Gradebook{}, err
	}
	defer file.Close()
	book, err := readResultsFile(file)
	if err != nil {
		return Gradebook{}, fmt.Errorf("%s: %w; give the results.json that isrgrade batch wrote", path, err)
	}
	graded := map[string]bool{}
	for _, result := range book.Results {
		graded[result.ID] = true
	}
	for _, entry := range run.Entries {
		if !graded[entry.ID] {
			book.Ungraded = append(book.Ungraded, entryOf(entry).withIdentity(result.Result{}))
		}
	}
	for _, entry := range run.Gone {
		book.Gone = append(book.Gone, result.Person{ID: entry.ID, Name: entry.Name, Note: "graded earlier, but no longer in the folder of submissions"})
	}
	return book, nil
}

// storedFacts returns the instructor's decisions in the output folder out, and what the reports of its last run showed of each
// student. m describes that run. storedFacts opens the journal only for a folder that has overrides and was written by an old
// release; see [folder.Folder.Load].
func storedFacts(out string, m manifest.Run) (decision.Store, error) {
	facts, err := folder.Folder(out).Decisions()
	if err != nil || facts.Shown != nil || len(m.Overrides) == 0 {
		return facts, err
	}
	results, err := folder.Folder(out).ReadJournal()
	if err != nil {
		return facts, err
	}
	defer results.Close()
	state, err := folder.Folder(out).Load(results, Plan{}.upgrader())
	return state.Facts, err
}

func readResultsFile(file io.Reader) (Gradebook, error) {
	var book Gradebook
	var text bytes.Buffer // the file may be a pipe, which can be read only once
	for result, err := range report.ReadClass(io.TeeReader(file, &text)) {
		if err != nil {
			return book, err
		}
		book.Results = append(book.Results, result)
	}
	var rest struct {
		Roster *result.RosterGaps `json:"roster"`
	}
	err := json.Unmarshal(text.Bytes(), &rest)
	book.Roster = rest.Roster
	return book, err
}

// HasOverride reports whether the settings file changes a student's grade, which "isrgrade decide" then refuses to do.
func (b Gradebook) HasOverride(id string) bool { return b.run.Overrides[id].ChangesGrade() }
