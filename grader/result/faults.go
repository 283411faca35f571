package result

import (
	"cmp"
	"slices"
	"strconv"
)

// A program may have several faults: named mistakes (each a [Claim]), wrong rules without a name (each a
// [Behavior]), an unwritten stage, a crash. Each has a string key, by which an [Example] or a [Location]
// refers to it. The key of a named mistake or a [Finding] is its id; see also [Rule.Key] and [BehaviorKey].

// The keys of the faults that are neither a mistake of the catalogue, a broken rule nor a [Behavior].
const (
	FaultStep        = "next-step"   // the program is unfinished; [Diagnosis.Step] is the stage to write next
	FaultUnexplained = "unexplained" // a wrong answer that no named mistake or Behavior explains
	FaultCrash       = "crash"       // a crash or an endless loop
	FaultSize        = "size"        // the [Finding] that the program fails beyond some size
)

// FaultFurther begins the id of a [Finding] on wrong replies of another kind than any other fault shows.
const FaultFurther = "further-"

// BehaviorKey returns the key of the i'th element of [Diagnosis.Behavior].
func BehaviorKey(i int) string { return "behavior-" + strconv.Itoa(i+1) }

// Step is what the author of an unfinished program should write next.
type Step struct {
	Stage string `json:"stage"` // the earliest stage that fails
	Title string `json:"title"`
	Rule  string `json:"rule"` // the stage's rule, worded with the keywords of the dialect in use
	// Counterexample is a trace of that stage on which the program fails, or nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// Finding is a fault that one of the analyses in package diagnosis has found, and describes in its own words. Reports
// print all findings alike, so a new analysis needs no code in the reports.
type Finding struct {
	ID    string `json:"id"`    // the key of the fault
	Title string `json:"title"` // what the program does, in lower case
	Text  string `json:"text,omitempty"`
	// Counterexample is a trace that shows the fault, or nil. The search for the faulty line looks for an edit of the source
	// that makes the program pass this trace.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// A FirstFinding is the first finding of a report, together with the trace that showed it. The next check runs that trace
// again, to tell the student whether the fault is fixed.
type FirstFinding struct {
	Heading string `json:"heading"`
	Input   string `json:"input"`             // the trace that showed it
	Rule    string `json:"rule,omitempty"`    // the id of the rule that the program broke there, if the finding is a rule
	Crashed bool   `json:"crashed,omitempty"` // the finding is that the program crashed there, or reached a limit
}

// DebugPrint is the kind of [Hint] for a program that prints other lines among its replies.
const DebugPrint = "debug-print"

// RepeatsBroker is the last part of the hint about a reply that lists a broker twice. Earlier releases stored no
// other sign of [HintRepeatedBroker].
const RepeatsBroker = " names the same broker twice"

// SoleFault says how it is known that one fault explains every failed visible case. The result's other fields say which
// fault that is, unless they are concealed.
type SoleFault struct {
	Evidence string `json:"evidence"` // SoleMistake, SoleBehavior or EvidenceEdit
}

// These values of SoleFault.Evidence refer to the only element of Result.Mistakes and of Result.Behavior.
const (
	SoleMistake  = "mistake"
	SoleBehavior = "behavior"
)

// Condition is a size that is exceeded by all traces on which the program was seen to fail.
type Condition struct {
	ID   string `json:"id"`
	Text string `json:"text"` // the end of the sentence that begins "The program fails only when"
	// Or has the ids of further sizes, if Text joins several with "or". ID is that of the first.
	Or []string `json:"or,omitempty"`
	// These fields are the evidence for the condition. Of counts the traces that meet the condition and were run to test it,
	// and Failed counts those among them that the program failed. Others counts the traces that were run and do not meet the
	// condition; the program passed all of these.
	Failed int `json:"failed"`
	Of     int `json:"of"`
	Others int `json:"others"`
	// Besides is set only in results of releases up to 1.18.0, for a condition that is no size and explains only some
	// of the failures.
	Besides bool `json:"besides,omitempty"`
	// Slips describes programming errors that usually cause such failures in the program's language, one sentence each.
	Slips []string `json:"slips,omitempty"`
}

// Risk is a reason for which the tests of an online course may reject a program, whatever its points here.
type Risk struct {
	ID   string `json:"id"`
	Text string `json:"text"` // one short sentence
}

// RiskCourseTest is the id of the risk that the program fails one of the course's own tests.
const RiskCourseTest = "course-test"

// IsShown reports whether a trace was found on which the program makes this mistake alone, or which shows its effect.
// A claim for which no trace was sought counts as shown.
func (c Claim) IsShown() bool { return c.Shown == nil || *c.Shown }

// IsUnfinished reports whether the program seems to lack a whole stage.
func (r Result) IsUnfinished() bool { return r.Step != nil || len(r.NotBegun) > 0 }

// IsExact reports whether the named mistakes and the behaviors together reproduce every run.
func (r Result) IsExact() bool {
	return len(r.Behavior) > 0 || slices.ContainsFunc(r.Mistakes, Claim.Exact)
}

// Example is a trace that shows one fault.
type Example struct {
	Fault string // the key of the fault
	*Counterexample
}

// Examples returns the example trace of each fault that has one. No fault and no trace occurs twice. If one mistake or
// behavior breaks several rules, only the first of those rules is included. The order is not that of a report.
func (d Diagnosis) Examples() []Example {
	var all []Example
	add := func(fault string, c *Counterexample) {
		isSame := func(e Example) bool { return e.Fault == fault || e.Trace == c.Trace }
		if c != nil && !slices.ContainsFunc(all, isSame) {
			all = append(all, Example{fault, c})
		}
	}
	if d.Step != nil {
		add(FaultStep, d.Step.Counterexample)
	}
	for _, finding := range d.Findings {
		add(finding.ID, finding.Counterexample)
	}
	var causes []string
	for _, rule := range d.BrokenRules() {
		if !slices.ContainsFunc(rule.Faults, func(key string) bool { return slices.Contains(causes, key) }) {
			add(rule.Key(), rule.Counterexample)
			causes = append(causes, rule.Faults...)
		}
	}
	for _, claim := range d.Mistakes {
		add(claim.ID, claim.Counterexample)
	}
	for i, behavior := range d.Behavior {
		add(BehaviorKey(i), behavior.Counterexample)
	}
	if d.Remaining != nil {
		add(FaultUnexplained, d.Remaining.Counterexample)
	}
	if d.Counterexample != nil {
		add(d.counterexampleFault(), d.Counterexample)
	}
	return all
}

// FirstExample returns the trace of the next stage, or else that of the first mistake or behavior, or else that of the
// residual. It returns nil if none of them has one.
func (d Diagnosis) FirstExample() (example *Counterexample) {
	if d.Step != nil {
		example = d.Step.Counterexample
	}
	for _, claim := range d.Mistakes {
		example = cmp.Or(example, claim.Counterexample)
	}
	for _, behavior := range d.Behavior {
		example = cmp.Or(example, behavior.Counterexample)
	}
	if d.Remaining != nil {
		example = cmp.Or(example, d.Remaining.Counterexample)
	}
	return example
}

// counterexampleFault returns the key of the fault that d.Counterexample shows.
func (d Diagnosis) counterexampleFault() string {
	switch c := d.Counterexample; {
	case c.Mistake != "":
		return c.Mistake
	case len(d.Mistakes) > 0 && d.Mistakes[0].IsShown() &&
		(c.Minimal == Shortest || len(d.Mistakes) == 1 && d.Mistakes[0].Exact()):
		return d.Mistakes[0].ID // earlier releases did not always set c.Mistake
	case len(d.Behavior) == 1:
		return BehaviorKey(0)
	case c.Verdict == RunTimeError:
		return FaultCrash
	}
	return FaultUnexplained
}

// Behavior is one way in which a program departs from the correct rules and for which the catalogue has no
// name. It describes an edit: a small change to one of the reference's rules. With all of a result's Behaviors
// and named mistakes applied, the reference prints exactly what the program printed in every run.
type Behavior struct {
	// Rule names the rule of the reference that the program departs from. It is one of start, append, fetch, caught-up,
	// follower-leo, last-fetch, join, shrink, high-watermark and writes.
	Rule   string `json:"rule"`
	Does   string `json:"does"`   // the end of the sentence that begins "The program behaves exactly as if"
	Should string `json:"should"` // a sentence that states the correct rule
	// Mistake is the id of the [Claim] that this behavior describes more closely, or "".
	Mistake string `json:"mistake,omitempty"`
	// FailsFrom is as in [Claim].
	FailsFrom string `json:"fails_from,omitempty"`
	// Causes lists other faults that would produce the same output, the likeliest first.
	Causes []Cause `json:"causes,omitempty"`
	// Hint suggests a cause that lies in the use of the programming language, rather than in the rules of the exercise.
	Hint string `json:"hint,omitempty"`
	// NotBegun is the id of a stage whose absence gives the same output, or "". Result.NotBegun lists it too.
	NotBegun string `json:"not_begun,omitempty"`
	// Counterexample is a trace that shows this fault and, if there is such a trace, no other. It may be nil.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// Cause is a fault that may be behind a Behavior. Its fields have the same meaning as in [Behavior].
type Cause struct {
	Rule string `json:"rule"`
	Does string `json:"does"`
}
