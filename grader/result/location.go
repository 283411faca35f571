package result

import (
	"slices"
)

// Location is a source line at which a program is probably wrong.
type Location struct {
	File     string `json:"file"` // relative to the submission; its base name if it is a single file
	Line     int    `json:"line"`
	Evidence string `json:"evidence"` // one of the Evidence constants
	// Source is the text of the line, and Fix is its text after the edit. Source
	// is not stored in JSON, so an HTML report takes the line from the source file that it displays.
	Source string `json:"-"`
	Fix    string `json:"fix,omitempty"`
	// Message is the compiler's warning, the message of a run-time check that fails only in a debug
	// build, [StackOverflow], the misspelled word, or what the line tests and which code belongs beside it.
	Message string `json:"message,omitempty"`
	// Warning is the compiler's warning about a line that has other evidence too.
	Warning string `json:"warning,omitempty"`

	// Fault is the key of the fault that this line belongs to, as in [Example], or "" if that is unknown.
	Fault string `json:"fault,omitempty"`

	// Change is the kind of the edit: a Change constant, or "" if text on the line is replaced.
	Change string `json:"change,omitempty"`
	// Subject says what is replaced: a Subject constant, or "" if Change is set or no constant fits.
	Subject string `json:"subject,omitempty"`
	// Patch is the complete edit. Patch and Fix are set only if the user asked to see fixes.
	Patch *Patch `json:"patch,omitempty"`
	// Joint reports that this edit is one of a pair: the cases pass only if the other location with Joint set is edited too.
	Joint bool `json:"joint,omitempty"`
	// Scope says what the edit achieves if it fixes only a part of the program. It is nil if every visible case then passes.
	Scope *FixScope `json:"scope,omitempty"`
	// Fixed and Failed are set for EvidencePartial. Failed is the number of cases that the program fails, and Fixed is how
	// many of them pass after the edit.
	Fixed  int `json:"fixed,omitempty"`
	Failed int `json:"failed,omitempty"`
	// Unconfirmed is set for EvidencePartial if the search ended while it was testing the edit. Fixed then counts only the
	// cases that were run.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
}

// StackOverflow is the Message of a crash in which the stack overflowed. The line then only identifies the function.
const StackOverflow = "stack overflow"

// IsEdit reports whether the line was found by editing it: the edited program was run, and did better than the original.
func (l Location) IsEdit() bool { return l.Evidence == EvidenceEdit || l.Evidence == EvidencePartial }

// FixesAll reports whether the edit makes every visible case pass, either alone or, if Joint is set, together with its
// partner.
func (l Location) FixesAll() bool { return l.Evidence == EvidenceEdit && l.Scope == nil }

// FixesAllAlone reports whether that is confirmed, and needs no second edit.
func (l Location) FixesAllAlone() bool { return l.FixesAll() && !l.Joint && !l.Unconfirmed }

// Patch deletes lines of a file, starting at Line, and inserts others in their place.
// Line counts from 1 in the unedited file, and the lines have no line ends.
type Patch struct {
	Line   int      `json:"line"`
	Delete int      `json:"delete"`
	Insert []string `json:"insert"`
}

// FixScope lists the ids of the stages whose visible cases pass after an edit. The list is empty for an edit that is known
// only to remove the fault [Location.Fault], without breaking a rule that the program kept before.
type FixScope struct {
	Stages []string `json:"stages"`
}

// The values of Location.Change. Each describes an edit to the statement that starts on the line.
const (
	ChangeMove   = "move"
	ChangeRemove = "remove"
	ChangeIndent = "indent"
	ChangeGlobal = "global" // declare the variable that the statement assigns as global
	ChangeUnwrap = "unwrap" // remove an if, and keep the statement under it
	// ChangeRemoveTest replaces an if with one of its branches. The edit's Fix says which.
	ChangeRemoveTest = "remove-test"
)

// The values of Location.Subject.
const (
	SubjectComparison  = "comparison"
	SubjectCondition   = "condition"
	SubjectLoop        = "loop"
	SubjectName        = "name"
	SubjectType        = "type"
	SubjectValue       = "value"
	SubjectDeclaration = "declaration"
	SubjectElseRemoved = "else-removed" // an else if becomes an if
	SubjectElseAdded   = "else-added"   // an if becomes an else if
	SubjectSemicolon   = "semicolon"    // a stray one is removed
	SubjectExpression  = "expression"   // any other text
)

// The kinds of evidence for a location, strongest first.
const (
	EvidenceEdit  = "edit"  // a small change of the line was seen to help; see Location.Scope
	EvidenceCrash = "crash" // the program crashed or looped there
	// EvidencePartial means that a small change of the line breaks no case, and fixes at least half of the failing
	// ones. If the change removes a statement, it need only fix the example of Location.Fault.
	EvidencePartial  = "partial"
	EvidenceNeighbor = "neighbor" // the line has a test beside which missing code belongs
	EvidenceWord     = "word"     // the line is the only one with a word that the program misspells in its output
	EvidenceWarning  = "warning"  // the compiler warns of the line
)

// CrashedVisibly reports whether the program ended with a run-time error on a visible case, or on one of
// the extra traces that are run after it passes every case. If not, a location with EvidenceCrash and no
// Message points to an endless loop.
func (r Result) CrashedVisibly() bool {
	if r.Verdict == Accepted && r.Counterexample != nil {
		return r.Counterexample.Verdict == RunTimeError
	}
	return slices.ContainsFunc(r.Cases, func(c CaseResult) bool { return !c.Hidden && c.Verdict == RunTimeError })
}
