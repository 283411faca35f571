package class

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"

	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

// The reports in an output folder.
const (
	JSONFile   = "results.json"
	CSVFile    = "results.csv"
	JUnitFile  = "results.xml"
	IndexFile  = "index.html"
	PageFolder = "students"
)

// writeReports writes all reports of the run that m describes, each atomically, in one pass over the
// results. It returns the content of the index page.
func (s *session) writeReports(m manifest) (report.Index, error) {
	out, pages := s.plan.Out, pageNames(m.Entries)
	if err := os.MkdirAll(filepath.Join(out, PageFolder), 0o755); err != nil {
		return report.Index{}, fmt.Errorf("make the folder for the pages: %w", err)
	}
	// Concealing hidden cases removes a result's fingerprint, a hash of the program's output. The
	// instructor's index page needs it to point out programs that behave alike.
	fingerprints := map[string]string{}
	concealed := func(yield func(grader.Result, error) bool) {
		for result, err := range s.results() {
			fingerprints[result.ID] = result.Fingerprint
			if !yield(grader.Conceal(result, m.Show), err) {
				return
			}
		}
	}
	stages, err := stageIDs(concealed)
	if err != nil {
		return report.Index{}, err
	}
	toFile := func(name string, write func(io.Writer, resultSeq) error) func(resultSeq) error {
		return func(results resultSeq) error {
			return replaceFile(filepath.Join(out, name), func(w io.Writer) error { return write(w, results) })
		}
	}
	index := m.index(s.facts, s.idsOnNewCases())
	index.Notices.Decisions = s.decisions
	err = broadcast(concealed, // passes each result to all of these writers
		toFile(JSONFile, func(w io.Writer, results resultSeq) error { return report.WriteClassJSON(w, m.Roster, results) }),
		toFile(JUnitFile, report.WriteClassJUnit),
		toFile(CSVFile, func(w io.Writer, results resultSeq) error { return report.WriteCSV(w, stages, results) }),
		func(results resultSeq) (err error) {
			index.Summaries, err = s.writePages(m, pages, results)
			return err
		},
	)
	if err != nil {
		return report.Index{}, err
	}
	if err := removeOldPages(filepath.Join(out, PageFolder), pages, index.Summaries); err != nil {
		return report.Index{}, err
	}
	for i, summary := range index.Summaries {
		index.Summaries[i].Fingerprint = fingerprints[summary.ID]
	}
	index.Page = func(summary report.Summary) string { return path.Join(PageFolder, pages[summary.ID]) }
	return index, replaceFile(filepath.Join(out, IndexFile), func(w io.Writer) error { return report.WriteIndex(w, index) })
}

// stageIDs returns the stage ids of the first result. All results of a run have the same stages.
func stageIDs(results resultSeq) ([]string, error) {
	for result, err := range results {
		var ids []string
		for _, stage := range result.Stages {
			ids = append(ids, stage.ID)
		}
		return ids, err
	}
	return nil, nil
}

// replaceFile atomically replaces a file with the output of write.
func replaceFile(file string, write func(io.Writer) error) error {
	err := osfile.Replace(file, 0o644, func(w io.Writer) error {
		buffered := bufio.NewWriterSize(w, 64<<10)
		if err := write(buffered); err != nil {
			return err
		}
		return buffered.Flush()
	})
	if err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	return nil
}

// writePages writes a page for each result, unless it is unchanged, and returns the results' summaries.
// The pages argument holds the file names, by submission id.
func (s *session) writePages(m manifest, pages map[string]string, results resultSeq) ([]report.Summary, error) {
	var summaries []report.Summary
	for result, err := range results {
		if err != nil {
			return nil, err
		}
		var page bytes.Buffer
		if err := s.writePage(&page, m, result); err != nil {
			return nil, fmt.Errorf("write the page of %s: %w", result.ID, err)
		}
		if err := writeIfChanged(filepath.Join(s.plan.Out, PageFolder, pages[result.ID]), page.Bytes()); err != nil {
			return nil, err
		}
		summaries = append(summaries, report.Summarize(result))
	}
	return summaries, nil
}

// writePage writes a student's page. The result's hidden cases are concealed according to the setting for
// the whole class, so writePage reloads the result if the page has its own setting.
func (s *session) writePage(w io.Writer, m manifest, result grader.Result) error {
	entry := s.entries[indexOfID(s.entries, result.ID)]
	if show, found := m.PageShow[entry.ID]; found {
		full, err := s.resultOf(entry)
		if err != nil {
			return err
		}
		result = grader.Conceal(full, show)
	}
	result.Site = s.plan.Site // the web site that the page links to
	stored := m.Entries[m.entryIndex(entry.ID)]
	// Source code is stored under the digest of the files (Content), without the student's name for a single file.
	source := namedSource(storedSource(s.plan.Out, s.keys[entry.ID].Content), stored.SingleFile)
	return report.WriteHTMLWithSource(w, result, s.plan.Tracks, source)
}

func writeIfChanged(file string, content []byte) error {
	if before, err := os.ReadFile(file); err == nil && bytes.Equal(before, content) {
		return nil
	}
	if err := osfile.WriteFile(file, content, 0o644); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	return nil
}

// removeOldPages removes the pages of submissions that have no current result.
func removeOldPages(folder string, pages map[string]string, summaries []report.Summary) error {
	keep := map[string]bool{}
	for _, summary := range summaries {
		keep[pages[summary.ID]] = true
	}
	files, err := os.ReadDir(folder)
	if err != nil {
		return fmt.Errorf("read the folder of the pages: %w", err)
	}
	for _, file := range files {
		if keep[file.Name()] || path.Ext(file.Name()) != ".html" {
			continue
		}
		if err := removeIfExists(filepath.Join(folder, file.Name())); err != nil {
			return fmt.Errorf("remove an old page: %w", err)
		}
	}
	return nil
}
