package faults

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// CheckExamples returns an error for each mistake in a result whose example does not show it. It shares no code with
// the diagnosis. The simulator gives the replies of the graded program. If it is nil, they are taken from the example,
// and one with a fault of output is skipped.
func CheckExamples(track *cases.Track, r result.Result, program reference.Simulator) error {
	var all []error
	for _, claim := range r.Mistakes {
		example := claim.Counterexample
		if example == nil || program == nil && slices.ContainsFunc(r.Hints, result.Hint.IsAboutOutput) {
			continue
		}
		trace, err := track.Parse(claim.ID, []byte(example.Trace))
		if err != nil {
			return err
		}
		printed := example.Actual
		if program != nil {
			printed = slices.Concat(trace.RepliesOf(program)...)
		}
		if problem := exampleProblem(track, claim, trace, inHandoutFormat(track, printed)); problem != "" {
			all = append(all, fmt.Errorf("the example of %s %s (line %d, %s):\n%sthe program prints\n%s", claim.ID,
				problem, example.Line, example.Field, example.Trace, strings.Join(printed, "\n")))
		}
	}
	return errors.Join(all...)
}

// exampleProblem says what is wrong with the example of a mistake, or returns "".
func exampleProblem(track *cases.Track, claim result.Claim, trace *cases.Trace, printed []string) string {
	example, right := claim.Counterexample, inHandoutFormat(track, slices.Concat(trace.Expected()...))
	marked := func(lines []string, at int) string {
		if at >= len(lines) {
			return ""
		}
		for word := range strings.FieldsSeq(lines[at]) {
			if label, _, _ := strings.Cut(word, "="); track.Word(label) == example.Field {
				return word
			}
		}
		return lines[at]
	}
	at := example.Line - 1
	if at > len(printed) {
		return "lacks an earlier reply"
	}
	for i := range at {
		if marked(printed, i) != marked(right, i) {
			return "has an earlier wrong reply in the marked field"
		}
		if printed[i] != right[i] && (example.Difference == nil || example.Difference.EarlierLine == 0) {
			return "hides an earlier wrong reply"
		}
	}
	if marked(printed, at) == marked(right, at) {
		return "marks a right value"
	}
	if claim.Proven && HasEffect(claim.ID, trace, strings.Join(printed, "\n")) {
		return ""
	}
	if claim.ByEffect {
		return "lacks its effect"
	}
	mutant := track.NewSimulator(reference.Mutation{Entry: track.Find(claim.ID), Variant: claim.Variant})
	if marked(printed, at) != marked(inHandoutFormat(track, slices.Concat(trace.RepliesOf(mutant)...)), at) {
		return "is not what the mistake predicts"
	}
	return ""
}

// inHandoutFormat translates replies from the track's dialect.
func inHandoutFormat(track *cases.Track, lines []string) (replies []string) {
	for _, line := range lines {
		if reply, isReply := track.ReadReply(strings.TrimSpace(line)); isReply {
			line = reply
		}
		replies = append(replies, line)
	}
	return replies
}
