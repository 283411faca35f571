package grader

import (
	"context"
	"slices"
	"strings"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Model returns the rules that the suite grades by, together with its dialect (the format of the input and
// output lines).
func (s *Suite) Model() *reference.Model { return s.exercise.Model }

// Answers reports whether a program prints replies in the suite's dialect, correct or not. It runs only
// the two cases of [Suite.SmokeTest].
func (s *Suite) Answers(ctx context.Context, runners []runner.Runner, program Program, options Options) (bool, error) {
	options.FailFast = false
	runs, err := runAll(ctx, runners, program, s.SmokeTest().cases, options, nil)
	return slices.ContainsFunc(runs, s.printsReply), err
}

// printsReply reports whether a run printed a reply, even a malformed one.
func (s *Suite) printsReply(r trial.Run) bool {
	return len(r.Replies) > 0 || slices.ContainsFunc(r.Lines, s.hasAllFields)
}

// hasAllFields reports whether a line names every field of some reply, whatever the values.
func (s *Suite) hasAllFields(line string) bool {
	return slices.ContainsFunc(s.exercise.Grammar.Replies, func(shape reference.Shape) bool {
		return !slices.ContainsFunc(shape.Fields, func(field reference.Arg) bool {
			return !strings.Contains(line, s.exercise.Word(field.Label)+"=")
		})
	})
}

// translate translates the commands and fields that a sentence quotes into the dialect.
func (s *Suite) translate(text string) string {
	if s.exercise.Dialect == nil {
		return text
	}
	return s.exercise.Dialect.Prose(text)
}

// otherDefaultHint returns a hint if a visible case omits a header line, and the diagnosed mistakes do not
// explain its failure. The diagnosis leaves such cases out.
func (s *Suite) otherDefaultHint(named diagnosis.Hypothesis, runs []trial.Run) []string {
	for i := range runs {
		if r := &runs[i]; r.Failed() && !r.Hidden && len(omittedLines(r)) > 0 && !slices.Equal(r.Replies, s.engine().Lines(named, r.Trace)) {
			return []string{r.Name + ": the diagnosis does not cover this case, which omits a header line. The program must then act as with `" + strings.Join(omittedLines(r), "` and `") + "`"}
		}
	}
	return nil
}

// omittedLines returns the header lines that the run's input omits.
func omittedLines(r *trial.Run) []string {
	complete := *r.Trace
	complete.Config.Absent = nil
	given := r.Trace.Header()
	return slices.DeleteFunc(complete.Header(), func(line string) bool { return slices.Contains(given, line) })
}

// UnfairCases returns the names of the cases whose expected output depends on something that the dialect
// leaves unspecified (exercise.Open), so that a correct program could fail them. It ignores public cases, which
// are a course's own tests.
func (s *Suite) UnfairCases() []string {
	var names []string
	for _, c := range s.cases {
		if !c.Public && !s.exercise.Open.Fair(c.Trace) {
			names = append(names, c.Name)
		}
	}
	return names
}
