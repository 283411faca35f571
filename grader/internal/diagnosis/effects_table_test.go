package diagnosis

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// rejoiningEarly returns a program that lets a follower rejoin on any fetch, and the effect of that mistake.
func rejoiningEarly(t *testing.T) (*subject, gen.Effect) {
	s := subjectOf(t, programOf(rulesWith("early-rejoin")))
	s.usableRuns = s.runs
	at := slices.IndexFunc(s.exercise.Judge.Effects, func(e gen.Effect) bool { return e.ID == "early-rejoin" })
	return s, s.exercise.Judge.Effects[at]
}

func TestWhenAProgramIsTestedForEffects(t *testing.T) {
	var withExample Diagnosis
	withExample.Counterexample = &result.Counterexample{}
	for _, test := range []struct {
		situation          string
		passes, isSelected bool
		known              Diagnosis
		want               bool
	}{
		{"it fails a case", false, false, Diagnosis{}, true},
		{"it passes every case and every unscored trace", true, false, Diagnosis{}, false},
		{"it fails only an unscored trace", true, false, withExample, true},
		{"it passes a selection of the cases", true, true, Diagnosis{}, true},
		{"it fails where a header line is absent", false, false, Diagnosis{absentHeader: &result.Hint{}}, false},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s, effect := rejoiningEarly(t)
			s.IsSubset = test.isSelected
			if test.passes {
				s.Scored.Verdict = result.Accepted
			}
			if err := s.nameEffects(t.Context(), &test.known); err != nil {
				t.Fatal(err)
			}
			if named := ids(test.known.Mistakes); slices.Contains(named, effect.ID) != test.want {
				t.Errorf("the mistakes are %v", named)
			}
		})
	}
}

