package mistakes_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
)

var topicsInOrder = []mistakes.Topic{
	mistakes.CaughtUpRule, mistakes.ShrinkRule, mistakes.JoinRule,
	mistakes.HighWatermarkRule, mistakes.LogAndOffsets, mistakes.StartAndMinISR,
}

// wantEntry holds the stable attributes of an entry. They come from the list of known mistakes,
// not from the catalogue under test.
type wantEntry struct {
	topic  mistakes.Topic
	id     string
	lesson bool
	seen   int
}

var catalogue = []wantEntry{
	{mistakes.CaughtUpRule, "no-second-branch", true, 10},
	{mistakes.CaughtUpRule, "second-branch-now", false, 0},
	{mistakes.CaughtUpRule, "second-branch-strict", false, 0},
	{mistakes.CaughtUpRule, "second-branch-against-hw", false, 0},
	{mistakes.CaughtUpRule, "any-progress-counts", false, 0},
	{mistakes.CaughtUpRule, "any-fetch-counts", false, 23},
	{mistakes.CaughtUpRule, "previous-leo-only-when-caught-up", false, 0},
	{mistakes.CaughtUpRule, "shared-fetch-state", false, 1},
	{mistakes.CaughtUpRule, "clock-starts-at-first-fetch", false, 0},
	{mistakes.CaughtUpRule, "caught-up-at-hw", false, 0},

	{mistakes.ShrinkRule, "shrink-at-limit", true, 5},
	{mistakes.ShrinkRule, "equality-to-stay", true, 0},
	{mistakes.ShrinkRule, "lag-in-records", false, 20},
	{mistakes.ShrinkRule, "never-shrinks", false, 5},
	{mistakes.ShrinkRule, "equal-leo-exempt", false, 3},
	{mistakes.ShrinkRule, "never-fetched-exempt", false, 0},
	{mistakes.ShrinkRule, "never-fetched-out", false, 11},
	{mistakes.ShrinkRule, "check-on-every-command", false, 7},
	{mistakes.ShrinkRule, "leader-removable", false, 6},
	{mistakes.ShrinkRule, "keeps-min-isr", false, 1},
	{mistakes.ShrinkRule, "expels-below-hw", false, 2},
	{mistakes.ShrinkRule, "late-by-half-more", false, 0},
	{mistakes.ShrinkRule, "check-at-fetch-only", false, 5},
	{mistakes.ShrinkRule, "lag-in-whole-seconds", false, 0},
	{mistakes.ShrinkRule, "lag-in-time-and-records", false, 0},
	{mistakes.ShrinkRule, "lag-by-record-age", false, 1},
	{mistakes.ShrinkRule, "never-caught-up-exempt", false, 0},

	{mistakes.JoinRule, "early-rejoin", true, 14},
	{mistakes.JoinRule, "rejoin-at-leader-leo", false, 12},
	{mistakes.JoinRule, "rejoin-above-hw", false, 0},
	{mistakes.JoinRule, "never-rejoins", false, 5},
	{mistakes.JoinRule, "rejoin-in-check", false, 9},
	{mistakes.JoinRule, "rejoin-only-if-recent", false, 0},
	{mistakes.JoinRule, "rejoin-resets-clock", false, 0},
	{mistakes.JoinRule, "rejoin-by-old-leo", false, 0},
	{mistakes.JoinRule, "rejoin-readmits-all", false, 0},

	{mistakes.HighWatermarkRule, "hw-over-all-replicas", true, 2},
	{mistakes.HighWatermarkRule, "hw-decreases", true, 11},
	{mistakes.HighWatermarkRule, "hw-is-leader-leo", false, 4},
	{mistakes.HighWatermarkRule, "hw-without-leader", false, 3},
	{mistakes.HighWatermarkRule, "hw-of-majority", false, 2},
	{mistakes.HighWatermarkRule, "hw-not-on-shrink", false, 6},
	{mistakes.HighWatermarkRule, "hw-not-on-append", false, 4},
	{mistakes.HighWatermarkRule, "hw-not-on-fetch", false, 0},
	{mistakes.HighWatermarkRule, "hw-only-at-status", false, 0},
	{mistakes.HighWatermarkRule, "hw-off-by-one", false, 5},
	{mistakes.HighWatermarkRule, "hw-skips-unseen", false, 4},
	{mistakes.HighWatermarkRule, "hw-frozen-below-min-isr", false, 5},
	{mistakes.HighWatermarkRule, "hw-waits-for-joiners", false, 0},
	{mistakes.HighWatermarkRule, "hw-only-at-fetch", false, 0},

	{mistakes.LogAndOffsets, "append-sets-leo", false, 0},
	{mistakes.LogAndOffsets, "append-adds-one", false, 0},
	{mistakes.LogAndOffsets, "offset-is-last-held", false, 5},
	{mistakes.LogAndOffsets, "offset-less-one", false, 0},
	{mistakes.LogAndOffsets, "follower-leo-never-back", false, 5},
	{mistakes.LogAndOffsets, "sent-is-received", false, 4},
	{mistakes.LogAndOffsets, "offsets-in-32-bits", false, 0},

	{mistakes.StartAndMinISR, "isr-starts-with-leader", false, 3},
	{mistakes.StartAndMinISR, "min-isr-strict", false, 0},
	{mistakes.StartAndMinISR, "min-isr-ignored", false, 4},
	{mistakes.StartAndMinISR, "min-isr-is-everyone", false, 0},
	{mistakes.StartAndMinISR, "member-at-first-fetch", false, 0},
}

