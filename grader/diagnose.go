package grader

import (
	"context"
	"errors"
	"fmt"

	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/lists"
	"isrgrade/runner/driver/warm"
)

// Diagnosis is a result of [Grading.Score], with what further runs revealed about the program.
type Diagnosis = diagnosis.Diagnosis

// Diagnose runs the program on further traces. It finds out why the program failed or, if it passed every case, whether it is
// wrong all the same. The argument scored is the result of [Grading.Score]; the diagnosis never changes its points. Diagnose
// returns an error only if ctx ends. It records any other failure in the diagnosis's field Error.
func (g *Grading) Diagnose(ctx context.Context, runs Runs, scored result.Result) (Diagnosis, error) {
	d, err := g.diagnose(ctx, runs, scored)
	// If an example trace gave another result in a fresh process than in a warm run, start over with fresh processes only.
	if errors.Is(err, ErrUnconfirmed) {
		g.warm = nil
		d, err = g.diagnose(ctx, runs, scored)
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return d, fmt.Errorf("find out what is wrong with %s: %w", g.program.Name, err)
	case err != nil:
		d.Error = err.Error()
	}
	return d, nil
}

func (g *Grading) diagnose(ctx context.Context, runs Runs, scored result.Result) (Diagnosis, error) {
	defer g.Close()
	suite, usable := g.suite, scored
	if g.options.DiagnoseVisibleOnly && scored.Verdict != result.JudgeError {
		suite, usable = suite.Visible(), result.WithoutHiddenCases(scored)
		runs.all = lists.Filter(runs.all, trial.IsVisible)
	}
	passed := usable.Verdict == result.Accepted
	if usable.Verdict == result.JudgeError || g.options.DiffOnly || !passed && g.options.ScoreOnly {
		return Diagnosis{Result: scored}, nil
	}
	defer debuglog.Phase(ctx, "diagnose")()
	e := diagnosis.NewExperimenter(g.experimentsIn(g.warm), g.options.Limits,
		g.options.ExperimentRuns, g.options.ExperimentTime)
	d, err := diagnosis.Diagnose(ctx, diagnosis.Input{
		Exercise: g.suite.Exercise, Cases: suite.cases, IsSubset: g.suite.isSubset,
		Runs: runs.all, Scored: usable, FailFast: g.options.FailFast, Experimenter: e, Tell: g.options.announce,
		LastFinding: g.options.LastFinding, Folder: g.program.Folder,
	}, scored)
	d.Result = findings.Arranged(d.Result)
	if err != nil {
		return d, err
	}
	g.Close()
	return g.confirmExamples(ctx, e, d, scored, passed)
}

// experimentsIn returns the function that the analyses of package diagnosis call to run the program on further traces.
// That function uses the warm runs of session, which may be nil.
func (g *Grading) experimentsIn(session *warm.Session) diagnosis.RunFunc {
	return func(ctx context.Context, all []trial.Case, settings diagnosis.Settings) ([]trial.Run, error) {
		options := g.options.withoutEarlyStop()
		options.Limits = settings.Limits
		options.Strict = options.Strict && !settings.Lenient
		runners := session.WrapWithRepeats(g.runners)
		if settings.IsRecheck {
			runners = session.Wrap(g.runners)
		}
		runs, err := runAll(ctx, runners[:min(len(runners), len(all))], g.program, all, options, nil)
		return trial.Map(runs, settings.Tolerance.Apply), err
	}
}
