package findings

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceline"
)

// This file builds the findings that come before any wrong rule: a failed build, a failure of the grader, an I/O error
// (a fault in how the program reads, prints or exits), flaky output and a crash.

func buildFailure(build result.Build) Finding {
	finding := Finding{Kind: Build, short: "the program " + wording.BuildProblem(&build),
		Text: NoteLabel.of(build.Reason, build.Note)}
	finding.Title = finding.short + ", so no case could be run"
	output := errorsFirst(build.Output)
	finding.Quotes = []Quote{{"error", build.Command, wording.Lines(output)}}
	for _, frame := range slices.Concat(sourceline.PythonStack(output), sourceline.Mentions(output)) {
		// A file with an absolute path belongs to a library, and not to the student.
		if frame.Line > 0 && !path.IsAbs(frame.File) {
			finding.Places = suspectedPlace(path.Clean(frame.File), frame.Line)
			break
		}
	}
	return finding
}

var locatedError = regexp.MustCompile(`(?m)^.+:\d+: (?:fatal )?error: `)

// errorsFirst moves the warnings that precede a compiler's first error to the end, since a report shows only the start.
func errorsFirst(output string) string {
	first := locatedError.FindStringIndex(output)
	if first == nil || !strings.Contains(output[:first[0]], ": warning: ") {
		return output
	}
	return strings.TrimRight(output[first[0]:], "\n") + "\n" + output[:first[0]]
}

const graderFailed = "The grader itself failed, not the program"

func (b builder) judgeError() []Finding {
	if b.Verdict != result.JudgeError {
		return nil
	}
	return []Finding{{Kind: JudgeError, rank: graderFailure, Title: graderFailed, Text: NoteLabel.of(b.Error)}}
}

func (b builder) flaky() []Finding {
	if b.Flaky == nil {
		return nil
	}
	first, second := b.Flaky.First, b.Flaky.Second
	for len(first) > 0 && len(second) > 0 && first[0] == second[0] {
		first, second = first[1:], second[1:]
	}
	return []Finding{{
		Example: ExampleOfCase(b.failedCase(func(c result.CaseResult) bool { return c.Name == b.Flaky.Case })),
		Kind:    Flaky, Key: result.FaultUnexplained, rank: varying, Title: "the program's answers differ from run to run",
		Quotes: []Quote{
			{"run 1", "first answer", first[:min(1, len(first))]},
			{"run 2", "second answer", second[:min(1, len(second))]},
		},
		Text: HintLabel.of("It was run twice on " + b.Flaky.Case + ". Look for uninitialised memory, the order of a " +
			"hash table, threads, the clock or random numbers."),
	}}
}

// hintsAndCrash returns a finding for each hint, and one for a crash or a limit that no hint describes. All hints about
// how one case ended describe one fault.
func (b builder) hintsAndCrash() []Finding {
	var all []Finding
	crash := b.crash()
	for _, hint := range b.Hints {
		seenIn := b.failedCase(hint.IsAbout)
		isOfCrash := crash != nil && (hint.Quote != "" || hint.IsAboutEnding() && seenIn == b.abnormalCase())
		switch {
		case hint.Kind == result.HintChosen:
		case isOfCrash || crash != nil && (hint.Kind == result.HintCrash || hint.Kind == result.HintCannotStart):
			crash[0] = withHint(crash[0], hint, seenIn)
		default:
			all = append(all, b.hint(hint, seenIn))
		}
	}
	return append(all, crash...)
}

func (b builder) hint(hint result.Hint, seenIn *result.CaseResult) Finding {
	f := Finding{Kind: Hint, ID: hint.Kind, Key: hint.Kind, rank: otherHint, failsFrom: hint.FailsFrom}
	f.Title, f.Text = describeHint(hint)
	f.Label = hint.Title
	f.failsMost = hint.FailsMost
	f.Example = ExampleOfCase(seenIn)
	f.Cause = cmp.Or(labeled("crashes: ", hint.Quote), hint.Text())
	f.notes = []string{hint.String()}
	if hint.FixFirst {
		f.rank = blocking
	} else if seenIn != nil {
		f.Stage = seenIn.Stage
	}
	if hint.IsAboutOutput() {
		f.Kind = Output
	}
	if f.Example != nil {
		f.Example.Notes = nil // the rules have nothing to do with the fault
	}
	if f.Example != nil && (hint.Kind == result.HintOutOfOrder || hint.Kind == result.HintNoLineEnds) {
		f.Example.Wrong = -1 // the wrong line has replies to later commands, so the input must not end early
	}
	if seenIn != nil && f.Kind == Output && !b.differsBy(hint, *seenIn) {
		f.Example = &Example{Input: f.Example.Input, Wrong: -1, Case: seenIn}
	}
	// The rule "members" says the same, and has a shorter example.
	isMembers := func(rule result.Rule) bool { return rule.ID == "members" }
	f.IsMinor = hint.Kind == result.HintRepeatedBroker && slices.ContainsFunc(b.BrokenRules(), isMembers)
	return f
}

// describeHint returns the title and the text of a hint's finding.
func describeHint(hint result.Hint) (string, []Paragraph) {
	switch {
	case hint.Title == "": // results of release 1.13.0 and earlier
		return hint.Text(), nil
	case !hint.IsHeading:
		return hint.Title, HintLabel.of(hint.Text())
	case hint.InHiddenCase:
		return "in " + result.HiddenCaseLabel + ", " + hint.Problem, HintLabel.of(hint.Advice)
	}
	return hint.Problem, HintLabel.of(hint.Advice)
}

