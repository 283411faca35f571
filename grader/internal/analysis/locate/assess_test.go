package locate

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/trial"
	model "isrgrade/reference/isr"
)

func TestWhichOfTwoEditsIsBetter(t *testing.T) {
	for _, test := range []struct {
		name string
		a, b candidate
		want int
	}{
		{"the edits are alike", candidate{level: removesFinding}, candidate{level: removesFinding}, 0},
		{
			"the first edit makes more rules hold",
			candidate{level: removesFinding, held: 1}, candidate{level: removesFinding}, 1,
		},
		{
			"the first edit removes a later finding",
			candidate{level: removesFinding, target: 1}, candidate{level: removesFinding}, -1,
		},
		{
			"the first edit aims at a later finding and fixes everything",
			candidate{level: passesAll, target: 1}, candidate{level: removesFinding}, 1,
		},
		{
			"the second edit aims at a later finding and fixes everything",
			candidate{level: removesFinding}, candidate{level: passesAll, target: 1}, -1,
		},
		{
			"the first edit is in the starter's code",
			candidate{level: removesFinding, isStarters: true}, candidate{level: removesFinding}, -1,
		},
		{
			"the first edit is in the starter's code and fixes more",
			candidate{level: passesAll, isStarters: true}, candidate{level: removesFinding}, 1,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := cmp.Compare(compare(test.a, test.b), 0); got != test.want {
				t.Errorf("sign of compare(a, b): got %d, want %d", got, test.want)
			}
		})
	}
}

// The edit aims at case 0. Case 1 passed before, and case 2 has another fault.
func TestHowMuchAnEditFixes(t *testing.T) {
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name             string
		failing          []int
		rule             string
		broad, inStarter bool
		want             level
	}{
		{name: "every case passes", rule: "shrink", broad: true, inStarter: true, want: passesAll},
		{name: "a passed case breaks", failing: []int{1}, want: useless},
		{name: "the target's case still fails", failing: []int{0}, want: useless},
		{name: "the case of a targeted rule still fails", failing: []int{0}, rule: "shrink", want: useless},
		{name: "another fault remains", failing: []int{2}, rule: "shrink", want: removesFinding},
		{name: "a fault remains after an edit of the starter", failing: []int{2}, inStarter: true, want: fixesTrace},
		{name: "a fault remains after a broad edit", failing: []int{2}, broad: true, want: removesFinding},
		{
			name:    "a fault remains after a broad edit for a rule",
			failing: []int{2}, rule: "shrink", broad: true,
			want: fixesTrace,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			all := slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 3)
			s := &search{
				Cases: all, Passed: []int{1}, Targets: []Target{{Rule: test.rule, Unaffected: []int{0}}},
				all:    all,
				source: fakeSource{failing: map[string][]int{"[1]": test.failing}, right: trace.Output()},
			}
			if test.inStarter {
				s.Starter = func(string) string { return "" }
				s.starterLines = map[string]map[int]bool{"": {0: true}}
			}
			c, _ := s.assess(t.Context(), []edit{{ID: 1, isBroad: test.broad}}, 0, exactRun)
			if got := c.level; got != test.want {
				t.Errorf("level: got %v, want %v", got, test.want)
			}
		})
	}
}

// A simulatedSource is a program with one possible edit. The reference model plays both versions of it.
type simulatedSource struct {
	fakeSource
	traces           []trial.Case
	unedited, edited model.Rules
}

func (s simulatedSource) fixingEdits(
	_ context.Context, round int, base []edit, _ []int, _ func(run) bool,
) iter.Seq2[edit, error] {
	return func(yield func(edit, error) bool) {
		if round == 0 && base == nil {
			yield(edit{ID: 1, File: "a", Line: 1, To: 1}, nil)
		}
	}
}

func (s simulatedSource) firstRejected(
	_ context.Context, edits []edit, _ bool, traces []int, accept func(run) bool,
) (int, error) {
	rules := &s.unedited
	if edits != nil {
		rules = &s.edited
	}
	for _, trace := range traces {
		output := strings.Join(gradertest.ReplyLines(rules, s.traces[trace].Trace), "\n") + "\n"
		if !accept(run{trace: trace, output: []byte(output), endedWell: true}) {
			return trace, nil
		}
	}
	return noTrace, nil
}

// The program removes followers at the limit, which is too early, and it keeps some that are late. An edit after which
// nobody leaves also ends the first fault, but its line would mislead the student.
func TestAnEditThatWeakensAnotherRuleIsNotShownAsThePlaceOfAFault(t *testing.T) {
	exercise := gradertest.Exercise()
	caseOf := func(name, input string) trial.Case {
		trace, err := exercise.Parse(name, []byte(input))
		if err != nil {
			t.Fatal(err)
		}
		return trial.NewCase(cases.Case{Name: name, Trace: trace})
	}
	atLimit := caseOf("at-limit", "LAG_MAX 100\nMIN_ISR 1\nREPLICAS 1 2\nt=100 STATUS\n")
	late := caseOf("late", "LAG_MAX 100\nMIN_ISR 2\nREPLICAS 1 2\nt=200 STATUS\n")
	parts := []grader.Part{{ID: "all", Weight: 100, Cases: []cases.Case{atLimit.Case, late.Case}}}
	suite, err := grader.NewSuite(exercise, parts)
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name              string
		mistakesAfterEdit []string
		want              bool
	}{
		{"the edit corrects the limit", []string{"keeps-min-isr", "any-fetch-counts"}, true},
		{"the edit switches off the removal of followers", []string{"never-shrinks", "any-fetch-counts"}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			goal := Goal{Suite: suite, Cases: []trial.Case{atLimit, late}, Targets: []Target{{Rule: "stays-at-limit"}}}
			source := simulatedSource{
				traces:   goal.traces(),
				unedited: gradertest.RulesWith(t, "shrink-at-limit", "keeps-min-isr", "any-fetch-counts"),
				edited:   gradertest.RulesWith(t, test.mistakesAfterEdit...),
			}
			s := &search{Goal: goal, source: source, files: sources{"a": "1\n"}}
			locations, err := s.find(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if got := len(locations) > 0; got != test.want {
				t.Errorf("shows the edit's line: got %t, want %t", got, test.want)
			}
		})
	}
}
