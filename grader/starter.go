package grader

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Screened is the outcome of [Suite.Screening], a quick test of a program on two cases.
type Screened struct {
	Answers  bool // the program prints replies, right or wrong
	TimedOut bool
	// Result covers only the two cases, so its field Starter means only that the program may be the starter.
	Result result.Result
}

// Screening is a quick test of whether a program prints replies at all, and whether it may be the starter, the unfinished
// program that students are given. It runs two cases, chosen if possible so that the starter fails at least one.
func (s *Suite) Screening(ctx context.Context, runners []runner.Runner, program Program, options Options) (Screened, error) {
	screening, starter := s.SmokeTest().cases, s.newStarter()
	fails := func(c trial.Case) bool {
		lines := slices.Concat(c.Trace.RepliesOf(starter)...)
		return len(lines) > 0 && !slices.Equal(lines, c.Expected)
	}
	if at := slices.IndexFunc(s.cases, fails); at >= 0 && !slices.ContainsFunc(screening, fails) {
		screening = append(screening[:min(1, len(screening))], s.cases[at])
	}
	options.FailFast = false
	runs, err := runAll(ctx, runners, program, screening, options, nil)
	if fault := trial.FirstJudgeError(runs); fault != nil {
		return Screened{}, fault
	}
	return Screened{slices.ContainsFunc(runs, s.printsReply), slices.ContainsFunc(runs, trial.TimedOut), s.score(program, runs, "", options)}, err
}

// newStarter returns a simulation of the track's starter, or of a right program if there is none. The starter
// is the reference with the mutations that exercise.Starter lists, which may be named mistakes or nameless ones.
func (s *Suite) newStarter() reference.Simulator {
	var mutations []reference.Mutation
	for entry := range len(s.exercise.Catalogue) + len(s.exercise.Nameless) {
		if slices.Contains(s.exercise.Starter, s.exercise.Metadata(entry).ID) {
			mutations = append(mutations, reference.Mutation{Entry: entry})
		}
	}
	return s.exercise.NewSimulator(mutations...)
}

// isStarter reports whether a program's replies in all visible cases are those of the track's starter,
// and some of them are wrong. Hidden cases play no part, because the answer affects which program
// is graded.
func (s *Suite) isStarter(runs []trial.Run) bool {
	runs = lists.Filter(runs, trial.IsVisible)
	if len(s.exercise.Starter) == 0 || trial.CountFailures(runs) == 0 {
		return false
	}
	starter, wrong := s.newStarter(), false
	for i := range runs {
		lines := slices.Concat(runs[i].Trace.RepliesOf(starter)...)
		wrong = wrong || !slices.Equal(lines, runs[i].Expected)
		if !slices.EqualFunc(lines, runs[i].Replies, func(line, printed string) bool {
			reply, _ := s.exercise.ReadReply(line) // translate the line into the handout's format, which Run.Replies uses
			return reply == printed
		}) {
			return false
		}
	}
	return wrong
}
