package collect

import (
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// PlaceError reports that an output folder would overlap the submissions.
func PlaceError(out, what string) error {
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
		return PlaceError(out, "is the folder of the submissions")
	}
	for _, subfolder := range []string{folder.PageFolder, folder.StateName} {
		if osfile.Within(osfile.RealPath(dir), filepath.Join(path, subfolder)) {
			return PlaceError(out, "would have its own files among the submissions in "+dir)
		}
	}
	if submission, found := c.submissionAround(path); found {
		return PlaceError(out, "is inside a submission, "+textfmt.Visible(submission)) // escapes control characters
	}
	if filepath.Dir(path) == osfile.RealPath(c.Folder) && folder.HoldsOtherFiles(path) {
		return PlaceError(out, "is a submission")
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

// OutputFiles lists the existing files that a run with the output folder out may replace or remove, and reports whether
// an earlier run wrote them.
func OutputFiles(out string) (files []string, isOutput bool) { return folder.Folder(out).Files() }
