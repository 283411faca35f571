package grader

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
)

// Rule says whether a program keeps one rule of the exercise, judged from the state that the program itself printed.
type Rule struct {
	ID    string `json:"id"`
	State string `json:"state"` // RuleHeld, RuleBroken or RuleUntested
	Text  string `json:"text"`  // the rule, as a statement in lower case

	// The other fields are set for a broken rule.
	Stage          string          `json:"stage,omitempty"`    // the earliest stage in which the program was seen to break it
	Observed       string          `json:"observed,omitempty"` // what the program did at the wrong line of Counterexample
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	// Faults are the keys of the named mistakes and behaviors that would break this rule first.
	Faults []string `json:"faults,omitempty"`
}

// The values of Rule.State.
const (
	RuleHeld     = "held"
	RuleBroken   = "broken"
	RuleUntested = "untested" // too few steps tested it
)

// Key returns the key of the rule as a fault; see [Example].
func (r Rule) Key() string { return "rule-" + r.ID }

// BrokenRules returns the broken rules in the order of their stages.
func (r Result) BrokenRules() []Rule {
	broken := filter(r.Rules, func(rule Rule) bool { return rule.State == RuleBroken })
	slices.SortStableFunc(broken, func(a, b Rule) int { return cmp.Compare(a.Stage, b.Stage) }) // a stage's id begins with its number
	return broken
}

const (
	minRuleTests = 2 // the steps that must test a rule for it to hold
	// ruleReductions limits the runs that shorten the trace of the first broken rule.
	ruleReductions = 10
)

// RuleCases returns the traces by which the rules are judged. They are the same for every program, and so may be shown.
func (s *Suite) RuleCases() []trial.Case {
	if s.exercise.Judge == nil {
		return nil
	}
	var all []trial.Case
	for i, trace := range s.exercise.Judge.Traces(&s.exercise.Track) {
		if s.exercise.Open != nil && i%4 == 2 { // some leave out the optional header lines
			trace.Config.Absent = s.exercise.Open.Omit
		}
		if trace = s.exercise.Open.Adapt(trace); trace != nil && s.exercise.Open.Fair(trace) {
			all = append(all, newExperimentCase(trace, trial.Visible))
		}
	}
	return all
}

// judgedStep is a step, with the run that it is in.
type judgedStep struct {
	gen.Step
	run *trial.Run
}

// stepsOfRules returns the steps that count, by the id of their rule. A step does not count if it needs a rule that is broken
// or untested.
func (s *Suite) stepsOfRules(runs []trial.Run) map[string][]judgedStep {
	var all []judgedStep
	for i := range runs {
		for _, step := range s.exercise.Judge.Steps(runs[i].Trace, runs[i].Lines) {
			all = append(all, judgedStep{step, &runs[i]})
		}
	}
	isBroken := func(id string) bool {
		return slices.ContainsFunc(all, func(step judgedStep) bool { return step.Rule == id && step.Broken != "" })
	}
	isInDoubt := func(id string) bool {
		tests := func(step judgedStep) bool { return step.Rule == id && !slices.ContainsFunc(step.Needs, isBroken) }
		return isBroken(id) || !slices.ContainsFunc(all, tests)
	}
	byRule := map[string][]judgedStep{}
	for _, step := range all {
		if !slices.ContainsFunc(step.Needs, isInDoubt) {
			byRule[step.Rule] = append(byRule[step.Rule], step)
		}
	}
	return byRule
}

// JudgeRules judges the runs of a program on [Suite.RuleCases]. It needs only their fields Case and Comparison.
func (s *Suite) JudgeRules(runs []trial.Run) []Rule {
	steps := s.stepsOfRules(runs)
	var rules []Rule
	for _, judged := range s.exercise.Judge.Rules {
		rule := Rule{ID: judged.ID, State: RuleUntested, Text: s.translate(judged.Text)}
		broken := filter(steps[rule.ID], func(step judgedStep) bool { return step.Broken != "" })
		if len(broken) > 0 {
			rule = s.brokenRule(judged, slices.MinFunc(broken, clearerStep))
		} else if len(steps[rule.ID]) >= minRuleTests {
			rule.State = RuleHeld
		}
		rules = append(rules, rule)
	}
	return rules
}

// BreaksRule reports whether a step of one run breaks the rule. Unlike [Suite.JudgeRules], it does not ask whether the
// rules that the step needs have held, which one run seldom shows.
func (s *Suite) BreaksRule(run trial.Run, id string) bool {
	return slices.ContainsFunc(s.exercise.Judge.Steps(run.Trace, run.Lines), func(step gen.Step) bool { return step.Rule == id && step.Broken != "" })
}

