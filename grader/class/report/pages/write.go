// Package pages writes the reports of a class into its output folder: the results in each format, the class page, a
// page for each student, and the archive of feedback.
package pages

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// An Input is what the reports are made from.
type Input struct {
	Out    string
	Run    manifest.Manifest
	Tracks report.Tracks
	Index  attention.Index // the input for the class page; Write fills in its Summaries
	// IDs lists the submissions that have a current result, in order. The functions below take one of these ids.
	IDs    []string
	Result func(id string) (assessment.Assessment, error)
	Source func(id string) result.Source
	// Inputs returns a string that changes whenever the submission's result or source code changes. Write uses it to skip the
	// pages that are up to date.
	Inputs func(id string) string
	// Participants has, by id, the number under which Moodle takes the page of a student without a submission.
	Participants map[string]string
	// Displaced is the result of [hold.Displaced]. Only WriteFeedback needs it.
	Displaced map[string]string
	Held      map[string]bool // see [ReportRecord]; Write finds it by itself
}

// Write writes all reports in one pass over the results, and replaces each file atomically. The argument last describes
// the reports that are already in the folder. The caller must set Inputs in the returned ReportRecord.
func Write(class Input, last ReportRecord) (ReportRecord, error) {
	if err := folder.Folder(class.Out).MakePageFolder(); err != nil {
		return ReportRecord{}, fmt.Errorf("make the folder for the pages: %w", err)
	}
	w := writer{
		Input: class, last: last, names: pageNames(class.Run.Submissions), page: report.NewPageWriter(class.Tracks),
		digests: map[string]string{},
	}
	w.Held = last.Held
	// Concealing hidden cases removes a result's fingerprint, a hash of the program's output. The
	// instructor's index page needs it to point out programs that behave alike.
	fingerprints := map[string]string{}
	concealed := func(yield func(assessment.Assessment, error) bool) {
		for _, id := range class.IDs {
			r, err := class.Result(id)
			fingerprints[id] = r.Fingerprint
			if !yield(r.Conceal(class.Run.Show), err) {
				return
			}
		}
	}
	stages, err := stageIDs(concealed)
	if err != nil {
		return ReportRecord{}, err
	}
	toFile := func(name string, write func(io.Writer, resultSeq) error) func(resultSeq) error {
		return func(results resultSeq) error {
			return replaceFile(class.Out, name, func(w io.Writer) error { return write(w, results) })
		}
	}
	index := class.Index
	var table CSVTable
	err = broadcast(concealed, // passes each result to all of these writers
		toFile(folder.JSONFile, func(w io.Writer, results resultSeq) error {
			return assessment.WriteClass(w, class.Run.Roster, results)
		}),
		toFile(folder.JUnitFile, WriteJUnit),
		func(results resultSeq) (err error) {
			table, err = NewCSVTable(stages, results)
			return err
		},
		func(results resultSeq) (err error) {
			index.Summaries, err = w.writePages(results)
			return err
		},
	)
	if err != nil {
		return ReportRecord{}, err
	}
	for i, summary := range index.Summaries {
		index.Summaries[i].Fingerprint = fingerprints[summary.ID]
	}
	if err := w.finish(index, table); err != nil {
		return ReportRecord{}, err
	}
	sizes, err := fileSizes(class.Out)
	return ReportRecord{
		Files: sizes, Pages: w.digests, Held: w.Held, Summary: summarize(index), CSV: CSVDigest(class.Out),
	}, err
}

// finish writes the reports that need the whole class, and removes the pages that it no longer has.
func (w *writer) finish(index attention.Index, table CSVTable) error {
	holds := attention.Holds(index)
	if err := w.markHeld(holds); err != nil {
		return err
	}
	writeTable := func(file io.Writer) error { return table.Write(file, holds) }
	if err := replaceFile(w.Out, folder.CSVFile, writeTable); err != nil {
		return err
	}
	if err := removeOldPages(filepath.Join(w.Out, folder.PageFolder), w.names, index.Summaries); err != nil {
		return err
	}
	return w.writeClassPage(index)
}

