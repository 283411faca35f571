package diagnosis

import (
	"context"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// addNextStep adds the stage that an unfinished program needs next, and revises d to agree with it.
//
// Students write a program stage by stage, so a list of all that is missing would not help. The step is the earliest
// failing stage, with a trace that needs no later rule. An unwritten stage or rule is simulated like a mistake, by a
// mutation that leaves it out; the field Unwritten of that mutation's entry is the id of the stage.
func (s *subject) addNextStep(ctx context.Context, d *Diagnosis, runs []trial.Run) error {
	runs = lists.Filter(runs, func(r trial.Run) bool { return s.exercise.StageIndex(r.Stage) >= 0 })
	firstFailed := s.exercise.StageIndex(trial.FirstFailedStage(runs))
	if !s.begin(ctx, "next stage") || firstFailed < 0 {
		return nil
	}
	stage := s.exercise.Stages[firstFailed]
	if s.seemsDisabled(d, firstFailed, runs) {
		d.NotBegun = lists.Filter(d.NotBegun, func(id string) bool { return id != stage.ID })
	}
	if !s.isUnfinished(d, firstFailed, runs) {
		return nil
	}
	if len(d.NotBegun) == 1 && mostLackTrace(d.Mistakes) {
		// Most of the named mistakes match the output only by coincidence, so the stage that seems not begun probably does too.
		d.NotBegun = nil
	}
	isEarlier := func(stage string) bool { return s.exercise.StageIndex(stage) < firstFailed }
	if s.IsSubset && slices.ContainsFunc(d.NotBegun, isEarlier) {
		// The stage to write next is not among the chosen cases, and the rule of a later stage would not fix them.
		return nil
	}
	trace, run, err := s.stepTrace(ctx, d, stage.ID, runs)
	d.Step = &result.Step{Stage: stage.ID, Title: stage.Title, Rule: s.translate(stage.Rule), Counterexample: trace}
	if run == nil || err != nil {
		return err
	}
	// If the trace of the next stage also shows a named fault, use it for that fault too, so that the report does not show two
	// traces for the same problem.
	for i := range d.Mistakes {
		isolation := s.isolate(d.named, s.mutationOf(d.Mistakes[i]))
		if isolation.Holds(run.Trace) && matchesPrediction(isolation, run) {
			setTrace(&d.Mistakes[i], trace)
		}
	}
	for i, edit := range d.edits {
		if isolation := s.isolate(d.named, edit); isolation.Holds(run.Trace) && matchesPrediction(isolation, run) {
			d.Behavior[i].Counterexample = trace
		}
	}
	return nil
}

// maxDisabledStages is how many stages of a complete program may plausibly have no effect because of small faults.
const maxDisabledStages = 2

// seemsDisabled reports whether a stage that has no effect is probably written, and disabled by a named mistake. Such a
// stage prints the same as one that is not begun. But students write the stages in order, so a later stage that works
// is evidence that they have written this one.
func (s *subject) seemsDisabled(d *Diagnosis, stage int, runs []trial.Run) bool {
	isOfStage := func(c result.Claim) bool { return c.IsShown() && c.NotBegun == s.exercise.Stages[stage].ID }
	if len(d.NotBegun) > maxDisabledStages || !slices.ContainsFunc(d.Mistakes, isOfStage) {
		return false
	}
	for _, later := range s.exercise.Stages[stage+1:] {
		all := lists.Filter(runs, func(r trial.Run) bool { return r.Stage == later.ID })
		passed := slices.DeleteFunc(slices.Clone(all), trial.IsFailure)
		if 2*len(passed) > len(all) && s.implementsLaterStage(d.named, stage, passed) {
			return true
		}
	}
	return false
}

// A program without a diagnosis counts as unfinished if, from its first failing stage on, it fails more than
// unfinishedPercent of the cases. That is below 100 because a few cases of a stage pass without its rule.
const unfinishedPercent = 90

// isUnfinished reports whether a program lacks whole stages or is far from right, rather than being complete
// with a small fault. firstFailed is the index of the earliest stage that fails.
func (s *subject) isUnfinished(d *Diagnosis, firstFailed int, runs []trial.Run) bool {
	notBegun := func(stage int) bool { return slices.Contains(d.NotBegun, s.exercise.Stages[stage].ID) }
	last := len(s.exercise.Stages) - 1
	switch {
	case len(d.NotBegun) > 1,
		firstFailed >= last-1 && notBegun(last), // only the last two stages fail, and the last is missing
		notBegun(firstFailed) && !s.implementsLaterStage(d.named, firstFailed, runs),
		notBegun(firstFailed) && !d.describesMissing(s.exercise.Stages[firstFailed].ID),
		mostLackTrace(d.Mistakes),
		firstFailed == 0 && !slices.ContainsFunc(s.runs, printsOrFails) && !s.IsSubset:
		return true
	}
	hasShownMistake := slices.ContainsFunc(d.Mistakes, func(c result.Claim) bool {
		return c.IsShown() && c.NotBegun == ""
	})
	_, hasIOError := s.Scored.Hints.ToFixFirst()
	hasIOError = hasIOError || d.absentHeader != nil
	hasOtherCause := d.coverage.isExact() || hasShownMistake || hasIOError || slices.ContainsFunc(runs, trial.TimedOut)
	if hasOtherCause || s.IsSubset || s.FailFast {
		return false
	}
	later := lists.Filter(runs, func(r trial.Run) bool { return s.exercise.StageIndex(r.Stage) >= firstFailed })
	return (firstFailed > 0 || hasWrongReply(runs)) && 100*trial.CountFailures(later) > unfinishedPercent*len(later)
}

// describesMissing reports whether a named fault says that a stage is not begun.
func (d *Diagnosis) describesMissing(stage string) bool {
	return slices.ContainsFunc(d.Mistakes, func(c result.Claim) bool { return c.NotBegun == stage }) ||
		slices.ContainsFunc(d.Behavior, func(b result.Behavior) bool { return b.NotBegun == stage })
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
func (s *subject) implementsLaterStage(named mistakesearch.Hypothesis, current int, runs []trial.Run) bool {
	engine := s.Engine()
	for i, entry := range engine.Entries {
		stage := s.exercise.StageIndex(entry.Unwritten)
		// Consider only the mutations that leave out a later stage. If a stage is PartlyLeftOut, a program may lack any
		// subset of its rules, so only the mutation that leaves out the whole stage is considered.
		if stage <= current || s.exercise.Stages[stage].PartlyLeftOut && !entry.IsUnwrittenStage() || !engine.Allows(named, i) {
			continue
		}
		with, without := engine.Program(named), engine.Program(named.With(mistakesearch.Mutation{Entry: i}))
		if slices.ContainsFunc(runs, func(r trial.Run) bool { return mistakesearch.Differ(with, without, r.Trace) }) {
			return true
		}
	}
	return false
}

// stepTrace returns a trace for a stage, or nil, and the program's run on it if the trace is new. It prefers the
// trace of a mistake in that stage if the diagnosis is exact, and otherwise reduces one of the stage's visible cases.
func (s *subject) stepTrace(
	ctx context.Context, d *Diagnosis, stage string, runs []trial.Run,
) (*result.Counterexample, *trial.Run, error) {
	for _, claim := range d.Mistakes {
		inStage := claim.NotBegun == stage || s.Engine().Entries[s.mutationOf(claim).Entry].Stage == stage
		if !d.coverage.isExact() || claim.Counterexample == nil || !inStage {
			continue
		}
		if c, err := s.CounterexampleCase(claim.Counterexample); err == nil && s.needsNoLaterStage(stage, c.Trace) {
			return claim.Counterexample, nil, nil
		}
	}
	runs = lists.Filter(runs, func(r trial.Run) bool { return !r.Hidden && r.Stage == stage })
	// A stage that is not written mostly gives wrong replies, but may also let the rules of earlier stages crash.
	wrong := lists.Filter(runs, func(r trial.Run) bool { return r.Verdict == result.WrongAnswer })
	if 2*len(wrong) > trial.CountFailures(runs) {
		runs = wrong
	}
	failing := smallestFailure(lists.Filter(runs, func(r trial.Run) bool { return s.needsNoLaterStage(stage, r.Trace) }))
	if failing == nil {
		failing = smallestFailure(runs)
	}
	if failing == nil {
		return nil, nil, nil
	}
	// The rules are about followers, so first keep two brokers: the leader and one follower. Allow fewer only if
	// the result still has needless commands, and the stage introduces no command (Verbs) that it should show.
	inStage, minBrokers := s.withinStage(stage, failing.Trace), min(2, len(failing.Trace.Config.Brokers))
	keepsFollower := func(t *cases.Trace) bool { return len(t.Config.Brokers) >= minBrokers && inStage(t) }
	run, minimal, err := s.reduceRun(ctx, failing, keepsFollower, nil)
	if err != nil {
		return nil, nil, err
	}
	if minimal != result.OneMinimal && len(s.exercise.Stages[s.exercise.StageIndex(stage)].Verbs) == 0 {
		if run, minimal, err = s.reduceRun(ctx, &run, inStage, nil); err != nil {
			return nil, nil, err
		}
	}
	return newCounterexample(&run, minimal), &run, nil
}

// laterRules returns the catalogue indices of the mutations that leave out a later stage or one of its rules.
func (s *subject) laterRules(stage string) []int {
	entries, current := gen.LaterRules(&s.exercise.Track, stage), s.exercise.StageIndex(stage)
	for i, entry := range s.Engine().Entries {
		if current >= 0 && entry.IsUnwrittenStage() && s.exercise.StageIndex(entry.Unwritten) > current {
			entries = append(entries, i)
		}
	}
	return entries
}

// needsNoLaterStage reports whether a program could pass the trace without implementing any command or rule that is
// introduced after the given stage.
func (s *subject) needsNoLaterStage(stage string, trace *cases.Trace) bool {
	for _, later := range s.exercise.Stages[s.exercise.StageIndex(stage)+1:] {
		if slices.ContainsFunc(trace.Steps, func(step cases.Step) bool {
			return slices.Contains(later.Verbs, trace.Model.Grammar.Verbs[step.Command.Verb].Name)
		}) {
			return false
		}
	}
	return !s.needsAny(s.laterRules(stage), trace)
}

// withinStage returns a function that reports whether a trace needs no rule of a stage after the given one. It restricts the
// reduction of the trace original, so the later rules that original already needs are allowed.
func (s *subject) withinStage(stage string, original *cases.Trace) func(*cases.Trace) bool {
	rules := slices.DeleteFunc(s.laterRules(stage), func(rule int) bool { return s.needsAny([]int{rule}, original) })
	known := s.situationsUpTo(stage, original)
	isNew := func(found situation) bool { return !known[found] }
	return func(trace *cases.Trace) bool {
		return !s.needsAny(rules, trace) && (known == nil || !slices.ContainsFunc(situationsOf(trace), isNew))
	}
}

// needsAny reports whether leaving out one of the rules changes the output on the trace.
func (s *subject) needsAny(rules []int, trace *cases.Trace) bool {
	return slices.ContainsFunc(rules, func(missing int) bool {
		return s.Engine().Shows(mistakesearch.Hypothesis{{Entry: missing}}, trace)
	})
}

// seemsImplemented reports whether the program passes most of the cases that need the rules that the
// diagnosis finds missing in the stage.
func (s *subject) seemsImplemented(stage string, named mistakesearch.Hypothesis, runs []trial.Run) bool {
	missing := lists.Filter(named, func(m mistakesearch.Mutation) bool {
		return s.Engine().Entries[m.Entry].Unwritten == stage
	})
	affected := lists.Filter(runs, func(r trial.Run) bool { return s.Engine().Shows(missing, r.Trace) })
	return 2*trial.CountFailures(affected) < len(affected)
}
