package grader

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// smallCases returns built-in cases that are short, and print a high watermark.
func smallCases(t *testing.T) []cases.Case {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	return lists.Filter(found, func(c cases.Case) bool {
		return len(c.Trace.Steps) < 12 && bytes.Contains(c.Trace.Output(), []byte("HW="))
	})
}

// threeParts returns a suite of eight cases. Those of "first" are worth 25 points, the others 10 and 5.
func threeParts(t *rapid.T, all []cases.Case) *Suite {
	shuffled := func(some []cases.Case) []cases.Case { return rapid.Permutation(some).Draw(t, "cases") }
	parts := []Part{
		{ID: "first", Weight: 50, Cases: shuffled(all[:2])},
		{ID: "second", Weight: 40, Cases: shuffled(all[2:6])},
		{ID: "hidden", Weight: 10, Cases: shuffled(all[6:8]), Hidden: true},
	}
	suite, err := NewSuite(gradertest.Exercise(), rapid.Permutation(parts).Draw(t, "parts"))
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

func TestAFailedCaseCostsItsOwnPointsInAnyOrderAndOnAnyNumberOfRunners(t *testing.T) {
	all := smallCases(t)
	worth := []result.Points{25, 25, 10, 10, 10, 10, 5, 5}
	partOf := []string{"first", "first", "second", "second", "second", "second", "hidden", "hidden"}
	rapid.Check(t, func(t *rapid.T) {
		suite := threeParts(t, all)
		victims := rapid.SliceOfNDistinct(rapid.IntRange(0, 7), 1, 3, rapid.ID).Draw(t, "victims")
		ways := make([]string, len(worth))
		want, lost := result.Hundred, map[string]result.Points{}
		for _, victim := range victims {
			way := rapid.SampledFrom([]string{"wrong", "crashes", "hangs"}).Draw(t, "way")
			ways[suite.indexOfInput(all[victim].Trace.Input())] = way
			want -= worth[victim] * point
			lost[partOf[victim]] += worth[victim] * point
		}
		var runners []runner.Runner
		for range rapid.IntRange(1, 3).Draw(t, "runners") {
			runners = append(runners, scriptedRunner{gradertest.ProgramOf(isr.CorrectRules()), suite, ways})
		}
		grading := suite.Begin(t.Context(), runners, Program{}, Options{Limits: runner.DefaultLimits()})
		defer grading.Close()
		runs, err := grading.Run(t.Context(), nil)
		got := grading.Score(runs)
		if err != nil || got.Score != want || got.Verdict == result.Accepted {
			t.Fatalf("%s with %s points (%v); want a failure with %s", got.Verdict, got.Score, err, want)
		}
		for _, stage := range got.Stages {
			if stage.MaxScore-stage.Score != lost[stage.ID] {
				t.Errorf("%s has %s of %s points; want %s lost", stage.ID, stage.Score, stage.MaxScore, lost[stage.ID])
			}
		}
	})
}

func TestTheInputOfEachCaseIsInTheDigestOfASuite(t *testing.T) {
	all := smallCases(t)
	rapid.Check(t, func(t *rapid.T) {
		suite := threeParts(t, all)
		before := suite.CasesDigest()
		victim := &suite.cases[rapid.IntRange(0, suite.Len()-1).Draw(t, "victim")]
		victim.Input = slices.Concat(victim.Input, []byte("t=99999 APPEND 1\n"))
		if suite.CasesDigest() == before {
			t.Fatalf("an edit of %s would not grade the class again", victim.Name)
		}
	})
}
