package explain

import (
	"context"
	"io/fs"
	"path"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
)

var probes = &analysis{
	name: "probes",
	doc:  "runs the stored traces that tell mistakes apart; they are outside the budget",
	when: func(p *pass) bool { return p.isWrong() && !p.FailFast && hasWrongReply(p.probeRuns) },
	run: func(ctx context.Context, p *pass) error {
		runs, err := p.run(ctx, p.Probes, Settings{SkipDebugPrints: p.SkipDebugPrints, LikeCases: true})
		p.probeRuns = append(p.probeRuns, runs...)
		return err
	},
}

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
		// Adapt the trace so that it does not depend on behavior that the dialect leaves unspecified. Skip it if that is
		// impossible.
		if trace = track.Open.Adapt(trace); trace != nil {
			probes = append(probes, trial.NewCase(cases.Case{Name: name, Trace: trace}))
		}
	}
	return probes, nil
}
