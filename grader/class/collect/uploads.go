package collect

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// This file connects [Submission], which describes one submission, to package intake, which unpacks a submission
// and finds the programs in it. An upload is one file, folder or archive, and an attempt is the set of uploads
// handed in at one time. An upload has two names: As is the student's, and Item is the one in the download.

func submissionsOf(all []intake.Submission) []Submission {
	var submissions []Submission
	for _, found := range all {
		submission := Submission{
			Files: found.Uploads, whyNoProgram: found.Note,
			ID: found.ID, SharedID: found.SharedID, Name: found.Name, Email: found.Email,
			Program: found.DownloadName, LeftOut: found.Replaced,
		}
		for _, member := range found.Members {
			submission.Members = append(submission.Members, students.Member(member))
		}
		if len(submission.Members) > 0 {
			submission.Name = students.JoinNames(submission.Members)
		}
		for _, upload := range found.Uploads {
			if upload.Late {
				submission.Late = late.Marked()
			} else if upload.Number > 0 { // Canvas, which numbers the uploads, marks all late ones.
				submission.Late = cmp.Or(submission.Late, late.By(0))
			}
		}
		if found.HasIDFromName && found.SharedID == "" {
			submission.IdFromName = submission.ID
		}
		submission.readVersion(found.IsClone)
		submissions = append(submissions, submission)
	}
	return submissions
}

// choice returns the program that the instructor chose to grade. It returns "" if e.Choice merely names
// the only upload, since that does not select among the programs inside the upload.
func (e Submission) choice() string {
	if len(e.Files) == 1 && slices.Contains([]string{e.Files[0].As, e.Files[0].Item, e.SingleFileName()}, e.Choice) {
		return ""
	}
	return e.Choice
}

func (e Submission) Digest() (string, error) { return intake.Digest(e.Files, e.choice()) }

// ErrChanged reports that a submission's files changed between being hashed and being graded.
var ErrChanged = errors.New("the submission changed while it was graded; run the same command again")

// WithUnpackedCopy passes a temporary, unpacked copy of the submission to the function use, and then removes the
// copy. A failure to remove the copy is returned separately, in the second result, because it affects no
// grade.
func (e Submission) WithUnpackedCopy(use func(intake.Staged) error) (err, cleanupErr error) {
	scratch, err := toolchain.NewTempFolder("", "submission")
	if err != nil {
		return fmt.Errorf("make a folder for the submission: %w", err), nil
	}
	staged, err := intake.Stage(intake.WithNeutralFileName(e.Files), e.choice(), scratch.Path)
	if err == nil {
		err = use(staged)
	}
	return err, scratch.Remove()
}

// CheckChoice returns an error if Choice names no program of the submission.
func (e Submission) CheckChoice() error {
	if e.choice() == "" {
		return nil
	}
	err, _ := e.WithUnpackedCopy(func(intake.Staged) error { return nil })
	missing, ok := errors.AsType[*intake.NoSuchProgramError](err)
	if !ok {
		return nil // any other error is reported when the submission is graded
	}
	if single := e.SingleFileName(); single != "" && len(missing.Programs) > 0 {
		missing.Programs = []string{single}
		// Suggest the name with its version number, because checkNotReplaced refuses the name of a replaced upload.
		if slices.Contains(e.LeftOut, single) {
			missing.Programs = []string{e.Files[0].As}
		}
	}
	return missing
}

// CheckNotReplaced returns an error if the instructor chooses an upload, such as leader.py, that a later version, such
// as leader-1.py, has replaced. The later version is graded under the original name, so the choice would seem to work
// while another file is graded. Only new choices are checked: a choice made before the later version arrived should
// apply to that version.
func (e Submission) CheckNotReplaced(choice string) error {
	name, _, _ := strings.Cut(path.Clean(filepath.ToSlash(choice)), "/")
	if !slices.Contains(e.LeftOut, name) {
		return nil
	}
	remedy := "to grade it, remove its later versions from the folder of submissions and run batch"
	if latest := intake.LatestVersion(e.Files, name); latest.Item != "" {
		remedy += fmt.Sprintf("; to choose the latest version, name %q", latest.Item)
	}
	return fmt.Errorf("%q is an earlier upload, which is left out; %s", name, remedy)
}

