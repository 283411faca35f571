package diagnosis

import (
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

func TestACrashIsReducedUnlessAWrongReplyPrecedesIt(t *testing.T) {
	t.Parallel()
	for _, isWrong := range []bool{false, true} {
		// A follower rejoins only after a STATUS has removed it, so there is a reply before the crash.
		replies := programOf(wrongWhen(rulesWith(), func(*isr.Config, *isr.State) bool { return isWrong }))
		s := subjectOf(t, func(trace *cases.Trace) []string {
			if hasRejoin(trace) {
				return nil
			}
			return replies(trace)
		})
		crash, wrongReply, err := s.describeCrash(t.Context(), s.runs, nil /* named */, nil /* example */)
		if err != nil || crash.AfterWrongReply != isWrong || (wrongReply != nil) != isWrong {
			t.Fatalf("with a wrong reply: %t; got %+v, %v", isWrong, crash, err)
		}
		if !isWrong && crash.Counterexample.Commands > 3 { // STATUS and FETCH, and an APPEND for the offset
			t.Errorf("the trace is not reduced:\n%s", crash.Counterexample.Trace)
		}
	}
}

func TestACrashHasTheStepOfItsCommand(t *testing.T) {
	t.Parallel()
	const input = "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 5 6\nt=0 APPEND 1\nt=1 FETCH 6 offset 0\nt=2 STATUS\n"
	// Every input has REPLICAS, so no command is at fault there.
	for word, want := range map[string]int{"APPEND": 1, "FETCH": 2, "STATUS": 3, "REPLICAS": 0} {
		s := subjectOf(t, func(trace *cases.Trace) []string {
			if strings.Contains(string(trace.Input()), word) {
				return nil
			}
			return []string{}
		})
		got, err := s.crashStep(t.Context(), &result.Counterexample{Trace: input, Commands: 3})
		if err != nil || got != want {
			t.Errorf("a crash at %s has the step %d, want %d; %v", word, got, want, err)
		}
	}
}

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
