package pages

import (
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/grader/class/store/folder"
)

// A ReportRecord describes the inputs from which the reports were made, so that a later run can skip unchanged reports.
type ReportRecord struct {
	Inputs  string            `json:"of"`              // a digest of everything the reports depend on
	Pages   map[string]string `json:"pages,omitempty"` // a digest of the inputs of each student's page, by id
	Files   map[string]int64  `json:"files"`           // the size of each report in bytes, by path in the output folder
	Held    map[string]bool   `json:"held,omitempty"`  // the ids whose page says that the score is not final
	Summary Summary           `json:"summary"`
	// CSV is the digest of results.csv as it was written.
	CSV string `json:"csv,omitempty"`
}

// LastRecord returns the record of the current reports. If it cannot be read, the zero value has them rewritten.
func LastRecord(out folder.Folder) (record ReportRecord) {
	if out.ReadReports(&record) != nil {
		return ReportRecord{}
	}
	return record
}

// Version is hashed with the inputs of the reports, so changing it forces the reports to be rewritten. "batch" does not
// need it, because it notices a new release by the digest of its own executable. "merge" and "decide" do, because they
// know only the digest of the executable that graded the class.
const Version = "22"

// IsCurrent reports whether all the reports exist in out, and were made from inputs with the given digest.
func (r ReportRecord) IsCurrent(out, inputs string) bool {
	for name := range r.Files {
		if !r.hasFile(out, name) {
			return false
		}
	}
	return r.Inputs == inputs
}

func (r ReportRecord) hasFile(out, name string) bool {
	info, err := os.Stat(filepath.Join(out, name))
	return err == nil && info.Size() == r.Files[name]
}

// fileSizes returns the size of each report.
func fileSizes(out string) (map[string]int64, error) {
	names := []string{folder.JSONFile, folder.CSVFile, folder.JUnitFile, folder.IndexFile}
	found, err := os.ReadDir(filepath.Join(out, folder.PageFolder))
	if err != nil {
		return nil, fmt.Errorf("list the pages: %w", err)
	}
	for _, page := range found {
		if filepath.Ext(page.Name()) == ".html" {
			names = append(names, filepath.Join(folder.PageFolder, page.Name()))
		}
	}
	sizes := map[string]int64{}
	for _, name := range names {
		info, err := os.Stat(filepath.Join(out, name))
		if err != nil {
			return nil, fmt.Errorf("check a report: %w", err)
		}
		sizes[name] = info.Size()
	}
	return sizes, nil
}
