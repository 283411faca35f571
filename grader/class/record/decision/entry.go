package decision

import (
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// An Entry is a line of the list "Needs your attention" that comes from a decision or a grade sheet, and not from a result.
type Entry struct {
	Kind           EntryKind `json:"kind"`
	ID             string    `json:"id"`   // the id of the submission, or of the student if there is no submission
	Text           string    `json:"text"` // the whole line; [Entry.Saying] sets it together with its parts
	Message        `json:"message,omitzero"`
	Detail         string `json:"detail,omitempty"` // distinguishes a student's entries of the same kind
	NotDismissible bool   `json:"stays,omitempty"`  // whether it stays listed whatever the instructor decides
	// CanZero is set for a student without a submission to whom --zero-missing would give 0.
	CanZero bool `json:"can_zero,omitempty"`
	// DependsOn is the id of a submission that keeps the student from getting a zero, because it may be theirs.
	DependsOn string `json:"depends_on,omitempty"`
	// Submissions has the ids of all of a student's submissions for [KindSeveral], and of the unmatched one for
	// [KindNamed].
	Submissions []string `json:"submissions,omitempty"`
	// Folder is the folder or archive that batch must grade to end an entry of [KindUngraded], or "" if none suffices.
	Folder string `json:"folder,omitempty"`
	// IsReverted is set for a return to replaced files that a merge has undone.
	IsReverted bool `json:"-"`
}

// A Message holds the parts of a line of the list. Each may be empty.
type Message struct {
	Student string `json:"student,omitempty"` // the name and the id
	Problem string `json:"problem,omitempty"`
	Advice  string `json:"advice,omitempty"` // what follows, which several students often share
}

// About returns a message whose problem is the person's note.
func About(person students.Person, advice string) Message {
	student := students.Person{ID: person.ID, Name: person.Name}.Label()
	return Message{Student: student, Problem: person.Note, Advice: advice}
}

// Line returns the whole message.
func (m Message) Line() string {
	return result.WithAdvice(wording.JoinWith(": ", m.Student, m.Problem), m.Advice)
}

// Saying returns the entry with the given message.
func (e Entry) Saying(m Message) Entry {
	e.Message = m
	e.Text = m.Line()
	return e
}

// An EntryKind selects the title under which an [Entry] is listed.
type EntryKind string

// The kinds of [Entry]. Output folders store these strings, so they must not change.
const (
	KindUnfilled       EntryKind = "cell left unchanged"
	KindNotInSheet     EntryKind = "not in the sheet"
	KindNoSubmission   EntryKind = "no submission"
	KindMatch          EntryKind = "match"
	KindPendingProgram EntryKind = "pending program"
	KindMissingProgram EntryKind = "missing program"

	KindUngraded      EntryKind = "ungraded work"
	KindNotDownloaded EntryKind = "not downloaded"
	KindNamed         EntryKind = "named by"
	KindLostChoice    EntryKind = "lost choice"
	KindHeldDraft     EntryKind = "held draft" // makes the question about a draft hold the score
	KindDoubt         EntryKind = "doubt"
	KindSeveral       EntryKind = "one of several"

	KindRollback EntryKind = "return"
	KindConflict EntryKind = "conflict"
	KindOutdated EntryKind = "outdated"
)

// Key returns the string that distinguishes the entry from the student's other entries. A decision stores the keys of the
// entries that it settles (removes from the list) in its [Facts]. Key returns "" if no decision can settle the entry.
func (e Entry) Key() string {
	if e.NotDismissible {
		return ""
	}
	return wording.JoinWith(KeyDetail, string(e.Kind), e.Detail)
}

// These are the keys (see [Entry.Key]) of the entries for which decisions have special rules. Output folders store keys, so
// they must not change.
const (
	KeyZero            = "zero"
	KeyCostlyFault     = "costly" + KeyDetail + "one fault"
	KeyUnreadable      = "costly" + KeyDetail + "unreadable replies"
	KeyZeroByDeduction = KeyZero + KeyDetail + "by deduction"
	KeyEditedCases     = "edited cases"
	KeyHiddenCases     = "hidden cases"
	KeyCrashes         = "crashes"
	KeyHangs           = "hangs"
	KeyLate            = "late"
	KeyDraft           = "draft"
	KeyNotInRoster     = "not in the roster"
	KeyNotInSheet      = string(KindNotInSheet)
	KeyDetail          = ": " // not a key, but the separator between an entry's Kind and Detail in a key

	KeyZeroByRule = KeyLate + KeyDetail + "replaced a version"
)