// markHeld writes those pages again that have assumed the last run's holds wrongly. Holds depend on the whole class.
func (w *writer) markHeld(holds map[string]attention.Hold) error {
	assumed := w.Held
	w.Held = map[string]bool{}
	w.last = ReportRecord{}
	for _, id := range w.IDs {
		if holds[id] != nil {
			w.Held[id] = true
		}
		if w.Held[id] == assumed[id] {
			continue
		}
		r, err := w.Result(id)
		if err == nil {
			err = w.writePage(r.Conceal(w.Run.Show))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (w writer) writeClassPage(index attention.Index) error {
	if w.Tracks != nil && len(index.Summaries) > 0 {
		if track, found := w.Tracks(index.Summaries[0].Track); found {
			index.Topic = track.TopicOf
		}
	}
	index.Page = func(summary summary.Summary) string { return path.Join(folder.PageFolder, w.names[summary.ID]) }
	return replaceFile(w.Out, folder.IndexFile, func(file io.Writer) error { return classpage.Write(file, index) })
}

// stageIDs returns the stage ids of the first result. All results of a run have the same stages.
func stageIDs(results resultSeq) ([]string, error) {
	for r, err := range results {
		var ids []string
		for _, stage := range r.Stages {
			ids = append(ids, stage.ID)
		}
		return ids, err
	}
	return nil, nil
}

// replaceFile atomically replaces a report in the output folder out with the output of write.
func replaceFile(out, name string, write func(io.Writer) error) error {
	file := filepath.Join(out, name)
	err := osfile.Replace(file, folder.Folder(out).ReportMode(file), func(w io.Writer) error {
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

// A writer writes the students' pages.
type writer struct {
	Input
	last    ReportRecord
	names   map[string]string // file names, by id
	page    report.PageWriter
	digests map[string]string // the digest of each page's inputs, by id
}

// writePages writes the pages whose inputs have changed, and returns the summaries of all results.
func (w writer) writePages(results resultSeq) ([]summary.Summary, error) {
	var summaries []summary.Summary
	for r, err := range results {
		if err != nil {
			return nil, err
		}
		summaries = append(summaries, summary.Of(r))
		if err := w.writePage(r); err != nil {
			return nil, err
		}
	}
	return summaries, nil
}

func (w writer) writePage(r assessment.Assessment) error {
	name := filepath.Join(folder.PageFolder, w.names[r.ID])
	inputs := []any{Version, w.Inputs(r.ID), name, w.Run.Site, w.Run.Show, w.Run.PageShow[r.ID], w.Held[r.ID]}
	inputs = append(inputs, w.mayCountEarlierVersion(r))
	w.digests[r.ID] = journal.HexDigest(fmt.Sprintf("%q", inputs))
	if w.digests[r.ID] == w.last.Pages[r.ID] && w.last.hasFile(w.Out, name) {
		return nil
	}
	var page bytes.Buffer
	if err := w.render(&page, r); err != nil {
		return fmt.Errorf("write the page of %s: %w", r.ID, err)
	}
	return writeIfChanged(w.Out, name, page.Bytes())
}

// render writes a student's page. The result's hidden cases are concealed according to the setting for
// the whole class, so render reloads the result if the page has its own setting.
func (w writer) render(page io.Writer, r assessment.Assessment) error {
	if show, found := w.Run.PageShow[r.ID]; found {
		full, err := w.Result(r.ID)
		if err != nil {
			return err
		}
		r = full.Conceal(show)
	}
	options := PageOptionsOf(r)
	options.Site, options.Source = w.Run.Site, w.Source(r.ID)
	options.IsHeld = w.Held[r.ID]
	if w.mayCountEarlierVersion(r) {
		const note = "These points may be those of an earlier version. The rest of this page is about the latest one."
		options.ScoreNote = wording.JoinWith(" ", note, options.ScoreNote)
	}
	if rule := w.Run.Late; rule != nil && r.Lateness().IsLate() {
		options.ScoreNote = wording.JoinWith(" ", rule.String(), options.ScoreNote)
	}
	return withChecksum(page, func(page io.Writer) error { return w.page(page, r.Result, options) })
}

// mayCountEarlierVersion reports whether the instructor has set the points of a student who has replaced some work.
func (w writer) mayCountEarlierVersion(r assessment.Assessment) bool {
	return r.PointsSet && r.Program != "" && w.Index.Notices.Earlier[r.ID] != nil
}

func writeIfChanged(out, name string, content []byte) error {
	file := filepath.Join(out, name)
	if before, err := os.ReadFile(file); err == nil && bytes.Equal(before, content) {
		return nil
	}
	if err := osfile.WriteFile(file, content, folder.Folder(out).ReportMode(file)); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	return nil
}

// IsPage tells a page of ours from an instructor's own file, by the content security policy that all our pages have.
func IsPage(text []byte) bool {
	return bytes.Contains(text, []byte(`"Content-Security-Policy" content="default-src &#39;none&#39;`))
}

// removeOldPages removes the pages of submissions that have no current result.
func removeOldPages(folder string, pages map[string]string, summaries []summary.Summary) error {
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
		text, _ := os.ReadFile(filepath.Join(folder, file.Name())) // a file that cannot be read stays
		if !IsPage(text) {
			continue
		}
		if err := osfile.RemoveIfExists(filepath.Join(folder, file.Name())); err != nil {
			return fmt.Errorf("remove an old page: %w", err)
		}
	}
	return nil
}
