package explain

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// distinctNumbers replaces the small numbers of each example trace with ones that are easier to tell apart; see
// [reduce.WithDistinctNumbers]. It needs only a few runs for each trace, so it runs even if the earlier analyses have used up
// the budget.
var distinctNumbers = &analysis{
	name: "distinct numbers",
	doc:  "gives each trace that is shown times and offsets that a reader can tell apart",
	when: func(p *pass) bool { return p.Flaky == nil && !p.onlySize && len(p.shownTraces()) > 0 },
	run: func(ctx context.Context, p *pass) error {
		// Findings that share a trace must go on sharing it, because a report shows it only once.
		for left := p.shownTraces(); len(left) > 0 && p.timeouts == 0 && !p.expired; {
			text := left[0].Trace
			isSame := func(c *result.Counterexample) bool { return c.Trace == text }
			same := trial.Filter(left, isSame)
			left = slices.DeleteFunc(left, isSame)
			if err := p.renumber(ctx, same); err != nil {
				return err
			}
		}
		return nil
	},
}

// shownTraces returns the trace of each finding, unless it may derive from a hidden case.
func (p *pass) shownTraces() []*result.Counterexample {
	var all []*result.Counterexample
	if !p.Scored.FailedHiddenCase() {
		all = append(all, p.Counterexample)
	}
	if p.Step != nil {
		all = append(all, p.Step.Counterexample)
	}
	if p.Remaining != nil {
		all = append(all, p.Remaining.Counterexample)
	}
	for _, finding := range p.Findings {
		if finding.ID != result.FaultSize { // a finding about size depends on the exact numbers of its trace
			all = append(all, finding.Counterexample)
		}
	}
	for _, rule := range p.Rules {
		all = append(all, rule.Counterexample)
	}
	for _, claim := range p.Mistakes {
		all = append(all, claim.Counterexample)
	}
	for _, behavior := range p.Behavior {
		all = append(all, behavior.Counterexample)
	}
	return slices.DeleteFunc(all, func(c *result.Counterexample) bool { return c == nil })
}

// renumber takes examples that all have the same trace. It looks for a version of that trace with more distinct numbers on
// which the program fails in the same way, and updates the examples in place if it finds one.
func (p *pass) renumber(ctx context.Context, examples []*result.Counterexample) error {
	c, err := p.CounterexampleCase(examples[0])
	if err != nil {
		return err
	}
	original, err := p.runCached(ctx, c.Trace)
	if err != nil {
		return err
	}
	mutants, best := p.mutants(), original
	shown := reduce.WithDistinctNumbers(p.exercise, c.Trace, mutants, func(trace *cases.Trace) bool {
		if err != nil || p.timeouts > 0 {
			return false
		}
		var run trial.Run
		if run, err = p.runCached(ctx, trace); err != nil || !failsAlike(&original, &run, mutants) || !p.breaksSameRules(&original, &run) {
			return false
		}
		best = run
		return true
	})
	if err != nil || shown == c.Trace {
		return err
	}
	for _, example := range examples {
		if err := p.replaceExample(ctx, example, &best); err != nil {
			return err
		}
	}
	return nil
}

// mutants returns the simulated programs that were used to choose the example traces, and whose behavior new numbers must
// therefore preserve. They are the reference with all named faults, with each fault alone, and, for an unfinished program,
// without each rule of a later stage.
func (p *pass) mutants() []reference.Simulator {
	models := []diagnosis.Hypothesis{p.named}
	for _, mutation := range p.named {
		models = append(models, diagnosis.Hypothesis{mutation})
	}
	if p.Step != nil {
		for _, entry := range p.laterRules(p.Step.Stage) {
			models = append(models, diagnosis.Hypothesis{{Entry: entry}})
		}
	}
	var all []reference.Simulator
	for _, model := range models {
		all = append(all, p.exercise.NewPlayer(model.Mutations()...))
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
		reduce.Outline(a.Expected, a.Lines) == reduce.Outline(b.Expected, b.Lines) &&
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
func (p *pass) breaksSameRules(a, b *trial.Run) bool {
	return slices.EqualFunc(p.brokenSteps(a), p.brokenSteps(b), func(x, y gen.Step) bool {
		return x.Rule == y.Rule && x.Reply == y.Reply && x.Differs == y.Differs && reduce.WithoutNumbers(x.Broken) == reduce.WithoutNumbers(y.Broken)
	})
}

// brokenSteps returns the steps of a run that break a rule, if the report names such a rule.
func (p *pass) brokenSteps(run *trial.Run) []gen.Step {
	if !p.breaksRules() {
		return nil
	}
	return trial.Filter(p.exercise.Judge.Steps(run.Trace, run.Lines), func(step gen.Step) bool { return step.Broken != "" })
}

// replaceExample overwrites an example with the trace and output of run, a renumbered version on which the program fails in the
// same way.
func (p *pass) replaceExample(ctx context.Context, example *result.Counterexample, run *trial.Run) error {
	if at := slices.IndexFunc(p.Rules, func(rule result.Rule) bool { return rule.Counterexample == example }); at >= 0 {
		for _, step := range p.brokenSteps(run) {
			if step.Rule == p.Rules[at].ID && step.Reply == example.Line-1 {
				found := p.brokenRule(p.exercise.Judge.Rules[at], judgedStep{step, run})
				p.Rules[at].Observed, *example = found.Observed, *found.Counterexample
				break
			}
		}
		return nil
	}
	replacement := newCounterexample(run, example.Minimal)
	if replacement.Line != example.Line || replacement.Verdict != example.Verdict || replacement.Trace == example.Trace {
		// Keep the example if its wrong line or verdict differs, which means that it was made with other settings. Also keep it
		// if it already has the new trace, which happens if two findings share it.
		return nil
	}
	if example.Minimal == result.OneMinimal {
		minimal, err := reduce.IsMinimal(ctx, p.Experimenter, *run)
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
