package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

// Students write a program stage by stage. If a program is unfinished, a list of all that is missing would not
// help, so the result gets a [Step]: the earliest failing stage, with a trace that needs no later rule.
// An unwritten stage or rule is simulated like a mistake, by a mutation of the reference that leaves it out;
// the field Unwritten of that mutation's entry is the id of the stage.

// addNextStep sets d.Step if the program is unfinished. The mistakes must already have their traces.
// edits[i] is the change to the rules behind d.Behavior[i].
func (f traceFinder) addNextStep(ctx context.Context, d *Diagnosis, runs []trial.Run, edits diagnosis.Hypothesis) (err error) {
	runs = filter(runs, func(r trial.Run) bool { return f.exercise.StageIndex(r.Stage) >= 0 })
	firstFailed := f.exercise.StageIndex(firstFailedStage(runs))
	if firstFailed < 0 || d.breaksRules || !f.isUnfinished(d, firstFailed, runs) {
		return nil
	}
	if len(d.NotBegun) == 1 && mostLackTrace(d.Mistakes) {
		d.NotBegun = nil // like the mistakes, it probably matches the output by coincidence
	}
	stage := f.exercise.Stages[firstFailed]
	d.Step = &Step{Stage: stage.ID, Title: stage.Title, Rule: f.translate(stage.Rule)}
	run, err := f.setStepTrace(ctx, d, stage.ID, runs)
	if run == nil || err != nil {
		return err
	}
	// A fault that the step's trace shows must not have a second trace.
	trace := d.Step.Counterexample
	for i := range d.Mistakes {
		if isolation := f.isolate(f.mutationOf(d.Mistakes[i])); isolation.Holds(run.Trace) && matchesPrediction(isolation, run) {
			d.Mistakes[i].setTrace(trace)
		}
	}
	for i, edit := range edits {
		if isolation := f.isolate(edit); isolation.Holds(run.Trace) && matchesPrediction(isolation, run) {
			d.Behavior[i].Counterexample = trace
		}
	}
	return nil
}

// A program without a diagnosis counts as unfinished if, from its first failing stage on, it fails more than
// unfinishedPercent of the cases. That is below 100 because a few cases of a stage pass without its rule.
const unfinishedPercent = 90

// isUnfinished reports whether a program lacks whole stages or is far from right, rather than being complete
// with a small fault. firstFailed is the index of the earliest stage that fails.
func (f traceFinder) isUnfinished(d *Diagnosis, firstFailed int, runs []trial.Run) bool {
	notBegun := func(stage int) bool { return slices.Contains(d.NotBegun, f.exercise.Stages[stage].ID) }
	last := len(f.exercise.Stages) - 1
	switch {
	case len(d.NotBegun) > 1,
		firstFailed >= last-1 && notBegun(last), // only the last two stages fail, and the last is missing
		notBegun(firstFailed) && !f.implementsLaterStage(firstFailed, runs),
		mostLackTrace(d.Mistakes),
		firstFailed == 0 && d.onlyReads && !f.isSubset:
		return true
	}
	hasShownMistake := slices.ContainsFunc(d.Mistakes, func(c Claim) bool { return c.IsShown() && c.NotBegun == "" })
	hasOtherCause := f.exact || hasShownMistake || d.hasIOError || slices.ContainsFunc(runs, timedOut)
	if hasOtherCause || f.isSubset || f.experimenter.options.FailFast {
		return false
	}
	later := filter(runs, func(r trial.Run) bool { return f.exercise.StageIndex(r.Stage) >= firstFailed })
	return (firstFailed > 0 || hasWrongReply(runs)) && 100*countFailures(later) > unfinishedPercent*len(later)
}

// mostLackTrace reports whether most of the named mistakes have no trace of their own. They then match the
// program's output only by coincidence.
func mostLackTrace(claims []Claim) bool {
	withoutTrace := len(slices.DeleteFunc(slices.Clone(claims), Claim.IsShown))
	return withoutTrace > 1 && 2*withoutTrace > len(claims)
}

// implementsLaterStage reports whether the diagnosed program would print something else without one of the
// stages after the current one. If no follower ever leaves the ISR, for example, a rule on rejoining has no effect.
func (f traceFinder) implementsLaterStage(current int, runs []trial.Run) bool {
	engine := f.engine()
	for i, entry := range engine.Entries {
		stage := f.exercise.StageIndex(entry.Unwritten)
		// In a stage with Shortcuts, a single missing rule does not mean that the stage is unwritten.
		if stage <= current || f.exercise.Stages[stage].Shortcuts && !entry.IsUnwrittenStage() || !engine.Allows(f.named, i) {
			continue
		}
		with, without := engine.Program(f.named), engine.Program(f.named.With(diagnosis.Mutation{Entry: i}))
		if slices.ContainsFunc(runs, func(r trial.Run) bool { return diagnosis.Differ(with, without, r.Trace) }) {
			return true
		}
	}
	return false
}

