package isr

import (
	"slices"
	"testing"

	"isrgrade/cases/gen"
)

// The program keeps broker 7 at t=600, although it has been silent for longer than LAG_MAX. The HW that it prints at
// t=700 does not fit its ISR, but may follow from that first fault.
func TestAWrongHWAfterAWrongISRIsOnlyASymptom(t *testing.T) {
	const input = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6 7\nt=400 FETCH 6 offset 0\nt=400 STATUS\nt=600 STATUS\n" +
		"t=650 APPEND 4\nt=650 STATUS\nt=700 FETCH 6 offset 4\nt=700 STATUS\n"
	trace, err := new(Track()).Parse("trace", []byte(input))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		situation, at600, at700, rule string
		isSymptom                     bool
	}{
		{"too low, with the right ISR", "5,6", "HW=0 ISR=5,6", "hw-rises", false},
		{"too low, after a wrong ISR", "5,6,7", "HW=0 ISR=5,6", "hw-rises", true},
		{"too high, with the right ISR", "5,6", "HW=5 ISR=5,6", "hw-waits", false},
		{"too high, after a wrong ISR", "5,6,7", "HW=4 ISR=5,6,7", "hw-waits", true},
	} {
		t.Run(test.situation, func(t *testing.T) {
			steps := judgeSteps(trace, []string{
				"t=400 LEO=0 HW=0 ISR=5,6,7 WRITES=OK",
				"t=600 LEO=0 HW=0 ISR=" + test.at600 + " WRITES=OK",
				"t=650 LEO=4 HW=0 ISR=" + test.at600 + " WRITES=OK",
				"t=700 LEO=4 " + test.at700 + " WRITES=OK",
			})
			isBroken := func(step gen.Step) bool { return step.Rule == test.rule && step.Broken != "" }
			at := slices.IndexFunc(steps, isBroken)
			if at < 0 || steps[at].IsSymptom != test.isSymptom {
				t.Errorf("the steps are %+v; want %s broken, as a symptom: %t", steps, test.rule, test.isSymptom)
			}
		})
	}
}

// The program may count other members than those that it prints, because of the fault that has spoiled its ISR.
func TestWrongWritesBesideAWrongISRAreOnlyASymptom(t *testing.T) {
	trace, err := new(Track()).Parse("trace", []byte("LAG_MAX 500\nMIN_ISR 3\nREPLICAS 5 6 7\nt=600 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	for members, isSymptom := range map[string]bool{"5": false, "5,7": true} {
		steps := judgeSteps(trace, []string{"t=600 LEO=0 HW=0 ISR=" + members + " WRITES=OK"})
		at := slices.IndexFunc(steps, func(step gen.Step) bool { return step.Rule == "writable" && step.Broken != "" })
		if at < 0 || steps[at].IsSymptom != isSymptom {
			t.Errorf(
				"with ISR=%s, the steps are %+v; want writable broken, as a symptom: %t",
				members,
				steps,
				isSymptom,
			)
		}
	}
}
