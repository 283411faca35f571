package findings

import (
	"slices"

	"isrgrade/grader/result"
)

// sizeFinding completes the finding that the program fails beyond some size, which the given trace shows.
func (b builder) sizeFinding(finding Finding, trace *result.Counterexample) Finding {
	if b.Verdict == result.Accepted {
		finding.Text = append(finding.Text, keepsPoints)
	}
	if trace == nil {
		return finding
	}
	const manyCommands = 12
	if trace.Commands > manyCommands { // what matters is their number
		finding.Example.Important = nil
	}
	if trace.Verdict == result.RunTimeError { // replies that were still in a buffer may be lost, so no line is compared
		finding.Example.Line, finding.Example.Reasons, finding.Example.Text = 0, nil, "the program crashes on this input"
		finding.keys = append(finding.keys, result.FaultCrash)
	}
	return finding
}

// failsOnlyBySize reports whether the finding on size covers every failure. It then states the condition itself.
func (b builder) failsOnlyBySize() bool {
	return b.FailsWhen != nil && !b.FailsWhen.Besides && slices.ContainsFunc(b.Findings, func(f result.Finding) bool { return f.ID == result.FaultSize })
}
