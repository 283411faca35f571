package result

// Evidence is what a person needs to understand one failed run.
type Evidence struct {
	Trace     []string `json:"trace"`            // input lines up to the command that differs
	Rest      []string `json:"rest,omitempty"`   // the input lines after that
	Expected  []string `json:"expected"`         // output lines up to the one that differs
	Actual    []string `json:"actual"`           // as printed; very long lines are truncated
	Reasoning []string `json:"reasoning"`        // the reference's explanation of the last commands of Trace
	Stderr    []string `json:"stderr,omitempty"` // the last lines of standard error
	// EarlierStderr has the lines before those, as far as the runner has kept them.
	EarlierStderr []string `json:"-"`
	Diff          []string `json:"diff,omitempty"`     // a diff of the whole output, with " ", "-" and "+" lines
	Replayed      string   `json:"replayed,omitempty"` // arguments of check that run just this case
	// Notes is the part of Reasoning that leads to the right reply.
	Notes []Note `json:"-"`
}

// Counterexample is a small trace on which the program was seen to fail.
type Counterexample struct {
	Trace     string   `json:"trace"` // the whole trace file, with the expected replies
	Commands  int      `json:"commands"`
	Minimal   string   `json:"minimal"`           // Shortest, OneMinimal or Reduced
	Mistake   string   `json:"mistake,omitempty"` // id of the mistake whose example this is, if any
	Line      int      `json:"line"`              // the first wrong output line, from 1
	Command   string   `json:"command"`
	Expected  []string `json:"expected"`
	Actual    []string `json:"actual"`
	Field     string   `json:"field,omitempty"`
	Verdict   Verdict  `json:"verdict"`
	Reasoning []string `json:"reasoning"`        // the reference's explanation of each command
	Stderr    []string `json:"stderr,omitempty"` // the last lines of standard error on this trace, at most ten
	// EarlierStderr has the lines before those, as far as the runner has kept them.
	EarlierStderr []string `json:"-"`
	// CrashStep is the position, from 1, of the command at which the program crashes, or 0 if that is not known.
	CrashStep int `json:"crash_step,omitempty"`
	// Difference describes in words where the output first differs. It is nil unless the verdict is WrongAnswer.
	Difference *Difference `json:"difference,omitempty"`
	// Changes holds the positions, from 1, of the commands whose reasoning a report always shows. These are the commands that
	// change the ISR, the leader, the epoch or the high watermark, that leave a request waiting, or that are about one broker.
	Changes []int `json:"changes,omitempty"`
	// Notes is the part of Reasoning that leads to the right reply.
	Notes []Note `json:"-"`
}

// Crash describes a visible case on which the program crashes.
type Crash struct {
	Case string `json:"case"`
	// AfterWrongReply is set if the program prints a wrong reply when the case ends before the crashing command.
	AfterWrongReply bool `json:"after_wrong_reply,omitempty"`
	// Counterexample is a reduced trace with the same crash, or nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// The values of Counterexample.Minimal, which say how small a counterexample is known to be.
const (
	Shortest   = "shortest"    // a search within bounds found no shorter trace that shows this mistake
	OneMinimal = "one-minimal" // the program passes if any one command is removed
	Reduced    = "reduced"     // smaller than the failing case, but a still smaller one may fail
)

// UnscoredTrace is the value of Flaky.Case if the input was not a case, but one of the extra traces that are worth no points.
const UnscoredTrace = "an unscored trace"

// Flaky holds two different outputs of a program for the same input.
type Flaky struct {
	Case   string   `json:"case"`
	First  []string `json:"first"`
	Second []string `json:"second"`
}
