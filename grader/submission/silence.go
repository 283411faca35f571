package submission

import (
	"cmp"
	"context"
	"io"
	"os"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// explainSilence is for a program that prints nothing. It returns a copy of its first hint that also reports whether
// the program reads its input, if that can be found out. It returns nil for any other program.
func (g Grader) explainSilence(ctx context.Context, r runner.Runner, program grader.Program, graded result.Result) *result.Hint {
	hint, _ := graded.Hints.ToFixFirst()
	if hint.Kind != hints.NoOutput {
		return nil
	}
	switch g.probe(ctx, r, program.Spec) {
	case endsAfterReading:
		hint.Advice += ". A test showed that it does read standard input"
	case endsWithoutReading:
		hint.Advice += ". It ends without reading standard input"
	}
	return &hint
}

// pipeSize is the number of bytes that can be written to a pipe without blocking, on every supported system.
const pipeSize = 4096

// A probeResult says how a program treats a short input.
type probeResult int

const (
	inconclusive probeResult = iota // it failed, or could not be run
	endsAfterReading
	endsWithoutReading
)

// probe runs a program on the first visible case that has a reply and fits a pipe, whichever cases were selected. The
// input is in a pipe, because the offset of a file does not move if the program opens /dev/stdin or seeks back.
func (g Grader) probe(ctx context.Context, r runner.Runner, spec runner.Spec) probeResult {
	visible, _ := cmp.Or(g.Whole, g.Suite).VisibleCases() // after an error the list is empty
	at := slices.IndexFunc(visible, func(c trial.Case) bool { return len(c.Expected) > 0 && len(c.Input) < pipeSize })
	if at < 0 {
		return inconclusive
	}
	reader, writer, err := os.Pipe()
	if err != nil {
		return inconclusive
	}
	defer reader.Close()
	written, err := writer.Write(visible[at].Input)
	if writer.Close() != nil || err != nil {
		return inconclusive
	}
	spec.Stdin = reader
	outcome, err := r.Run(ctx, spec, nil, g.Options.Limits)
	if err != nil || trial.VerdictOf(outcome) != result.Accepted {
		return inconclusive
	}
	left, err := io.ReadAll(io.LimitReader(reader, pipeSize))
	switch {
	case err != nil:
		return inconclusive
	case len(left) < written:
		return endsAfterReading
	}
	return endsWithoutReading
}
