package class

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/report"
)

// Gradebook holds the results that a finished run wrote to its output folder.
type Gradebook struct {
	Results    []grader.Result
	Roster     *grader.RosterGaps // where the roster and the submissions disagree; nil without a roster
	OtherCases []string           // set if the results mix two sets of cases; see [Report.OtherCases]
	// Ungraded are the submissions that have no result because the run graded only a part of the class. Only
	// the fields that identify the student are set.
	Ungraded []grader.Result
	// Gone are the submissions that an earlier run graded and that are no longer in the class's folder.
	Gone    []grader.Person
	Notices report.Notices
}

// HandedInNoProgram returns the students who handed in no program, such as those who only typed
// text. Roster.Missing lists them with a note, and those who handed in nothing at all without one.
func (b Gradebook) HandedInNoProgram() []grader.Person {
	if b.Roster == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(b.Roster.Missing), func(p grader.Person) bool { return p.Note == "" })
}

// ReadGradebook reads an output folder, or the JSONFile in it. It refuses a folder whose last run
// is unfinished, since its reports may have outdated scores.
func ReadGradebook(path string) (Gradebook, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, JSONFile)
	}
	out := filepath.Dir(path)
	run, manifestErr := readManifest(out) // the run's description; missing if the results file was copied elsewhere
	file, err := os.Open(path)
	if err == nil {
		defer file.Close()
	}
	notWrittenYet := manifestErr == nil && errors.Is(err, fs.ErrNotExist) && filepath.Base(path) == JSONFile
	if isUnfinished(out) || notWrittenYet {
		return Gradebook{}, fmt.Errorf("the last run in %s is unfinished; run the same batch or merge command again, and let it finish", out)
	}
	if err != nil {
		return Gradebook{}, err
	}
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
			book.Ungraded = append(book.Ungraded, entry.entry().withIdentity(grader.Result{}))
		}
	}
	for _, entry := range run.Gone {
		book.Gone = append(book.Gone, grader.Person{ID: entry.ID, Name: entry.Name, Note: "graded earlier, but no longer in the folder of submissions"})
	}
	book.Notices = run.notices()
	book.OtherCases = storedReportIndex(out).Summary.OtherCases
	return book, nil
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
		Roster *grader.RosterGaps `json:"roster"`
	}
	err := json.Unmarshal(text.Bytes(), &rest)
	book.Roster = rest.Roster
	return book, err
}
