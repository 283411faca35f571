package submission

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/locate"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// editLocations searches for a source line at which a small edit fixes one of the first faults in the report.
func (g Grader) editLocations(
	ctx context.Context, runners []runner.Runner, prepared toolchain.Prepared, r result.Result, known lead,
) locate.Findings {
	goal, ok := g.editGoal(ctx, r, known)
	if !ok {
		return locate.Findings{}
	}
	if reason := whyNotEditable(prepared); reason != "" {
		return locate.Findings{Note: locate.NotTried(reason)}
	}
	if overlookable := r.Hints.Overlookable(); overlookable != nil && known.tolerance.IsZero() {
		goal.OutputFault = overlookable[0].Kind
	}
	if !g.runsAllCases() || r.NotRun > 0 {
		goal.Passed = append(goal.Passed, g.passesNotRun(ctx, runners, prepared, goal, r)...)
	}
	if prepared.HasEditSearch() {
		return locate.Python{Spec: prepared.Spec, Launch: prepared.Launch, Folder: prepared.Folder, Goal: goal}.Search(ctx, runners[0])
	}
	search := locate.TextSearch{Program: prepared, Goal: goal}
	search.Hosts = g.Options.WarmHosts(runners)
	return search.Search(ctx, runners)
}

// whyNotEditable says why the search cannot edit a program, or returns "" if it can.
func whyNotEditable(prepared toolchain.Prepared) string {
	switch syntax, _ := prepared.EditableSources(); {
	case syntax != nil || prepared.HasEditSearch():
		return ""
	case prepared.BuildTool() != "":
		return "a build without " + prepared.BuildTool() + " fails or behaves differently."
	}
	return "this kind of program is not supported."
}

// faultIDsOf returns the ids of a finding's mistake and rules, by which the search tries the typical fixes first. If a
// hidden case failed, it leaves out the mistake, whose name may derive from that case.
func faultIDsOf(f findings.Finding, r result.Result) locate.FaultIDs {
	if r.FailedHiddenCase() {
		return f.Rules
	}
	return append(locate.FaultIDs{f.ID, f.Covers}, f.Rules...)
}

// editGoal returns what an edited program must achieve. It reports false if no small edit can be expected to
// help.
func (g Grader) editGoal(ctx context.Context, r result.Result, known lead) (locate.Goal, bool) {
	atLimit := r.Verdict == result.TimeLimitExceeded || r.Verdict == result.MemoryLimitExceeded
	if atLimit && passedNoCase(r) {
		return locate.Goal{}, false // if the program always reaches a limit, so would most of its edited copies
	}
	if findings.LacksRemainingStages(r) || r.OtherDialect != "" {
		debuglog.Fallback(ctx, "search for an edit", "the next stage and others are not begun, or the program is in another dialect")
		return locate.Goal{}, false
	}
	suite := cmp.Or(g.Whole, g.Suite)
	visible, err := suite.VisibleCases()
	if err != nil {
		debuglog.Fallback(ctx, "search for an edit", err)
		return locate.Goal{}, false // not an error: the report only lacks the faulty line
	}
	// Long cases, such as those of the exam, take too much time to run for each edit. If the program failed the exam, a
	// shortened form of the failing trace is among the examples below.
	visible = slices.DeleteFunc(visible, func(c trial.Case) bool { return c.Long })
	examples, traces := g.faultExamples(r, !known.tolerance.IsZero())
	goal := locate.Goal{
		Suite: suite, Limits: g.Options.Limits, Strict: g.Options.Strict, AllowEdits: g.AllowEdits, CPU: g.editBudget(r),
		Cases: append(traces, visible...), Stages: stagesInProgress(r, g.Suite.Len() < suite.Len()), Starter: g.Starter,
		Brief: g.isBrief(), Tolerance: known.tolerance, OtherMistakes: suite.OtherMistakes(r),
		ExactFaults: known.faults,
	}
	for i, c := range goal.Cases {
		at := slices.IndexFunc(r.Cases, func(other result.CaseResult) bool { return !other.Hidden && other.Name == c.Name })
		switch {
		case at < 0:
		case r.Cases[at].Verdict != result.Accepted && !slices.Contains(known.passed, c.Name):
			goal.Failed = append(goal.Failed, i)
		default:
			goal.Passed = append(goal.Passed, i)
		}
	}
	for i, example := range examples {
		goal.Faults = append(goal.Faults, example.Key)
		if len(goal.Targets) < maxTargets {
			goal.Targets = append(goal.Targets, targetOf(i, example, goal, r))
		}
		for _, id := range faultIDsOf(example, r) {
			if forced, advice := suite.NeighborOf(id, r); advice != "" && goal.Neighbor == nil {
				goal.Neighbor = &locate.Neighbor{Case: i, Example: len(goal.OtherMistakes), Advice: advice}
				goal.OtherMistakes = append(goal.OtherMistakes, forced)
			}
		}
	}
	return goal, true
}

