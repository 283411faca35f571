package grader

import (
	"context"
	"io/fs"
	"path"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
)

// loadProbes reads a track's embedded probes. A probe is an extra trace, worth no points, on which only
// failing programs are run. Probes distinguish mistakes that produce the same output on all of the suite's
// cases (see probes_test.go).
func loadProbes(track *cases.Track) ([]trial.Case, error) {
	if track.Probes == nil {
		return nil, nil
	}
	entries, err := fs.ReadDir(track.Probes, "probes")
	if err != nil {
		return nil, err
	}
	var probes []trial.Case
	for _, entry := range entries {
		name := path.Join("probes", entry.Name())
		text, err := fs.ReadFile(track.Probes, name)
		if err != nil {
			return nil, err
		}
		trace, err := track.Parse(name, text)
		if err != nil {
			return nil, err
		}
		if trace = track.Open.Adapt(trace); trace != nil { // avoid what the exercise leaves unspecified
			probes = append(probes, newSuiteCase(cases.Case{Name: name, Trace: trace}, Part{}, Points(0)))
		}
	}
	return probes, nil
}

// runProbes returns the runs for the diagnosis to start from: the usable ones of the given runs,
// followed by new runs of the program on the probes. It skips the probes if options.FailFast is set, or if
// the program gave no wrong reply to diagnose.
func (s *Suite) runProbes(ctx context.Context, runners []runner.Runner, program Program, options Options, runs []trial.Run) ([]trial.Run, error) {
	runs = s.usableRuns(runs)
	if options.FailFast || !hasWrongReply(runs) {
		return runs, nil
	}
	probes, err := runAll(ctx, runners, program, s.probes, options, nil)
	if err != nil {
		return nil, err
	}
	return append(runs, probes...), nil
}
