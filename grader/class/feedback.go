package class

import (
	"archive/zip"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// FeedbackFile is the zip archive of the students' report pages, which the instructor uploads to a
// learning platform. Each page has the file name that the platform expects.
const FeedbackFile = "feedback.zip"

// Platform is a learning platform that takes feedback files in a zip archive.
type Platform string

// The platforms.
const (
	Moodle Platform = "moodle"
	Canvas Platform = "canvas"
)

// FeedbackError reports that no feedback can be written for a platform.
type FeedbackError struct{ What, Want string } // the problem and its remedy

func (e *FeedbackError) Error() string { return "--feedback: " + e.What + "; " + e.Want }

func checkFeedback(plan Plan) error {
	hasFileName := func(entry Entry) bool { return plan.Feedback.fileName(entry) != "" }
	switch {
	case plan.Feedback == "":
		return nil
	case plan.Feedback != Moodle && plan.Feedback != Canvas:
		return &FeedbackError{fmt.Sprintf("the platform is %q", plan.Feedback), "give moodle or canvas"}
	case !slices.ContainsFunc(plan.Entries, hasFileName):
		return &FeedbackError{
			fmt.Sprintf("no name in %s has the ids that the upload to %s needs", plan.Folder, plan.Feedback),
			"grade the platform's download with its names unchanged",
		}
	}
	return nil
}

var moodleParticipant = regexp.MustCompile(`^.+?_(\d+)_assignsubmission_`)

// fileName returns the name of a submission's feedback file, or "" if the names in the download lack
// the platform's ids. Both platforms split the file name at underscores to find the student, so the
// name must not contain any text that a student chose.
//
// Moodle reads the second field as the id of the participant or group, and the next two as the plugin
// (see mod/assign/feedback/file/importziplib.php in Moodle). Canvas reads the first two numbers as the
// ids of the user and of an attachment (see infer_comment_context_from_filename in Canvas).
func (p Platform) fileName(entry Entry) string {
	if strings.Contains(entry.ID, "/") { // as in "tue/501": the student has several submissions, but the platform takes one page
		return ""
	}
	return p.fileNameFor(entry.ID, path.Base(entry.Program)) // Program is the submission's path in the download
}

// fileNameFor is like fileName, given the submission's id and its file or folder name in the download.
func (p Platform) fileNameFor(id, item string) string {
	if p == Moodle {
		// A file whose name could belong to several students has that whole name as its id. It belongs
		// to no participant, so it gets no feedback file.
		match := moodleParticipant.FindStringSubmatch(item)
		if match == nil || !slices.Contains(sortedWords(id), match[1]) || strings.Contains(id, "_assignsubmission_") {
			return ""
		}
		return "participant_" + match[1] + "_assignsubmission_file_feedback.html"
	}
	// In a Canvas download, the numeric user id is followed by the id of the attachment.
	if id == "" || strings.Trim(id, "0123456789") != "" {
		return ""
	}
	match := regexp.MustCompile(`_` + id + `_(\d+)_`).FindStringSubmatch(item)
	if match == nil {
		return ""
	}
	return "student_" + id + "_" + match[1] + "_feedback.html"
}

// writeFeedback writes FeedbackFile, if the plan asks for it. The pages map has the file name of each page,
// by submission id. It returns the ids of the submissions that it omits for lack of a file name or a grade.
func (s *session) writeFeedback(pages map[string]string) (omitted []string, err error) {
	if s.plan.Feedback == "" {
		return nil, nil
	}
	err = replaceFile(filepath.Join(s.plan.Out, FeedbackFile), func(w io.Writer) error {
		archive := zip.NewWriter(w)
		for _, entry := range s.entries {
			name := s.plan.Feedback.fileName(entry)
			if name == "" || !s.isGraded(entry.ID) {
				omitted = append(omitted, entry.ID)
			} else if err := addPage(archive, name, filepath.Join(s.plan.Out, PageFolder, pages[entry.ID])); err != nil {
				return err
			}
		}
		return archive.Close()
	})
	return omitted, err
}

// storedFeedback returns the platform of a folder's FeedbackFile, or "" if it has none.
func storedFeedback(out string) Platform {
	archive, err := zip.OpenReader(filepath.Join(out, FeedbackFile))
	if err != nil {
		return ""
	}
	defer archive.Close()
	if len(archive.File) > 0 && strings.HasPrefix(archive.File[0].Name, "participant_") {
		return Moodle
	}
	return Canvas
}

func addPage(archive *zip.Writer, name, page string) error {
	info, err := os.Stat(page)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(page)
	if err != nil {
		return err
	}
	w, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: info.ModTime()})
	if err != nil {
		return err
	}
	_, err = w.Write(text)
	return err
}

// removeFeedback deletes FeedbackFile, so that pages with outdated scores cannot be uploaded.
func removeFeedback(out string) error {
	if err := removeIfExists(filepath.Join(out, FeedbackFile)); err != nil {
		return fmt.Errorf("remove the outdated feedback: %w", err)
	}
	return nil
}
