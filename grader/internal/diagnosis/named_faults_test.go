package diagnosis

import (
	"slices"
	"testing"

	"isrgrade/grader/mistakesearch"
)

func TestAbsentMistakesAreNotNamed(t *testing.T) {
	t.Parallel()
	suite := subjectOf(t, programOf(rulesWith()))
	engine := suite.Engine()
	for _, row := range []struct {
		found, named, notBegun []string
		why                    string
	}{
		{[]string{"1-log", "hw-off-by-one"}, nil, []string{"1-log"}, "mistakes are indistinguishable while the log is empty"},
		{[]string{"1-log", "never-shrinks"}, nil, []string{"1-log", "3-shrink"}, "neither stage is written"},
		{[]string{"2-fetch", "never-shrinks"}, nil, []string{"2-fetch", "3-shrink"}, "the stage before it is not written either"},
		{[]string{"2-fetch", "min-isr-strict"}, []string{"min-isr-strict"}, []string{"2-fetch"}, "a later stage was written first, with a mistake"},
		{[]string{"never-shrinks", "never-rejoins"}, []string{"never-shrinks", "never-rejoins"}, []string{"3-shrink", "5-rejoin"}, "missing rules have names too"},
		{[]string{"hw-decreases", "shrink-at-limit"}, []string{"hw-decreases", "shrink-at-limit"}, nil, "a single shortcut is an ordinary mistake"},
		{[]string{"hw-decreases", "never-shrinks"}, []string{"hw-decreases", "never-shrinks"}, []string{"3-shrink"}, "one shortcut and one missing stage"},
		{[]string{"hw-decreases", "never-shrinks", "min-isr-ignored"}, []string{"hw-decreases", "never-shrinks", "min-isr-ignored"}, []string{"3-shrink", "6-high-watermark", "7-min-isr"}, "with two other stages missing, a shortcut counts as a missing stage"},
	} {
		var hypothesis mistakesearch.Hypothesis
		for _, id := range row.found {
			hypothesis = hypothesis.With(mistakesearch.Mutation{Entry: engine.Find(id)})
		}
		var found Diagnosis
		suite.addClaims(&found, mistakesearch.Verdict{Named: hypothesis, Certain: true}, nil)
		named := ids(found.Mistakes)
		slices.Sort(named)
		slices.Sort(row.named)
		if !slices.Equal(named, row.named) || !slices.Equal(found.NotBegun, row.notBegun) {
			t.Errorf("%v: named %v, not begun %v; want %v, %v: %s",
				row.found, named, found.NotBegun, row.named, row.notBegun, row.why)
		}
	}
}

// A stage is either begun or not, so a program cannot merely resemble a missing stage.
func TestLikenessListsNoMissingStage(t *testing.T) {
	t.Parallel()
	suite := subjectOf(t, programOf(rulesWith()))
	engine := suite.Engine()
	like := mistakesearch.Hypothesis{{Entry: engine.Find("2-fetch")}, {Entry: engine.Find("shrink-at-limit")}}
	var found Diagnosis
	suite.addClaims(&found, mistakesearch.Verdict{Likeness: like}, nil)
	if want := []string{"shrink-at-limit"}; !slices.Equal(found.Likeness, want) {
		t.Errorf("Likeness = %v, want %v", found.Likeness, want)
	}
}

func TestMistakeWithEquallySmallAlternativeIsNotCertain(t *testing.T) {
	t.Parallel()
	suite := subjectOf(t, programOf(rulesWith()))
	named := hypothesisOf("any-fetch-counts", "follower-leo-never-back")
	for _, row := range []struct {
		same      mistakesearch.Hypothesis
		ambiguous string
		why       string
	}{
		{hypothesisOf("caught-up-at-hw", "follower-leo-never-back"), "any-fetch-counts", "a mistake common to both hypotheses stays certain"},
		{hypothesisOf("caught-up-at-hw", "rejoin-resets-clock", "follower-leo-never-back"), "", "a larger hypothesis is not an alternative"},
	} {
		verdict := mistakesearch.Verdict{Named: named, Certain: true, Same: []mistakesearch.Hypothesis{row.same}}
		var found Diagnosis
		suite.addClaims(&found, verdict, nil)
		if len(found.Mistakes) != len(named) {
			t.Fatalf("named %v", ids(found.Mistakes))
		}
		for _, claim := range found.Mistakes {
			if want := claim.ID == row.ambiguous; claim.Rivalled != want || claim.Certain == want {
				t.Errorf("%s: certain %v, ambiguous %v; %s", claim.ID, claim.Certain, claim.Rivalled, row.why)
			}
		}
	}
}

func TestWeakLikelyNamesAreDropped(t *testing.T) {
	t.Parallel()
	p, name := subjectOf(t, programOf(rulesWith("shrink-at-limit", "append-adds-one"))), hypothesisOf("shrink-at-limit")
	if got := p.withoutWeakMistakes(mistakesearch.Verdict{Named: name, Likeness: name}, p.runs); len(got.Named) > 0 {
		t.Errorf("named %v, though most cases append several records", got.Named)
	}
}
