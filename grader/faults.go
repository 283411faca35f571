package grader

import (
	"cmp"
	"slices"
	"strconv"

	"isrgrade/runner/toolchain"
)

// A program may have several faults: named mistakes (each a [Claim]), wrong rules without a name (each a
// [Behavior]), an unwritten stage, a crash. Each has a string key, by which an [Example], a [Location] or a
// [Divergence] refers to it. The key of a named mistake is its id.

// The keys of the faults that have no name.
const (
	FaultStep        = "next-step"   // the stage of [Result.Step]
	FaultUnexplained = "unexplained" // a wrong answer that no named mistake or Behavior explains
	FaultCrash       = "crash"       // a crash or an endless loop
)

// BehaviorKey returns the key of the i'th element of [Result.Behavior].
func BehaviorKey(i int) string { return "behavior-" + strconv.Itoa(i+1) }

// Step is what the author of an unfinished program should write next.
type Step struct {
	Stage string `json:"stage"` // the earliest stage that fails
	Title string `json:"title"`
	Rule  string `json:"rule"` // the stage's rule, with the names of the trace format in use
	// Counterexample is a trace of that stage on which the program fails, or nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// IOError is a fault in how a program reads, prints or exits. It must be fixed before any wrong rule.
type IOError struct {
	ID    string `json:"id"`
	Title string `json:"title"` // a few words, such as "a debug print on standard output"
	Hint  string `json:"hint"`  // the element of [Result.Hints] that describes it
}

// Condition is a property of traces without which the program was never seen to fail.
type Condition struct {
	ID   string `json:"id"`
	Text string `json:"text"` // completes "Your program goes wrong only when"
	// Of counts the new traces that meet the condition and were run, and Failed those that the program failed.
	// Others counts the traces that do not meet it and were run. The program passed all of these.
	Failed int `json:"failed"`
	Of     int `json:"of"`
	Others int `json:"others"`
	// Besides reports that the program has other faults too, whose failures were not counted.
	Besides bool `json:"besides,omitempty"`
	// Slips describes the usual causes in the program's language, one sentence each.
	Slips []string `json:"slips,omitempty"`
	// Words are lower-case keywords of the source lines that are likely to hold such a cause.
	Words []string `json:"-"`
}

// Risk is a reason for which the tests of an online course may reject a program, whatever its points here.
type Risk = toolchain.Risk

// IsShown reports whether a trace was found on which the program makes this mistake alone. Results of
// releases up to 1.2.0 do not say, and count as shown.
func (c Claim) IsShown() bool { return c.Shown == nil || *c.Shown }

// MistakesByStage returns the mistakes in the order of their stages. Those that only mean that a stage is not begun
// come last.
func (r Result) MistakesByStage() []Claim {
	written := slices.IndexFunc(r.Mistakes, func(c Claim) bool { return c.StandsFor(r.NotBegun) })
	if written < 0 {
		written = len(r.Mistakes)
	}
	sorted := slices.Clone(r.Mistakes)
	slices.SortStableFunc(sorted[:written], func(a, b Claim) int { return cmp.Compare(a.Stage, b.Stage) }) // a stage's id begins with its number
	return sorted
}

// Example is a trace that shows one fault.
type Example struct {
	Fault string // the fault's key
	*Counterexample
}

// Examples returns the trace of each fault that has one, in the order in which a report lists them. No fault
// and no trace occurs twice. Of the broken rules, only the first counts.
func (r Result) Examples() []Example {
	var all []Example
	add := func(key string, c *Counterexample) {
		if c != nil && !slices.ContainsFunc(all, func(e Example) bool { return e.Fault == key || e.Trace == c.Trace }) {
			all = append(all, Example{key, c})
		}
	}
	if r.Step != nil {
		add(FaultStep, r.Step.Counterexample)
	}
	if broken := r.BrokenRules(); len(broken) > 0 {
		add(broken[0].Key(), broken[0].Counterexample)
	}
	for _, claim := range r.MistakesByStage() {
		add(claim.ID, claim.Counterexample)
	}
	for i, behavior := range r.Behavior {
		add(BehaviorKey(i), behavior.Counterexample)
	}
	if r.Remaining != nil {
		add(FaultUnexplained, r.Remaining.Counterexample)
	}
	if r.Counterexample != nil {
		add(r.counterexampleFault(), r.Counterexample)
	}
	return all
}

// counterexampleFault returns the key of the fault that r.Counterexample shows.
func (r Result) counterexampleFault() string {
	switch c := r.Counterexample; {
	case c.Mistake != "":
		return c.Mistake
	case len(r.Mistakes) > 0 && r.Mistakes[0].IsShown() && (c.Minimal == Shortest || len(r.Mistakes) == 1 && r.Mistakes[0].Exact()):
		return r.Mistakes[0].ID // earlier releases did not always set c.Mistake
	case len(r.Behavior) == 1:
		return BehaviorKey(0)
	case c.Verdict == RunTimeError:
		return FaultCrash
	}
	return FaultUnexplained
}
