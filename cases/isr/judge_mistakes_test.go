package isr

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// confirmed returns the mistakes that the direct tests find in the reference with some mutations.
func confirmed(exercise gen.Exercise, mutations ...reference.Mutation) (ids []string) {
	simulator := exercise.NewSimulator(mutations...)
	run := func(trace *cases.Trace) []string { return slices.Concat(trace.RepliesOf(simulator)...) }
	for _, test := range exercise.Judge.Mistakes {
		if trigger, _ := test.Test(&exercise.Track, run); trigger != nil {
			ids = append(ids, test.ID)
		}
	}
	return ids
}

func TestTheDirectTestsTellTheMistakesOfTheCatalogueApart(t *testing.T) {
	exercise := Exercise()
	if got := confirmed(exercise); got != nil {
		t.Errorf("a right program makes %v", got)
	}
	for entry, mistake := range exercise.Catalogue {
		var want []string
		if mistake.Lesson {
			want = []string{mistake.ID}
		}
		for variant := range exercise.Variants[entry] {
			if got := confirmed(exercise, reference.Mutation{Entry: entry, Variant: variant}); !slices.Equal(got, want) {
				t.Errorf("%s/%d is taken for %v", mistake.ID, variant, got)
			}
		}
	}
}

func TestAnEarlyRejoinShowsWithoutTheSecondBranch(t *testing.T) {
	exercise := Exercise()
	want := []string{"shrink-at-limit", "no-second-branch", "early-rejoin"}
	mutations, err := exercise.ParseMutations(want...)
	if got := confirmed(exercise, mutations...); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v and %v", got, err)
	}
}

// In Python, removing a follower that has left already raises a KeyError.
func TestTheMistakesOfShrinkingShowInAProgramThatCrashesAtTheNextCheck(t *testing.T) {
	exercise := Exercise()
	for _, id := range []string{"shrink-at-limit", "no-second-branch"} {
		t.Run(id, func(t *testing.T) {
			simulator := exercise.NewSimulator(reference.Mutation{Entry: exercise.Find(id)})
			untilOneLeaves := func(trace *cases.Trace) []string {
				replies := slices.Concat(trace.RepliesOf(simulator)...)
				for i, reply := range replies {
					if members := strings.Count(reply, ",") + 1; members < len(trace.Config.Brokers) {
						return replies[:i+1]
					}
				}
				return replies
			}
			at := slices.IndexFunc(exercise.Judge.Mistakes, func(test gen.MistakeTest) bool { return test.ID == id })
			if trigger, _ := exercise.Judge.Mistakes[at].Test(&exercise.Track, untilOneLeaves); trigger == nil {
				t.Error("the mistake is not confirmed")
			}
		})
	}
}

func TestTheTracesOfTheDirectTestsAreValid(t *testing.T) {
	exercise := Exercise()
	for _, test := range exercise.Judge.Mistakes {
		simulator := exercise.NewSimulator(reference.Mutation{Entry: exercise.Find(test.ID)})
		test.Test(&exercise.Track, func(trace *cases.Trace) []string {
			if _, err := exercise.Parse(test.ID, trace.Input()); err != nil {
				t.Error(err)
			}
			return slices.Concat(trace.RepliesOf(simulator)...)
		})
	}
}

func TestAMissingSecondBranchShowsInAProgramWhoseRepliesComeOneStatusLate(t *testing.T) {
	exercise := Exercise()
	const id = "no-second-branch"
	at := slices.IndexFunc(exercise.Judge.Mistakes, func(test gen.MistakeTest) bool { return test.ID == id })
	isConfirmed := func(mutations ...reference.Mutation) bool {
		simulator := exercise.NewSimulator(mutations...)
		late := func(trace *cases.Trace) []string {
			replies := slices.Concat(trace.RepliesOf(simulator)...)
			everybody := strings.Trim(strings.ReplaceAll(fmt.Sprint(trace.Config.Brokers), " ", ","), "[]")
			return slices.Insert(replies, 0, "t=0 LEO=0 HW=0 ISR="+everybody+" WRITES=OK")[:len(replies)]
		}
		trigger, _ := exercise.Judge.Mistakes[at].Test(&exercise.Track, late)
		return trigger != nil
	}
	if !isConfirmed(reference.Mutation{Entry: exercise.Find(id)}) {
		t.Error("the mistake is not confirmed")
	}
	if isConfirmed() {
		t.Error("a program with the second branch is said to lack it")
	}
}
