package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// renumberExamples replaces the small numbers of each example trace with ones that are easier to tell apart; see
// [reduce.WithDistinctNumbers]. It needs only a few runs for each trace, so it runs even if the budget is used up.
func (s *subject) renumberExamples(ctx context.Context, d *Diagnosis) error {
	left := s.shownTraces(d)
	if len(left) == 0 || !s.begin(ctx, "distinct numbers") {
		return nil
	}
	// Findings that share a trace must go on sharing it, because a report shows it only once.
	for len(left) > 0 && s.timeouts == 0 && !s.expired {
		text := left[0].Trace
		isSame := func(c *result.Counterexample) bool { return c.Trace == text }
		same := lists.Filter(left, isSame)
		left = slices.DeleteFunc(left, isSame)
		if err := s.renumber(ctx, same, s.mutants(d.named, d.Step), d); err != nil {
			return err
		}
	}
	return nil
}

// shownTraces returns the trace of each finding, unless it may derive from a hidden case.
func (s *subject) shownTraces(d *Diagnosis) []*result.Counterexample {
	var all []*result.Counterexample
	if !s.Scored.FailedHiddenCase() {
		all = append(all, d.Counterexample)
	}
	if d.Step != nil {
		all = append(all, d.Step.Counterexample)
	}
	if d.Remaining != nil {
		all = append(all, d.Remaining.Counterexample)
	}
	for _, finding := range d.Findings {
		if finding.ID != result.FaultSize { // a finding about size depends on the exact numbers of its trace
			all = append(all, finding.Counterexample)
		}
	}
	for _, rule := range d.Rules {
		all = append(all, rule.Counterexample)
	}
	for _, claim := range d.Mistakes {
		all = append(all, claim.Counterexample)
	}
	for _, behavior := range d.Behavior {
		all = append(all, behavior.Counterexample)
	}
	return slices.DeleteFunc(all, func(c *result.Counterexample) bool { return c == nil })
}

// renumber takes examples that all have the same trace. It looks for a version of that trace with more distinct numbers on
// which the program fails in the same way, and updates the examples in place if it finds one.
func (s *subject) renumber(
	ctx context.Context, examples []*result.Counterexample, mutants []reference.Simulator, d *Diagnosis,
) error {
	c, err := s.CounterexampleCase(examples[0])
	if err != nil {
		return err
	}
	original, err := s.runCached(ctx, c.Trace)
	if err != nil {
		return err
	}
	best := original
	shown := reduce.WithDistinctNumbers(s.exercise, c.Trace, mutants, func(trace *cases.Trace) bool {
		if err != nil || s.timeouts > 0 {
			return false
		}
		var run trial.Run
		run, err = s.runCached(ctx, trace)
		if err != nil || !failsAlike(&original, &run, mutants) || !s.breaksSameRules(d.Rules, &original, &run) {
			return false
		}
		best = run
		return true
	})
	if err != nil || shown == c.Trace {
		return err
	}
	for _, example := range examples {
		if err := s.replaceExample(ctx, example, &best, d); err != nil {
			return err
		}
	}
	return nil
}

// mutants returns the simulated programs that were used to choose the example traces, and whose behavior new numbers must
// therefore preserve. They are the reference with all named faults, with each fault alone, and, for an unfinished program,
// without each rule of a later stage.
func (s *subject) mutants(named mistakesearch.Hypothesis, step *result.Step) []reference.Simulator {
	models := []mistakesearch.Hypothesis{named}
	for _, mutation := range named {
		models = append(models, mistakesearch.Hypothesis{mutation})
	}
	if step != nil {
		for _, entry := range s.laterRules(step.Stage) {
			models = append(models, mistakesearch.Hypothesis{{Entry: entry}})
		}
	}
	var all []reference.Simulator
	for _, model := range models {
		all = append(all, s.exercise.NewSimulator(model...))
	}
	return all
}

