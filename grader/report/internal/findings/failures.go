package findings

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/sourceline"
)

// This file builds the findings that come before any wrong rule: a failed build, a failure of the grader,
// flaky output, an I/O error (a fault in how the program reads, prints or exits) and a crash. The builder embeds
// the result.Result. Its Step is set if the program is unfinished, and names the stage to write next.

func buildFailure(build result.Build) Finding {
	finding := Finding{Alarm: true, Title: "It does not compile, so no case could be run", ShortTitle: "it does not compile", Text: wording.NonEmpty(build.Reason, build.Note)}
	finding.Outputs = []Output{{build.Command, wording.Lines(build.Output)}}
	for _, frame := range slices.Concat(sourceline.PythonStack(build.Output), sourceline.Mentions(build.Output)) {
		if frame.Line > 0 && !path.IsAbs(frame.File) { // an absolute path is that of a library
			finding.Place = path.Clean(frame.File) + ":" + strconv.Itoa(frame.Line)
			break
		}
	}
	return finding
}

func (b builder) judgeError() []Finding {
	if b.Error == "" {
		return nil
	}
	return []Finding{{Alarm: true, Title: "The grader itself failed, not the program", Text: []string{b.Error}}}
}

func (b builder) flaky() []Finding {
	if b.Flaky == nil {
		return nil
	}
	const maxLines = 12
	clipped := func(lines []string) []string {
		if len(lines) <= maxLines {
			return lines
		}
		return append(lines[:maxLines:maxLines], "… "+wording.Plural(len(lines)-maxLines, "line", "lines")+" more")
	}
	return []Finding{{
		Alarm: true, Title: "It does not answer the same input the same way", ShortTitle: "its answers differ from run to run",
		Text:    []string{"It was run twice on " + b.Flaky.Case + ". Look for uninitialised memory, the order of a hash table, threads, the clock or random numbers."},
		Outputs: []Output{{"first answer", clipped(b.Flaky.First)}, {"second answer", clipped(b.Flaky.Second)}},
	}}
}

// hasIOError reports whether the result has an I/O error that does more than quote the message of a crash.
func (b builder) hasIOError() bool {
	return b.IOError != nil && (b.QuotedError == nil || b.QuotedError.Hint != b.IOError.Hint || b.abnormalCase() == nil)
}

// ioErrorIsIn reports whether the I/O error was seen in a case.
func (b builder) ioErrorIsIn(c result.CaseResult) bool {
	return b.hasIOError() && strings.HasPrefix(b.IOError.Hint, c.Name+": ")
}

func (b builder) ioError() []Finding {
	if !b.hasIOError() {
		return nil
	}
	finding := Finding{Title: capitalized(b.IOError.Title), ShortTitle: b.IOError.Title, Text: []string{b.IOError.Hint}}
	seenIn := b.failedCase(b.ioErrorIsIn)
	switch {
	case seenIn != nil && seenIn.Verdict != result.WrongAnswer:
		finding.Fault, finding.Case = result.FaultCrash, seenIn
	// Show the case only if no wrong rule was diagnosed, and no different failure remains unexplained.
	case len(b.Mistakes)+len(b.Behavior) == 0 && b.Step == nil && (b.Remaining == nil || b.failsInSameField(seenIn)):
		finding.Case = seenIn
	}
	if finding.Case != nil {
		finding.Text = []string{capitalized(strings.TrimPrefix(b.IOError.Hint, finding.Case.Name+": "))}
	}
	return []Finding{finding}
}

// failsInSameField reports whether the result's counterexample has the same wrong output field as c, which may be
// nil.
func (b builder) failsInSameField(c *result.CaseResult) bool {
	return c != nil && b.Counterexample != nil && b.Counterexample.Field == c.Field
}

// abnormalCase returns the first case in which the program crashed, or else one in which it reached a
// limit. For an unfinished program, it considers only the stage to work on.
func (b builder) abnormalCase() *result.CaseResult {
	inCurrentStage := func(c result.CaseResult) bool { return b.Step == nil || c.Stage == b.Step.Stage }
	if crash := b.failedCase(func(c result.CaseResult) bool { return inCurrentStage(c) && c.Verdict == result.RunTimeError }); crash != nil {
		return crash
	}
	return b.failedCase(func(c result.CaseResult) bool { return inCurrentStage(c) && c.Verdict != result.WrongAnswer })
}

func (b builder) crash() []Finding {
	c := b.abnormalCase()
	if c == nil || b.ioErrorIsIn(*c) || b.Step != nil {
		return nil
	}
	title := "the program reaches a limit: " + wording.VerdictText(c.Verdict)
	switch c.Verdict {
	case result.RunTimeError:
		title = "the program crashes"
	case result.TimeLimitExceeded:
		title = "the program does not end in time"
	}
	return []Finding{{Fault: result.FaultCrash, Title: capitalized(title), ShortTitle: title, Case: c}}
}

// otherHints returns a finding with the hints that no other finding has.
func (b builder) otherHints(others []Finding) []Finding {
	hints := slices.DeleteFunc(slices.Clone(b.Hints), func(hint string) bool {
		return b.hasIOError() && hint == b.IOError.Hint || strings.Contains(strings.Join(b.Notes, "\n"), hint)
	})
	showsCrash := func(finding Finding) bool {
		return finding.Case != nil && finding.Case.Verdict == result.RunTimeError && len(finding.Case.Evidence.Stderr) > 0
	}
	if b.Step != nil || slices.ContainsFunc(others, showsCrash) {
		hints = slices.DeleteFunc(hints, func(hint string) bool { return b.QuotedError != nil && hint == b.QuotedError.Hint })
	}
	if len(hints) == 0 {
		return nil
	}
	return []Finding{{Title: "What we noticed", Items: hints}}
}

func capitalized(text string) string {
	if text == "" || text[0] < 'a' || text[0] > 'z' {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
