package grader

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/lists"
	"isrgrade/runner"
	"isrgrade/runner/driver/warm"
)

// A Grading is one built program that is being graded on one suite. Its methods are the steps, in this order:
// [Grading.Run], [Grading.Confirm], [Grading.Score] and [Grading.Diagnose].
type Grading struct {
	suite   *Suite
	runners []runner.Runner // these runners start a fresh process for each run
	program Program
	options Options
	// warm provides the warm runs. It is nil if they are disabled.
	warm *warm.Session
}

// Begin returns a Grading of the program on this suite. It runs no case yet. The caller must close the Grading.
func (s *Suite) Begin(ctx context.Context, runners []runner.Runner, program Program, options Options) *Grading {
	options.waiter = new(waiter)
	g := &Grading{suite: s, runners: runners, program: program, options: options}
	if options.Warm != nil || options.OpenWarm != nil {
		hosts := options.WarmHosts(runners)
		hosts.First = options.Warm
		program.Launch.IsGrade = options.IsGrade
		g.warm = warm.NewSession(ctx, hosts, program.Launch, program.Spec, options.Limits)
	}
	return g
}

// RanWarm reports whether one of the runs was warm; see [Options.Warm].
func (g *Grading) RanWarm(runs Runs) bool {
	return slices.ContainsFunc(runs.all, func(run trial.Run) bool { return g.warm.RanWarm(run.Input) })
}

// Close ends the interpreters or JVMs that were kept running for warm runs.
func (g *Grading) Close() { g.warm.Close() }

// Runs holds the runs of a program on the cases.
type Runs struct {
	all     []trial.Run
	stopped string // why some cases were not run
	edited  *result.EditedCases
}

// Run runs the cases. It returns an error only if ctx ends, together with the runs so far.
func (g *Grading) Run(ctx context.Context, progress func()) (Runs, error) {
	return g.run(ctx, g.options, progress)
}

// RunWhileRight is like [Grading.Run], for a caller that needs the runs only if every case passes. It stops at the first
// failure if there is just one runner, or if Options.FailFast is set.
func (g *Grading) RunWhileRight(ctx context.Context) (Runs, error) {
	options := g.options
	// FailFast uses only one runner. With several runners, run all cases in parallel instead.
	options.FailFast = options.FailFast || len(g.runners) == 1
	return g.run(ctx, options, nil)
}

func (g *Grading) run(ctx context.Context, options Options, progress func()) (Runs, error) {
	defer debuglog.Phase(ctx, "run the cases")()
	options.session = g.warm
	all, err := runAll(ctx, g.warm.Wrap(g.runners), g.program, g.suite.cases, options, progress)
	stopped := options.stopReason(all, err)
	// Run the edited cases now. They are secret too, and so can use the warm process of the hidden cases before it is ended.
	edited := g.runEdited(ctx, all)
	g.warm.EndSecretRuns()
	if err != nil {
		err = fmt.Errorf("grade %s: %w", g.program.Name, err)
	}
	return Runs{all, stopped, edited}, err
}

// AllPassed reports whether no case failed.
func (r Runs) AllPassed() bool { return trial.CountFailures(r.all) == 0 }

// NonePassed reports whether every case that was run failed, and none of them with a judge error.
func (r Runs) NonePassed() bool {
	return trial.CountFailures(r.all) == len(r.all) && trial.FirstJudgeError(r.all) == nil
}

// HaveReplies reports whether the program printed a well-formed reply.
func (r Runs) HaveReplies() bool {
	return slices.ContainsFunc(r.all, func(run trial.Run) bool { return len(run.Replies) > 0 })
}

// FirstCrash returns the input and the standard error of the first visible case in which the program crashed, or else
// failed without a reply. The input is nil if there is no such case.
func (r Runs) FirstCrash() (input, stderr []byte) {
	hasReplies := r.HaveReplies()
	for _, run := range lists.Filter(r.all, trial.IsVisible) {
		if run.Verdict == result.RunTimeError || run.Verdict == result.WrongAnswer && !hasReplies {
			return run.Input, run.Outcome.Stderr
		}
	}
	return nil, nil
}

// Failed returns the part of the suite with the visible cases that have failed in the runs.
func (g *Grading) Failed(runs Runs) *Suite {
	failed := lists.Filter(runs.all, trial.IsFailure)
	return g.suite.Visible().Only(func(c cases.Case) bool {
		return slices.ContainsFunc(failed, func(run trial.Run) bool { return run.Name == c.Name })
	})
}

// TimedOut reports whether the first failure is a timeout.
func (r Runs) TimedOut() bool {
	at := slices.IndexFunc(r.all, trial.IsFailure)
	return at >= 0 && trial.TimedOut(r.all[at])
}

// Score returns the result of the runs, without a diagnosis.
func (g *Grading) Score(runs Runs) result.Result {
	result := g.suite.score(g.program, runs.all, runs.stopped, g.options)
	result.Edited = runs.edited
	result.Confinement = g.runners[0].Confinement().Level.String()
	return result
}
