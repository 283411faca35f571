package students

import (
	"cmp"
	"slices"
	"strings"
)

// A Version is what a download tells about which of a student's submissions it holds. The zero value means that it
// tells nothing, as in Moodle's, where only the worksheet has a date.
type Version struct {
	// Moodle identifies the work in Moodle's web service, and Changed is when its newest attempt last changed, or when
	// Gradescope got it, in Unix time.
	Moodle  string `json:"moodle,omitempty"`
	Changed int64  `json:"changed,omitempty"`
	Attempt int    `json:"attempt,omitempty"` // the number of the attempts before this one

	Upload int64  `json:"upload,omitempty"` // Canvas's highest number of an uploaded file
	Commit string `json:"commit,omitempty"` // the commit that a clone has checked out
	// History holds the abbreviated ids of that commit and of its nearest ancestors, separated by spaces.
	History string `json:"history,omitempty"`
	Program string `json:"program,omitempty"` // a digest of those files of the commit that can affect the grade
	// Upstream is the commit that was fetched for the clone's branch, if that has a later program.
	Upstream string `json:"upstream,omitempty"`
	// IsPinned is set if the instructor has checked the commit out, so that it counts even if there are newer ones.
	IsPinned   bool     `json:"pinned,omitempty"`
	Fetched    *Fetched `json:"fetched,omitempty"`    // nil if there is nothing to report
	Unreadable string   `json:"unreadable,omitempty"` // why the commit of a clone is not known
	// PastPin is the branch of a pinned commit, if that has a later program.
	PastPin *Branch `json:"past_pin,omitempty"`
}

// Fetched describes the branches of a clone that may have later work; see gitrepo.Head.
type Fetched struct {
	Upstream *Branch  `json:"upstream,omitempty"`
	Gone     string   `json:"gone,omitempty"`
	Later    []Branch `json:"later,omitempty"`
}

// A Branch is the stored form of a gitrepo.Branch.
type Branch struct {
	Name   string `json:"name"`
	Commit string `json:"commit"`
	Date   string `json:"date"` // as the commit states it
}

// IsKnown reports whether the download tells the version.
func (v Version) IsKnown() bool { return v.Upload > 0 || v.Commit != "" || v.Moodle != "" }

// HasProgramOf reports whether two commits differ at most in other files than the program's, such as feedback.
func (v Version) HasProgramOf(other Version) bool {
	return v.Program != "" && v.Program == other.Program
}

// LaterCommits returns the commits with later work that a clone has fetched, but not checked out.
func (v Version) LaterCommits() (commits []string) {
	if v.Upstream != "" {
		commits = append(commits, v.Upstream)
	}
	for _, branch := range cmp.Or(v.Fetched, new(Fetched)).Later {
		commits = append(commits, branch.Commit)
	}
	return commits
}

// IsOfClone reports whether the submission is a clone.
func (v Version) IsOfClone() bool { return v.Commit != "" || v.Unreadable != "" }

// Compare returns -1 if v was handed in before other, +1 if after, and 0 if they are the same. It reports false if
// that is not known.
func (v Version) Compare(other Version) (order int, isKnown bool) {
	switch {
	case v.Upload > 0 && other.Upload > 0:
		return cmp.Compare(v.Upload, other.Upload), true
	case v.Moodle != "" && other.Moodle != "":
		return cmp.Compare(v.Changed, other.Changed), true
	case v.Commit != "" && v.Commit == other.Commit:
		return 0, true
	case other.descendsFrom(v):
		return -1, true
	case v.descendsFrom(other):
		return +1, true
	}
	return 0, false
}

func (v Version) descendsFrom(other Version) bool {
	isOther := func(id string) bool { return strings.HasPrefix(other.Commit, id) }
	return slices.ContainsFunc(strings.Fields(v.History), isOther)
}
