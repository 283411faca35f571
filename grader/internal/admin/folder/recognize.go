package folder

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/pages"
)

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
	outputNames := []string{StateName, pages.PageFolder, pages.JSONFile, pages.CSVFile, pages.JUnitFile, pages.IndexFile, pages.FeedbackFile}
	return !slices.ContainsFunc(found, func(entry os.DirEntry) bool {
		return !slices.Contains(outputNames, entry.Name()) && !strings.HasPrefix(entry.Name(), ".")
	})
}

// HasStateAndReports reports whether a folder has the state and reports of a run, whatever else it
// holds.
func HasStateAndReports(dir string) bool {
	if !Folder(dir).HasState() {
		return false
	}
	for _, name := range []string{pages.PageFolder, pages.JSONFile, pages.CSVFile, pages.IndexFile} {
		if _, err := os.Lstat(filepath.Join(dir, name)); err != nil {
			return false
		}
	}
	return true
}