// setStepTrace sets the trace of d.Step, and returns the program's run on it, or nil. It prefers the
// trace of a mistake in that stage if the diagnosis is exact, and otherwise reduces one of the stage's visible cases.
func (f traceFinder) setStepTrace(ctx context.Context, d *Diagnosis, stage string, runs []trial.Run) (*trial.Run, error) {
	for _, claim := range d.Mistakes {
		inStage := claim.NotBegun == stage || f.engine().Entries[f.mutationOf(claim).Entry].Stage == stage
		if !f.exact || claim.Counterexample == nil || !inStage {
			continue
		}
		if c, err := f.CounterexampleCase(claim.Counterexample); err == nil && f.needsNoLaterStage(stage, c.Trace) {
			d.Step.Counterexample = claim.Counterexample
			return nil, nil
		}
	}
	runs = filter(runs, func(r trial.Run) bool { return !r.Hidden && r.Stage == stage })
	failing := smallestFailure(filter(runs, func(r trial.Run) bool { return f.needsNoLaterStage(stage, r.Trace) }))
	if failing == nil {
		failing = smallestFailure(runs)
	}
	if failing == nil {
		return nil, nil
	}
	// The rules are about followers, so first keep two brokers: the leader and one follower. Allow fewer only if
	// the result still has needless commands, and the stage introduces no command (Verbs) that it should show.
	inStage, minBrokers := f.withinStage(stage, failing.Trace), min(2, len(failing.Trace.Config.Brokers))
	keepsFollower := func(t *cases.Trace) bool { return len(t.Config.Brokers) >= minBrokers && inStage(t) }
	run, minimal, err := f.reduceRun(ctx, f.experimenter, failing, keepsFollower, nil)
	if err != nil {
		return nil, err
	}
	if minimal != OneMinimal && len(f.exercise.Stages[f.exercise.StageIndex(stage)].Verbs) == 0 {
		if run, minimal, err = f.reduceRun(ctx, f.experimenter, &run, inStage, nil); err != nil {
			return nil, err
		}
	}
	d.Step.Counterexample = newCounterexample(&run, minimal)
	return &run, nil
}

// laterRules returns the catalogue indices of the mutations that leave out a later stage or one of its rules.
func (s *Suite) laterRules(stage string) []int {
	entries, current := gen.LaterRules(&s.exercise.Track, stage), s.exercise.StageIndex(stage)
	for i, entry := range s.engine().Entries {
		if current >= 0 && entry.IsUnwrittenStage() && s.exercise.StageIndex(entry.Unwritten) > current {
			entries = append(entries, i)
		}
	}
	return entries
}

// needsNoLaterStage reports whether a program could pass the trace without implementing any command or rule that is
// introduced after the given stage.
func (s *Suite) needsNoLaterStage(stage string, trace *cases.Trace) bool {
	for _, later := range s.exercise.Stages[s.exercise.StageIndex(stage)+1:] {
		if slices.ContainsFunc(trace.Steps, func(step cases.Step) bool {
			return slices.Contains(later.Verbs, trace.Model.Grammar.Verbs[step.Command.Verb].Name)
		}) {
			return false
		}
	}
	return !s.needsAny(s.laterRules(stage), trace)
}

// withinStage returns a predicate for the traces that need no rule of a later stage, unless original needs it.
func (s *Suite) withinStage(stage string, original *cases.Trace) func(*cases.Trace) bool {
	rules := slices.DeleteFunc(s.laterRules(stage), func(rule int) bool { return s.needsAny([]int{rule}, original) })
	return func(trace *cases.Trace) bool { return !s.needsAny(rules, trace) }
}

// needsAny reports whether leaving out one of the rules changes the output on the trace.
func (s *Suite) needsAny(rules []int, trace *cases.Trace) bool {
	return slices.ContainsFunc(rules, func(missing int) bool { return s.engine().Shows(diagnosis.Hypothesis{{Entry: missing}}, trace) })
}

// seemsImplemented reports whether the program passes most of the cases that need the rules that the
// diagnosis finds missing in the stage.
func (s *Suite) seemsImplemented(stage string, named diagnosis.Hypothesis, runs []trial.Run) bool {
	missing := filter(named, func(m diagnosis.Mutation) bool { return s.engine().Entries[m.Entry].Unwritten == stage })
	affected := filter(runs, func(r trial.Run) bool { return s.engine().Shows(missing, r.Trace) })
	return 2*countFailures(affected) < len(affected)
}