// differsBy reports whether the first difference of a case is due to the fault of output that a hint describes.
func (b builder) differsBy(hint result.Hint, c result.CaseResult) bool {
	switch {
	case c.Difference == nil:
		return hint.IsAboutEnding() || c.Verdict == result.WrongAnswer
	case addsLines(hint):
		return c.Difference.Kind == result.DifferenceExtra
	case slices.ContainsFunc(b.Hints, addsLines):
		return false
	}
	return hint.Kind == result.HintInexactFormat || hint.Kind == result.HintExtraFirstLine ||
		hint.Kind == result.HintOutOfOrder || !(&trial.Difference{Field: c.Field}).IsInField()
}

// withHint adds a hint to the finding of a crash. The first one that gives a cause takes over the title and the
// example.
func withHint(crash Finding, hint result.Hint, seenIn *result.CaseResult) Finding {
	crash.notes = append(crash.notes, hint.String())
	if hint.Quote != "" { // the example shows the message
		crash.Cause = "crashes: " + hint.Quote
		return crash
	}
	text := HintLabel.of(hint.Text())
	if hint.Kind != result.HintCrash && hint.Title != "" && (crash.ID == "" || crash.ID == result.HintExitCode) {
		crash.ID, crash.Label = hint.Kind, hint.Title
		crash.Title, text = describeHint(hint)
		crash.Text, crash.SeenIn = nil, nil
		crash.Example = cmp.Or(ExampleOfCase(seenIn), crash.Example)
		crash.Example.Notes = nil
		if crash.Cause != "" {
			crash.Cause += "; " + hint.Problem
		}
		if hint.Kind == result.HintExitCode && errorOf(crash.Example) != "" {
			crash.Title, crash.Label = "the program crashes after its last reply", "a crash after the last reply"
		}
		crash.short = wording.JoinWith(": ", crash.Title, errorOf(crash.Example))
	}
	if hint.IsAboutOutput() {
		crash.Kind = Output
		crash.Label = cmp.Or(crash.Label, crash.Title)
	}
	if hint.FixFirst && hint.Kind != result.HintCrash {
		crash.rank = blocking
	}
	crash.Cause = cmp.Or(crash.Cause, hint.Text())
	crash.Text = append(crash.Text, text...)
	return crash
}

// abnormalCase returns the first case in which the program crashed, or else the first in which it reached a limit, or
// nil.
func (b builder) abnormalCase() *result.CaseResult {
	return cmp.Or(
		b.failedCase(func(c result.CaseResult) bool { return b.Crash != nil && c.Name == b.Crash.Case }),
		b.failedCase(func(c result.CaseResult) bool { return c.Verdict == result.RunTimeError }),
		b.failedCase(func(c result.CaseResult) bool { return c.Verdict != result.WrongAnswer }),
	)
}

func (b builder) crash() []Finding {
	c := b.abnormalCase()
	if c == nil {
		return nil
	}
	f := Finding{Kind: Crash, Key: result.FaultCrash, Stage: c.Stage, Example: ExampleOfCase(c), rank: crashing}
	isExamined := b.Crash != nil && b.Crash.Case == c.Name
	if isExamined && b.Crash.Counterexample != nil {
		f.Example = exampleOfCrash(b.Crash.Counterexample)
		f.SeenIn = c
	}
	f.failsFrom = b.firstStage(func(c result.CaseResult) bool {
		return c.Verdict != result.WrongAnswer && !slices.Contains(b.TooLarge, c.Name)
	})
	message := errorOf(f.Example)
	switch {
	case c.Verdict == result.TimeLimitExceeded:
		f.Title = "the program does not end in time"
	case c.Verdict != result.RunTimeError:
		f.Title = "the program reaches a limit: " + wording.VerdictText(c.Verdict)
	case sourceline.IsStub(strings.Join(f.Example.Stderr, "\n")):
		f.Title = "the program reaches a part that is not written yet"
		f.rank = wrongRule
		f.isUnwritten = true
		if isExamined && b.Crash.AfterWrongReply {
			f.rank = consequence
		}
	case isExamined && b.Crash.AfterWrongReply:
		f.Title = "the program crashes after a wrong reply"
		f.rank = consequence
	default:
		f.Title = "the program crashes"
	}
	if c.Verdict == result.RunTimeError {
		f.short = wording.JoinWith(": ", f.Title, cmp.Or(message, labeled("it ", c.Reason)))
	}
	if c.Verdict == result.RunTimeError && !c.Hidden {
		f.Cause = labeled("crashes: ", sourceline.ErrorIn(strings.Join(c.Evidence.Stderr, "\n")))
	}
	return []Finding{f}
}

// errorOf returns the error with which the run of an example ended, or "".
func errorOf(e *Example) string {
	const maxBytes = 110
	return wording.Shortened(e.Exception(), maxBytes)
}

// ErrorOfCase returns the error with which the program crashed in a case, or "".
func ErrorOfCase(c result.CaseResult) string {
	if c.Verdict != result.RunTimeError || c.Evidence == nil {
		return ""
	}
	const maxBytes = 200
	return wording.Shortened(sourceline.ErrorIn(strings.Join(c.Evidence.Stderr, "\n")), maxBytes)
}

func addsLines(h result.Hint) bool {
	kinds := []string{result.DebugPrint, result.HintUnaskedReply, result.HintExtraReply, result.HintRepeatedReply}
	return slices.Contains(kinds, h.Kind)
}
