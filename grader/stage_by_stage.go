package grader

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/runner"
)

// maxFailedStages is how many stages may fail in every case before the later stages are skipped. One would
// be too few, because a student may leave out one stage's rule and still implement the next.
const maxFailedStages = 2

// runSuite runs the cases, and returns the runs and the reason why any were skipped. With StageByStage
// it saves the student's time by skipping stages that the program has clearly not reached. It skips
// nothing if known mistakes explain the output, because then every case helps to confirm them.
func (s *Suite) runSuite(ctx context.Context, runners []runner.Runner, program Program, options Options, progress func()) ([]trial.Run, string, error) {
	if !options.StageByStage {
		runs, err := runAll(ctx, runners, program, s.cases, options, progress)
		return runs, options.stopReason(runs, err), err
	}
	var runs []trial.Run
	tally := newTally(options)
	stopped := "" // why the later stages are skipped
	for _, stage := range s.stages {
		if stopped != "" && !s.casesOf(stage.id)[0].Public { // a course's own tests always run
			continue
		}
		options.announce("running " + stage.id)
		more, err := runWithTally(ctx, runners, program, s.casesOf(stage.id), tally, progress)
		runs = append(runs, more...)
		if err != nil || tally.shouldStop() {
			return runs, options.stopReason(runs, err), err
		}
		// Ignore debug prints: they fail a case, but do not mean that its stage is unimplemented.
		clean, _ := trial.WithoutDebugPrints(runs)
		if failed := failedStages(clean); stopped == "" && len(failed) >= maxFailedStages && !s.knownMistakesExplain(clean) {
			stopped = fmt.Sprintf("%s and %s failed in every case; --all runs everything", failed[0], failed[1])
		}
	}
	return runs, stopped, nil
}

func (s *Suite) casesOf(stage string) []trial.Case {
	return trial.Filter(s.cases, func(c trial.Case) bool { return c.Stage == stage })
}

// failedStages returns the stages in which no case passed, in order.
func failedStages(runs []trial.Run) []string {
	var stages, passed []string
	for i := range runs {
		if !slices.Contains(stages, runs[i].Stage) {
			stages = append(stages, runs[i].Stage)
		}
		if !runs[i].Failed() {
			passed = append(passed, runs[i].Stage)
		}
	}
	return slices.DeleteFunc(stages, func(stage string) bool { return slices.Contains(passed, stage) })
}

// knownMistakesExplain reports whether some set of known mistakes reproduces every line of the runs. It reports false if
// the best match assumes that a whole stage is unimplemented, since that only shows that the program does
// very little.
func (s *Suite) knownMistakesExplain(runs []trial.Run) bool {
	if slices.ContainsFunc(runs, func(r trial.Run) bool { return r.HasNonRuleFault() }) {
		return false
	}
	best := s.analyzed.ClosestMistakes(runs)
	return best.Exact() && s.engine().AllStagesBegun(best.Set)
}