// A file that is handed in alone is graded and stored under a neutral name, so that identical
// submissions can share a result. The reports restore the student's name for it.

// SingleFileName returns the name of a file that was handed in alone and is not an archive, or "".
func (e Submission) SingleFileName() string {
	if e.Files == nil {
		return e.SingleFile
	}
	return intake.SingleFileName(e.Files)
}

// recordGradedUpload records which of several uploads was graded.
func (e Submission) recordGradedUpload(r *assessment.Assessment) {
	if len(e.Files) < 2 {
		return
	}
	graded := e.Files[len(e.Files)-1]
	if at := r.GradedUpload - 1; at >= 0 && at < len(e.Files) { // GradedUpload counts from 1
		graded = e.Files[at]
		r.Program = graded.Item
	}
	for _, file := range e.Files {
		if file.Attempt != graded.Attempt {
			r.LeftOut = append(slices.Clip(r.LeftOut), file.Item)
		}
	}
}

// AddUploadNamesToDoubts puts the file names of the student's uploads into the doubts (warnings for the
// instructor) about earlier attempts. A stored result has only the numbers of the uploads, because
// identical submissions share it.
func (e Submission) AddUploadNamesToDoubts(r *assessment.Assessment) {
	for i, doubt := range r.Doubts {
		if doubt.Upload > 0 && doubt.Upload <= len(e.Files) {
			r.Doubts[i].Program = e.Files[doubt.Upload-1].Item
			r.Doubts[i].Text += ": " + r.Doubts[i].Program
		}
	}
}

// WarnOfReplacedUploads warns the instructor if a submission earns nothing, and its latest upload replaced a
// file that may be a program.
func (e Submission) WarnOfReplacedUploads(r *assessment.Assessment) {
	replaced := slices.DeleteFunc(slices.Clone(e.LeftOut), intake.IsDocument)
	if len(replaced) > 0 && (r.Result.Score == 0 || r.Starter) && r.Verdict != result.JudgeError {
		lack := "gets no points"
		if r.Starter { // the program has the same output as the unchanged starter code
			lack = "shows no work"
		}
		problem := "the latest upload " + lack + ", and replaced " + strings.Join(replaced, ", ")
		const advice = "to grade that, remove the later file from the folder"
		r.Doubts = append(r.Doubts, result.NewDoubt(result.DoubtAttempt, problem, advice))
	}
}

// WithFileName replaces the neutral file name in a stored result with the name that the student gave the file. It
// changes only the result of a file that was handed in alone.
func (e Submission) WithFileName(r result.Result) result.Result {
	single := e.SingleFileName()
	switch {
	case single == "":
	case r.GradedFile != "":
		r = report.RenameFile(r, r.GradedFile, single)
	case r.Build != nil: // the file is no program
		r = report.RenameFile(r, "program"+filepath.Ext(single), single)
		r.GradedFile = ""
	}
	return r
}

// NamedSource returns the stored source of a submission with the name that the student gave the file.
func NamedSource(source result.Source, singleFile string) result.Source {
	if len(source.Files) == 1 && singleFile != "" {
		source.Files = []result.SourceFile{{Name: singleFile, Text: source.Files[0].Text}}
	}
	return source
}

// Content identifies the files of a submission.
type Content struct {
	Digest string // a placeholder if the files cannot be read
	// At most one of these errors is set: Refused if the submission is unsafe to read, or ReadErr if reading it failed.
	Refused *archive.RefusedError
	ReadErr error
}

// Content hashes the submission's files.
func (e Submission) Content() Content {
	if e.KeptContent != "" {
		return Content{Digest: e.KeptContent}
	}
	digest, err := e.Digest()
	if e.IsPlaceholder() { // a student without a submission, whose points the instructor sets
		return Content{Digest: digest, Refused: NothingHandedIn()}
	}
	if refused, ok := errors.AsType[*archive.RefusedError](err); ok {
		return Content{Digest: intake.RefusalDigest(refused), Refused: refused}
	}
	if err != nil {
		// Unreadable submissions can share this placeholder: they get a judge error, which is never reused.
		return Content{Digest: journal.HexDigest("unreadable"), ReadErr: err}
	}
	return Content{Digest: digest}
}
