package moodle

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A File is a file in Moodle. Its name and folder are chosen by whoever uploaded it.
type File struct {
	Name         string `json:"filename"`
	Folder       string `json:"filepath"` // such as "/" or "/src/"
	Size         int64  `json:"filesize"`
	URL          string `json:"fileurl"`
	TimeModified time.Time
}

// plugins are the parts of a submission or of feedback, one for each type that is switched on.
type plugins []struct {
	Type      string
	FileAreas []struct {
		Area  string
		Files []File
	}
	EditorFields []Text
}

// A Text is the content of an editor.
type Text struct {
	Text   string
	Format int // such as 1 for HTML
}

// files returns the uploaded files, sorted by their paths. The pictures in a text are not among them.
func (all plugins) files() []File { return all.filesOf("file", "") }

// filesOf returns the files of one area of a plugin, or of all its areas for "".
func (all plugins) filesOf(kind, name string) (files []File) {
	for _, plugin := range all {
		for _, area := range plugin.FileAreas {
			if plugin.Type == kind && (name == "" || area.Area == name) {
				files = append(files, area.Files...)
			}
		}
	}
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Folder+a.Name, b.Folder+b.Name) })
	return files
}

// A SubmissionRecord is one attempt of a student or group. The zero value stands for none.
type SubmissionRecord struct {
	ID              int64
	UserID, GroupID int64  // UserID is 0 for the submission of a group
	Attempt         int    `json:"attemptnumber"` // counted from 0
	Status          string // "new", "draft", "submitted" or "reopened"
	TimeModified    time.Time
	Plugins         plugins
}

// Files returns the files that were handed in.
func (s SubmissionRecord) Files() []File { return s.Plugins.files() }

// Text returns the HTML that the student has typed into Moodle, or "".
func (s SubmissionRecord) Text() string { return s.Plugins.text("onlinetext").Text }

func (all plugins) text(kind string) Text {
	for _, plugin := range all {
		if plugin.Type == kind && len(plugin.EditorFields) > 0 {
			return plugin.EditorFields[0]
		}
	}
	return Text{}
}

// HasWork reports whether the attempt has files or text.
func (s SubmissionRecord) HasWork() bool { return len(s.Files()) > 0 || s.Text() != "" }

// IsDraft reports whether the student has yet to press Submit.
func (s SubmissionRecord) IsDraft() bool { return s.Status == "draft" }

// Version returns a string that changes whenever the student hands in again, or "" if there is no work. A new
// submission keeps the id, the attempt and the files' addresses, so the times and sizes have to tell.
func (s SubmissionRecord) Version() string {
	if !s.HasWork() {
		return ""
	}
	digest := sha256.New()
	fmt.Fprintln(digest, s.ID, s.Attempt, s.Status, s.TimeModified.Unix())
	for _, file := range s.Files() {
		fmt.Fprintf(digest, "%q %d %d\n", file.Folder+file.Name, file.Size, file.TimeModified.Unix())
	}
	return fmt.Sprintf("%x", digest.Sum(nil)[:8])
}

// Lateness returns how long after a due date the work was last changed. It is 0 for work that was in time, and if there
// is no work or no date.
func (s SubmissionRecord) Lateness(due time.Time) time.Duration {
	if due.IsZero() || !s.HasWork() {
		return 0
	}
	return max(s.TimeModified.Sub(due), 0)
}
