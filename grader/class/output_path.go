package class

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

// PlaceError reports that an output folder would overlap the submissions.
type PlaceError struct{ Out, What string }

func (e *PlaceError) Error() string {
	return fmt.Sprintf("the output folder %s %s; give another one, outside of the submissions", e.Out, e.What)
}

// CheckPlace returns a *PlaceError if using out as the output folder would mix the reports with the
// submissions in folder.
func (c Class) CheckPlace(folder, out string) error {
	path := realPath(out)
	if path == realPath(folder) || path == realPath(c.Folder) {
		return &PlaceError{out, "is the folder of the submissions"}
	}
	for _, subfolder := range []string{PageFolder, stateFolder} {
		if osfile.Within(realPath(folder), filepath.Join(path, subfolder)) {
			return &PlaceError{out, "would have its own files among the submissions in " + folder}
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
func holdsOtherFiles(folder string) bool {
	found, err := os.ReadDir(folder)
	return err == nil && len(found) > 0 && !isOutputFolder(folder)
}

// outputDepth is how deep Find looks for nested output folders.
const outputDepth = 4

// holdsOnlyOutputs reports whether a folder is an output folder or contains only output folders.
func holdsOnlyOutputs(folder string, depth int) bool {
	if isOutputFolder(folder) {
		return true
	}
	found, err := os.ReadDir(folder)
	if err != nil || len(found) == 0 || depth == 0 {
		return false
	}
	return !slices.ContainsFunc(found, func(entry os.DirEntry) bool {
		return !entry.IsDir() || !holdsOnlyOutputs(filepath.Join(folder, entry.Name()), depth-1)
	})
}

// isOutputFolder reports whether a folder has the state files of a run, and nothing that a run would
// not write. The state files alone are not proof, because a student could hand in a file called
// state/run.json.
func isOutputFolder(folder string) bool {
	found, err := os.ReadDir(folder)
	if err != nil || !hasRunState(folder) {
		return false
	}
	outputNames := []string{stateFolder, PageFolder, JSONFile, CSVFile, JUnitFile, IndexFile, FeedbackFile}
	return !slices.ContainsFunc(found, func(entry os.DirEntry) bool {
		return !slices.Contains(outputNames, entry.Name()) && !strings.HasPrefix(entry.Name(), ".")
	})
}

// hasStateAndReports reports whether a folder has the state and reports of a run, whatever else it
// holds.
func hasStateAndReports(folder string) bool {
	if !hasRunState(folder) {
		return false
	}
	for _, name := range []string{PageFolder, JSONFile, CSVFile, IndexFile} {
		if _, err := os.Lstat(filepath.Join(folder, name)); err != nil {
			return false
		}
	}
	return true
}

// hasRunState reports whether a folder has the state files of a run: either the manifest that
// describes the run or, if the run was killed before writing that, an empty journal of results.
func hasRunState(folder string) bool {
	if info, err := os.Lstat(filepath.Join(folder, stateFolder)); err != nil || !info.IsDir() {
		return false
	}
	if m, err := readManifest(folder); !errors.Is(err, fs.ErrNotExist) {
		return err == nil && m.Schema == manifestSchema
	}
	info, err := os.Lstat(journalPath(folder))
	return err == nil && info.Mode().IsRegular() && info.Size() == 0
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

func removeIfExists(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
