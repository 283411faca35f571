package diagnosis

import (
	"hash/crc32"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference/isr"
)

// wrongWhen returns rules that also print the wrong WRITES value in states that satisfy test.
func wrongWhen(rules isr.Rules, test func(*isr.Config, *isr.State) bool) isr.Rules {
	judged, accepts := rules.JudgedISR, rules.AcceptsWrites
	var state *isr.State
	rules.JudgedISR = func(s *isr.State) int { state = s; return judged(s) }
	rules.AcceptsWrites = func(c *isr.Config, size int) bool { return accepts(c, size) != test(c, state) }
	return rules
}

// conditionOf returns the failure condition found for a program with the named mistakes.
func conditionOf(t *testing.T, program program, budget int, named ...string) *result.Condition {
	t.Helper()
	p := newSubject(inputOf(t, program, budget))
	found, err := p.findCondition(t.Context(), explanation{named: hypothesisOf(named...)}, p.runs, sizeFault{})
	if err != nil || p.runsLeft < 0 {
		t.Fatalf("%d runs are left of %d: %v", p.runsLeft, budget, err)
	}
	return found
}

func largeID(c *isr.Config, _ *isr.State) bool { return slices.Max(c.Replicas) > 127 }

func TestTheNarrowestTrueConditionIsFound(t *testing.T) {
	t.Parallel()
	for id, test := range map[string]func(*isr.Config, *isr.State) bool{
		"id-above-127":      largeID,
		"id-of-two-digits":  func(c *isr.Config, _ *isr.State) bool { return slices.Max(c.Replicas) > 9 },
		"leader-not-lowest": func(c *isr.Config, _ *isr.State) bool { return c.Replicas[0] != slices.Min(c.Replicas) },
		"two-followers":     func(c *isr.Config, _ *isr.State) bool { return len(c.Replicas) > 2 },
		"hw-rises":          func(_ *isr.Config, s *isr.State) bool { return s.HW > 0 },
		"writes-refused":    func(c *isr.Config, s *isr.State) bool { return s.ISRSize() < c.MinISR },
	} {
		if found := conditionOf(t, programOf(wrongWhen(isr.CorrectRules(), test)), 100); found == nil || found.ID != id || found.Besides {
			t.Errorf("found %+v, want %s", found, id)
		}
	}
}

func TestConditionIgnoresFailuresOfNamedMistakes(t *testing.T) {
	t.Parallel()
	program := programOf(wrongWhen(rulesWith("hw-decreases"), largeID))
	found := conditionOf(t, program, 100, "hw-decreases")
	if found == nil || found.ID != "id-above-127" || !found.Besides || !strings.Contains(found.Slips[0], "Integer") || strings.Contains(strings.Join(found.Slips, ""), "Python") {
		t.Errorf("found %+v, want id-above-127 with the slips of Java", found)
	}
	if found := conditionOf(t, program, 100); found != nil {
		t.Errorf("without the name, found %+v", found)
	}
}

func TestNoConditionIsClaimedBesideALikelyMistake(t *testing.T) {
	t.Parallel()
	p := newSubject(inputOf(t, programOf(wrongWhen(rulesWith("hw-decreases"), largeID)), 100))
	for certain, want := range map[bool]bool{true: true, false: false} {
		e := explanation{named: hypothesisOf("hw-decreases")}
		e.Mistakes = []result.Claim{{ID: "hw-decreases", Shown: new(true), Certain: certain}}
		if got, err := p.findCondition(t.Context(), e, p.runs, sizeFault{}); err != nil || (got != nil) != want {
			t.Errorf("beside a mistake with certain = %t, found %+v, %v", certain, got, err)
		}
	}
}

func TestNoConditionIsClaimedWithoutTheRunsToConfirmIt(t *testing.T) {
	t.Parallel()
	for _, budget := range []int{1, 20, 31} {
		if found := conditionOf(t, programOf(wrongWhen(isr.CorrectRules(), largeID)), budget); found != nil {
			t.Errorf("with %d runs, found %+v", budget, found)
		}
	}
}

func TestAProgramThatFailsAtRandomOrAlwaysHasNoCondition(t *testing.T) {
	t.Parallel()
	for _, period := range []uint32{1, 2, 5, 11, 23, 47} {
		call := 0
		program := func(trace *cases.Trace) []string {
			lines := programOf(isr.CorrectRules())(trace)
			if call++; crc32.ChecksumIEEE([]byte{byte(call), byte(call >> 8)})%period == 0 {
				return replaced(lines, "HW=", "HW=1")
			}
			return lines
		}
		if found := conditionOf(t, program, 400); found != nil {
			t.Errorf("one run in %d fails, and found %+v", period, found)
		}
	}
}

// The oracle is the simulated program on traces of another generator.
func TestConditionHoldsOnOtherTraces(t *testing.T) {
	t.Parallel()
	exercise, claimed := theExercise().exercise, 0
	traces := faults.Random(exercise, 46_001, 150, 20)
	for i, fault := range faults.Of(exercise) {
		if i%8 != 0 {
			continue
		}
		found := conditionOf(t, func(trace *cases.Trace) []string {
			return append([]string{}, slices.Concat(trace.RepliesOf(fault.Simulator())...)...)
		}, 400)
		for _, c := range exercise.Conditions {
			if found == nil || c.ID != found.ID {
				continue
			}
			claimed++
			if others := slices.DeleteFunc(slices.Clone(traces), c.Holds); faults.Differ(fault.Simulator(), exercise.NewSimulator(), others) {
				t.Errorf("%q also fails without %s", fault.Name, c.ID)
			}
		}
	}
	if claimed < 3 {
		t.Errorf("only %d conditions were found", claimed)
	}
}
