package grader

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Screen is like [Suite.Answers], and also reports whether the program may be the starter. It too runs
// only two cases, of which one is a case that the starter fails. [Suite.Measure] gives the final answer.
func (s *Suite) Screen(ctx context.Context, runners []runner.Runner, program Program, options Options) (answers, likeStarter bool, err error) {
	two, starter := s.SmokeTest().cases, s.newStarter()
	fails := func(one trial.Case) bool {
		lines := slices.Concat(one.Trace.RepliesOf(starter)...)
		return len(lines) > 0 && !slices.Equal(lines, one.Expected)
	}
	if at := slices.IndexFunc(s.cases, fails); at >= 0 && !slices.ContainsFunc(two, fails) {
		two = append(two[:min(1, len(two))], s.cases[at])
	}
	options.FailFast = false
	runs, err := runAll(ctx, runners, program, two, options, nil)
	for i := range runs {
		if runs[i].Fault != nil {
			return false, false, runs[i].Fault
		}
		answers = answers || len(runs[i].Replies) > 0 || slices.ContainsFunc(runs[i].Lines, s.hasAllFields)
	}
	return answers, s.isStarter(runs), err
}

// newStarter returns a simulation of the track's starter, or of a right program if there is none.
func (s *Suite) newStarter() reference.Simulator {
	var mutations []reference.Mutation
	for entry := range len(s.exercise.Catalogue) + len(s.exercise.Nameless) {
		if slices.Contains(s.exercise.Starter, s.exercise.Metadata(entry).ID) {
			mutations = append(mutations, reference.Mutation{Entry: entry})
		}
	}
	return s.exercise.NewPlayer(mutations...)
}

// isStarter reports whether a program's replies in all visible cases are those of the track's starter,
// and some of them are wrong. Hidden cases play no part, because the answer affects which program
// is graded.
func (s *Suite) isStarter(runs []trial.Run) bool {
	if len(s.exercise.Starter) == 0 || !slices.ContainsFunc(runs, func(r trial.Run) bool { return !r.Hidden && r.Failed() }) {
		return false
	}
	starter, wrong := s.newStarter(), false
	for i := range runs {
		if runs[i].Hidden {
			continue
		}
		lines := slices.Concat(runs[i].Trace.RepliesOf(starter)...)
		wrong = wrong || !slices.Equal(lines, runs[i].Expected)
		if !slices.EqualFunc(lines, runs[i].Replies, func(line, printed string) bool {
			reply, _ := s.exercise.ReadReply(line)
			return reply == printed
		}) {
			return false
		}
	}
	return wrong
}
