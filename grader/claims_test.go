package grader

import (
	"slices"
	"testing"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

// What is told of a set of mistakes that was found.
func TestAbsentMistakesAreNotNamed(t *testing.T) {
	suite := builtInSuite(t)
	track := suite.engine()
	for _, row := range []struct {
		found, named, notBegun []string
		why                    string
	}{
		{[]string{"1-log", "hw-off-by-one"}, nil, []string{"1-log"}, "in a log that stays empty mistakes look alike"},
		{[]string{"1-log", "never-shrinks"}, nil, []string{"1-log", "3-shrink"}, "neither stage is written"},
		{[]string{"2-fetch", "never-shrinks"}, nil, []string{"2-fetch", "3-shrink"}, "the stage before it is not written either"},
		{[]string{"2-fetch", "min-isr-strict"}, []string{"min-isr-strict"}, []string{"2-fetch"}, "a stage was written out of its turn, and wrongly"},
		{[]string{"never-shrinks", "never-rejoins"}, []string{"never-shrinks", "never-rejoins"}, []string{"3-shrink", "5-rejoin"}, "rules that are missing have names too"},
		{[]string{"hw-decreases", "shrink-at-limit"}, []string{"hw-decreases", "shrink-at-limit"}, nil, "one shortcut is a mistake like another"},
		{[]string{"hw-decreases", "never-shrinks"}, []string{"hw-decreases", "never-shrinks"}, []string{"3-shrink"}, "one shortcut beside one stage that is not begun"},
		{[]string{"hw-decreases", "never-shrinks", "min-isr-ignored"}, []string{"hw-decreases", "never-shrinks", "min-isr-ignored"}, []string{"3-shrink", "6-high-watermark", "7-min-isr"}, "where two other stages are missing it is one as well"},
	} {
		var set diagnosis.Hypothesis
		for _, id := range row.found {
			set = set.With(diagnosis.Mutation{Entry: track.Find(id)})
		}
		var result Result
		suite.addClaims(&result, diagnosis.Verdict{Named: set, Certain: true}, nil)
		named := ids(result)
		slices.Sort(named)
		slices.Sort(row.named)
		if !slices.Equal(named, row.named) || !slices.Equal(result.NotBegun, row.notBegun) {
			t.Errorf("%v: named %v, not begun %v; want %v, %v: %s", row.found, named, result.NotBegun, row.named, row.notBegun, row.why)
		}
	}
}

// A stage is begun or not: a program does not behave a little like one.
func TestLikenessListsNoMissingStage(t *testing.T) {
	suite := builtInSuite(t)
	track := suite.engine()
	like := diagnosis.Hypothesis{{Entry: track.Find("2-fetch")}, {Entry: track.Find("shrink-at-limit")}}
	var result Result
	suite.addClaims(&result, diagnosis.Verdict{Likeness: like}, nil)
	if want := []string{"shrink-at-limit"}; !slices.Equal(result.Likeness, want) {
		t.Errorf("it is like %v, want %v", result.Likeness, want)
	}
}

// Of two mistakes the one that costs most points is told first, wherever it stands in the
// catalogue.
func TestCostliestMistakeComesFirst(t *testing.T) {
	suite := builtInSuite(t)
	track := suite.engine()
	failed := make([]trial.Run, len(suite.cases))
	for i, c := range suite.cases {
		failed[i] = trial.Run{Case: c, Verdict: trial.WrongAnswer}
	}
	turned := 0 // pairs whose order in the catalogue is the other one
	for _, pair := range [][2]string{{"shrink-at-limit", "never-shrinks"}, {"never-shrinks", "hw-decreases"}, {"early-rejoin", "hw-off-by-one"}, {"shrink-at-limit", "hw-off-by-one"}} {
		set := diagnosis.Hypothesis{{Entry: track.Find(pair[0])}}
		if other := track.Find(pair[1]); track.Allows(set, other) {
			set = set.With(diagnosis.Mutation{Entry: other})
		}
		var result Result
		suite.addClaims(&result, diagnosis.Verdict{Named: set, Certain: true}, failed)
		told := result.Mistakes
		if len(told) < 2 {
			continue
		}
		if told[0].Costs < told[1].Costs {
			t.Errorf("%s, which costs %s, is told before %s, which costs %s", told[0].ID, told[0].Costs, told[1].ID, told[1].Costs)
		}
		if told[0].ID != track.IDs(set)[0] {
			turned++
		}
	}
	if turned == 0 {
		t.Error("every pair stands in the catalogue as it is to be told: this test could not fail")
	}
}

func TestMistakeWithEquallySmallAlternativeIsNotCertain(t *testing.T) {
	suite := builtInSuite(t)
	setOf := func(ids ...string) (set diagnosis.Hypothesis) {
		for _, id := range ids {
			set = set.With(diagnosis.Mutation{Entry: suite.engine().Find(id)})
		}
		return set
	}
	named := setOf("any-fetch-counts", "follower-leo-never-back")
	for _, row := range []struct {
		same      diagnosis.Hypothesis
		ambiguous string
		why       string
	}{
		{setOf("caught-up-at-hw", "follower-leo-never-back"), "any-fetch-counts", "what both readings have stays certain"},
		{setOf("caught-up-at-hw", "rejoin-resets-clock", "follower-leo-never-back"), "", "a reading with more mistakes is no rival"},
	} {
		var result Result
		suite.addClaims(&result, diagnosis.Verdict{Named: named, Certain: true, Same: []diagnosis.Hypothesis{row.same}}, nil)
		if len(result.Mistakes) != len(named) {
			t.Fatalf("named %v", ids(result))
		}
		for _, claim := range result.Mistakes {
			if want := claim.ID == row.ambiguous; claim.Rivalled != want || claim.Certain == want {
				t.Errorf("%s: certain %v, rivalled %v; %s", claim.ID, claim.Certain, claim.Rivalled, row.why)
			}
		}
	}
}