func TestTheCatalogueIsTheListOfKnownMistakesInItsOrder(t *testing.T) {
	all := mistakes.All()
	if len(all) != len(catalogue) {
		t.Fatalf("%d entries, want %d; a new mistake needs a row in this file's catalogue", len(all), len(catalogue))
	}
	for i, m := range all {
		got := wantEntry{m.Topic, m.ID, m.Lesson, m.Seen}
		if got != catalogue[i] {
			t.Errorf("entry %d is %+v, want %+v", i+1, got, catalogue[i])
		}
	}
}

// These mistakes match Kafka's behaviour but not the exercise's, and their texts must say so.
func TestMistakesThatMatchKafkaSaySo(t *testing.T) {
	for _, id := range []string{"equal-leo-exempt", "hw-frozen-below-min-isr", "hw-waits-for-joiners"} {
		m, _ := mistakes.ByID(id)
		if !strings.Contains(m.Tempting, "You are right about Kafka") || !strings.Contains(m.LessonSays, "This exercise") {
			t.Errorf("%s: %s / %s", id, m.Tempting, m.LessonSays)
		}
	}
}

func TestEachEntryReplacesTheOneRuleThatItNames(t *testing.T) {
	var catalogue []reference.Mistake[isr.Rules]
	for _, m := range mistakes.All() {
		catalogue = append(catalogue, reference.Mistake[isr.Rules]{
			ID: m.ID, Replaces: m.Replaces, Variants: m.Variants,
			Apply: func(r *isr.Rules) {
				m.Apply(r)
				r.Steps = withoutExtraSteps(r.Steps)
			},
		})
	}
	tracktest.Catalogue(t, isr.CorrectRules, catalogue)
}

// withoutExtraSteps removes the steps that the lesson does not have. They only record data for the
// replaced rule.
func withoutExtraSteps(steps isr.Steps) isr.Steps {
	filter := func(all []isr.Action) []isr.Action {
		return slices.DeleteFunc(slices.Clone(all), func(a isr.Action) bool { return a > isr.Print })
	}
	return isr.Steps{Append: filter(steps.Append), Fetch: filter(steps.Fetch), Status: filter(steps.Status)}
}

func TestByIDFindsEveryEntryAndNothingElse(t *testing.T) {
	for _, want := range mistakes.All() {
		if got, ok := mistakes.ByID(want.ID); !ok || got.ID != want.ID {
			t.Errorf("%s: found %q, %v", want.ID, got.ID, ok)
		}
	}
	for _, id := range []string{"", "no-such-mistake", "NO-SECOND-BRANCH"} {
		if got, ok := mistakes.ByID(id); ok {
			t.Errorf("%q: found %s", id, got.ID)
		}
	}
}

