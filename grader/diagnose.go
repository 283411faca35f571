package grader

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
)

// Diagnosis is what further runs revealed about a program. Its exported fields are those of [Result].
type Diagnosis struct {
	Mistakes       []Claim
	Rules          []Rule
	Behavior       []Behavior
	NotBegun       []string
	PrintsTheSame  [][]string
	Likeness       []string
	Explained      *Explained
	FailsWhen      *Condition
	Remaining      *Residual
	Step           *Step
	Counterexample *Counterexample
	Flaky          *Flaky
	EndedByClock   bool
	Error          string // the score is still valid

	hints            *hints.Found // if not nil, it replaces the hints of the score
	absentHeader     *IOError
	onlyReads        bool // the program exits normally, and prints at most blank lines
	breaksRules      bool
	hasIOError       bool      // the result will have one
	runRisks         []Risk    // if not nil, it replaces those of the score
	residualEvidence *Evidence // for the case Remaining.Example
}

// AddTo returns a result of [Grading.Score] with the diagnosis.
func (d Diagnosis) AddTo(r Result) Result {
	r.Mistakes, r.Rules, r.Behavior, r.NotBegun = append([]Claim{}, d.Mistakes...), d.Rules, d.Behavior, d.NotBegun
	r.PrintsTheSame, r.Likeness, r.Explained, r.FailsWhen = d.PrintsTheSame, d.Likeness, d.Explained, d.FailsWhen
	r.Remaining, r.Step, r.Counterexample, r.Flaky, r.EndedByClock = d.Remaining, d.Step, d.Counterexample, d.Flaky, d.EndedByClock
	if d.Error != "" {
		r.Error = d.Error
	}
	if d.hints != nil {
		r.setHints(*d.hints)
	}
	if d.absentHeader != nil {
		r.LeadWith(*d.absentHeader)
	}
	if d.runRisks != nil {
		r.RunRisks = d.runRisks
	}
	r.Cases = slices.Clone(r.Cases)
	for i, c := range r.Cases {
		if d.Remaining != nil && c.Name == d.Remaining.Example && c.Evidence == nil {
			r.Cases[i].Evidence = d.residualEvidence
		}
	}
	return r
}

func (d *Diagnosis) examples() []Example { return d.AddTo(Result{}).Examples() }

