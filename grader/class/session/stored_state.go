package session

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// StoredState holds the settings that an output folder stores from its last run, so that the user need not
// give them again: how to grade, the title and the roster.
type StoredState struct {
	Notes []string // messages for the user about reused settings

	out        string            // the output folder
	Previous   manifest.Manifest // describes the last run
	RosterCopy folder.Roster
	rosterErr  error // why the stored roster cannot be read
}

// LoadState reads the settings stored in the output folder out, which need not exist.
func LoadState(out string) *StoredState {
	m := &StoredState{out: out}
	if out == "" {
		return m
	}
	var err error
	if m.Previous, err = folder.Folder(out).Manifest(); err != nil {
		return m // if the folder is unusable, Run reports that later
	}
	m.RosterCopy, m.rosterErr = folder.Folder(out).Roster()
	m.RosterCopy.File = m.Relocate(m.RosterCopy.File)
	return m
}

// Relocate is [manifest.Manifest.Relocate] for a path that the last run has stored.
func (m *StoredState) Relocate(path string) string { return m.Previous.Relocate(path, m.out) }

// CheckRelease returns a *NewerError if the output folder was written by a newer release, and otherwise nil.
func (m *StoredState) CheckRelease() error {
	if m.out == "" {
		return nil
	}
	return folder.Folder(m.out).CheckSchema()
}

func (m *StoredState) note(format string, args ...any) {
	m.Notes = append(m.Notes, fmt.Sprintf(format, args...))
}

// Title returns the title of the last run, or "" if that run had the default title, which is the name
// of the class's folder.
func (m *StoredState) Title() string {
	if m.Previous.Title == filepath.Base(m.Previous.Folder) {
		return ""
	}
	return m.Previous.Title
}

// RosterFile returns the file that the stored roster was read from, or "". A mirror's is no file of the user.
func (m *StoredState) RosterFile() string {
	if filepath.Base(m.RosterCopy.File) == mirror.RosterFile {
		return ""
	}
	return m.RosterCopy.File
}

// Roster reads the roster in file. It falls back on the stored copy if file is "", or if the copy was
// made from file and file no longer exists. It returns nil if file is "" and there is no stored copy.
func (m *StoredState) Roster(file string) (*collect.Roster, error) {
	if file != "" {
		roster, err := collect.ReadRoster(file)
		if !errors.Is(err, fs.ErrNotExist) || osfile.AbsPath(file) != m.RosterCopy.File {
			return roster, err
		}
	}
	if m.rosterErr != nil {
		return nil, fmt.Errorf("%w; give --roster again", m.rosterErr)
	}
	if m.RosterCopy.File == "" {
		return nil, nil
	}
	m.note("using the copy of the roster %s in %s", filepath.Base(m.RosterCopy.File), m.out)
	if now, err := folder.ReadRegularFile(m.RosterCopy.File); err == nil && !bytes.Equal(now, m.RosterCopy.Content) {
		m.note("%s has changed since; give it with --roster to use it", m.RosterCopy.File)
	}
	return collect.ParseRoster(m.RosterCopy.File, m.RosterCopy.Content)
}

// StoredRoster returns the copy of the roster, or nil if there is none that can be read.
func (m *StoredState) StoredRoster() *collect.Roster {
	roster, _ := m.Roster("")
	if roster != nil {
		roster.Listed().FindIDColumn(m.Previous.Submissions)
	}
	return roster
}

// RosterWithNewLateness returns the file of the stored roster if its lateness has been edited since, and otherwise "".
// Moodle's worksheet does not count, because a later download of it may be about files that have not been downloaded.
func (m *StoredState) RosterWithNewLateness() string {
	file := m.RosterFile()
	content, err := folder.ReadRegularFile(file)
	if err != nil || bytes.Equal(content, m.RosterCopy.Content) {
		return ""
	}
	now, nowErr := collect.ParseRoster(file, content)
	stored, storedErr := collect.ParseRoster(file, m.RosterCopy.Content)
	if nowErr != nil || storedErr != nil || now.IsWorksheet() || !now.List.ChangesLateness(stored.List) {
		return ""
	}
	return file
}

// IfNewerRoster returns the path of a sheet if it is another download of the stored roster, and otherwise "". Under
// another name, that must be a worksheet with all of the roster's students, since a section's would drop the others.
func (m *StoredState) IfNewerRoster(sheet string) string {
	now, err := collect.ReadRoster(sheet)
	if err != nil || m.RosterCopy.File == "" || bytes.Equal(now.Stored().Content, m.RosterCopy.Content) {
		return ""
	}
	if osfile.SameFile(sheet, m.RosterCopy.File) {
		return sheet
	}
	stored := m.StoredRoster()
	if !stored.IsWorksheet() || !now.IsWorksheet() {
		return ""
	}
	hasRow := map[string]bool{}
	for _, student := range now.Listed().List().Students {
		hasRow[student.ParticipantNumber()] = true
	}
	for _, student := range stored.Listed().List().Students {
		if !hasRow[student.ParticipantNumber()] {
			return ""
		}
	}
	return sheet
}

// HasRun reports whether a run has stored its state in the output folder.
func (m *StoredState) HasRun() bool { return m.Previous.Schema != "" }

// Settings returns the encoded grading options of the last run.
func (m *StoredState) Settings() []byte { return m.Previous.Settings }

// ConfigFile returns the last configuration file that a run was given.
func (m *StoredState) ConfigFile() manifest.ConfigFile { return m.Previous.Config }

// Show returns how much the last run's reports revealed of hidden cases, or "".
func (m *StoredState) Show() result.Show { return m.Previous.Show }

// Site returns the web site that the last run's pages linked to.
func (m *StoredState) Site() string { return m.Previous.Site }

// Feedback returns the platform for which the last run wrote FeedbackFile. It returns "" if that run wrote none, or if
// the file cannot be written for the given submissions, because their file names lack that platform's ids.
func (m *StoredState) Feedback(submissions []collect.Submission) pages.Platform {
	platform := pages.RememberedFeedback(m.out, m.Previous)
	if pages.CheckFeedback(platform, collect.ToStored(submissions), "") != nil {
		return ""
	}
	return platform
}

// JoinRoster is like [Roster.Join], and adds a note on which columns were read if the roster lacks names or ids. It
// returns an *inputfile.Error if the roster has no column of ids, or is new and has no header row.
func (m *StoredState) JoinRoster(r *collect.Roster, submissions []collect.Submission) (*students.RosterGaps, error) {
	gaps := r.Join(submissions)
	if err := r.List.CheckHeader(collect.ToStored(submissions)); err != nil {
		if !bytes.Equal(r.Source.Content, m.RosterCopy.Content) {
			return gaps, err
		}
		m.note("%v; then give it with --roster", err) // An earlier run has accepted it.
	}
	note, err := r.List.CheckColumns(len(submissions), gaps)
	if note != "" {
		m.note("%s", note)
	}
	return gaps, err
}
