package grader

import "slices"

// Location is a source line at which a program is probably wrong.
type Location struct {
	File     string `json:"file"` // relative to the submission; its base name if it is a single file
	Line     int    `json:"line"`
	Evidence string `json:"evidence"` // one of the Evidence constants
	// Source is the text of the line, and Fix the text after an edit that makes every case pass.
	// Results hold no source, so a page takes the line from the source that it shows.
	Source string `json:"-"`
	Fix    string `json:"fix,omitempty"`
	// Message is the compiler's warning, or the error at which only a debug build stops.
	Message string `json:"message,omitempty"`
	// NotRun says that a line which writes the wrong variable did not run for the command.
	NotRun bool `json:"not_run,omitempty"`
}

// The kinds of evidence for a location, strongest first.
const (
	EvidenceEdit    = "edit"    // a small change of the line makes every case pass
	EvidenceCrash   = "crash"   // the program crashed or looped there
	EvidenceState   = "state"   // the line writes the first wrong variable
	EvidenceWarning = "warning" // the compiler warns of the line
)

// Divergence is the first variable of a program that differs from the reference's state.
type Divergence struct {
	Command  string `json:"command"` // after which it differs, as the program read it
	Variable string `json:"variable"`
	Actual   string `json:"actual"`
	Expected string `json:"expected"`
	// Repeats counts the earlier commands of the trace that read the same as Command.
	Repeats int `json:"-"`
}

// CrashedVisibly reports whether a visible case or an unscored trace ended with a run-time error.
// If none did, a location with EvidenceCrash and no Message is that of an endless loop.
func (r Result) CrashedVisibly() bool {
	if r.Verdict == Accepted && r.Counterexample != nil {
		return r.Counterexample.Verdict == RunTimeError
	}
	return slices.ContainsFunc(r.Cases, func(one CaseResult) bool { return !one.Hidden && one.Verdict == RunTimeError })
}