func TestWhenAnEffectMayAddToANameOrItsExample(t *testing.T) {
	named := func(isCertain bool, field string) []result.Claim {
		example := &result.Counterexample{Field: field}
		return []result.Claim{{ID: "early-rejoin", Certain: isCertain, Counterexample: example}}
	}
	other := result.Claim{ID: "hw-decreases", Certain: true}
	notShown := result.Claim{ID: "hw-decreases", Certain: true, Shown: new(false)}
	for _, test := range []struct {
		situation string
		e         Diagnosis
		stages    int
		want      bool
	}{
		{"nothing is named", Diagnosis{}, 7, true},
		{"its stage is not graded", Diagnosis{}, 4, false},
		{"it is certain, with an example of the ISR", Diagnosis{Mistakes: named(true, "ISR")}, 7, false},
		{"it is certain, with an example of the HW", Diagnosis{Mistakes: named(true, "HW")}, 7, true},
		{"it is only likely", Diagnosis{Mistakes: named(false, "ISR")}, 7, true},
		{
			"another mistake explains all", Diagnosis{coverage: byMistakes, Mistakes: []result.Claim{other}},
			7, false,
		},
		{
			"that mistake has no example",
			Diagnosis{coverage: byMistakes, Mistakes: []result.Claim{notShown}}, 7, true,
		},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s, effect := rejoiningEarly(t)
			s.Scored.Stages = s.Scored.Stages[:test.stages]
			isEffect := func(open gen.Effect) bool { return open.ID == effect.ID }
			if got := slices.ContainsFunc(s.openEffects(&test.e), isEffect); got != test.want {
				t.Errorf("got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhichRunMayShowAnEffect(t *testing.T) {
	onlyCases := func(change func(*trial.Run)) func(*subject, *gen.Effect) {
		return func(s *subject, effect *gen.Effect) {
			effect.Traces = func(*cases.Track) []*cases.Trace { return nil }
			for i := range s.usableRuns {
				change(&s.usableRuns[i])
			}
		}
	}
	firstCase := func(isSelection bool, runs bool) func(*subject, *gen.Effect) {
		return func(s *subject, _ *gen.Effect) {
			s.IsSubset, s.Cases = isSelection, s.Cases[:1]
			if !runs {
				s.usableRuns = nil
			}
		}
	}
	for _, test := range []struct {
		situation string
		change    func(*subject, *gen.Effect)
		want      bool
	}{
		{"a failed case", onlyCases(func(*trial.Run) {}), true},
		{"a hidden case", onlyCases(func(r *trial.Run) { r.Hidden = true }), false},
		{"a case that passed", onlyCases(func(r *trial.Run) { r.Verdict = result.Accepted }), false},
		{"an own trace, beside a small suite", firstCase(false, false), true},
		{"an own trace, beside a selection from another stage", firstCase(true, false), false},
		{"a selected case of another stage", firstCase(true, true), true},
		{
			"an own trace, beside a selection with its stage",
			func(s *subject, _ *gen.Effect) { s.IsSubset, s.usableRuns = true, nil }, true,
		},
		{
			"no run meets the precondition",
			func(_ *subject, e *gen.Effect) { e.Precondition = func(*cases.Trace, []string) bool { return false } },
			false,
		},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s, effect := rejoiningEarly(t)
			test.change(s, &effect)
			if run, err := s.findEffect(t.Context(), effect, sizeFault{}); err != nil || (run != nil) != test.want {
				t.Errorf("found a run: got %t (%v), want %t", run != nil, err, test.want)
			}
		})
	}
}

func TestWhichRulesAnEffectExplains(t *testing.T) {
	for _, test := range []struct {
		situation string
		rule      result.Rule
		want      []string
	}{
		{"its own broken rule", result.Rule{ID: "no-early-join", State: result.RuleBroken}, []string{"early-rejoin"}},
		{"a rule that is not broken", result.Rule{ID: "no-early-join"}, nil},
		{"another broken rule", result.Rule{ID: "hw-never-falls", State: result.RuleBroken}, nil},
		{
			"a rule with a known cause",
			result.Rule{ID: "no-early-join", State: result.RuleBroken, Faults: []string{"other"}}, []string{"other"},
		},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s, effect := rejoiningEarly(t)
			run, err := s.findEffect(t.Context(), effect, sizeFault{})
			if err != nil {
				t.Fatal(err)
			}
			var f Diagnosis
			f.Rules = []result.Rule{test.rule}
			s.addEffect(&f, effect, run)
			if got := f.Rules[0].Faults; !slices.Equal(got, test.want) {
				t.Errorf("got the faults %q, want %q", got, test.want)
			}
		})
	}
}

// The rows use mistakes of the catalogue as edits, because only their output matters here.
func TestWhenAnExactDescriptionIsTheCauseOfAnEffect(t *testing.T) {
	for _, test := range []struct {
		situation, rule   string
		coverage          coverage
		named             []string // the first is the edit
		isForm, isSymptom bool
	}{
		{"the edit changes the effect's rule", "join", byEdits, []string{"early-rejoin"}, true, false},
		{"it changes another rule", "shrink", byEdits, []string{"early-rejoin"}, false, true},
		{"it does not reproduce every run", "shrink", incomplete, []string{"early-rejoin"}, false, false},
		{"it does not have the effect", "join", byEdits, []string{"min-isr-ignored"}, false, false},
		{"another change has the effect", "join", byEdits, []string{"min-isr-ignored", "early-rejoin"}, false, true},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s, effect := rejoiningEarly(t)
			trace := effect.Traces(&s.exercise.Track)[0]
			e := &Diagnosis{coverage: test.coverage}
			e.Behavior = []result.Behavior{{Rule: test.rule}}
			e.named, e.edits = hypothesisOf(test.named...), hypothesisOf(test.named[0])
			isForm, isSymptom := s.formOf(e, effect, trace) == 0, s.isSymptom(e, effect, trace)
			if isForm != test.isForm || isSymptom != test.isSymptom {
				t.Errorf("the edit is a form of the mistake: %t; the effect is a symptom: %t", isForm, isSymptom)
			}
		})
	}
}
