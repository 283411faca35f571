package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference/isr"
)

// checkedClaim returns a claim after the check, which gets the last reply to some commands as its example.
func checkedClaim(t *testing.T, p program, claim result.Claim, field, commands string) result.Claim {
	t.Helper()
	s := subjectOf(t, p)
	input := "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n" + strings.ReplaceAll(commands, "; ", "\n") + "\n"
	c, err := s.CounterexampleCase(&result.Counterexample{Trace: input})
	if err != nil {
		t.Fatal(err)
	}
	run, err := s.runCached(t.Context(), c.Trace)
	if err != nil {
		t.Fatal(err)
	}
	setTrace(&claim, exampleAt(&run, len(run.Expected)-1, field))
	d := &Diagnosis{Mistakes: []result.Claim{claim}}
	if err := s.checkExamples(t.Context(), d); err != nil {
		t.Fatal(err)
	}
	if err := faults.CheckExamples(&s.exercise.Track, d.Result, nil); err != nil {
		t.Error(err)
	}
	return d.Mistakes[0]
}

// lateThenBehind has a follower that should leave at the first STATUS, and then fetches below the HW.
const lateThenBehind = "t=0 APPEND 3; t=100 FETCH 6 offset 0; t=110 APPEND 7; t=550 STATUS; " +
	"t=560 FETCH 6 offset 9; t=570 STATUS"

func TestAMistakeIsLeftOutIfNoInputShowsIt(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ situation, made, named, field, commands string }{
		{"nobody has left, so nobody rejoins", "never-shrinks", "early-rejoin", "ISR", lateThenBehind},
		{"the HW is wrong in another way", "hw-is-leader-leo", "hw-over-all-replicas", "HW",
			"t=0 APPEND 4; t=10 FETCH 6 offset 2; t=20 STATUS"},
	} {
		p := programOf(rulesWith(test.made))
		claim := checkedClaim(t, p, result.Claim{ID: test.named}, test.field, test.commands)
		if claim.IsShown() {
			t.Errorf("%s, but %s has the example\n%s", test.situation, test.named, claim.Counterexample.Trace)
		}
	}
}

func TestAnExampleWithAnEarlierWrongReplyIsReplaced(t *testing.T) {
	t.Parallel()
	p := programOf(rulesWith("late-by-half-more", "early-rejoin"))
	example := checkedClaim(t, p, result.Claim{ID: "early-rejoin"}, "ISR", lateThenBehind).Counterexample
	if example == nil || !slices.Equal(example.Actual[:example.Line-1], example.Expected[:example.Line-1]) {
		t.Errorf("the example is %+v", example)
	}
}

func TestAnEarlierWrongReplyThatNoInputAvoidsIsMentioned(t *testing.T) {
	t.Parallel()
	p := func(trace *cases.Trace) []string {
		return replaced(programOf(rulesWith("early-rejoin"))(trace), "LEO=", "LEO=1")
	}
	var r result.Result
	r.Mistakes = []result.Claim{checkedClaim(t, p, result.Claim{ID: "early-rejoin"}, "ISR", lateThenBehind)}
	const want = "`t=550 LEO=110 HW=10 ISR=5 WRITES=OK` instead of `t=550 LEO=10 HW=10 ISR=5 WRITES=OK`"
	named := findings.Named(findings.List(r))
	if len(named) != 1 || len(named[0].Text) == 0 || !strings.Contains(named[0].Text[0].Text, want) {
		t.Errorf("the findings are %+v", named)
	}
}

// The second variant also keeps a follower that has never fetched, which the mistake's description does not mention.
func TestTheExampleOfAVariantShowsWhatIsDescribed(t *testing.T) {
	t.Parallel()
	claim := result.Claim{ID: "clock-starts-at-first-fetch", Variant: 1}
	p := func(trace *cases.Trace) []string {
		return theExercise().Engine().Lines(mistakesearch.Hypothesis{theExercise().mutationOf(claim)}, trace)
	}
	example := checkedClaim(t, p, claim, "ISR", "t=600 STATUS").Counterexample
	if example == nil || !strings.Contains(example.Trace, " FETCH ") {
		t.Errorf("the example is %+v, want one with a FETCH", example)
	}
}

func TestASecondBranchThatHasAnEffectIsNotCalledMissing(t *testing.T) {
	t.Parallel()
	for situation, credit := range map[string]func(f *isr.Replica, offset int64) (bool, int64){
		"the stored time and LEO are swapped": func(f *isr.Replica, offset int64) (bool, int64) {
			return offset >= f.LastFetchTime, f.LastFetchLeaderLEO
		},
		"the comparison is reversed": func(f *isr.Replica, offset int64) (bool, int64) {
			return offset < f.LastFetchLeaderLEO, f.LastFetchTime
		},
	} {
		rules := rulesWith()
		rules.CaughtUp = func(s *isr.State, follower int, now, offset int64) int64 {
			f := &s.Replicas[follower]
			if offset >= s.LeaderLEO() {
				return now
			}
			if applies, time := credit(f, offset); applies {
				return max(f.LastCaughtUpTime, time)
			}
			return f.LastCaughtUpTime
		}
		d := &Diagnosis{}
		if err := subjectOf(t, programOf(rules)).testMistakes(t.Context(), d); err != nil || d.Mistakes != nil {
			t.Errorf("%s: named %v, error %v", situation, ids(d.Mistakes), err)
		}
	}
}

// On its shortest trace, follower-leo-never-back shows only once a follower has left, which each further fault masks.
func TestAnEditThatHidesANamedMistakeBehindAnotherIsRecognized(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		further, nextStage string
		named              []result.Claim
	}{
		{"hw-over-all-replicas", "6-high-watermark", []result.Claim{{ID: "hw-over-all-replicas"}}},
		{"never-shrinks", "3-shrink", nil},
	} {
		t.Run(test.further, func(t *testing.T) {
			made := []string{test.further, "hw-decreases"}
			claim := checkedClaim(t, programOf(rulesWith(made...)), result.Claim{ID: "hw-decreases"}, "HW",
				"t=0 APPEND 4; t=10 FETCH 6 offset 4; t=20 FETCH 6 offset 2; t=30 STATUS")
			var r result.Result
			r.Mistakes, r.NextStage = append([]result.Claim{claim}, test.named...), test.nextStage
			bringsMistake := func(edited ...string) bool {
				return slices.ContainsFunc(theExercise().OtherMistakes(r), func(m MistakeExample) bool {
					output := func(ids []string) []byte {
						return []byte(strings.Join(programOf(rulesWith(ids...))(m.Trace), "\n") + "\n")
					}
					return m.ShowsIn(output(edited)) && m.IsNewIn(output(edited), output(made))
				})
			}
			if !bringsMistake(append(made, "follower-leo-never-back")...) {
				t.Error("keeping a follower's largest offset passes for a fix")
			}
			if bringsMistake(test.further) {
				t.Error("the right fix is rejected")
			}
		})
	}
}
