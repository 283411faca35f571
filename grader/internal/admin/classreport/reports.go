// Package classreport writes the reports of a class into its output folder: the results as JSON,
// CSV and JUnit XML, an index page, and a page for each student.
package classreport

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path"
	"path/filepath"

	"golang.org/x/sync/errgroup"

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

// Class is the input of Write.
type Class struct {
	Index   report.Index // the index page; Write fills in the Summaries and Page fields
	Results iter.Seq2[grader.Result, error]
	Show    grader.Show       // how much the reports reveal of hidden cases
	Pages   map[string]string // the file name of each submission's page, from PageNames
	// WritePage writes a student's page. In the result that it receives, the hidden cases are already
	// concealed according to [Class.Show].
	WritePage func(io.Writer, grader.Result) error
}

type results = iter.Seq2[grader.Result, error]

// Write writes all reports, each atomically, in one pass over the results. It returns the
// content of the index page.
func Write(out string, of Class) (report.Index, error) {
	all, pages := of.Results, of.Pages
	if err := os.MkdirAll(filepath.Join(out, PageFolder), 0o755); err != nil {
		return report.Index{}, fmt.Errorf("make the folder for the pages: %w", err)
	}
	shown := concealed(all, of.Show)
	stages, err := stagesOf(shown)
	if err != nil {
		return report.Index{}, err
	}
	var summaries []report.Summary
	prints := map[string]string{}
	err = share(concealed(withPrints(all, prints), of.Show),
		into(filepath.Join(out, JSONFile), func(w io.Writer, all results) error { return report.WriteClassJSON(w, of.Index.Roster, all) }),
		into(filepath.Join(out, JUnitFile), report.WriteClassJUnit),
		into(filepath.Join(out, CSVFile), func(w io.Writer, all results) error { return report.WriteCSV(w, stages, all) }),
		func(all results) (err error) {
			summaries, err = of.writePages(filepath.Join(out, PageFolder), all)
			return err
		},
	)
	if err != nil {
		return report.Index{}, err
	}
	if err := removeOldPages(filepath.Join(out, PageFolder), pages, summaries); err != nil {
		return report.Index{}, err
	}
	for i, one := range summaries {
		// Restore the fingerprints (hashes of each program's output), which are removed when hidden
		// cases are concealed. The instructor's index page uses them to point out programs that behave
		// alike.
		summaries[i].Fingerprint = prints[one.ID]
	}
	index := of.Index
	index.Summaries = summaries
	index.Page = func(one report.Summary) string { return path.Join(PageFolder, pages[one.ID]) }
	err = into(filepath.Join(out, IndexFile), func(w io.Writer, _ results) error { return report.WriteIndex(w, index) })(nil)
	return index, err
}

// withPrints records the fingerprint of each result in prints, by id.
func withPrints(all results, prints map[string]string) results {
	return func(yield func(grader.Result, error) bool) {
		for result, err := range all {
			prints[result.ID] = result.Fingerprint
			if !yield(result, err) {
				return
			}
		}
	}
}

func concealed(all results, show grader.Show) results {
	return func(yield func(grader.Result, error) bool) {
		for result, err := range all {
			if !yield(grader.Conceal(result, show), err) {
				return
			}
		}
	}
}

// stagesOf returns the stage ids of the first result. All results of a run have the same stages.
func stagesOf(all results) ([]string, error) {
	for result, err := range all {
		var ids []string
		for _, stage := range result.Stages {
			ids = append(ids, stage.ID)
		}
		return ids, err
	}
	return nil, nil
}

// into returns a function that passes the results to write and atomically replaces file with the
// output.
func into(file string, write func(io.Writer, results) error) func(results) error {
	return func(all results) error {
		err := osfile.Replace(file, 0o644, func(w io.Writer) error {
			buffered := bufio.NewWriterSize(w, 1<<16)
			if err := write(buffered, all); err != nil {
				return err
			}
			return buffered.Flush()
		})
		if err != nil {
			return fmt.Errorf("write %s: %w", file, err)
		}
		return nil
	}
}

// errStopped stops the consumers when the results cannot be read.
var errStopped = errors.New("another report could not be written")

// share iterates over the results once and passes every result to each of the consumers, which run
// concurrently.
func share(all results, consumers ...func(results) error) error {
	var group errgroup.Group
	feeds := make([]chan grader.Result, len(consumers))
	failed := make(chan struct{}) // closed when the source fails
	var source error
	for i, consume := range consumers {
		feeds[i] = make(chan grader.Result)
		group.Go(func() error {
			err := consume(fed(feeds[i], failed))
			for range feeds[i] { // a consumer that gave up must not hold up the others
			}
			return err
		})
	}
	for result, err := range all {
		if source = err; err != nil {
			close(failed)
			break
		}
		for _, feed := range feeds {
			feed <- result
		}
	}
	for _, feed := range feeds {
		close(feed)
	}
	if err := group.Wait(); source == nil {
		return err
	}
	return source
}

// fed yields the results from feed, followed by errStopped if the source failed.
func fed(feed <-chan grader.Result, failed <-chan struct{}) results {
	return func(yield func(grader.Result, error) bool) {
		for result := range feed {
			if !yield(result, nil) {
				return
			}
		}
		select {
		case <-failed:
			yield(grader.Result{}, errStopped)
		default:
		}
	}
}

// writePages writes a page for each submission, unless it is unchanged, and returns their
// summaries.
func (c Class) writePages(folder string, all results) ([]report.Summary, error) {
	var summaries []report.Summary
	for result, err := range all {
		if err != nil {
			return nil, err
		}
		var page bytes.Buffer
		if err := c.WritePage(&page, result); err != nil {
			return nil, fmt.Errorf("write the page of %s: %w", result.ID, err)
		}
		if err := writeChanged(filepath.Join(folder, c.Pages[result.ID]), page.Bytes()); err != nil {
			return nil, err
		}
		summaries = append(summaries, report.Summarize(result))
	}
	return summaries, nil
}

func writeChanged(file string, content []byte) error {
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
	for _, one := range summaries {
		keep[pages[one.ID]] = true
	}
	found, err := os.ReadDir(folder)
	if err != nil {
		return fmt.Errorf("read the folder of the pages: %w", err)
	}
	for _, one := range found {
		if keep[one.Name()] || path.Ext(one.Name()) != ".html" {
			continue
		}
		if err := os.Remove(filepath.Join(folder, one.Name())); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("remove an old page: %w", err)
		}
	}
	return nil
}
