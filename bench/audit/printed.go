package main

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/result"
)

// This file reads a text report as a student does, and tests each finding on the example that stands under it. The JSON
// does not show which line or example a report puts under which heading.

// A printedFinding is a paragraph of a report that has an input.
type printedFinding struct {
	heading, input   string
	expected, actual []string // the lines that are compared, with single blanks
	name             string   // the id of the mistake or rule in the heading, or ""
	editedLines      []int    // the source lines for which the paragraph describes an edit
}

var (
	// labelledLine splits a line of a finding into its label, which may be empty, and its text.
	labelledLine = regexp.MustCompile(`^  ([a-z ]{8})  (.*)$`)
	inputLine    = regexp.MustCompile(`^((?:t=\d+ [A-Z_]+|[A-Z_]+ [\w@]+)(?: \S+)*?)(?:  .*)?$`)
	// wholeLine matches an expected or actual line. One that is shortened, or stands for no line, does not match.
	wholeLine    = regexp.MustCompile(`^[^( ][^…]*$`)
	editSentence = regexp.MustCompile(`^(?:Changing|Moving|Removing|Declaring|Adding|Turning) .*?line (\d+)`)
	nameInTitle  = regexp.MustCompile(`\((?:breaks the rule )?([a-z0-9-]+)(?:, likely)?\)$`)
	wordsInTitle = regexp.MustCompile("prints `(.+)` instead of `(.+)`")
	fieldInTitle = regexp.MustCompile(`(?:prints a wrong|raises the|lowers the|leaves the) ([A-Z]+)\b`)
	// afterFindings matches the first heading that follows the findings: that of a failed case, or of the summary.
	afterFindings = regexp.MustCompile(`(?m)^(\S+/\S+: |The further findings again|Summary$)`)
	errorOfCrash  = regexp.MustCompile(`Fix first: the program crashes: (?:panic: )?(.*?)(?: Where | Fix later|…|$)`)
)

func singleBlanks(text string) string { return strings.Join(strings.Fields(text), " ") }

func printedFindings(report string) (all []printedFinding) {
	for paragraph := range strings.SplitSeq(afterFindings.Split(report, 2)[0], "\n\n") {
		heading, _, _ := strings.Cut(paragraph, "\n ")
		f := printedFinding{heading: singleBlanks(heading)}
		if name := nameInTitle.FindStringSubmatch(f.heading); name != nil {
			f.name = name[1]
		}
		part := ""
		for line := range strings.SplitSeq(paragraph, "\n") {
			if match := labelledLine.FindStringSubmatch(line); match != nil {
				label := strings.TrimSpace(match[1])
				part = cmp.Or(label, part)
				f.read(part, label != "", match[2])
			}
		}
		if f.input != "" {
			all = append(all, f)
		}
	}
	return all
}

// read takes one line of a labelled part.
func (f *printedFinding) read(part string, isFirst bool, text string) {
	if match := inputLine.FindStringSubmatch(text); match != nil && part == "input" {
		f.input += match[1] + "\n"
	}
	if match := editSentence.FindStringSubmatch(text); match != nil && part == "source" {
		number, _ := strconv.Atoi(match[1])
		f.editedLines = append(f.editedLines, number)
	}
	switch {
	case !isFirst || !wholeLine.MatchString(text):
	case part == "expected":
		f.expected = append(f.expected, singleBlanks(text))
	case part == "actual":
		f.actual = append(f.actual, singleBlanks(text))
	}
}

