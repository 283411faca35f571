package export

import "cmp"

// A fileState has the three versions of a file that an export compares. Each is a digest, or "" if there is no such version.
type fileState struct {
	name   string
	owner  Kind
	wanted string // what a new export would have
	last   string // what the record says was last written
	found  string // what the destination has now
}

// An Action is what an export does with one file.
type Action int

const (
	// Keep leaves a file about which there is nothing to say.
	Keep Action = iota
	// Add writes a file that is missing.
	Add
	// Replace writes over a file that is as it was last written.
	Replace
	// Remove deletes a file that is no longer wanted, and that nobody has edited.
	Remove
	// RenameStarter appends [StarterSuffix] to the name of a starter that may have been edited.
	RenameStarter
	// LeaveDifferent leaves a file that is neither as wanted nor as last written.
	LeaveDifferent
	// LeaveStray leaves a file that is not wanted, but may be somebody's work.
	LeaveStray
	// LeaveStarter leaves a starter that was not written for these settings.
	LeaveStarter
	// LeaveMissing does not bring back a deleted starter, since the program may now have another name.
	LeaveMissing
)

// StarterSuffix ends the name of an edited starter in an updated zip file, so that it cannot replace a student's program.
const StarterSuffix = ".starter.txt"

// A Plan lists the names of the files for each action.
type Plan map[Action][]string

// IsComplete reports whether the destination is up to date once the plan has been carried out.
func (p Plan) IsComplete() bool {
	return len(p[LeaveDifferent])+len(p[LeaveStray])+len(p[LeaveStarter])+len(p[LeaveMissing]) == 0
}

// A policy has what a plan depends on besides the files.
type policy struct {
	mayRemove      bool
	restoreStarter bool
	omitStarters   bool // see [Destination.OmitsStarters]
}

// plan decides what to do with each file. It neither reads nor writes anything.
func (p policy) plan(files []fileState) Plan {
	plan := Plan{}
	for _, file := range files {
		action := p.action(file)
		plan[action] = append(plan[action], file.name)
	}
	return plan
}

func (p policy) action(f fileState) Action {
	switch {
	case f.owner == starterOwner && p.omitStarters:
		return omittedStarterAction(f)
	case f.found == f.wanted:
		return Keep
	case f.owner == starterOwner:
		return p.starterAction(f)
	case f.found == "":
		return Add
	case f.wanted == "" && f.found == f.last && p.mayRemove:
		return Remove
	case f.wanted == "":
		return LeaveStray
	case f.found == f.last:
		return Replace
	}
	return LeaveDifferent
}

// starterAction never changes a starter that exists, because Git would carry that change into the students' programs.
func (p policy) starterAction(f fileState) Action {
	switch {
	case f.found == "" && (f.last == "" || p.restoreStarter):
		return Add
	case f.found == "":
		return LeaveMissing
	case f.wanted != "" && f.wanted == f.last: // It is the right starter, and somebody has edited it.
		return Keep
	}
	return LeaveStarter
}

func omittedStarterAction(f fileState) Action {
	switch f.found {
	case "":
		return Keep
	case f.last, f.wanted:
		return Remove
	}
	return RenameStarter
}

// recordAfter returns the record's entry for a file after an action, and reports whether it has one.
func (f fileState) recordAfter(action Action) (recordedFile, bool) {
	// A case that the export did not write may be the instructor's original, which a later update must not remove.
	mayBeOriginal := CaseFolder(f.name) != "" && f.last == ""
	switch {
	case action == Add, action == Replace, f.wanted != "" && f.found == f.wanted && !mayBeOriginal:
		return recordedFile{f.owner, f.wanted}, true
	case f.owner == starterOwner: // The entry outlives the file, so that a later update still knows the name for a starter's.
		return recordedFile{f.owner, f.last}, cmp.Or(f.last, f.found) != ""
	}
	return recordedFile{f.owner, f.last}, f.last != "" && action != Remove
}