// clearerStep orders the steps that break a rule: by stage, then those that a right program's reply contradicts, then
// those that are the first wrong line, then the early ones.
func clearerStep(a, b judgedStep) int {
	rank := func(step judgedStep) int {
		switch {
		case !step.Differs:
			return 2
		case step.run.FirstDiff != nil && step.run.FirstDiff.Line < step.Line:
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(a.Stage, b.Stage), rank(a)-rank(b), a.Reply-b.Reply)
}

func (s *Suite) brokenRule(judged gen.Rule, step judgedStep) Rule {
	example := newCounterexample(step.run, Reduced)
	example.Actual = linesUpTo(step.run.Lines[step.Line-step.Reply:], len(step.run.Expected)) // other lines may precede the replies
	example.Line, example.Command, example.Field = step.Reply+1, commandText(step.run, step.Reply), s.exercise.Word(judged.Field)
	return Rule{
		ID: judged.ID, State: RuleBroken, Text: s.translate(judged.Text),
		Stage: step.Stage, Observed: s.translate(step.Broken), Counterexample: example,
	}
}

// judgeProgram runs the program on the rule cases and judges the rules. It returns nil if no rule could be judged. If
// the suite is a selection, the rules of later stages stay untested.
func (s *Suite) judgeProgram(ctx context.Context, e *experimenter) ([]Rule, error) {
	runs, err := e.tryCases(ctx, s.RuleCases())
	if err != nil {
		return nil, err
	}
	rules := s.JudgeRules(runs)
	last := s.lastStage()
	for i, rule := range rules {
		if rule.State == RuleBroken && s.exercise.StageIndex(rule.Stage) > last {
			rules[i] = Rule{ID: rule.ID, State: RuleUntested, Text: rule.Text}
		}
	}
	if !slices.ContainsFunc(rules, func(rule Rule) bool { return rule.State != RuleUntested }) {
		return nil, nil
	}
	broken := Result{Rules: rules}.BrokenRules()
	if len(broken) == 0 {
		return rules, nil
	}
	first := slices.IndexFunc(rules, func(rule Rule) bool { return rule.ID == broken[0].ID })
	rules[first], err = s.shortenRuleTrace(ctx, e, s.exercise.Judge.Rules[first], rules[first])
	return rules, err
}

// lastStage returns the index of the latest stage that the suite tests.
func (s *Suite) lastStage() int {
	last := -1
	for _, stage := range s.stages {
		index := s.exercise.StageIndex(stage.id)
		if index < 0 { // its cases may need any rule
			return len(s.exercise.Stages)
		}
		last = max(last, index)
	}
	return last
}

// shortenRuleTrace drops the end of a broken rule's trace, and then each command that the program does not need to break it.
func (s *Suite) shortenRuleTrace(ctx context.Context, e *experimenter, judged gen.Rule, rule Rule) (Rule, error) {
	c, err := s.CounterexampleCase(rule.Counterexample)
	if err != nil {
		return rule, err
	}
	trace, runsLeft := c.Trace, ruleReductions
	try := func(from, to int) error {
		smaller := reduce.WithoutCommands(trace, from, to)
		if smaller == nil || runsLeft == 0 || !s.exercise.Open.Fair(smaller) {
			return nil
		}
		runsLeft--
		run, err := e.runCached(ctx, smaller)
		if err != nil {
			return err
		}
		for _, step := range s.exercise.Judge.Steps(smaller, run.Lines) {
			if step.Rule == rule.ID && step.Broken != "" && step.Differs && step.Reply == len(run.Expected)-1 {
				found := s.brokenRule(judged, judgedStep{step, &run})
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

// startOfStep returns the index of the first command of the step that ends before the given one. A step ends with a reply.
func startOfStep(trace *cases.Trace, end int) int {
	replies, start := trace.Expected(), end-1
	for start > 0 && len(replies[start-1]) == 0 {
		start--
	}
	return start
}

// placeUnderRule adds a fault to the first broken rule that its mutation would break too.
func (s *Suite) placeUnderRule(rules []Rule, key string, mutation diagnosis.Mutation) {
	var runs []trial.Run
	for _, c := range s.RuleCases() {
		lines := slices.Clone(s.engine().Lines(diagnosis.Hypothesis{mutation}, c.Trace))
		for i := range lines {
			lines[i] = s.exercise.InDialect(lines[i])
		}
		runs = append(runs, trial.Run{Case: c, Comparison: trial.Comparison{Lines: lines}})
	}
	for _, broken := range (Result{Rules: s.JudgeRules(runs)}).BrokenRules() {
		if at := slices.IndexFunc(rules, func(rule Rule) bool { return rule.ID == broken.ID && rule.State == RuleBroken }); at >= 0 {
			rules[at].Faults = append(rules[at].Faults, key)
			return
		}
	}
}

// placeFaultsUnderRules places each mistake that the program shows, and each edit, under its rule.
func (s *Suite) placeFaultsUnderRules(rules []Rule, claims []Claim, edits diagnosis.Hypothesis, finder traceFinder) {
	for _, claim := range filter(claims, Claim.IsShown) {
		s.placeUnderRule(rules, claim.ID, finder.mutationOf(claim))
	}
	for i, edit := range edits {
		s.placeUnderRule(rules, BehaviorKey(i), edit)
	}
}
