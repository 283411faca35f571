package class

import (
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
)

// A Submission is a student with the files that were handed in, and with what a run finds out about them but does not
// store.
type Submission struct {
	students.Student
	Files []File // the uploads of all attempts; see [submissionOf] for a student who was read from an output folder

	// idFromName equals ID if that was derived from Program, and the caller has not replaced it; see ids.go.
	idFromName string
	// keptContent is the digest of the files that the last run graded, if the submission stands for those; see
	// unselected.go.
	keptContent  string
	whyNoProgram string // in Listing.TextSubmissions, why there is nothing to grade; "" if the student only typed text
}

// PlatformSaysLate is the value of Submission.Late for a submission that the platform marks as late.
const PlatformSaysLate = "late"

// assess returns the assessment of the submission with the given result, before any decision. Identical submissions
// share a result, so this adds all that is particular to one, such as the student and which upload was graded.
func (e Submission) assess(r result.Result) assessment.Assessment {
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

// indexOfID returns the index of the submission with the given id, or -1.
func indexOfID(submissions []Submission, id string) int {
	return slices.IndexFunc(submissions, func(e Submission) bool { return e.ID == id })
}

func ids(submissions []Submission) []string {
	var ids []string
	for _, submission := range submissions {
		ids = append(ids, submission.ID)
	}
	return ids
}

// submissionOf returns the submission of a student from an output folder. It has Files only if there were several
// uploads, and they lack their paths.
func submissionOf(s students.Student) Submission {
	return Submission{Student: s, Files: slices.Clone(s.Uploads)}
}

func fromStored(rows []students.Student) []Submission {
	var submissions []Submission
	for _, row := range rows {
		submissions = append(submissions, submissionOf(row))
	}
	return submissions
}

func toStored(submissions []Submission) []students.Student {
	rows := make([]students.Student, len(submissions))
	for i, e := range submissions {
		rows[i] = e.Student
		rows[i].SingleFile, rows[i].Uploads = e.singleFileName(), nil
		if len(e.Files) > 1 {
			rows[i].Uploads = slices.Clone(e.Files)
		}
	}
	return rows
}
