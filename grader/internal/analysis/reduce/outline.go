package reduce

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// This file compares traces and outputs apart from their numbers.

var digits = regexp.MustCompile(`[0-9]+`)

// WithoutNumbers replaces each number in a text by the same mark, and each run of white space by one space.
func WithoutNumbers(text string) string {
	return digits.ReplaceAllString(strings.Join(strings.Fields(text), " "), "#")
}

// Outline returns an output without its numbers, and with a mark on each word that is not the expected one. Outputs
// with the same outline are wrong in the same fields of the same lines.
func Outline(expected, actual []string) string {
	var outline strings.Builder
	for i, line := range actual {
		var right []string
		if i < len(expected) {
			right = strings.Fields(expected[i])
		}
		for k, word := range strings.Fields(line) {
			outline.WriteString(" " + WithoutNumbers(word))
			if k >= len(right) || word != right[k] {
				outline.WriteString("!")
			}
		}
		outline.WriteString("\n")
	}
	return outline.String()
}

// behavior returns a summary of what happens on a trace, with all numbers masked: its commands, the reference's reasoning, and
// the [Outline] of each mutant's output. Two traces with the same summary differ only in their numbers.
func behavior(trace *cases.Trace, mutants []reference.Simulator) string {
	var parts []string
	var reply reference.Reply
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	for i := range trace.Steps {
		command := &trace.Steps[i].Command
		parts = append(parts, WithoutNumbers(trace.Text(i)+" "+strings.Join(simulator.Explain(command), " ")))
		simulator.Step(command, &reply)
	}
	expected := slices.Concat(trace.Expected()...)
	for _, mutant := range mutants {
		parts = append(parts, Outline(expected, slices.Concat(trace.RepliesOf(mutant)...)))
	}
	return strings.Join(parts, "\n")
}

// countDifferentNumbers counts the different numbers in a trace and its replies.
func countDifferentNumbers(trace *cases.Trace) int {
	numbers := digits.FindAllString(trace.WithReplies().String(), -1)
	slices.Sort(numbers)
	return len(slices.Compact(numbers))
}
