package diagnosis

import (
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// hasRejoin reports whether a follower returns to the ISR, by the reference's state and not by its notes.
func hasRejoin(trace *cases.Trace) bool {
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	for _, command := range trace.Commands() {
		before := simulator.View()
		simulator.Step(&command, new(reference.Reply))
		for i, broker := range simulator.View().Brokers {
			if broker.InISR && !before.Brokers[i].InISR {
				return true
			}
		}
	}
	return false
}

func TestTheSuspectStepIsTheMissingOne(t *testing.T) {
	t.Parallel()
	s := subjectOf(t, programOf(rulesWith("never-rejoins")))
	for i := range s.runs {
		s.runs[i].Hidden = i%3 == 0
	}
	such := lists.Filter(s.runs, func(r trial.Run) bool { return !r.Hidden && hasRejoin(r.Trace) })
	failed := lists.Filter(such, trial.IsFailure)
	got := s.findSuspectStep(t.Context(), newCounterexample(&failed[0], result.Reduced), nil)
	if got == nil || !strings.HasSuffix(got.Note, "it rejoins the ISR") || got.Failed != len(failed) || got.Of != len(such) {
		t.Errorf("got %+v; want the rejoin, in %d of %d visible cases", got, len(failed), len(such))
	}
	hidden := shortestRun(s.runs, func(r trial.Run) bool { return r.Hidden && r.Failed() })
	if got := s.findSuspectStep(t.Context(), newCounterexample(hidden, result.Reduced), nil); got != nil {
		t.Errorf("a hidden case gets the step %+v", got)
	}
}

func TestAProgramThatAlwaysFailsHasNoSuspectStep(t *testing.T) {
	t.Parallel()
	s := subjectOf(t, programOf(wrongWhen(rulesWith(), func(*isr.Config, *isr.State) bool { return true })))
	if got := s.findSuspectStep(t.Context(), newCounterexample(&s.runs[0], result.Reduced), nil); got != nil {
		t.Errorf("got %+v", got)
	}
}
