package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

// addStep sets result.Step if the program is unfinished. The claims must have their traces.
func (f traceFinder) addStep(ctx context.Context, result *Result, runs []trial.Run, edits diagnosis.Hypothesis) (err error) {
	runs = slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool { return f.exercise.StageIndex(r.Stage) < 0 })
	at := f.exercise.StageIndex(firstFailedStage(runs))
	if at < 0 || !f.unfinished(result, at, runs) {
		return nil
	}
	if len(result.NotBegun) == 1 && mostlyUnshown(result.Mistakes) {
		result.NotBegun = nil // it is part of the same coincidence
	}
	stage := f.exercise.Stages[at]
	result.Step = &Step{Stage: stage.ID, Title: stage.Title, Rule: f.prose(stage.Rule)}
	run, err := f.stepFailure(ctx, result, stage.ID, runs)
	if run == nil || err != nil {
		return err
	}
	// A fault that the step's trace shows must not have a second trace.
	trace := result.Step.Counterexample
	for i := range result.Mistakes {
		if test := f.isolate(f.madeOf(result.Mistakes[i])); test.Holds(run.Trace) && printsAs(test, run) {
			result.Mistakes[i].setTrace(trace)
		}
	}
	for i, edit := range edits {
		if test := f.isolate(edit); test.Holds(run.Trace) && printsAs(test, run) {
			result.Behavior[i].Counterexample = trace
		}
	}
	return nil
}

// unfinished reports whether a program lacks whole stages or is far from right, rather than being a
// finished program with a slip. The earliest stage that fails has the index at.
func (f traceFinder) unfinished(result *Result, at int, runs []trial.Run) bool {
	last := len(f.exercise.Stages) - 1
	if len(result.NotBegun) > 1 || at >= last-1 && slices.Contains(result.NotBegun, f.exercise.Stages[last].ID) {
		return true
	}
	if slices.Contains(result.NotBegun, f.exercise.Stages[at].ID) && !f.showsLaterWork(at, runs) {
		return true
	}
	if mostlyUnshown(result.Mistakes) {
		return true
	}
	slip := slices.ContainsFunc(result.Mistakes, func(c Claim) bool { return c.IsShown() && c.NotBegun == "" })
	// Without an explanation, judge by the cases. A few cases of a stage pass without its rule.
	if f.exact || slip || f.narrowed || f.experimenter.options.FailFast || result.IOError != nil || slices.ContainsFunc(runs, hangs) {
		return false
	}
	later := slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool { return f.exercise.StageIndex(r.Stage) < at })
	return (at > 0 || answersSomething(runs)) && 10*failures(later) > 9*len(later)
}

// mostlyUnshown reports whether the named mistakes only happen to print together what the program prints.
func mostlyUnshown(claims []Claim) bool {
	unshown := len(slices.DeleteFunc(slices.Clone(claims), Claim.IsShown))
	return unshown > 1 && 2*unshown > len(claims)
}

// showsLaterWork reports whether the diagnosed program would print something else without one of the stages
// after the index at. If nobody ever leaves the ISR, for example, no rule about returning can show.
func (f traceFinder) showsLaterWork(at int, runs []trial.Run) bool {
	engine := f.engine()
	for i, entry := range engine.Entries {
		stage := f.exercise.StageIndex(entry.Unwritten)
		if stage <= at || f.exercise.Stages[stage].Shortcuts && !entry.Blank() || !engine.Allows(f.named, i) {
			continue
		}
		with, without := engine.Program(f.named), engine.Program(f.named.With(diagnosis.Mutation{Entry: i}))
		if slices.ContainsFunc(runs, func(r trial.Run) bool { return diagnosis.Differ(with, without, r.Trace) }) {
			return true
		}
	}
	return false
}

