package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/analysis/size"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// nameEffects adds the mistakes that a [gen.Effect] recognizes. It runs outside the budget, so that check and batch
// agree.
func (s *subject) nameEffects(ctx context.Context, d *Diagnosis) error {
	effects := s.openEffects(d)
	passesAll := s.passed() && s.coversAllRules() && d.Counterexample == nil
	if len(effects) == 0 || passesAll || d.absentHeader != nil || !s.begin(ctx, "effects") {
		return nil
	}
	defer s.leaveBudget()()
	for _, effect := range effects {
		run, err := s.findEffect(ctx, effect, d.size)
		if err != nil {
			return err
		}
		if run == nil || s.isSymptom(d, effect, run.Trace) {
			continue
		}
		if *run, err = s.shortenEffect(ctx, effect, *run); err != nil {
			return err
		}
		s.addEffect(d, effect, run)
	}
	return nil
}

// openEffects returns the effects that may add a name to d, or a clearer example.
func (s *subject) openEffects(d *Diagnosis) []gen.Effect {
	if !s.canTest() || d.coverage.endsSearch() {
		return nil
	}
	isComplete := d.coverage == byMistakes && len(s.shownMistakes(d)) == len(d.Mistakes)
	return lists.Filter(s.exercise.Judge.Effects, func(effect gen.Effect) bool {
		if at := d.indexOf(effect.ID); at >= 0 {
			return !d.Mistakes[at].Certain || !s.hasExampleOf(d.Mistakes[at], effect)
		}
		mistake, found := s.exercise.Named(effect.ID) // a dialect may allow the mistake
		return found && !isComplete && s.exercise.StageIndex(mistake.Stage) <= s.lastStage()
	})
}

func (s *subject) hasExampleOf(claim result.Claim, effect gen.Effect) bool {
	return claim.Counterexample != nil && claim.Counterexample.Field == s.exercise.Word(effect.Field)
}

// findEffect returns a visible run that shows an effect, or nil. The effect's own traces come first.
func (s *subject) findEffect(ctx context.Context, effect gen.Effect, limit sizeFault) (*trial.Run, error) {
	runs := s.usableRuns
	if s.passed() {
		runs = s.visibleRuns()
	}
	runs = lists.Filter(limit.within(runs), func(r trial.Run) bool {
		return !r.Hidden && r.Failed() && !size.HasLargeValue(s.exercise.ID, r.Trace)
	})
	shows := func(r trial.Run) bool { return effect.Reply(r.Trace, r.Lines) >= 0 && s.exercise.Open.Fair(r.Trace) }
	found := shortestRun(runs, shows)
	// The report on a selection of cases is about their failures and their stages.
	mistake, _ := s.exercise.Named(effect.ID)
	inStage := lists.Filter(s.Cases, func(c trial.Case) bool { return c.Stage == mistake.Stage })
	if s.IsSubset && found == nil && len(inStage) < 2 {
		return nil, nil
	}
	own, err := s.runOwnTraces(ctx, effect)
	if at := slices.IndexFunc(own, shows); at >= 0 {
		found = &own[at]
	}
	qualifies := func(r trial.Run) bool { return effect.Precondition == nil || effect.Precondition(r.Trace, r.Lines) }
	refutes := func(r trial.Run) bool { return effect.Refutation != nil && effect.Refutation(r.Trace, r.Lines) >= 0 }
	all := slices.Concat(own, s.runs)
	if err != nil || found == nil || !slices.ContainsFunc(all, qualifies) || slices.ContainsFunc(all, refutes) {
		return nil, err
	}
	return found, nil
}

func (s *subject) runOwnTraces(ctx context.Context, effect gen.Effect) (runs []trial.Run, err error) {
	for _, trace := range effect.Traces(&s.exercise.Track) {
		if trace = s.exercise.Open.Adapt(trace); trace == nil || s.timeouts >= maxTimeouts {
			continue
		}
		run, err := s.runCached(ctx, trace)
		if err != nil {
			return nil, err
		}
		runs = append(runs, run)
	}
	return runs, nil
}

