package decision

import "isrgrade/grader/internal/wording"

// An Entry is a line of the list "Needs your attention" that comes from a decision or a grade sheet, and not from a result.
type Entry struct {
	Kind   EntryKind `json:"kind"`
	ID     string    `json:"id"` // of the submission, or of the student who has none
	Text   string    `json:"text"`
	Detail string    `json:"detail,omitempty"` // distinguishes it from the student's other entries of this kind
	Stays  bool      `json:"stays,omitempty"`  // no decision can settle it
}

// An EntryKind selects the title under which an [Entry] is listed.
type EntryKind string

// The kinds of [Entry]. Output folders store them.
const (
	KindUnfilled        EntryKind = "cell left unchanged"
	KindNotInSheet      EntryKind = "not in the sheet"
	KindNoSubmission    EntryKind = "no submission"
	KindMatch           EntryKind = "match"
	KindRemovedOverride EntryKind = "removed override"
	KindPendingProgram  EntryKind = "pending program"
	KindMissingProgram  EntryKind = "missing program"

	KindRollback     EntryKind = "return"
	KindConflict     EntryKind = "conflict"
	KindOutdated     EntryKind = "outdated"
	KindOneMember    EntryKind = "one member"
	KindFromFirstRun EntryKind = "inherited"
)

// Key identifies the entry among the facts of its student. It is "" if no decision can settle the entry.
func (e Entry) Key() string {
	if e.Stays {
		return ""
	}
	return wording.JoinWith(KeyDetail, string(e.Kind), e.Detail)
}

// These are the keys of some entries. Output folders store keys, so they must not change.
const (
	KeyLate         = "late"
	KeyDraft        = "draft"
	KeyAboveMaximum = "above the maximum"
	KeyNotInSheet   = string(KindNotInSheet)
	KeyDetail       = ": " // separates the kind of an entry from what distinguishes it
)
