package pages

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// Platform is a learning platform that takes feedback files in a zip archive.
type Platform string

// The platforms.
const (
	Moodle Platform = "moodle"
	Canvas Platform = "canvas"
)

// CheckFeedback returns a *refusal.Error if the platform is unknown, or if no submission's name has the ids that the
// platform needs. The argument in names the folder of submissions for the error message.
func CheckFeedback(p Platform, submissions []students.Student, in string) error {
	hasFileName := func(student students.Student) bool { return FeedbackName(p, student.ID, student.Program) != "" }
	switch {
	case p == "":
		return nil
	case p != Moodle && p != Canvas:
		return refusal.New("give moodle or canvas", "--feedback: the platform is %q", p)
	case !slices.ContainsFunc(submissions, hasFileName):
		return refusal.New("grade the platform's download with its names unchanged",
			"--feedback: no name in %s has the ids that the upload to %s needs", in, p)
	}
	return nil
}

var moodleParticipant = regexp.MustCompile(`^.+?_(\d+)_assignsubmission_`)

// FeedbackName returns the name of a submission's feedback file, given the submission's id and its path in the
// download. It returns "" if that path lacks the platform's ids. Both platforms split the file name at underscores to
// find the student, so the name must not contain any text that a student chose.
//
// Moodle reads the second field as the id of the participant or group, and the next two as the plugin (see
// mod/assign/feedback/file/importziplib.php in Moodle). Canvas reads the first two numbers as the ids of the user and
// of an attachment (see infer_comment_context_from_filename in Canvas).
func FeedbackName(p Platform, id, program string) string {
	// An id such as "tue/501" means that the student has submissions in several sections. The platform takes only one page for
	// each student, so none of these submissions gets a feedback file.
	if strings.Contains(id, "/") {
		return ""
	}
	item := path.Base(program)
	if p == Moodle {
		// A file whose name could belong to several students has that whole name as its id. It belongs
		// to no participant, so it gets no feedback file.
		match := moodleParticipant.FindStringSubmatch(item)
		hasOwnID := match != nil && (slices.Contains(students.Words(id), match[1]) || downloadname.IsUserID(id))
		if !hasOwnID || strings.Contains(id, "_assignsubmission_") {
			return ""
		}
		return moodleFeedbackName(match[1])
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

func moodleFeedbackName(participant string) string {
	return "participant_" + participant + "_assignsubmission_file_feedback.html"
}

// feedbackFile returns the name of a student's page in the archive, or else why the platform cannot take that page.
func (class Input) feedbackFile(p Platform, student students.Student) (name, whyNot string) {
	switch participant := class.Participants[student.ID]; {
	case student.IsAbsent() && p == Moodle && participant != "":
		return moodleFeedbackName(participant), ""
	case student.IsAbsent():
		return "", "there is no submission to attach the page to"
	case student.SharedID != "":
		return "", "the student has submissions in several sections"
	}
	if name = FeedbackName(p, student.ID, student.Program); name == "" {
		return "", "the submission's name lacks the platform's ids"
	}
	return name, ""
}

// inheritedFiles returns, by id, the name that a chosen submission can take over from one that it displaces. A file
// that came by email has no ids of the platform, but the student's upload has.
func (class Input) inheritedFiles(p Platform) map[string]string {
	names := map[string]string{}
	for _, student := range class.Run.Submissions {
		if chosen := class.Displaced[student.ID]; chosen != "" && names[chosen] == "" {
			names[chosen], _ = class.feedbackFile(p, student)
		}
	}
	return names
}

// WriteFeedback replaces folder.FeedbackFile. It returns the students of the run's shard whom it left out, each with
// the reason as the note.
func WriteFeedback(class Input, p Platform, isGraded func(id string) bool) (omitted []students.Person, err error) {
	w := writer{Input: class, names: pageNames(class.Run.Submissions), page: report.NewPageWriter(class.Tracks)}
	old, inherited := zippedPages(class.Out), class.inheritedFiles(p)
	err = replaceFile(class.Out, folder.FeedbackFile, func(file io.Writer) error {
		zipped := zip.NewWriter(file)
		for _, student := range class.Run.Submissions {
			if !class.Run.Shard.Has(student.ID) {
				continue
			}
			name, whyNot := class.feedbackFile(p, student)
			if chosen := class.Displaced[student.ID]; chosen != "" {
				whyNot = "the submission " + chosen + " counts instead"
			} else if whyNot != "" && inherited[student.ID] != "" {
				name, whyNot = inherited[student.ID], ""
			}
			if whyNot == "" && !isGraded(student.ID) {
				whyNot = "there is no grade"
			}
			if whyNot != "" {
				omitted = append(omitted, students.Person{ID: student.ID, Name: student.Name, Note: whyNot})
			} else if err := w.addPage(zipped, name, student.ID, old[name]); err != nil {
				return err
			}
		}
		return zipped.Close()
	})
	return omitted, err
}

// feedbackShow returns how much a student's page in the archive reveals of hidden cases, and reports whether that is
// less than the page in the output folder does. A flag that reveals them is meant for one look, whereas the archive
// goes to the whole class.
func feedbackShow(run manifest.Manifest, id string) (show result.Show, isStricter bool) {
	page := cmp.Or(run.PageShow[id], run.Show)
	run.PageShow = nil // Persistent would copy it for each student.
	persistent := run.Persistent().Show
	if page.RevealsInput() && slices.Index(result.Shows(), persistent) > slices.Index(result.Shows(), page) {
		return persistent, true
	}
	return page, false
}

// feedbackPage returns a student's page for the archive. The argument file is the page in the output folder.
func (w writer) feedbackPage(id, file string) ([]byte, error) {
	show, isStricter := feedbackShow(w.Run, id)
	if !isStricter {
		return os.ReadFile(file)
	}
	full, err := w.Result(id)
	if err != nil {
		return nil, err
	}
	w.Run.PageShow = nil
	var page bytes.Buffer
	err = w.render(&page, full.Conceal(show))
	return page.Bytes(), err
}

// RememberedFeedback returns the platform for which the run in the output folder out wrote feedback, or "". Releases up to
// 1.9.0 did not store the platform in the manifest, so for their folders it is inferred from the names in folder.FeedbackFile.
func RememberedFeedback(out string, run manifest.Manifest) Platform {
	if run.Feedback != "" {
		return Platform(run.Feedback)
	}
	return StoredFeedback(out)
}

// StoredFeedback returns the platform for which the folder.FeedbackFile in out was written, or "" if there is no such file.
func StoredFeedback(out string) Platform {
	zipped, err := zip.OpenReader(filepath.Join(out, folder.FeedbackFile))
	if err != nil {
		return ""
	}
	defer zipped.Close()
	if len(zipped.File) > 0 && strings.HasPrefix(zipped.File[0].Name, "participant_") {
		return Moodle
	}
	return Canvas
}

// FeedbackChecksums returns the checksum of each page in the folder.FeedbackFile in out, or nil if there is no such file.
func FeedbackChecksums(out string) map[string]uint32 {
	pages := zippedPages(out)
	if pages == nil {
		return nil
	}
	checksums := map[string]uint32{}
	for name, page := range pages {
		checksums[name] = page.CRC32
	}
	return checksums
}

// zippedPages returns the pages in the folder.FeedbackFile in out by name, or nil if there is no such archive. It keeps
// the archive in memory, because Windows cannot replace a file that is open.
func zippedPages(out string) map[string]*zip.File {
	content, _ := folder.ReadRegularFile(filepath.Join(out, folder.FeedbackFile)) // NewReader then fails too.
	zipped, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil
	}
	pages := map[string]*zip.File{}
	for _, page := range zipped.File {
		pages[page.Name] = page
	}
	return pages
}

// addPage adds a student's page under the given name. Compressing is slow, so it copies old, which is that page in the
// last archive or nil, if the text is the same.
func (w writer) addPage(zipped *zip.Writer, name, id string, old *zip.File) error {
	page := filepath.Join(w.Out, folder.PageFolder, w.names[id])
	info, err := os.Stat(page)
	if err != nil {
		return err
	}
	text, err := w.feedbackPage(id, page)
	if err != nil {
		return err
	}
	if old != nil && hasText(old, text) {
		return zipped.Copy(old)
	}
	entry, err := zipped.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: info.ModTime()})
	if err != nil {
		return err
	}
	_, err = entry.Write(text)
	return err
}

func hasText(page *zip.File, text []byte) bool {
	reader, err := page.Open()
	if err != nil {
		return false
	}
	defer reader.Close()
	stored, err := io.ReadAll(io.LimitReader(reader, int64(len(text))+1))
	return err == nil && bytes.Equal(stored, text)
}

// RemoveFeedback deletes folder.FeedbackFile, so that pages with outdated scores cannot be uploaded.
func RemoveFeedback(out string) error {
	if err := osfile.RemoveIfExists(filepath.Join(out, folder.FeedbackFile)); err != nil {
		return fmt.Errorf("remove the outdated feedback: %w", err)
	}
	return nil
}
