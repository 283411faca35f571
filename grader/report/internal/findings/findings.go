// Package findings arranges a result as a list of findings, in the order in which to fix them. A finding is one fault
// with all that belongs to it. The terminal report and the student's page both print this list, and decide
// nothing about its order or its words.
package findings

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Finding describes one fault. A format prints its heading, and then the fields from Lines to Items in this order.
type Finding struct {
	// Title says what the program was seen to do.
	Title string
	// Name is the id of a named mistake or of a broken rule.
	Name string
	// Likely is set if the diagnosis is not certain of the name.
	Likely bool
	// Alarm is set for a failed build, a failure of the grader and flaky output, which a format should highlight.
	Alarm bool

	Lines   []wording.LocationNote
	Outputs []Output
	Example *Example
	// Text holds paragraphs, such as the rule or the hint.
	Text []string
	// Items is a list that follows the paragraphs.
	Items []string

	// Places names the files and lines, for a format that has no room for Lines.
	Places []string

	// short replaces Title in the summary, if it is set.
	short string
	// isNext is set if the finding is a stage to write, and not a fault to fix.
	isNext bool
	// keys identifies the faults whose source lines belong to the finding; see [result.Location.Fault].
	keys []string
	// stage is the id of the stage that the finding is about, or "".
	stage string
}

// Heading returns the title, followed by the name.
func (f Finding) Heading() string { return f.withName(capitalized(f.Title)) }

// Difference returns the sentence on what differs in the example, or "" if there is none or the title is that sentence.
func (f Finding) Difference() string {
	if f.Example == nil || f.Example.Text == f.Title {
		return ""
	}
	return f.Example.Sentence()
}

func (f Finding) withName(title string) string {
	switch {
	case f.Likely:
		return title + " (" + f.Name + ", likely)"
	case f.Name != "":
		return title + " (" + f.Name + ")"
	}
	return title
}

func (f Finding) is(key string) bool { return slices.Contains(f.keys, key) }

// indexOf returns the position of the first finding that has one of the keys, or -1.
func indexOf(all []Finding, keys ...string) int {
	return slices.IndexFunc(all, func(f Finding) bool { return slices.ContainsFunc(keys, f.is) })
}

// Output is text that a program or a compiler printed.
type Output struct {
	Title string
	Lines []string
}

// Report holds the findings of a result, and the remarks that follow them.
type Report struct {
	Findings []Finding
	Remarks  []string
}

// Of returns the report of a result, whose strings must already be safe to print. If detailed is set, it also
// has the findings of later stages and the symptoms of other findings, and says how the findings were made.
func Of(r result.Result, detailed bool) Report {
	b := builder{Result: r, detailed: detailed}.withoutBegunStep()
	if wording.IsAbsent(r) {
		return Report{Findings: []Finding{{Title: r.Build.Reason, Text: []string{r.Build.Note}}}}
	}
	if r.Build != nil {
		return Report{[]Finding{buildFailure(*r.Build)}, b.remarks()}
	}
	all := slices.Concat(b.judgeError(), b.ioError(), b.flaky(), b.nextStage(), b.crash(), b.otherHints(), b.wrongRules(), b.reported(false))
	if !b.failsOnlyBySize() {
		all = b.withCondition(b.withUnexplained(all))
	}
	all = append(all, b.reported(true)...)
	if !detailed {
		all = b.oneForEachEdit(b.withoutLaterStages(all))
	}
	return Report{b.withLines(all), b.remarks()}
}

// builder builds the findings of one result. Each method returns those of one kind.
type builder struct {
	result.Result
	detailed bool
}

// withoutLaterStages removes the findings of the stages after the one that is to be written next, or after the one in which
// the program crashes.
func (b builder) withoutLaterStages(all []Finding) []Finding {
	at := indexOf(all, result.FaultStep, result.FaultCrash)
	if at < 0 || all[at].stage == "" {
		return all
	}
	last := all[at].stage
	// The id of a stage begins with its number, so ids can be compared as strings.
	return slices.DeleteFunc(all, func(f Finding) bool { return f.stage > last && !b.hasEdit(f.keys...) })
}

// reported returns the findings that analyses have described in their own words: either that on size, which matters least,
// or the others.
func (b builder) reported(onSize bool) (all []Finding) {
	for _, f := range b.Findings {
		if (f.ID == result.FaultSize) != onSize {
			continue
		}
		finding := Finding{Title: f.Title, Text: wording.NonEmpty(f.Text), Example: exampleOfTrace(f.Counterexample), keys: []string{f.ID}}
		if onSize {
			finding = b.sizeFinding(finding, f.Counterexample)
		}
		if f.Line > 0 {
			finding.Places = []string{wording.SuspectedTitle + ": " + f.File + ":" + strconv.Itoa(f.Line)}
			finding.Lines = []wording.LocationNote{{Text: finding.Places[0]}}
		}
		all = append(all, finding)
	}
	return all
}

// trace returns the trace of a fault, or nil. It leaves out a trace whose wrong line is right in all the given fields.
func (b builder) trace(fault string, fields ...string) *Example {
	for _, example := range b.Examples() {
		if example.Fault == fault {
			return exampleOfTrace(example.Counterexample, fields...)
		}
	}
	return nil
}

// failedCase returns the first failed case that has evidence and matches, or nil.
func (b builder) failedCase(matches func(result.CaseResult) bool) *result.CaseResult {
	for i, c := range b.Cases {
		isExplained := slices.Contains(b.TooLarge, cmp.Or(c.VariationOf, c.Name))
		if c.Verdict != result.Accepted && c.Verdict != result.JudgeError && !isExplained && c.Evidence != nil && matches(c) {
			return &b.Cases[i]
		}
	}
	return nil
}

func capitalized(text string) string {
	if text == "" || text[0] < 'a' || text[0] > 'z' {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