// isSymptom reports whether the effect on a trace has a known cause that goes by another name: a named mistake, or an
// exact description of another rule.
func (s *subject) isSymptom(d *Diagnosis, effect gen.Effect, trace *cases.Trace) bool {
	if d.indexOf(effect.ID) >= 0 {
		return false
	}
	shown := s.shownMistakes(d)
	hasEffect := func(m mistakesearch.Mutation) bool { return s.modelShows(mistakesearch.Hypothesis{m}, effect, trace) }
	if s.modelShows(shown, effect, trace) || slices.ContainsFunc(shown, hasEffect) {
		return true
	}
	return d.coverage == byEdits && s.modelShows(d.named, effect, trace) && s.formOf(d, effect, trace) < 0
}

// formOf returns the index of the behavior that is a form of the effect's mistake, or -1. Such a behavior changes the
// mistake's own rule, and the effect shows on the trace because of it.
func (s *subject) formOf(d *Diagnosis, effect gen.Effect, trace *cases.Trace) int {
	for i, edit := range d.edits {
		if d.Behavior[i].Rule == effect.EditedRule && s.isCause(d, edit, effect, trace) {
			return i
		}
	}
	return -1
}

// isCause reports whether a named fault has the effect on a trace, or the others would not have it without that one.
func (s *subject) isCause(d *Diagnosis, fault mistakesearch.Mutation, effect gen.Effect, trace *cases.Trace) bool {
	alone := mistakesearch.Hypothesis{fault}
	isNeeded := s.modelShows(d.named, effect, trace) && !s.modelShows(d.named.Except(alone), effect, trace)
	return isNeeded || s.modelShows(alone, effect, trace)
}

func (s *subject) modelShows(model mistakesearch.Hypothesis, effect gen.Effect, trace *cases.Trace) bool {
	return effect.Reply(trace, s.linesOf(model, trace)) >= 0
}

// shortenEffect drops the commands that the effect does not need, as long as no further value becomes wrong.
func (s *subject) shortenEffect(ctx context.Context, effect gen.Effect, best trial.Run) (trial.Run, error) {
	const maxRuns = 30
	last := best.CommandOf(effect.Reply(best.Trace, best.Lines))
	from, to := last+1, len(best.Trace.Steps)
	for ; from >= max(0, last-maxRuns) && s.timeouts == 0; from, to = from-1, from {
		smaller := reduce.WithoutCommands(best.Trace, from, to)
		if from == last || smaller == nil || !s.exercise.Open.Fair(smaller) {
			continue
		}
		run, err := s.runCached(ctx, smaller)
		if err != nil {
			return best, err
		}
		if effect.Reply(smaller, run.Lines) >= 0 && wrongValues(run) <= wrongValues(best) {
			best = run
		}
	}
	return best, nil
}

func wrongValues(run trial.Run) (count int) {
	lines := run.AsRead().NormalizedLines
	for i := range min(len(lines), len(run.Expected)) {
		count += len(trial.DifferingFields(run.Expected[i], lines[i]))
	}
	return count
}

// addEffect records a mistake that a run shows, and links the behavior and the broken rules that describe it too. If
// the cause is a certain mistake that only lacks an example, the run becomes its example, and the effect gets no name.
func (s *subject) addEffect(d *Diagnosis, effect gen.Effect, run *trial.Run) {
	example := exampleAt(new(run.AsRead()), effect.Reply(run.Trace, run.Lines), s.exercise.Word(effect.Field))
	if d.indexOf(effect.ID) < 0 {
		isCause := func(c result.Claim) bool {
			return c.Certain && !c.IsShown() && s.isCause(d, s.mutationOf(c), effect, run.Trace)
		}
		if at := slices.IndexFunc(d.Mistakes, isCause); at >= 0 {
			setTrace(&d.Mistakes[at], example)
			return
		}
		mistake, _ := s.exercise.Named(effect.ID)
		claim := claimOf(mistake, 0)
		claim.ByEffect = true
		claim.Fields = example.Field
		d.Mistakes = append(d.Mistakes, claim)
		d.Likeness = slices.DeleteFunc(d.Likeness, func(id string) bool { return id == effect.ID })
		if at := s.formOf(d, effect, run.Trace); at >= 0 {
			d.Behavior[at].Mistake = effect.ID
		}
	}
	claim := &d.Mistakes[d.indexOf(effect.ID)]
	claim.Proven = true
	if !s.hasExampleOf(*claim, effect) {
		setTrace(claim, example)
	}
	for i, rule := range d.Rules {
		if rule.State == result.RuleBroken && rule.Faults == nil && slices.Contains(effect.Rules, rule.ID) {
			d.Rules[i].Faults = []string{effect.ID}
		}
	}
}
