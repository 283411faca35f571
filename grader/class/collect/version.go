package collect

import (
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/gitrepo"
)

// readVersion finds out which of the student's submissions the entry's files are.
func (e *Submission) readVersion(isClone bool) {
	for _, file := range e.Files {
		e.Version.Upload = max(e.Version.Upload, file.Number)
	}
	if !isClone {
		return
	}
	head, err := gitrepo.Read(e.Files[0].Path, intake.ProgramFiles)
	if err != nil { // it is graded like any other folder
		e.Version.Unreadable = err.Error()
		return
	}
	e.Version = students.Version{Commit: head.Commit, History: strings.Join(head.History, " "), IsPinned: head.IsPinned}
	e.Version.Program = head.Program
	if head.Upstream != nil {
		e.Version.Upstream = head.Upstream.Commit
	}
	e.Version.PastPin = (*students.Branch)(head.PastPin)
	if head.Upstream != nil || head.Gone != "" || head.Later != nil {
		e.Version.Fetched = &students.Fetched{Upstream: (*students.Branch)(head.Upstream), Gone: head.Gone}
	}
	for _, branch := range head.Later {
		e.Version.Fetched.Later = append(e.Version.Fetched.Later, students.Branch(branch))
	}
}
