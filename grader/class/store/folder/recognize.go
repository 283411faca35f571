package folder

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// The reports in an output folder.
const (
	JSONFile     = "results.json"
	CSVFile      = "results.csv"
	JUnitFile    = "results.xml"
	IndexFile    = "index.html"
	PageFolder   = "students"
	FeedbackFile = "feedback.zip" // the students' pages, under the names that a learning platform expects
)

// EditedCSVFormat gives the name under which an edited CSVFile is kept. Its argument counts from 1.
const EditedCSVFormat = "results-edited-%d.csv"

func isEditedCSV(name string) bool {
	_, err := fmt.Sscanf(name, EditedCSVFormat, new(int))
	return err == nil
}

// HoldsOtherFiles reports whether a folder is neither empty nor an output folder.
func HoldsOtherFiles(dir string) bool {
	found, err := os.ReadDir(dir)
	return err == nil && len(found) > 0 && !IsOutput(dir)
}

// outputDepth is how deep HoldsOnlyOutputs looks for nested output folders.
const outputDepth = 4

// HoldsOnlyOutputs reports whether a folder is an output folder or contains only output folders.
func HoldsOnlyOutputs(dir string) bool { return holdsOnlyOutputs(dir, outputDepth) }

func holdsOnlyOutputs(dir string, depth int) bool {
	if IsOutput(dir) {
		return true
	}
	found, err := os.ReadDir(dir)
	if err != nil || len(found) == 0 || depth == 0 {
		return false
	}
	return !slices.ContainsFunc(found, func(entry os.DirEntry) bool {
		return !entry.IsDir() || !holdsOnlyOutputs(filepath.Join(dir, entry.Name()), depth-1)
	})
}

// IsOutput reports whether a folder has the state files of a run, and nothing that a run would
// not write. The state files alone are not proof, because a student could hand in a file called
// state/run.json.
func IsOutput(dir string) bool {
	found, err := os.ReadDir(dir)
	if err != nil || !Folder(dir).HasState() {
		return false
	}
	outputNames := append(reportNames(), StateName, PageFolder)
	return !slices.ContainsFunc(found, func(entry os.DirEntry) bool {
		name := entry.Name()
		return !slices.Contains(outputNames, name) && !strings.HasPrefix(name, ".") && !isEditedCSV(name)
	})
}

// HasStateAndReports reports whether a folder has the state and reports of a run, whatever else it
// holds.
func HasStateAndReports(dir string) bool {
	if !Folder(dir).HasState() {
		return false
	}
	for _, name := range []string{PageFolder, JSONFile, CSVFile, IndexFile} {
		if _, err := os.Lstat(filepath.Join(dir, name)); err != nil {
			return false
		}
	}
	return true
}

// Files lists the existing files that a run may replace or remove, and reports whether an earlier run wrote them. The
// reports of a run are also recognized without the state, which an instructor may have deleted to start afresh.
func (f Folder) Files() (files []string, isOutput bool) {
	for _, pattern := range filePatterns() {
		names, _ := fs.Glob(os.DirFS(string(f)), pattern) // it fails only for a malformed pattern
		for _, name := range names {
			files = append(files, filepath.Join(string(f), name))
		}
	}
	if slices.Contains(files, f.JournalPath()) || f.HasState() {
		return files, true
	}
	holds := func(name, mark string) bool {
		text, _ := ReadRegularFile(filepath.Join(string(f), name))
		return bytes.Contains(text, []byte(mark))
	}
	return files, holds(JSONFile, `"isrgrade-class/`) && holds(CSVFile, "id,name,program,") &&
		holds(IndexFile, `href="`+PageFolder+"/")
}

// filePatterns returns the patterns of the files that a run may replace or remove.
func filePatterns() []string { return append(reportNames(), PageFolder+"/*.html", StateName+"/*") }

func reportNames() []string {
	return []string{JSONFile, CSVFile, JUnitFile, IndexFile, FeedbackFile}
}