func TestCompatible(t *testing.T) {
	model := mistakes.Model()
	for _, test := range []struct {
		reason, a, b string
		want         bool
	}{
		{"two rules", "shrink-at-limit", "hw-decreases", true},
		{"the same rule twice", "shrink-at-limit", "never-shrinks", false},
		{"the same mistake twice", "hw-decreases", "hw-decreases", false},
		{"two edits of the steps", "hw-not-on-append", "rejoin-in-check", true},
		{"the same edit twice", "rejoin-in-check", "rejoin-in-check", false},
		{"one wraps what the other replaces", "leader-removable", "shrink-at-limit", true},
		{"the same wrapper twice", "leader-removable", "leader-removable", false},
	} {
		a, b := model.Find(test.a), model.Find(test.b)
		if model.Compatible(a, b) != test.want || model.Compatible(b, a) != test.want {
			t.Errorf("%s: %s and %s: want %v both ways", test.reason, test.a, test.b, test.want)
		}
	}
}

// rulesWith returns the correct rules as changed by the named mistakes.
func rulesWith(t *testing.T, ids ...string) isr.Rules {
	t.Helper()
	mutations, err := mistakes.Model().ParseMutations(ids...)
	if err != nil {
		t.Fatal(err)
	}
	chosen := make([]mistakes.Mistake, len(mutations))
	for i, mutation := range mutations {
		chosen[i] = mistakes.All()[mutation.Entry]
	}
	return mistakes.Apply(chosen...)
}

func TestApplyAppliesEachGivenMistake(t *testing.T) {
	lesson, mutant := isr.CorrectRules(), rulesWith(t, "hw-decreases", "shrink-at-limit", "rejoin-in-check")
	if got, want := tracktest.Replaced(&lesson, &mutant), []string{"Leaves", "Advance", "Steps"}; !slices.Equal(got, want) {
		t.Errorf("replaced %v, want %v", got, want)
	}
}

func TestRulesWithoutAMistakeAreTheLesson(t *testing.T) {
	lesson, mutant := isr.CorrectRules(), rulesWith(t)
	if names := tracktest.Replaced(&lesson, &mutant); names != nil {
		t.Errorf("replaced %v", names)
	}
}

func TestAnUnknownMistakeGetsASuggestion(t *testing.T) {
	for id, near := range map[string]string{"hw-increases": "", "at-limit": "shrink-at-limit"} {
		_, err := mistakes.Model().ParseMutations("hw-decreases", id)
		want := reference.UnknownMistakeError{ID: id, Near: near}
		var unknown reference.UnknownMistakeError
		if !errors.As(err, &unknown) || unknown != want {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

func TestTheModelNamesTheConflictAndItsRule(t *testing.T) {
	_, err := mistakes.Model().ParseMutations("shrink-at-limit", "hw-decreases", "never-shrinks")
	want := reference.ConflictError{First: "shrink-at-limit", Second: "never-shrinks", Rule: "Leaves"}
	var conflict reference.ConflictError
	if !errors.As(err, &conflict) || conflict != want {
		t.Errorf("got %v, want %v", err, want)
	}
}

func TestErrorsNameTheMistakesAndTheRemedy(t *testing.T) {
	for _, test := range []struct {
		err       error
		wantParts []string
	}{
		{reference.UnknownMistakeError{ID: "at-limit", Near: "shrink-at-limit"}, []string{`"at-limit"`, "did you mean shrink-at-limit"}},
		{
			reference.ConflictError{First: "shrink-at-limit", Second: "never-shrinks", Rule: "Leaves"},
			[]string{"shrink-at-limit", "never-shrinks", "Leaves", "only one"},
		},
	} {
		for _, part := range test.wantParts {
			if !strings.Contains(test.err.Error(), part) {
				t.Errorf("%q does not say %s", test.err, part)
			}
		}
	}
}
