package grader

import "strconv"

// This file holds what a report needs to keep a program's faults apart. Each fault has a key, by which a
// [Location] or a [Divergence] refers to it. The key of a named mistake is its id.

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
	Rule  string `json:"rule"` // the stage's rule, in the words of the dialect
	// Counterexample is a trace of that stage on which the program fails, or nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// IOError is a fault in how a program reads, prints or ends, which matters before any rule does.
type IOError struct {
	ID    string `json:"id"`
	Title string `json:"title"` // a few words, such as "a debug print on standard output"
	Hint  string `json:"hint"`  // the element of [Result.Hints] that describes it
}

// Condition is a property of traces without which the program was never seen to fail.
type Condition struct {
	ID   string `json:"id"`
	Text string `json:"text"` // completes "Your program goes wrong only when"
	// The program failed Failed of Of fresh traces that meet the condition, and none of Others that do not.
	Failed int `json:"failed"`
	Of     int `json:"of"`
	Others int `json:"others"`
	// Besides reports that the failures that other findings explain were set aside.
	Besides bool `json:"besides,omitempty"`
	// Slips are sentences on the usual causes in the program's language.
	Slips []string `json:"slips,omitempty"`
	// Words are lower-case parts of the source lines that are likely to hold such a slip.
	Words []string `json:"-"`
}

// Risk is a reason for which a course may reject a program, whatever its points here.
type Risk struct {
	ID   string `json:"id"`
	Text string `json:"text"` // one short sentence
}

// IsShown reports whether the program shows the mistake by itself. Results of releases up to 1.2.0 do not
// say, and count as shown.
func (c Claim) IsShown() bool { return c.Shown == nil || *c.Shown }

// Example is a trace that shows one fault.
type Example struct {
	Fault string // the fault's key
	*Counterexample
}

// Examples returns the trace of each fault that has one, in the order in which a report lists them.
func (r Result) Examples() []Example {
	var all []Example
	add := func(key string, trace *Counterexample) {
		for _, one := range all {
			if trace != nil && (one.Fault == key || one.Trace == trace.Trace) {
				return
			}
		}
		if trace != nil {
			all = append(all, Example{key, trace})
		}
	}
	if r.Step != nil {
		add(FaultStep, r.Step.Counterexample)
	}
	for _, claim := range r.Mistakes {
		add(claim.ID, claim.Counterexample)
	}
	for i, behavior := range r.Behavior {
		add(BehaviorKey(i), behavior.Counterexample)
	}
	if r.Remaining != nil {
		add(FaultUnexplained, r.Remaining.Counterexample)
	}
	switch c := r.Counterexample; {
	case c == nil:
	case c.Mistake != "":
		add(c.Mistake, c)
	case len(r.Mistakes) > 0 && r.Mistakes[0].IsShown() && (c.Minimal == Shortest || len(r.Mistakes) == 1 && r.Mistakes[0].Exact()):
		add(r.Mistakes[0].ID, c) // earlier releases did not always say which mistake it is
	case len(r.Behavior) == 1:
		add(BehaviorKey(0), c)
	case c.Verdict == RunTimeError:
		add(FaultCrash, c)
	default:
		add(FaultUnexplained, c)
	}
	return all
}
