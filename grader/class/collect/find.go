package collect

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/osfile"
)

// PlainLayout is the layout of a folder that no known platform exported.
const PlainLayout = intake.PlainLayout

// Listing describes the submissions that [Find] found in a folder.
type Listing struct {
	Layout          string       // the platform that exported the folder, or PlainLayout if none was recognized
	Folder          string       // the folder with the submissions: the given one or its only subfolder
	Submissions     []Submission // sorted by ID
	Outputs         []string     // paths of the output folders of earlier runs, which were skipped
	TextSubmissions []Submission // students with nothing to grade, such as those who typed text on the platform's page
	Notes           []string     // warnings for the instructor
	// OneFolder reports whether the only submission is an ordinary folder. The user may have meant the
	// items inside that folder to be the submissions.
	OneFolder bool
	Mirror    *mirror.Index // nil unless the folder is the mirror of a Moodle assignment

	remove func()
}

// Remove deletes the temporary copies that Find made of zipped downloads.
func (c Listing) Remove() {
	if c.remove != nil {
		c.remove()
	}
}

// Find lists the submissions in a folder. It skips hidden files, system files, grade sheets, the output
// folders of runs, and the paths in except (such as a roster or a configuration). If the folder
// holds only one subfolder with a platform's export, Find lists that. Several exports, as folders
// or zip files, are the sections (teaching groups) of one class. Call [Listing.Remove] when the files are no longer
// needed.
func Find(dir string, except []string) (Listing, error) {
	if folder.IsOutput(dir) || folder.HasStateAndReports(dir) {
		return Listing{}, fmt.Errorf("%s is the output folder of a run; give the folder with the submissions, or move them out if they are in it", dir)
	}
	if mirror.Exists(dir) {
		return findInMirror(dir)
	}
	var excluded, outputs []string
	for _, path := range except {
		if path != "" {
			excluded = append(excluded, osfile.RealParentPath(path))
		}
	}
	found, err := intake.Find(dir, func(path string, isFolder bool) bool {
		if isFolder && folder.HoldsOnlyOutputs(path) {
			outputs = append(outputs, path)
			return true
		}
		return slices.Contains(excluded, osfile.RealParentPath(path)) || !isFolder && isSheet(path)
	})
	class := Listing{
		Layout: found.Layout, Folder: found.Folder,
		Submissions: submissionsOf(found.Submissions), TextSubmissions: submissionsOf(found.WithoutProgram),
		Notes: found.Notes, OneFolder: found.OneFolder, remove: found.Remove,
	}
	class.readLateness(found.Submissions)
	// intake.Find also calls the function above for folders inside submissions. Those are still graded, so
	// do not report them as skipped.
	class.Outputs = slices.DeleteFunc(outputs, func(path string) bool {
		return slices.ContainsFunc(class.Submissions, func(submission Submission) bool {
			return osfile.Within(path, submission.Files[0].Path)
		})
	})
	if len(found.Sections) > 1 {
		class.Notes = slices.Insert(class.Notes, 0, "these downloads are graded as the sections of one class: "+strings.Join(found.Sections, ", "))
	}
	return class, err
}

// isSheet reports whether a file is a table of students, such as one that "grades fill" has written beside the
// platform's, and not a student's upload.
func isSheet(file string) bool {
	isTable := slices.Contains([]string{".csv", ".tsv", ".xls", ".xlsx"}, strings.ToLower(filepath.Ext(file)))
	if !isTable || downloadname.IsDownloadName(filepath.Base(file)) {
		return false
	}
	_, err := ReadRoster(file)
	return err == nil
}

// IsArchive reports whether a file is named like an archive.
func IsArchive(file string) bool { return archive.Extension(filepath.Base(file)) != "" }

// FindInArchive is like [Find] for a download that is still an archive. It unpacks the submissions into
// a temporary folder, which the returned remove function deletes. That function is never nil, even
// after an error.
func FindInArchive(file string) (found Listing, remove func(), err error) {
	var download intake.Listing
	dir, notes, err := download.Unpack(osfile.RealPath(file))
	if refused, ok := errors.AsType[*archive.RefusedError](err); ok {
		return Listing{}, download.Remove, fmt.Errorf("%s: %s; download it again, or unpack it and give the folder", file, refused.What)
	}
	if err == nil {
		found, err = Find(dir, nil)
	}
	if err == nil && found.OneFolder { // the archive wraps everything in one folder, so look inside
		found, err = Find(found.Submissions[0].Files[0].Path, nil)
	}
	found.Folder, found.Notes = file, append(found.Notes, notes...)
	return found, func() { found.Remove(); download.Remove() }, err
}

// FindIn finds the submissions in a folder or an archive. The function remove is never nil.
func FindIn(path string, except []string) (found Listing, remove func(), err error) {
	info, err := os.Stat(path)
	if err != nil {
		return Listing{}, func() {}, err
	}
	if !info.IsDir() {
		return FindInArchive(path)
	}
	found, err = Find(path, except)
	return found, found.Remove, err
}
