package class

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// placeError reports that an output folder would overlap the submissions.
func placeError(out, what string) error {
	return refusal.New("give another one, outside of the submissions", "the output folder %s %s", out, what)
}

// CheckPlace returns a *refusal.Error if using out as the output folder would mix the reports with the
// submissions in dir.
func (c Listing) CheckPlace(dir, out string) error {
	if c.Mirror != nil && osfile.SameFile(dir, MirrorOf(out)) {
		return nil
	}
	path := osfile.RealPath(out)
	if path == osfile.RealPath(dir) || path == osfile.RealPath(c.Folder) {
		return placeError(out, "is the folder of the submissions")
	}
	for _, subfolder := range []string{folder.PageFolder, folder.StateName} {
		if osfile.Within(osfile.RealPath(dir), filepath.Join(path, subfolder)) {
			return placeError(out, "would have its own files among the submissions in "+dir)
		}
	}
	if submission, found := c.submissionAround(path); found {
		return placeError(out, "is inside a submission, "+textfmt.Visible(submission)) // escapes control characters
	}
	if filepath.Dir(path) == osfile.RealPath(c.Folder) && folder.HoldsOtherFiles(path) {
		return placeError(out, "is a submission")
	}
	return nil
}

// submissionAround returns the path of the submission that contains a path, if there is one.
func (c Listing) submissionAround(path string) (string, bool) {
	relative, err := filepath.Rel(osfile.RealPath(c.Folder), path)
	if err != nil || relative == "." || !filepath.IsLocal(relative) {
		return "", false
	}
	top, _, _ := strings.Cut(relative, string(filepath.Separator))
	top = filepath.Join(c.Folder, top)
	return top, slices.ContainsFunc(c.Submissions, func(submission Submission) bool {
		return slices.ContainsFunc(submission.Files, func(file File) bool { return osfile.Within(file.Path, top) })
	})
}

// checkMergePlace is like [Listing.CheckPlace], for a merge. The class may have been graded on another machine, so any
// folder that holds most of the submissions' paths counts as their folder.
func checkMergePlace(out string, submissions []students.Student) error {
	if _, isOutput := OutputFiles(out); isOutput {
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
			return placeError(out, "is the folder of the submissions")
		}
		isAround := func(program string) bool { return osfile.Within(path, program) && !osfile.IsFile(program) }
		if at := slices.IndexFunc(found, isAround); at >= 0 {
			return placeError(out, "is inside a submission, "+textfmt.Visible(found[at]))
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

// OutputFiles lists the existing files that a run with the output folder out may replace or remove, and reports whether
// an earlier run wrote them.
func OutputFiles(out string) (files []string, isOutput bool) { return folder.Folder(out).Files() }
