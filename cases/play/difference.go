package play

import (
	"errors"
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Cause describes a mistake that is on, at the first difference between the two programs.
type Cause struct {
	ID string `json:"id"`
	// Acts is set if the mistake changes the output up to there, either alone or together with the others.
	Acts bool   `json:"acts"`
	Does string `json:"does"`
	Rule string `json:"rule"` // what a right program does instead
}

// causes describes the mutations on a trace that ends at the first difference.
func causes(trace *cases.Trace, mutations []reference.Mutation) []Cause {
	var all []Cause
	right, wrong := outputWith(trace), outputWith(trace, mutations...)
	for i, mutation := range mutations {
		others := slices.Concat(mutations[:i], mutations[i+1:])
		actsAlone := !slices.Equal(outputWith(trace, mutation), right)
		isNeeded := !slices.Equal(outputWith(trace, others...), wrong)
		mistake := trace.Model.Metadata(mutation.Entry)
		does := mistake.DescribeVariant(mutation.Variant)
		all = append(all, Cause{ID: mistake.ID, Acts: actsAlone || isNeeded, Does: does, Rule: mistake.LessonSays})
	}
	return all
}

func outputWith(trace *cases.Trace, mutations ...reference.Mutation) []string {
	return slices.Concat(trace.RepliesOf(trace.Model.NewSimulator(mutations...))...)
}

// differingExample returns the commands of a built-in case up to the first wrong reply of a program with these
// mistakes. It prefers the stages of the mistakes, and then the fewest commands. The case's comments are left out,
// since they may be about another rule.
func differingExample(track *cases.Track, names []string) (Opening, error) {
	builtIn, err := track.BuiltIn()
	if err != nil {
		return Opening{}, err
	}
	mutations, err := track.ParseMutations(names...)
	if err != nil {
		return Opening{}, err
	}
	inStages := slices.DeleteFunc(slices.Clone(builtIn), func(c cases.Case) bool {
		isOfStage := func(m reference.Mutation) bool { return track.Metadata(m.Entry).Stage == c.Stage }
		return !slices.ContainsFunc(mutations, isOfStage)
	})
	for _, suite := range [][]cases.Case{inStages, builtIn} {
		if trace := shortestDifference(suite, track.NewSimulator(mutations...)); trace != nil {
			return Opening{Trace: string(trace.Input()), Step: len(trace.Steps)}, nil
		}
	}
	return Opening{}, errors.New("together, these mistakes change the output of no built-in case")
}

// shortestDifference returns the shortest beginning of a case that the simulator gets wrong, or nil.
func shortestDifference(suite []cases.Case, simulator reference.Simulator) *cases.Trace {
	var best *cases.Trace
	soonest := math.MaxInt
	for _, c := range suite {
		actual := c.Trace.RepliesOf(simulator)
		for step, expected := range c.Trace.Expected() {
			if step < soonest && !slices.Equal(expected, actual[step]) {
				best = cases.NewTrace(c.Trace.Model, c.Trace.Config, c.Trace.Commands()[:step+1])
				soonest = step
			}
		}
	}
	return best
}
