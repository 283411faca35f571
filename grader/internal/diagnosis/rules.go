package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

func anyBroken(rules []result.Rule) bool {
	return len(result.Diagnosis{Rules: rules}.BrokenRules()) > 0
}

func (s *subject) canJudge() bool {
	prints := slices.ContainsFunc(s.runs, func(r trial.Run) bool { return len(r.Lines) > 0 })
	return s.exercise.Judge != nil && prints && s.hasUsableFailures()
}

// runsForRules returns how many runs the earlier analyses must leave for judgeProgram: at most a quarter of the budget.
func (s *subject) runsForRules() int {
	if !s.canJudge() {
		return 0
	}
	return min(len(s.RuleCases())+ruleReductions, s.runsLeft/4)
}

// ruleReductions is how many times the program may be run to shorten the example trace of the first rule that it breaks.
const ruleReductions = 10

// judgeProgram runs the program on the cases from RuleCases, and returns for each rule of the exercise whether the program
// keeps it. It returns nil if no rule could be judged. A broken rule is reported as untested if its stage comes after the
// last one that the suite tests.
func (s *subject) judgeProgram(ctx context.Context, explained coverage, size sizeFault) ([]result.Rule, error) {
	if explained == byMistakes || !s.canJudge() || !s.begin(ctx, "broken rules") {
		return nil, nil
	}
	s.Tell("judging each rule")
	runs, err := s.tryCases(ctx, s.RuleCases())
	if err != nil {
		return nil, err
	}
	rules := s.JudgeRules(size.within(runs))
	last := s.lastStage()
	for i, rule := range rules {
		if rule.State == result.RuleBroken && s.exercise.StageIndex(rule.Stage) > last {
			rules[i] = result.Rule{ID: rule.ID, State: result.RuleUntested, Text: rule.Text}
		}
	}
	if !slices.ContainsFunc(rules, func(rule result.Rule) bool { return rule.State != result.RuleUntested }) {
		return nil, nil
	}
	for n, broken := range (result.Diagnosis{Rules: rules}).BrokenRules() {
		at, maxRuns := slices.IndexFunc(rules, func(rule result.Rule) bool { return rule.ID == broken.ID }), ruleReductions
		if n > 0 {
			maxRuns = 1 // for the later rules, only cut the trace after the wrong reply
		}
		if rules[at], err = s.shortenRuleTrace(ctx, s.exercise.Judge.Rules[at], broken, maxRuns); err != nil {
			break
		}
	}
	return rules, err
}

// lastStage returns the index of the latest stage that the suite tests.
func (s *subject) lastStage() int {
	last := -1
	for _, stage := range s.Scored.Stages {
		index := s.exercise.StageIndex(stage.ID)
		if index < 0 { // not a stage of the exercise, so its cases may need any rule
			return len(s.exercise.Stages)
		}
		last = max(last, index)
	}
	return last
}

// shortenRuleTrace drops the end of a broken rule's trace, and then each command that the program does not need to break it.
func (s *subject) shortenRuleTrace(ctx context.Context, judged gen.Rule, rule result.Rule, runsLeft int) (result.Rule, error) {
	c, err := s.CounterexampleCase(rule.Counterexample)
	if err != nil {
		return rule, err
	}
	trace := c.Trace
	try := func(from, to int) error {
		smaller := reduce.WithoutCommands(trace, from, to)
		if smaller == nil || runsLeft == 0 || !s.exercise.Open.Fair(smaller) {
			return nil
		}
		runsLeft--
		run, err := s.runCached(ctx, smaller)
		if err != nil {
			return err
		}
		for _, step := range s.stepsOf(run) {
			isProof := step.Rule == rule.ID && step.Broken != "" && !step.IsSymptom
			if isProof && step.Differs && step.Reply == len(run.Expected)-1 {
				found := s.brokenRule(judged, step)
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