// checkPrinted tests the findings of a verbose text report.
func (a *claimAudit) checkPrinted(report string) error {
	for i, f := range printedFindings(report) {
		trace, err := a.exercise.Parse(f.heading, []byte(f.input))
		if err != nil {
			return err
		}
		stdout, stderr, ok := a.asWritten.run(trace)
		isShown := hasLines(string(trace.Output()), f.expected) && hasLines(stdout, f.actual)
		isWrong := !ok || stdout != string(trace.Output())
		a.record(claimExample, f.heading, unless(isShown && isWrong, f.input))
		a.record(claimTitle, f.heading, unless(f.agreesWithTitle(), f.input))
		if err := a.checkEdits(f, trace); err != nil {
			return err
		}
		if i > 0 {
			continue
		}
		if match := errorOfCrash.FindStringSubmatch(singleBlanks(report)); match != nil {
			isPrinted := strings.HasPrefix(match[1], "it ") || hasLines(stderr, strings.Split(match[1], ", "))
			a.record(claimError, match[0], unless(!ok && isPrinted, f.input))
		}
		if err := a.checkFirst(f, trace); err != nil {
			return err
		}
	}
	return nil
}

// agreesWithTitle reports whether the compared lines have the words, or differ in the field, that the heading names.
func (f printedFinding) agreesWithTitle() bool {
	if f.expected == nil || f.actual == nil {
		return true
	}
	expected, actual := " "+f.expected[0]+" ", " "+f.actual[0]+" "
	if words := wordsInTitle.FindStringSubmatch(f.heading); words != nil {
		return strings.Contains(actual, singleBlanks(words[1])) && strings.Contains(expected, " "+words[2]+" ")
	}
	if field := fieldInTitle.FindStringSubmatch(f.heading); field != nil && !f.namesMistake() {
		value := regexp.MustCompile(` ` + field[1] + `=\S*`)
		return value.FindString(expected) != value.FindString(actual)
	}
	return true
}

// namesMistake reports whether the heading is that of a mistake, whose cause may show in another field.
func (f printedFinding) namesMistake() bool {
	return f.name != "" && !strings.Contains(f.heading, "(breaks the rule ")
}

func hasLines(output string, lines []string) bool {
	return !slices.ContainsFunc(lines, func(line string) bool { return !strings.Contains(singleBlanks(output), line) })
}

// checkEdits tests that each edit under a finding corrects its example. The patches come from the JSON of another run,
// whose search may have ended earlier; a line that it lacks cannot be tested.
func (a *claimAudit) checkEdits(f printedFinding, trace *cases.Trace) error {
	for _, at := range a.result.Locations {
		if at.Patch == nil || !slices.Contains(f.editedLines, at.Line) {
			continue
		}
		fixed, err := a.build(patchesWith(at, a.result.Locations)...)
		if err != nil {
			return err
		}
		claim := fmt.Sprintf("the change on line %d corrects the example of %q", at.Line, f.heading)
		a.record(claimFault, claim, unless(fixed.passes(trace), f.input))
	}
	return nil
}

// checkFirst tests the first finding of a program whose faults can be repaired one by one. The finding is true if one
// fault alone fails the example, and if repairing just that fault changes what the program does there. If the finding
// names a mistake, that fault must also print what the mistake prints.
func (a *claimAudit) checkFirst(f printedFinding, trace *cases.Trace) error {
	if a.repairs == nil {
		return nil
	}
	stdout, _, ok := a.asWritten.run(trace)
	isTrue := false
	for i := 0; i < len(a.repairs) && !isTrue; i++ {
		alone, errAlone := a.buildRepaired(a.files, slices.Delete(slices.Clone(a.repairs), i, i+1))
		without, errWithout := a.buildRepaired(a.files, a.repairs[i:i+1])
		if err := errors.Join(errAlone, errWithout); err != nil {
			return err
		}
		stdoutWithout, _, okWithout := without.run(trace)
		isTrue = alone.fails(trace) && (stdoutWithout != stdout || okWithout != ok)
		named := where(a.result.SimulatedMistakes(), func(claim result.Claim) bool { return claim.ID == f.name })
		if len(named) > 0 {
			words, _ := alone.output(trace)
			isTrue = isTrue &&
				slices.Equal(words, wordsOf(trace.RepliesOf(a.exercise.NewSimulator(a.mutations(named...)...))))
		}
	}
	a.record(claimFirst, f.heading, unless(isTrue, f.input))
	return nil
}
