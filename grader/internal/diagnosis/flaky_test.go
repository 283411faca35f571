package diagnosis

import (
	"context"
	"testing"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

func TestATimeLimitAloneIsNotFlaky(t *testing.T) {
	t.Parallel()
	for verdict, want := range map[result.Verdict]bool{result.TimeLimitExceeded: false, result.RunTimeError: true} {
		in := inputOf(t, programOf(rulesWith("never-shrinks")), flakyRepeats)
		rerun := func(_ context.Context, all []trial.Case, _ Settings) (runs []trial.Run, _ error) {
			for _, c := range all {
				runs = append(runs, trial.Run{Case: c, Verdict: verdict})
			}
			return runs, nil
		}
		in.Experimenter = NewExperimenter(rerun, runner.DefaultLimits(), flakyRepeats, 0)
		flaky, err := newSubject(in).findFlaky(t.Context(), in.Runs)
		if err != nil || (flaky != nil) != want {
			t.Errorf("reruns end with %s: got %v, %v; want flaky = %v", verdict, flaky, err, want)
		}
	}
}

func TestConfirmedFailuresCountAsReruns(t *testing.T) {
	t.Parallel()
	for confirmed, want := range map[int]int{0: 12, 5: 7, 12: 0, 13: 0} {
		in, reruns := inputOf(t, programOf(rulesWith("never-shrinks")), flakyRepeats), 0
		for i, left := 0, confirmed; left > 0; i++ {
			if in.Runs[i].Failed() {
				in.Runs[i].WasRepeated = true
				left--
			}
		}
		rerun := func(_ context.Context, all []trial.Case, settings Settings) ([]trial.Run, error) {
			if settings.IsRecheck {
				reruns += len(all)
			}
			return nil, nil
		}
		in.Experimenter = NewExperimenter(rerun, runner.DefaultLimits(), flakyRepeats, 0)
		_, err := newSubject(in).findFlaky(t.Context(), in.Runs)
		if err != nil || reruns != want || !in.Experimenter.Spent() {
			t.Errorf("with %d confirmed failures: %d fresh reruns, %v; want %d", confirmed, reruns, err, want)
		}
	}
}
