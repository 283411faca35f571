package explain

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

var brokenRules = &analysis{
	name: "broken rules",
	doc:  "judges each rule of the exercise by the state that the program itself printed",
	when: func(p *pass) bool {
		prints := slices.ContainsFunc(p.runs, func(r trial.Run) bool { return len(r.Lines) > 0 })
		return p.hasUsableFailures() && p.exercise.Judge != nil && !p.certain && prints
	},
	reserve: func(p *pass) int { return len(p.RuleCases()) + ruleReductions },
	run: func(ctx context.Context, p *pass) (err error) {
		p.Tell("judging each rule")
		p.Rules, err = p.judgeProgram(ctx)
		return err
	},
}

// ruleReductions is how many times the program may be run to shorten the example trace of the first rule that it breaks.
const ruleReductions = 10

// judgeProgram runs the program on the cases from RuleCases, and returns for each rule of the exercise whether the program
// keeps it. It returns nil if no rule could be judged. A broken rule is reported as untested if its stage comes after the
// last one that the suite tests.
func (p *pass) judgeProgram(ctx context.Context) ([]result.Rule, error) {
	runs, err := p.tryCases(ctx, p.RuleCases())
	if err != nil {
		return nil, err
	}
	rules := p.JudgeRules(p.withinSize(runs))
	last := p.lastStage()
	for i, rule := range rules {
		if rule.State == result.RuleBroken && p.exercise.StageIndex(rule.Stage) > last {
			rules[i] = result.Rule{ID: rule.ID, State: result.RuleUntested, Text: rule.Text}
		}
	}
	if !slices.ContainsFunc(rules, func(rule result.Rule) bool { return rule.State != result.RuleUntested }) {
		return nil, nil
	}
	for n, broken := range (result.Result{Rules: rules}).BrokenRules() {
		at, maxRuns := slices.IndexFunc(rules, func(rule result.Rule) bool { return rule.ID == broken.ID }), ruleReductions
		if n > 0 {
			maxRuns = 1 // for the later rules, only cut the trace after the wrong reply
		}
		if rules[at], err = p.shortenRuleTrace(ctx, p.exercise.Judge.Rules[at], broken, maxRuns); err != nil {
			break
		}
	}
	return rules, err
}

// lastStage returns the index of the latest stage that the suite tests.
func (p *pass) lastStage() int {
	last := -1
	for _, stage := range p.Scored.Stages {
		index := p.exercise.StageIndex(stage.ID)
		if index < 0 { // not a stage of the exercise, so its cases may need any rule
			return len(p.exercise.Stages)
		}
		last = max(last, index)
	}
	return last
}

// shortenRuleTrace drops the end of a broken rule's trace, and then each command that the program does not need to break it.
func (p *pass) shortenRuleTrace(ctx context.Context, judged gen.Rule, rule result.Rule, runsLeft int) (result.Rule, error) {
	c, err := p.CounterexampleCase(rule.Counterexample)
	if err != nil {
		return rule, err
	}
	trace := c.Trace
	try := func(from, to int) error {
		smaller := reduce.WithoutCommands(trace, from, to)
		if smaller == nil || runsLeft == 0 || !p.exercise.Open.Fair(smaller) {
			return nil
		}
		runsLeft--
		run, err := p.runCached(ctx, smaller)
		if err != nil {
			return err
		}
		for _, step := range p.exercise.Judge.Steps(smaller, run.Lines) {
			if step.Rule == rule.ID && step.Broken != "" && step.Differs && step.Reply == len(run.Expected)-1 {
				found := p.brokenRule(judged, judgedStep{step, &run})
				trace, rule.Observed, rule.Counterexample = smaller, found.Observed, found.Counterexample
			}
		}
		return nil
	}
	if err := try(c.CommandOf(rule.Counterexample.Line-1)+1, len(trace.Steps)); err != nil {
		return rule, err
	}
	for end := startOfStep(trace, len(trace.Steps)); end > 0; {
		start := startOfStep(trace, end)
		if err := try(start, end); err != nil {
			return rule, err
		}
		end = start
	}
	return rule, nil
}

// startOfStep returns the index at which the group of commands that ends just before the index end begins. A group consists of
// a command that prints a reply, and the commands without a reply that precede it.
func startOfStep(trace *cases.Trace, end int) int {
	replies, start := trace.Expected(), end-1
	for start > 0 && len(replies[start-1]) == 0 {
		start--
	}
	return start
}
