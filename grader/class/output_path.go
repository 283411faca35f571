package class

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

// PlaceError reports that an output folder would overlap the submissions.
type PlaceError struct{ Out, What string }

func (e *PlaceError) Error() string {
	return fmt.Sprintf("the output folder %s %s; give another one, outside of the submissions", e.Out, e.What)
}

// CheckPlace returns a *PlaceError if using out as the output folder would mix the reports with the
// submissions in dir.
func (c Class) CheckPlace(dir, out string) error {
	path := realPath(out)
	if path == realPath(dir) || path == realPath(c.Folder) {
		return &PlaceError{out, "is the folder of the submissions"}
	}
	for _, subfolder := range []string{PageFolder, folder.StateName} {
		if osfile.Within(realPath(dir), filepath.Join(path, subfolder)) {
			return &PlaceError{out, "would have its own files among the submissions in " + dir}
		}
	}
	if submission, found := c.submissionAround(path); found {
		return &PlaceError{out, "is inside a submission, " + report.Visible(submission)} // escapes control characters
	}
	if filepath.Dir(path) == realPath(c.Folder) && holdsOtherFiles(path) {
		return &PlaceError{out, "is a submission"}
	}
	return nil
}

// submissionAround returns the path of the submission that contains a path, if there is one.
func (c Class) submissionAround(path string) (string, bool) {
	relative, err := filepath.Rel(realPath(c.Folder), path)
	if err != nil || relative == "." || !filepath.IsLocal(relative) {
		return "", false
	}
	top, _, _ := strings.Cut(relative, string(filepath.Separator))
	top = filepath.Join(c.Folder, top)
	return top, slices.ContainsFunc(c.Entries, func(entry Entry) bool {
		return slices.ContainsFunc(entry.Files, func(file File) bool { return osfile.Within(file.Path, top) })
	})
}

// holdsOtherFiles reports whether a folder is neither empty nor an output folder.
func holdsOtherFiles(dir string) bool {
	found, err := os.ReadDir(dir)
	return err == nil && len(found) > 0 && !isOutputFolder(dir)
}

// outputDepth is how deep Find looks for nested output folders.
const outputDepth = 4

// holdsOnlyOutputs reports whether a folder is an output folder or contains only output folders.
func holdsOnlyOutputs(dir string, depth int) bool {
	if isOutputFolder(dir) {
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

// isOutputFolder reports whether a folder has the state files of a run, and nothing that a run would
// not write. The state files alone are not proof, because a student could hand in a file called
// state/run.json.
func isOutputFolder(dir string) bool {
	found, err := os.ReadDir(dir)
	if err != nil || !folder.Folder(dir).HasState() {
		return false
	}
	outputNames := []string{folder.StateName, PageFolder, JSONFile, CSVFile, JUnitFile, IndexFile, FeedbackFile}
	return !slices.ContainsFunc(found, func(entry os.DirEntry) bool {
		return !slices.Contains(outputNames, entry.Name()) && !strings.HasPrefix(entry.Name(), ".")
	})
}

// hasStateAndReports reports whether a folder has the state and reports of a run, whatever else it
// holds.
func hasStateAndReports(dir string) bool {
	if !folder.Folder(dir).HasState() {
		return false
	}
	for _, name := range []string{PageFolder, JSONFile, CSVFile, IndexFile} {
		if _, err := os.Lstat(filepath.Join(dir, name)); err != nil {
			return false
		}
	}
	return true
}

// realPath returns the absolute path, with links resolved in the part that exists.
func realPath(path string) string {
	full, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	missing := ""
	for {
		if resolved, err := filepath.EvalSymlinks(full); err == nil {
			return filepath.Join(resolved, missing)
		}
		if full == filepath.Dir(full) {
			return filepath.Join(full, missing)
		}
		full, missing = filepath.Dir(full), filepath.Join(filepath.Base(full), missing)
	}
}

// realParentPath is like realPath, but does not resolve the last element.
func realParentPath(path string) string {
	full, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	return filepath.Join(realPath(filepath.Dir(full)), filepath.Base(full))
}
