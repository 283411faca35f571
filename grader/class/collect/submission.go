package collect

import (
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
)

// A Submission is a student with the files that were handed in, and with what a run finds out about them but does not
// store.
type Submission struct {
	students.Student
	Files []File // the uploads of all attempts; see [submissionOf] for a student who was read from an output folder

	// IdFromName equals ID if that was derived from Program, and the caller has not replaced it; see ids.go.
	IdFromName string
	// KeptContent is the digest of the files that the last run graded, if the submission stands for those; see
	// unselected.go.
	KeptContent  string
	whyNoProgram string // in Listing.TextSubmissions, why there is nothing to grade; "" if the student only typed text
}

// Assess returns the assessment of the submission with the given result, before any decision. Identical submissions
// share a result, so this adds all that is particular to one, such as the student and which upload was graded.
func (e Submission) Assess(r result.Result) assessment.Assessment {
	r.Program = e.Program
	a := assessment.Assessment{
		Result: r, Doubts: slices.Clone(r.ChoiceDoubts),
		ID: e.ID, Name: e.Name, Members: e.MemberIDs(), Email: e.Email, Keys: e.Keys,
		Late: e.Late, LeftOut: e.LeftOut, Commit: e.Version.Commit,
	}
	e.recordGradedUpload(&a)
	return a
}

// File is one file, folder or archive of a submission. Its field Path says where it is, and As is the
// name that the student gave it. [Find] also sets its attempt and its lateness.
type File = intake.Upload

// IndexOfID returns the index of the submission with the given id, or -1.
func IndexOfID(submissions []Submission, id string) int {
	return slices.IndexFunc(submissions, func(e Submission) bool { return e.ID == id })
}

func IDs(submissions []Submission) []string {
	var ids []string
	for _, submission := range submissions {
		ids = append(ids, submission.ID)
	}
	return ids
}

// SubmissionOf returns the submission of a student from an output folder. It has Files only if there were several
// uploads, and they lack their paths.
func SubmissionOf(s students.Student) Submission {
	return Submission{Student: s, Files: slices.Clone(s.Uploads)}
}

func FromStored(rows []students.Student) []Submission {
	var submissions []Submission
	for _, row := range rows {
		submissions = append(submissions, SubmissionOf(row))
	}
	return submissions
}

func ToStored(submissions []Submission) []students.Student {
	rows := make([]students.Student, len(submissions))
	for i, e := range submissions {
		rows[i] = e.Student
		rows[i].SingleFile, rows[i].Uploads = e.SingleFileName(), nil
		if len(e.Files) > 1 {
			rows[i].Uploads = slices.Clone(e.Files)
		}
	}
	return rows
}

// This file handles students without a submission: those who never had one ("absent"), and those whose submission has
// left the class's folder ("gone"). The instructor can still give them points with "isrgrade decide".

// IsPlaceholder reports whether the submission is a placeholder for a student who has no submission, but gets points.
func (e Submission) IsPlaceholder() bool { return e.Program == "" && len(e.Files) == 0 }

func NothingHandedIn() *archive.RefusedError {
	return &archive.RefusedError{What: "nothing was handed in", Remedy: "tell your instructor if that is wrong"}
}

func (e Submission) WithChoice(store decision.Store) Submission {
	chosen := e
	chosen.Choice = store.Commands[e.ID].Adjustment.Program
	if chosen.Choice == "" || e.KeptContent != "" || chosen.CheckChoice() != nil {
		return e
	}
	return chosen
}
