package explain

import (
	"context"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// Students write a program stage by stage. If a program is unfinished, a list of all that is missing would not
// help, so the result gets a [result.Step]: the earliest failing stage, with a trace that needs no later rule.
// An unwritten stage or rule is simulated like a mistake, by a mutation of the reference that leaves it out;
// the field Unwritten of that mutation's entry is the id of the stage.
var nextStage = &analysis{
	name: "next stage",
	doc:  "finds out whether the program is unfinished, and which stage to write next",
	when: func(p *pass) bool { return p.isWrong() && !p.breaksRules() },
	run:  func(ctx context.Context, p *pass) error { return p.addNextStep(ctx, p.withinSize(p.runs)) },
}

func (p *pass) addNextStep(ctx context.Context, runs []trial.Run) (err error) {
	runs = trial.Filter(runs, func(r trial.Run) bool { return p.exercise.StageIndex(r.Stage) >= 0 })
	firstFailed := p.exercise.StageIndex(trial.FirstFailedStage(runs))
	if firstFailed < 0 || !p.isUnfinished(firstFailed, runs) {
		return nil
	}
	if len(p.NotBegun) == 1 && mostLackTrace(p.Mistakes) {
		// Most of the named mistakes match the output only by coincidence, so the stage that seems not begun probably does too.
		p.NotBegun = nil
	}
	isEarlier := func(stage string) bool { return p.exercise.StageIndex(stage) < firstFailed }
	if p.IsSubset && slices.ContainsFunc(p.NotBegun, isEarlier) {
		// The stage to write next is not among the chosen cases, and the rule of a later stage would not fix them.
		return nil
	}
	stage := p.exercise.Stages[firstFailed]
	p.Step = &result.Step{Stage: stage.ID, Title: stage.Title, Rule: p.translate(stage.Rule)}
	run, err := p.setStepTrace(ctx, stage.ID, runs)
	if run == nil || err != nil {
		return err
	}
	// If the trace of the next stage also shows a named fault, use it for that fault too, so that the report does not show two
	// traces for the same problem.
	trace := p.Step.Counterexample
	for i := range p.Mistakes {
		if isolation := p.isolate(p.mutationOf(p.Mistakes[i])); isolation.Holds(run.Trace) && matchesPrediction(isolation, run) {
			setTrace(&p.Mistakes[i], trace)
		}
	}
	for i, edit := range p.edits {
		if isolation := p.isolate(edit); isolation.Holds(run.Trace) && matchesPrediction(isolation, run) {
			p.Behavior[i].Counterexample = trace
		}
	}
	return nil
}

// A program without a diagnosis counts as unfinished if, from its first failing stage on, it fails more than
// unfinishedPercent of the cases. That is below 100 because a few cases of a stage pass without its rule.
const unfinishedPercent = 90

// isUnfinished reports whether a program lacks whole stages or is far from right, rather than being complete
// with a small fault. firstFailed is the index of the earliest stage that fails.
func (p *pass) isUnfinished(firstFailed int, runs []trial.Run) bool {
	notBegun := func(stage int) bool { return slices.Contains(p.NotBegun, p.exercise.Stages[stage].ID) }
	last := len(p.exercise.Stages) - 1
	switch {
	case len(p.NotBegun) > 1,
		firstFailed >= last-1 && notBegun(last), // only the last two stages fail, and the last is missing
		notBegun(firstFailed) && !p.implementsLaterStage(firstFailed, runs),
		mostLackTrace(p.Mistakes),
		firstFailed == 0 && !slices.ContainsFunc(p.runs, printsOrFails) && !p.IsSubset:
		return true
	}
	hasShownMistake := slices.ContainsFunc(p.Mistakes, func(c result.Claim) bool { return c.IsShown() && c.NotBegun == "" })
	hasOtherCause := p.exact || hasShownMistake || p.hasIOError || slices.ContainsFunc(runs, trial.TimedOut)
	if hasOtherCause || p.IsSubset || p.FailFast {
		return false
	}
	later := trial.Filter(runs, func(r trial.Run) bool { return p.exercise.StageIndex(r.Stage) >= firstFailed })
	return (firstFailed > 0 || hasWrongReply(runs)) && 100*trial.CountFailures(later) > unfinishedPercent*len(later)
}

func printsOrFails(r trial.Run) bool {
	return r.EndedBadly() || len(r.Outcome.Stderr) > 0 || strings.TrimSpace(strings.Join(r.Lines, "")) != ""
}

// mostLackTrace reports whether most of the named mistakes have no trace of their own. They then match the
// program's output only by coincidence.
func mostLackTrace(claims []result.Claim) bool {
	withoutTrace := len(slices.DeleteFunc(slices.Clone(claims), result.Claim.IsShown))
	return withoutTrace > 1 && 2*withoutTrace > len(claims)
}

// implementsLaterStage reports whether the diagnosed program would print something else without one of the
// stages after the current one. If no follower ever leaves the ISR, for example, a rule on rejoining has no effect.
func (p *pass) implementsLaterStage(current int, runs []trial.Run) bool {
	engine := p.Engine()
	for i, entry := range engine.Entries {
		stage := p.exercise.StageIndex(entry.Unwritten)
		// Consider only the mutations that leave out a later stage. If a stage has Shortcuts, a program may lack any subset of
		// its rules, so only the mutation that leaves out the whole stage is considered.
		if stage <= current || p.exercise.Stages[stage].Shortcuts && !entry.IsUnwrittenStage() || !engine.Allows(p.named, i) {
			continue
		}
		with, without := engine.Program(p.named), engine.Program(p.named.With(diagnosis.Mutation{Entry: i}))
		if slices.ContainsFunc(runs, func(r trial.Run) bool { return diagnosis.Differ(with, without, r.Trace) }) {
			return true
		}
	}
	return false
}

// setStepTrace sets the trace of p.Step, and returns the program's run on it, or nil. It prefers the
// trace of a mistake in that stage if the diagnosis is exact, and otherwise reduces one of the stage's visible cases.
func (p *pass) setStepTrace(ctx context.Context, stage string, runs []trial.Run) (*trial.Run, error) {
	for _, claim := range p.Mistakes {
		inStage := claim.NotBegun == stage || p.Engine().Entries[p.mutationOf(claim).Entry].Stage == stage
		if !p.exact || claim.Counterexample == nil || !inStage {
			continue
		}
		if c, err := p.CounterexampleCase(claim.Counterexample); err == nil && p.needsNoLaterStage(stage, c.Trace) {
			p.Step.Counterexample = claim.Counterexample
			return nil, nil
		}
	}
	runs = trial.Filter(runs, func(r trial.Run) bool { return !r.Hidden && r.Stage == stage })
	failing := smallestFailure(trial.Filter(runs, func(r trial.Run) bool { return p.needsNoLaterStage(stage, r.Trace) }))
	if failing == nil {
		failing = smallestFailure(runs)
	}
	if failing == nil {
		return nil, nil
	}
	// The rules are about followers, so first keep two brokers: the leader and one follower. Allow fewer only if
	// the result still has needless commands, and the stage introduces no command (Verbs) that it should show.
	inStage, minBrokers := p.withinStage(stage, failing.Trace), min(2, len(failing.Trace.Config.Brokers))
	keepsFollower := func(t *cases.Trace) bool { return len(t.Config.Brokers) >= minBrokers && inStage(t) }
	run, minimal, err := p.reduceRun(ctx, failing, keepsFollower, nil)
	if err != nil {
		return nil, err
	}
	if minimal != result.OneMinimal && len(p.exercise.Stages[p.exercise.StageIndex(stage)].Verbs) == 0 {
		if run, minimal, err = p.reduceRun(ctx, &run, inStage, nil); err != nil {
			return nil, err
		}
	}
	p.Step.Counterexample = newCounterexample(&run, minimal)
	return &run, nil
}

// laterRules returns the catalogue indices of the mutations that leave out a later stage or one of its rules.
func (p *pass) laterRules(stage string) []int {
	entries, current := gen.LaterRules(&p.exercise.Track, stage), p.exercise.StageIndex(stage)
	for i, entry := range p.Engine().Entries {
		if current >= 0 && entry.IsUnwrittenStage() && p.exercise.StageIndex(entry.Unwritten) > current {
			entries = append(entries, i)
		}
	}
	return entries
}

// needsNoLaterStage reports whether a program could pass the trace without implementing any command or rule that is
// introduced after the given stage.
func (p *pass) needsNoLaterStage(stage string, trace *cases.Trace) bool {
	for _, later := range p.exercise.Stages[p.exercise.StageIndex(stage)+1:] {
		if slices.ContainsFunc(trace.Steps, func(step cases.Step) bool {
			return slices.Contains(later.Verbs, trace.Model.Grammar.Verbs[step.Command.Verb].Name)
		}) {
			return false
		}
	}
	return !p.needsAny(p.laterRules(stage), trace)
}

// withinStage returns a function that reports whether a trace needs no rule of a stage after the given one. It restricts the
// reduction of the trace original, so the later rules that original already needs are allowed.
func (p *pass) withinStage(stage string, original *cases.Trace) func(*cases.Trace) bool {
	rules := slices.DeleteFunc(p.laterRules(stage), func(rule int) bool { return p.needsAny([]int{rule}, original) })
	return func(trace *cases.Trace) bool { return !p.needsAny(rules, trace) }
}

// needsAny reports whether leaving out one of the rules changes the output on the trace.
func (p *pass) needsAny(rules []int, trace *cases.Trace) bool {
	return slices.ContainsFunc(rules, func(missing int) bool { return p.Engine().Shows(diagnosis.Hypothesis{{Entry: missing}}, trace) })
}

// seemsImplemented reports whether the program passes most of the cases that need the rules that the
// diagnosis finds missing in the stage.
func (p *pass) seemsImplemented(stage string, named diagnosis.Hypothesis, runs []trial.Run) bool {
	missing := trial.Filter(named, func(m diagnosis.Mutation) bool { return p.Engine().Entries[m.Entry].Unwritten == stage })
	affected := trial.Filter(runs, func(r trial.Run) bool { return p.Engine().Shows(missing, r.Trace) })
	return 2*trial.CountFailures(affected) < len(affected)
}