// passesNotRun runs the visible cases of the goal that the check has left out, such as those outside --stage. It
// returns the indices of those that the program is not seen to fail, since an edit must not break them either.
func (g Grader) passesNotRun(
	ctx context.Context, runners []runner.Runner, prepared toolchain.Prepared, goal locate.Goal, r result.Result,
) []int {
	indexByName := map[string]int{}
	rest := goal.Suite.Visible().Only(func(c cases.Case) bool {
		at := slices.IndexFunc(goal.Cases, func(other trial.Case) bool { return other.Name == c.Name })
		wasRun := slices.ContainsFunc(r.Cases, func(other result.CaseResult) bool { return other.Name == c.Name })
		if at < 0 || wasRun {
			return false
		}
		indexByName[c.Name] = at
		return true
	})
	if rest.Len() > 0 {
		options := g.retryOptions(true /* timedOut */)
		options.FailFast = false
		grading := rest.Begin(ctx, runners, grader.Program{Spec: prepared.Spec, Launch: prepared.Launch}, options)
		defer grading.Close()
		runs, _ := grading.Run(ctx, nil) // it fails only if ctx ends, which ends the search too
		for _, c := range grading.Score(runs).Cases {
			if c.Verdict == result.WrongAnswer || c.Verdict == result.RunTimeError {
				delete(indexByName, c.Name)
			}
		}
	}
	return slices.Sorted(maps.Values(indexByName))
}

// isBrief reports whether a user waits for the search, and has not asked for a longer one.
func (g Grader) isBrief() bool { return g.LocateWait != 0 && g.LocateTime == 0 }

// gaveUpOnHang reports whether a brief check has skipped cases because the program hangs. The user has then waited
// long enough, and the command and the line at which it hangs are a good lead.
func (g Grader) gaveUpOnHang(r result.Result) bool {
	timedOut := func(c result.CaseResult) bool { return c.Verdict == result.TimeLimitExceeded }
	return g.isBrief() && r.NotRun > 0 && slices.ContainsFunc(r.Cases, timedOut)
}

// editBudget returns the CPU time for trying edits.
func (g Grader) editBudget(r result.Result) time.Duration {
	if g.LocateTime == 0 && namesFault(r) {
		return locate.ShortBudget
	}
	return cmp.Or(g.LocateTime, locate.Budget)
}

// maxTargets is how many of the report's faults the search for an edit tries to fix. Each of them costs one more run of every
// edited program.
const maxTargets = 3

// targetOf returns what an edit must achieve to count as a fix for the fault of an example, whose trace is goal.Cases[index].
// If the fault can be tested separately from the program's other faults, the target accepts an edit even though those remain.
// That is possible for a broken rule, and for one of several mistakes that together explain all of the output.
func targetOf(index int, example findings.Finding, goal locate.Goal, r result.Result) locate.Target {
	target := locate.Target{Case: index, FaultIDs: faultIDsOf(example, r)}
	mistakes := r.SimulatedMistakes()
	if r.IsExact() && len(mistakes)+len(r.Behavior) == 1 && !r.FailedHiddenCase() { // there is no other fault
		return target
	}
	if example.Rules != nil {
		target.Rule = example.Rules[0]
		return target
	}
	others := slices.DeleteFunc(slices.Clone(mistakes),
		func(claim result.Claim) bool { return claim.ID == cmp.Or(example.Covers, example.ID) })
	if !r.IsExact() || len(r.Behavior) > 0 || len(others) == len(mistakes) {
		return target
	}
	for i, c := range goal.Cases {
		if !goal.Suite.Exposes(c.Trace, others) {
			target.Unaffected = append(target.Unaffected, i)
		}
	}
	return target
}

// stagesInProgress returns the ids of the stages that the student has worked on. The list begins with the first stage and ends
// with the stage to write next (r.Step). It ends earlier if, after the first failed stage, it meets a stage that is not begun.
// If nothing ends the list, stagesInProgress returns nil, which means all stages. If partOfSuite is set, r covers only a
// selection of the cases, and it returns the stages of that selection instead of nil.
func stagesInProgress(r result.Result, partOfSuite bool) []string {
	var stages []string
	for _, stage := range r.Stages {
		afterStep := r.Step != nil && slices.Contains(stages, r.Step.Stage)
		if afterStep || slices.Contains(r.NotBegun, stage.ID) && slices.Contains(stages, r.NextStage) {
			return stages
		}
		stages = append(stages, stage.ID)
	}
	if !partOfSuite {
		return nil
	}
	return stages
}
