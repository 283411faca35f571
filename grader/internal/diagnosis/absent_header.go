package diagnosis

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// findAbsentHeader returns a hint if the program fails only cases that omit a header line, and passes the first
// of those cases once the line is added. Otherwise it returns nil.
func (s *subject) findAbsentHeader(ctx context.Context, runs []trial.Run) (*result.Hint, error) {
	failed := lists.Filter(runs, trial.IsFailure)
	hasFullHeader := func(r trial.Run) bool { return len(omittedLines(&r)) == 0 }
	if !s.begin(ctx, "absent header") || len(failed) == 0 || slices.ContainsFunc(failed, hasFullHeader) {
		return nil, nil
	}
	first := &failed[0]
	complete := *first.Trace
	complete.Config.Absent = nil // write all header lines
	rerun, err := s.Try(ctx, first.Hidden, &complete)
	// If the first run's output was right, that run failed for a reason other than the header, such as a crash.
	outputWasRight := slices.Equal(first.NormalizedLines, first.Expected)
	if err != nil || rerun[0].Failed() || outputWasRight {
		return nil, err
	}
	fault := &result.Hint{Kind: "absent-header-line", Title: "the program fails only where a header line is absent"}
	fault.Advice = defaultsAdvice(first)
	if first.Hidden { // do not report the assumed value, through which a program could leak the hidden input
		return fault, nil
	}
	for _, line := range s.absentLines(first.Trace) {
		value, found, err := s.assumedValue(ctx, line, runs)
		if err != nil {
			return nil, err
		}
		if found {
			name := s.exercise.Word(line.name)
			fault.Title = "the program fails only where the " + name + " line is absent"
			fault.Problem = fmt.Sprintf("Without a %s line, your program acts as if it were %d", name, value)
			fault.Advice = fmt.Sprintf("Use %d in that case", line.defaultValue)
			break
		}
	}
	return fault, nil
}

// absentHeaderBeside returns a finding if the program also fails where a header line is absent. The search for mistakes
// ignores the cases that omit a header line, so even a diagnosis that reproduces all other runs may not explain those.
func (s *subject) absentHeaderBeside(d *Diagnosis) []result.Finding {
	run := shortestRun(s.runs, func(r trial.Run) bool {
		isCandidate := d.coverage.isExact() && !r.Hidden && isReducible(r) && len(omittedLines(&r)) > 0
		return isCandidate && !slices.Equal(r.Replies, s.Engine().Lines(d.named, r.Trace))
	})
	if run == nil {
		return nil
	}
	return []result.Finding{{
		ID: "other-default", Title: "the program also goes wrong where a header line is absent",
		Text: defaultsAdvice(run) + ".", Counterexample: newCounterexample(run, result.Reduced),
	}}
}

func defaultsAdvice(run *trial.Run) string {
	return "It must then act as with `" + strings.Join(omittedLines(run), "` and `") + "`"
}

// An absentLine is a header line that a trace may omit.
type absentLine struct {
	name         string
	index        int   // the index of the line's value in the trace's Config.Numbers
	defaultValue int64 // the value that the line's absence stands for
}

// absentLines returns the header lines that a trace's input omits.
func (s *subject) absentLines(trace *cases.Trace) []absentLine {
	var lines []absentLine
	for i, number := range trace.Config.Numbers {
		line := absentLine{s.exercise.Grammar.Header[i].Name, i, number}
		if line.isAbsentFrom(trace) {
			lines = append(lines, line)
		}
	}
	return lines
}

func (l absentLine) isAbsentFrom(trace *cases.Trace) bool {
	written := *trace
	written.Config.Absent = slices.DeleteFunc(slices.Clone(trace.Config.Absent), func(name string) bool { return name == l.name })
	return len(written.Header()) > len(trace.Header())
}

// withValue returns a copy of a trace in which the header line has the given value. If that is the line's default value, the
// copy omits the line.
func (l absentLine) withValue(trace *cases.Trace, value int64) *cases.Trace {
	config := trace.Config
	config.Numbers = slices.Clone(config.Numbers)
	config.Numbers[l.index] = value
	config.Absent = nil
	if value == l.defaultValue {
		config.Absent = []string{l.name}
	}
	return cases.NewTrace(trace.Model, config, trace.Commands())
}

// output returns what a right program prints for a trace if it takes the line to have the given value.
func (l absentLine) output(trace *cases.Trace, value int64) []string {
	return slices.Concat(l.withValue(trace, value).Expected()...)
}

// minAssumed and maxAssumed bound the values that a program is suspected of assuming for an absent header line. A match with
// maxAssumed is not reported, because the program might assume any larger value.
const minAssumed, maxAssumed = -1, 64

// assumedValue returns the value that the program takes an absent line to have. It reports false unless exactly
// one value reproduces the visible cases that omit the line, and the experiments that separate such values.
func (s *subject) assumedValue(ctx context.Context, line absentLine, runs []trial.Run) (value int64, found bool, err error) {
	var values []int64
	for value := int64(minAssumed); value <= maxAssumed; value++ {
		values = append(values, value)
	}
	keepMatching := func(r trial.Run) {
		values = slices.DeleteFunc(values, func(value int64) bool { return !slices.Equal(r.NormalizedLines, line.output(r.Trace, value)) })
	}
	for _, r := range runs {
		if !r.Hidden && !r.Long && line.isAbsentFrom(r.Trace) {
			keepMatching(r)
		}
	}
	for len(values) > 1 && !s.Spent() {
		trace := s.separatingTrace(line, values[0], values[len(values)-1])
		if trace == nil {
			break
		}
		// The trace may depend on a value that the dialect leaves unspecified. Run it as a hidden trace, so that no later
		// analysis shows it as an example.
		experiment, err := s.Try(ctx, true, trace)
		if err != nil {
			return 0, false, err
		}
		keepMatching(experiment[0])
	}
	if len(values) != 1 || values[0] == maxAssumed {
		return 0, false, nil
	}
	return values[0], true, nil
}

// separatingTrace returns a trace without the line on which two values for it give different output, or nil.
func (s *subject) separatingTrace(line absentLine, low, high int64) *cases.Trace {
	var traces []*cases.Trace
	for _, c := range s.Cases {
		if !c.Hidden && !c.Long {
			traces = append(traces, c.Trace)
		}
	}
	for _, trace := range append(traces, s.Engine().Random(0)...) {
		if slices.Equal(line.output(trace, low), line.output(trace, high)) {
			continue
		}
		if s.exercise.Open.Fair(line.withValue(trace, low)) && s.exercise.Open.Fair(line.withValue(trace, high)) {
			return line.withValue(trace, line.defaultValue)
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
