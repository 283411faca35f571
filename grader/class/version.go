package class

import (
	"strings"

	"isrgrade/grader/class/students"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/gitrepo"
)

// readVersion finds out which of the student's submissions the entry's files are.
func (e *Entry) readVersion(isClone bool) {
	for _, file := range e.Files {
		e.version.Upload = max(e.version.Upload, file.Number)
	}
	if !isClone {
		return
	}
	head, err := gitrepo.Read(e.Files[0].Path, intake.ProgramFiles)
	if err != nil { // it is graded like any other folder
		e.version.Unreadable = err.Error()
		return
	}
	e.version = students.Version{Commit: head.Commit, History: strings.Join(head.History, " "), IsPinned: head.IsPinned}
	e.version.Program = head.Program
	if head.Upstream != nil {
		e.version.Upstream = head.Upstream.Commit
	}
	e.version.PastPin = (*students.Branch)(head.PastPin)
	if head.Upstream != nil || head.Gone != "" || head.Later != nil {
		e.version.Fetched = &students.Fetched{Upstream: (*students.Branch)(head.Upstream), Gone: head.Gone}
	}
	for _, branch := range head.Later {
		e.version.Fetched.Later = append(e.version.Fetched.Later, students.Branch(branch))
	}
}
