package class

import (
	"slices"

	"isrgrade/grader/class/students"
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
	whyNoProgram string // in Class.Typed, why there is nothing to grade; "" if the student only typed text
}

// PlatformSaysLate is the value of Submission.Late for a submission that the platform marks as late.
const PlatformSaysLate = "late"

// withIdentity returns r with the fields that describe the submission rather than its grade, such as the student's id
// and name, the lateness, and which upload was graded.
func (e Submission) withIdentity(r result.Result) result.Result {
	r.ID = e.ID
	r.Name = e.Name
	r.Members = e.MemberIDs()
	r.Program = e.Program
	r.Email, r.Keys = e.Email, e.Keys
	r.Late, r.LeftOut = e.Late, e.LeftOut
	r.Commit = e.Version.Commit
	e.recordGradedUpload(&r)
	return r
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