// Diagnose runs the program on further traces. It finds out why the program failed or, if it passed, whether it is
// wrong all the same. The argument scored is the result of [Grading.Score], which no finding changes. The error is
// that of ctx.
func (g *Grading) Diagnose(ctx context.Context, runs Runs, scored Result) (Diagnosis, error) {
	d, err := g.diagnose(ctx, runs, scored)
	if errors.Is(err, ErrUnconfirmed) { // a warm run has misled it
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

func (g *Grading) diagnose(ctx context.Context, runs Runs, scored Result) (Diagnosis, error) {
	d := Diagnosis{hasIOError: scored.IOError != nil}
	e := newExperimenter(g.warm.Wrap(g.runners), g.program, g.options)
	var err error
	switch {
	case scored.Verdict == Accepted && g.suite.coversAllRules():
		defer debuglog.Phase(ctx, "run the unscored traces")()
		g.options.announce("trying further traces")
		err = g.suite.tryUnscored(ctx, e, runs.all, &d)
	case scored.Verdict != Accepted && scored.Verdict != JudgeError && !g.options.ScoreOnly:
		defer debuglog.Phase(ctx, "diagnose")()
		err = g.suite.investigate(ctx, e, runs.all, &d)
		d.EndedByClock = e.expired
	}
	g.Close()
	if d.Remaining != nil {
		d.Remaining.Field = g.suite.exercise.Word(d.Remaining.Field) // as the dialect names it
	}
	if err != nil {
		return d, err
	}
	return g.confirmExamples(ctx, e, d, scored.Verdict == Accepted)
}

// investigate finds out why a program failed. In order, it runs the probes (stored traces that tell mistakes apart),
// names the mistakes, and finds a small trace for each.
func (s *Suite) investigate(ctx context.Context, e *experimenter, runs []trial.Run, d *Diagnosis) (err error) {
	clean, hasDebugPrints := trial.WithoutDebugPrints(runs)
	if countFailures(clean) == 0 { // the debug prints are the only fault
		d.Counterexample, err = s.reduceSmallest(ctx, e, runs)
		return err
	}
	runs, e.options.skipDebugPrints = clean, hasDebugPrints
	e.options.announce("looking for the mistake")
	probeRuns, err := s.runProbes(ctx, e.runners, e.program, e.options, runs)
	if err != nil {
		return err
	}
	e.options.Limits = experimentLimits(runs, e.options.Limits)
	if d.absentHeader, err = s.findAbsentHeader(ctx, e, runs); err != nil {
		return err
	}
	d.hasIOError = d.hasIOError || d.absentHeader != nil
	// Name no mistakes with --fail-fast, because too few cases have run to serve as evidence. Also name none
	// after a timeout, because the student must fix the timeout first.
	canName := !e.options.FailFast && hasWrongReply(probeRuns) && !slices.ContainsFunc(probeRuns, timedOut) && d.absentHeader == nil
	canJudge := s.exercise.Judge != nil && !e.options.FailFast && !slices.ContainsFunc(probeRuns, timedOut) && d.absentHeader == nil
	reserved := 0 // the runs for the rules
	if canJudge {
		reserved = min(len(s.RuleCases())+ruleReductions, e.runsLeft/4)
	}
	e.runsLeft -= reserved
	named, err := s.nameMistakes(ctx, e, probeRuns, runs, canName)
	e.runsLeft += reserved
	d.Flaky, d.Behavior = named.flaky, named.behavior
	if err != nil || d.Flaky != nil {
		return err
	}
	s.addClaims(d, named.verdict, runs)
	exact := named.verdict.Certain || len(d.Behavior) > 0 // the diagnosis reproduces every run
	if exact {
		found := hints.ForExplained(runs)
		found.Hints = append(found.Hints, s.otherDefaultHint(named.verdict.Named, runs)...)
		d.hints, d.hasIOError = &found, found.FixFirst != nil
	}
	finder := s.newTraceFinder(e, named.verdict.Named, exact, probeRuns)
	var rules []Rule
	if canJudge && !named.verdict.Certain && slices.ContainsFunc(runs, func(r trial.Run) bool { return len(r.Lines) > 0 }) {
		e.options.announce("judging each rule")
		if rules, err = s.judgeProgram(ctx, e); err != nil {
			return err
		}
	}
	d.onlyReads = !slices.ContainsFunc(runs, printsOrFails)
	d.breaksRules = len(Result{Rules: rules}.BrokenRules()) > 0
	e.options.announce("looking for the smallest trace")
	if err := finder.addTraces(ctx, d, named.edits, hints.WithoutRoundedRuns(runs), canName); err != nil {
		return err
	}
	if d.breaksRules {
		s.placeFaultsUnderRules(rules, d.Mistakes, named.edits, finder)
	}
	d.Rules = rules
	return nil
}

func printsOrFails(r trial.Run) bool {
	return r.EndedBadly() || len(r.Outcome.Stderr) > 0 || strings.TrimSpace(strings.Join(r.Lines, "")) != ""
}

// naming is the outcome of the search for a program's mistakes.
type naming struct {
	verdict  diagnosis.Verdict
	behavior []Behavior
	edits    diagnosis.Hypothesis // the edit behind each Behavior
	flaky    *Flaky
}

// nameMistakes looks for mistakes that the diagnosis can call "certain", and failing that for ones that it can
// call "likely". It then looks for an account: small edits to the rules that reproduce the output exactly. If
// it finds one, the account replaces the "likely" mistakes. If canName is false, it only checks whether the program
// is flaky. A certain verdict becomes an account too if that describes the fault better; see [diagnosis.Session.Restate].
func (s *Suite) nameMistakes(ctx context.Context, e *experimenter, probeRuns, runs []trial.Run, canName bool) (naming, error) {
	if !canName {
		flaky, err := findFlaky(ctx, e, runs)
		return naming{flaky: flaky}, err
	}
	session := s.newSession(e, probeRuns)
	verdict, explained, err := session.Explain(ctx)
	if err != nil || verdict.Certain {
		return s.withAccount(verdict, session.Restate(verdict)), err
	}
	if flaky, err := findFlaky(ctx, e, runs); err != nil || flaky != nil {
		return naming{flaky: flaky}, err
	}
	if !explained {
		if verdict, err = session.Approximate(ctx); err != nil || verdict.Certain {
			return s.withAccount(verdict, session.Restate(verdict)), err
		}
	}
	account, err := session.Account(ctx)
	if named := s.withAccount(verdict, account); len(named.edits) > 0 {
		return named, err
	}
	return naming{verdict: s.withoutWeakMistakes(verdict, runs)}, err
}
