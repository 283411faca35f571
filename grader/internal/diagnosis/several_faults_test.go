package diagnosis_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/runner"
)

// shownClaim returns a mistake that the result must name with an example.
func shownClaim(t *testing.T, r result.Result, id string) result.Claim {
	t.Helper()
	at := slices.IndexFunc(r.Mistakes, func(c result.Claim) bool { return c.ID == id && c.Counterexample != nil })
	if at < 0 {
		t.Fatalf("named %v; want %s with an example", namesOf(r), id)
	}
	return r.Mistakes[at]
}

// withShuffledISR prints each ISR as a program would that keeps it in a hash table.
func withShuffledISR(call int, output string) string {
	random := rand.New(rand.NewPCG(uint64(call), 0))
	return regexp.MustCompile(`\d+(,\d+)+`).ReplaceAllStringFunc(output, func(list string) string {
		brokers := strings.Split(list, ",")
		random.Shuffle(len(brokers), reflect.Swapper(brokers))
		return strings.Join(brokers, ",")
	})
}

func TestOutputThatVariesWithoutChangingTheScoreHidesNoMistake(t *testing.T) {
	for _, test := range []struct {
		name string
		edit func(call int, output string) string
	}{
		{"a random order of the ISR and a wrong LEO", func(call int, output string) string {
			return strings.ReplaceAll(withShuffledISR(call, output), "LEO=", "LEO=1")
		}},
		{"a random order of the ISR and an unreadable field", func(call int, output string) string {
			return strings.ReplaceAll(withShuffledISR(call, output), "WRITES=OK", "WRITES=?")
		}},
		{"an address in place of a field", func(call int, output string) string {
			return strings.ReplaceAll(output, "WRITES=OK", fmt.Sprintf("WRITES=<function at %#x>", call))
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			program := gradertest.ProgramOf(gradertest.RulesWith(t, "shrink-at-limit"))
			program.Edit = func(call int, output string) runner.Outcome {
				return gradertest.Printed(test.edit(call, output))
			}
			r := gradeProgram(t, builtInSuite(t), program)
			if r.Flaky != nil {
				t.Errorf("the program is called flaky: %q", r.Flaky)
			}
			shownClaim(t, r, "shrink-at-limit")
		})
	}
}

// The follower that takes the HW back also leaves the ISR, so the example is wrong in both fields.
func TestTheSentenceOfAnExampleIsAboutTheFieldOfItsMistake(t *testing.T) {
	exercise := builtInSuite(t).exercise
	mistakes, err := exercise.ParseMutations(
		"hw-decreases", "hw-over-all-replicas", "equality-to-stay", "check-at-fetch-only/2")
	if err != nil {
		t.Fatal(err)
	}
	r := gradeProgram(t, builtInSuite(t), faults.Runner{
		Exercise: exercise, Simulator: exercise.NewSimulator(mistakes...),
	})
	if got := shownClaim(t, r, "hw-decreases").Counterexample.Difference; !strings.Contains(got.Text, "HW has") {
		t.Errorf("the difference is %+v; want a sentence about the HW", got)
	}
}

func TestADebugPrintInsideAReplyIsOneFaultAndHidesNoOtherField(t *testing.T) {
	program := replacing(gradertest.RulesWith(t, "hw-decreases"), " WRITES", "size=1\n WRITES")
	r := gradeProgram(t, builtInSuite(t), program)
	if len(r.Hints) != 1 || !r.Hints[0].FixFirst || r.Hints[0].Kind != result.HintMalformedReply ||
		len(r.Mistakes) != 1 {
		t.Errorf("the hints are %q, and the mistakes %v; want a malformed reply and one mistake",
			r.Hints.Strings(), namesOf(r))
	}
	if got := shownClaim(t, r, "hw-decreases").Counterexample.Difference; !strings.Contains(got.Text, "HW has") {
		t.Errorf("the difference is %+v; want a sentence about the HW", got)
	}
}

// Removing a follower at the limit makes the program refuse writes in a case of the first stage.
func TestAMistakeComesBeforeTheStubOfALaterStageToWhichItLeads(t *testing.T) {
	refusal := regexp.MustCompile(`.*NOT_ENOUGH_REPLICAS`)
	program := gradertest.ProgramOf(gradertest.RulesWith(t, "shrink-at-limit"))
	program.Edit = func(_ int, output string) runner.Outcome {
		at := refusal.FindStringIndex(output)
		if at == nil {
			return gradertest.Printed(output)
		}
		outcome := gradertest.Printed(output[:at[0]])
		outcome.ExitCode = 1
		outcome.Stderr = []byte("NotImplementedError\n")
		return outcome
	}
	all := findings.List(gradeProgram(t, builtInSuite(t), program))
	if all[0].ID != "shrink-at-limit" {
		t.Errorf("the first finding is %q; want shrink-at-limit", all[0].Heading())
	}
	stubs := findings.OfKind(all, findings.Crash)
	if len(stubs) != 1 || stubs[0].Example.Trace == nil || !refusal.MatchString(stubs[0].Example.Trace.Trace) {
		t.Errorf("the stubs are %+v; want one, in whose example a right program refuses writes", stubs)
	}
}

func TestAShortReportNamesTheMissingSecondBranchAfterAFaultOfOutput(t *testing.T) {
	rules := gradertest.RulesWith(t, "no-second-branch", "never-rejoins")
	r := gradeProgram(t, builtInSuite(t), replacing(rules, "REPLICAS", "REPLICA"))
	var text strings.Builder
	if err := report.WriteText(&text, r, report.TextOptions{}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(text.String(), "(no-second-branch)") {
		t.Errorf("the mistake is not named:\n%s", &text)
	}
}
