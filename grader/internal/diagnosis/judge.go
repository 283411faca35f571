package diagnosis

import (
	"cmp"
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// RuleCases returns the traces by which the rules are judged. They are the same for every program, and so may be shown.
func (x *Exercise) RuleCases() []trial.Case {
	if x.exercise.Judge == nil {
		return nil
	}
	var all []trial.Case
	for i, trace := range x.exercise.Judge.Traces(&x.exercise.Track) {
		if x.exercise.Open != nil && i%4 == 2 { // every fourth trace leaves out the optional header lines
			trace.Config.Absent = x.exercise.Open.Omit
		}
		if trace = x.exercise.Open.Adapt(trace); trace != nil && x.exercise.Open.Fair(trace) {
			all = append(all, newExperimentCase(trace, trial.Visible))
		}
	}
	return all
}

// minRuleTests is how many replies must test a rule, with none breaking it, before the rule is reported as held.
const minRuleTests = 2

// A judgedStep is the result of checking one reply against one rule ([gen.Step]), together with the run that printed the reply.
type judgedStep struct {
	gen.Step
	run *trial.Run
}

// stepsOf checks each reply of a run against the rules.
func (x *Exercise) stepsOf(run trial.Run) (steps []judgedStep) {
	run = run.AsRead()
	for _, step := range x.exercise.Judge.Steps(run.Trace, run.Lines) {
		steps = append(steps, judgedStep{step, &run})
	}
	return steps
}

// stepsOfRules checks each reply of the runs against the rules, and returns the results (steps) by the id of their rule. It
// omits a step if one of the rules in its Needs is broken or untested, because the reply could then be due to that other rule.
func (x *Exercise) stepsOfRules(runs []trial.Run) map[string][]judgedStep {
	var all []judgedStep
	for i := range runs {
		all = append(all, x.stepsOf(runs[i])...)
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

// JudgeRules judges the runs of a program on [Exercise.RuleCases]. It needs only their fields Case and Comparison.
func (x *Exercise) JudgeRules(runs []trial.Run) []result.Rule {
	steps := x.stepsOfRules(runs)
	var rules []result.Rule
	for _, judged := range x.exercise.Judge.Rules {
		rule := result.Rule{ID: judged.ID, State: result.RuleUntested, Text: x.translate(judged.Text)}
		broken := lists.Filter(steps[rule.ID], func(step judgedStep) bool { return step.Broken != "" })
		proofs := lists.Filter(broken, func(step judgedStep) bool { return !step.IsSymptom })
		if len(proofs) > 0 {
			rule = x.brokenRule(judged, slices.MinFunc(proofs, clearerStep))
		} else if len(broken) == 0 && len(steps[rule.ID]) >= minRuleTests {
			rule.State = result.RuleHeld
		}
		rules = append(rules, rule)
	}
	return rules
}

// BreaksRule reports whether a reply of one run breaks the rule with the given id. Unlike [Exercise.JudgeRules], it does not
// require that the other rules that could cause the same reply (Step.Needs) have held, because a single run seldom tests them.
func (x *Exercise) BreaksRule(run trial.Run, id string) bool {
	return slices.ContainsFunc(x.stepsOf(run), func(step judgedStep) bool { return step.Rule == id && step.Broken != "" })
}

// KeepsRule reports whether the last reply of a run tests the rule with the given id, and no reply of the run breaks it.
func (x *Exercise) KeepsRule(run trial.Run, id string) bool {
	tests := func(step judgedStep) bool { return step.Rule == id && step.Reply == len(run.Expected)-1 }
	return slices.ContainsFunc(x.stepsOf(run), tests) && !x.BreaksRule(run, id)
}

// clearerStep compares two replies that break the same rule, so that the one that makes the clearer example sorts first. It
// prefers, in this order, an earlier stage, a reply that differs from a correct program's, a reply with no wrong line before
// it, and an earlier reply.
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

func (x *Exercise) brokenRule(judged gen.Rule, step judgedStep) result.Rule {
	example := exampleAt(step.run, step.Reply, x.exercise.Word(judged.Field))
	return result.Rule{
		ID: judged.ID, State: result.RuleBroken, Text: x.translate(judged.Text),
		Stage: step.Stage, Observed: x.translate(step.Broken), Counterexample: example,
		Violation: x.translate(judged.Violation),
	}
}

// KeptSteps takes a program's runs on [Exercise.RuleCases], and returns for each rule id how many replies obey that rule.
func (x *Exercise) KeptSteps(runs []trial.Run) map[string]int {
	kept := map[string]int{}
	for id, steps := range x.stepsOfRules(runs) {
		kept[id] = len(lists.Filter(steps, func(step judgedStep) bool { return step.Broken == "" }))
	}
	return kept
}