// failsAlike reports whether two runs end in the same way and are wrong in the same fields, and each mutant that
// reproduces the first also reproduces the second.
func failsAlike(a, b *trial.Run, mutants []reference.Simulator) bool {
	reproduces := func(mutant reference.Simulator, run *trial.Run) bool {
		isSame := func(reply, predicted string) bool { return run.Trace.Model.InDialect(reply) == predicted }
		return slices.EqualFunc(run.Replies, slices.Concat(run.Trace.RepliesOf(mutant)...), isSame)
	}
	return a.FailureKind() == b.FailureKind() && crashMessage(a) == crashMessage(b) &&
		reduce.Outline(a.Expected, a.NormalizedLines) == reduce.Outline(b.Expected, b.NormalizedLines) &&
		!slices.ContainsFunc(mutants, func(mutant reference.Simulator) bool { return reproduces(mutant, a) && !reproduces(mutant, b) })
}

// crashMessage returns the last line that a crashed run wrote to standard error, without its numbers.
func crashMessage(run *trial.Run) string {
	lines := hints.StderrTail(run.Outcome.Stderr, 1)
	if run.Verdict != result.RunTimeError || len(lines) == 0 {
		return ""
	}
	return reduce.WithoutNumbers(lines[len(lines)-1])
}

// breaksSameRules reports whether two runs break the same rules, at the same replies and for the same reasons.
func (s *subject) breaksSameRules(rules []result.Rule, a, b *trial.Run) bool {
	return slices.EqualFunc(s.brokenSteps(rules, a), s.brokenSteps(rules, b), func(x, y judgedStep) bool {
		return x.Rule == y.Rule && x.Reply == y.Reply && x.Differs == y.Differs && reduce.WithoutNumbers(x.Broken) == reduce.WithoutNumbers(y.Broken)
	})
}

// brokenSteps returns the steps of a run that break a rule, if the report names such a rule.
func (s *subject) brokenSteps(rules []result.Rule, run *trial.Run) []judgedStep {
	if !anyBroken(rules) {
		return nil
	}
	return lists.Filter(s.stepsOf(*run), func(step judgedStep) bool { return step.Broken != "" })
}

// replaceExample overwrites an example with the trace and output of run, a renumbered version on which the program fails in the
// same way.
func (s *subject) replaceExample(
	ctx context.Context, example *result.Counterexample, run *trial.Run, d *Diagnosis,
) error {
	rules := d.Rules
	if at := slices.IndexFunc(rules, func(rule result.Rule) bool { return rule.Counterexample == example }); at >= 0 {
		for _, step := range s.brokenSteps(rules, run) {
			if step.Rule == rules[at].ID && step.Reply == example.Line-1 {
				found := s.brokenRule(s.exercise.Judge.Rules[at], step)
				rules[at].Observed, *example = found.Observed, *found.Counterexample
				break
			}
		}
		return nil
	}
	replacement := newCounterexample(run, example.Minimal)
	isOfField := func(claim result.Claim) bool { return claim.ID == example.Mistake && claim.Fields == example.Field }
	if slices.ContainsFunc(d.Mistakes, isOfField) && replacement.Line == example.Line {
		// Another fault may show in the same reply, but the sentence must stay with the mistake's field.
		replacement = exampleAt(run, example.Line-1, example.Field)
		replacement.Minimal = example.Minimal
	}
	if replacement.Line != example.Line || replacement.Verdict != example.Verdict || replacement.Trace == example.Trace {
		// Keep the example if its wrong line or verdict differs, which means that it was made with other settings. Also keep it
		// if it already has the new trace, which happens if two findings share it.
		return nil
	}
	if example.Minimal == result.OneMinimal {
		minimal, err := reduce.IsMinimal(ctx, s.Experimenter, *run)
		if err != nil {
			return err
		}
		if !minimal {
			replacement.Minimal = result.Reduced
		}
	}
	replacement.Mistake = example.Mistake
	*example = *replacement
	return nil
}
