package class

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/intake/gitrepo"
)

// readVersion finds out which of the student's submissions the entry's files are.
func (e *Entry) readVersion() {
	for _, file := range e.Files {
		e.version.Upload = max(e.version.Upload, file.Number)
	}
	e.isClone = len(e.Files) == 1 && gitrepo.IsClone(e.Files[0].Path)
	if !e.isClone {
		return
	}
	// A repository that is empty or cannot be read is graded like any other folder.
	head, err := gitrepo.Read(e.Files[0].Path)
	if err != nil {
		return
	}
	e.version = students.Version{Commit: head.Commit, History: strings.Join(head.History, " "), IsPinned: head.IsPinned}
	if head.Upstream != head.Commit {
		e.version.Upstream = head.Upstream
	}
}

// KeepCloneIDs gives each clone the id that it had in the last run. An id is the clone's name without the prefix that
// the names share, so a further clone could otherwise change all ids.
func (m *Memory) KeepCloneIDs(entries []Entry) {
	lastID, lastPrefix := map[string]string{}, ""
	for _, stored := range slices.Concat(m.previous.Gone, m.previous.Entries) {
		if prefix, found := strings.CutSuffix(stored.Program, stored.ID); found {
			lastID[stored.Program] = stored.ID
			lastPrefix = max(lastPrefix, prefix)
		}
	}
	renamed := slices.Clone(entries)
	isTaken := map[string]bool{}
	for i, e := range entries {
		user, hasPrefix := strings.CutPrefix(e.Program, lastPrefix)
		switch {
		case !e.isClone || e.sharedID != "":
		case lastID[e.Program] != "":
			renamed[i].ID = lastID[e.Program]
		case hasPrefix && lastPrefix != "" && user != "":
			renamed[i].ID = user
		}
		if isTaken[renamed[i].ID] {
			return
		}
		isTaken[renamed[i].ID] = true
	}
	order := downloadname.IDOrder()
	slices.SortStableFunc(renamed, func(a, b Entry) int { return order(a.ID, b.ID) })
	copy(entries, renamed)
}
