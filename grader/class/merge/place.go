package merge

import (
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// checkMergePlace is like [collect.Listing.CheckPlace], for a merge. The class may have been graded on another machine,
// so any folder that holds most of the submissions' paths counts as their folder.
func checkMergePlace(out string, submissions []students.Student) error {
	if _, isOutput := collect.OutputFiles(out); isOutput {
		return nil
	}
	submissions = slices.DeleteFunc(slices.Clone(submissions), students.Student.IsAbsent)
	path := osfile.RealPath(out)
	for dir := path; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		found := existingPrograms(dir, submissions)
		if 2*len(found) <= len(submissions) {
			continue
		}
		if dir == path {
			return collect.PlaceError(out, "is the folder of the submissions")
		}
		isAround := func(program string) bool { return osfile.Within(path, program) && !osfile.IsFile(program) }
		if at := slices.IndexFunc(found, isAround); at >= 0 {
			return collect.PlaceError(out, "is inside a submission, "+textfmt.Visible(found[at]))
		}
	}
	return nil
}

// existingPrograms returns the paths of those submissions that exist in dir.
func existingPrograms(dir string, submissions []students.Student) []string {
	var found []string
	for _, submission := range submissions {
		path := filepath.Join(dir, submission.Program)
		if _, err := os.Lstat(path); err == nil && path != dir {
			found = append(found, path)
		}
	}
	return found
}