// stepFailure sets the trace of result.Step, and returns the program's run on it, or nil. It prefers the
// trace of an exact mistake in that stage, and otherwise reduces one of the stage's visible cases.
func (f traceFinder) stepFailure(ctx context.Context, result *Result, stage string, runs []trial.Run) (*trial.Run, error) {
	for _, claim := range result.Mistakes {
		if !f.exact || claim.Counterexample == nil || claim.NotBegun != stage && f.engine().Entries[f.madeOf(claim).Entry].Stage != stage {
			continue
		}
		if one, err := f.CounterexampleCase(claim.Counterexample); err == nil && f.staysIn(stage, one.Trace) {
			result.Step.Counterexample = claim.Counterexample
			return nil, nil
		}
	}
	runs = slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool { return r.Hidden || r.Stage != stage })
	failing := smallestFailure(slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool { return !f.staysIn(stage, r.Trace) }))
	if failing == nil {
		failing = smallestFailure(runs)
	}
	if failing == nil {
		return nil, nil
	}
	// The rules are about followers, so keep one. Give it up only if it brings needless commands, and the
	// stage has no command of its own to show.
	inStage, brokers := f.noLaterThan(stage, failing.Trace), min(2, len(failing.Trace.Config.Brokers))
	run, minimal, err := f.shrink(ctx, f.experimenter, failing, func(t *cases.Trace) bool { return len(t.Config.Brokers) >= brokers && inStage(t) }, nil)
	if err == nil && minimal != OneMinimal && len(f.exercise.Stages[f.exercise.StageIndex(stage)].Verbs) == 0 {
		run, minimal, err = f.shrink(ctx, f.experimenter, &run, inStage, nil)
	}
	if err != nil {
		return nil, err
	}
	result.Step.Counterexample = newCounterexample(&run, minimal)
	return &run, nil
}

// laterRules returns the mutations that leave out a stage after the given one, or one of its rules.
func (s *Suite) laterRules(stage string) []int {
	entries, at := gen.LaterRules(&s.exercise.Track, stage), s.exercise.StageIndex(stage)
	for i, entry := range s.engine().Entries {
		if at >= 0 && entry.Blank() && s.exercise.StageIndex(entry.Unwritten) > at {
			entries = append(entries, i)
		}
	}
	return entries
}

// staysIn reports whether a program could pass the trace without implementing any command or rule that is
// introduced after the given stage.
func (s *Suite) staysIn(stage string, trace *cases.Trace) bool {
	for _, later := range s.exercise.Stages[s.exercise.StageIndex(stage)+1:] {
		if slices.ContainsFunc(trace.Steps, func(step cases.Step) bool {
			return slices.Contains(later.Verbs, trace.Model.Grammar.Verbs[step.Command.Verb].Name)
		}) {
			return false
		}
	}
	return !s.needsAny(s.laterRules(stage), trace)
}

// noLaterThan returns a test for the traces that need no more rules of later stages than the given case of
// the stage does.
func (s *Suite) noLaterThan(stage string, original *cases.Trace) func(*cases.Trace) bool {
	rules := slices.DeleteFunc(s.laterRules(stage), func(rule int) bool { return s.needsAny([]int{rule}, original) })
	return func(trace *cases.Trace) bool { return !s.needsAny(rules, trace) }
}

func (s *Suite) needsAny(rules []int, trace *cases.Trace) bool {
	return slices.ContainsFunc(rules, func(missing int) bool { return s.engine().Shows(diagnosis.Hypothesis{{Entry: missing}}, trace) })
}

// evidentlyBegun reports whether the program passes most of the cases that it would fail without the rules
// of the stage that the hypothesis leaves out.
func (s *Suite) evidentlyBegun(stage string, named diagnosis.Hypothesis, runs []trial.Run) bool {
	missing := slices.DeleteFunc(slices.Clone(named), func(m diagnosis.Mutation) bool { return s.engine().Entries[m.Entry].Unwritten != stage })
	needed := slices.DeleteFunc(slices.Clone(runs), func(r trial.Run) bool { return !s.engine().Shows(missing, r.Trace) })
	return 2*failures(needed) < len(needed)
}
