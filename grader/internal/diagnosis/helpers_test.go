package diagnosis

import (
	"context"
	"regexp"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	lesson "isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

var theExercise = sync.OnceValue(func() *Exercise {
	exercise := lesson.Exercise()
	return NewExercise(&exercise)
})

// A program returns the lines that it prints for a trace. It crashes if it returns nil.
type program func(*cases.Trace) []string

// hangs is the line with which a [program] says that it never ends.
const hangs = "hangs"

func programOf(rules isr.Rules) program {
	return func(trace *cases.Trace) []string {
		config, lines := isr.ReadConfig(&trace.Config), []string{}
		for _, reply := range rules.Run(&config, isr.AllFromGeneric(trace.Commands())) {
			lines = append(lines, reply.String())
		}
		return lines
	}
}

func rulesWith(ids ...string) isr.Rules {
	var chosen []mistakes.Mistake
	for _, id := range ids {
		mistake, found := mistakes.ByID(id)
		if !found {
			panic("no mistake is called " + id)
		}
		chosen = append(chosen, mistake)
	}
	return mistakes.Apply(chosen...)
}

// wrongWhen returns rules that also print the wrong WRITES value in states that satisfy test.
func wrongWhen(rules isr.Rules, test func(*isr.Config, *isr.State) bool) isr.Rules {
	judged, accepts := rules.JudgedISR, rules.AcceptsWrites
	var state *isr.State
	rules.JudgedISR = func(s *isr.State) int { state = s; return judged(s) }
	rules.AcceptsWrites = func(c *isr.Config, size int) bool { return accepts(c, size) != test(c, state) }
	return rules
}

func hypothesisOf(ids ...string) (hypothesis mistakesearch.Hypothesis) {
	for _, id := range ids {
		hypothesis = hypothesis.With(mistakesearch.Mutation{Entry: theExercise().Engine().Find(id)})
	}
	return hypothesis
}

func (p program) run(_ context.Context, all []trial.Case, settings Settings) (runs []trial.Run, _ error) {
	for _, c := range all {
		run, lines, output := trial.Run{Case: c}, p(c.Trace), ""
		if lines == nil {
			run.Outcome.ExitCode = 1
		}
		if slices.Contains(lines, hangs) {
			run.Outcome.Ending, lines = runner.CPULimit, nil
		}
		for _, line := range lines {
			output += line + "\n"
		}
		run.Judge([]byte(output), false)
		runs = append(runs, settings.Tolerance.Apply(run))
	}
	return runs, nil
}

// inputOf runs a program on the built-in cases.
func inputOf(t *testing.T, p program, budget int) Input {
	in := Input{Exercise: theExercise(), Experimenter: NewExperimenter(p.run, runner.DefaultLimits(), budget, 0), Tell: func(string) {}}
	found, err := in.exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range found {
		graded := trial.NewCase(c)
		graded.Max = 100
		in.Cases = append(in.Cases, graded)
	}
	in.Runs, _ = p.run(t.Context(), in.Cases, Settings{})
	in.Scored = result.Result{
		Language: "Java",
		Verdict:  result.Accepted,
	}
	for _, run := range in.Runs {
		in.Scored.Cases = append(in.Scored.Cases, result.CaseResult{Name: run.Name, Verdict: run.Verdict})
	}
	if at := slices.IndexFunc(in.Runs, trial.IsFailure); at >= 0 {
		in.Scored.Verdict = in.Runs[at].Verdict
	}
	for _, stage := range in.exercise.Stages {
		in.Scored.Stages = append(in.Scored.Stages, result.StageResult{ID: stage.ID})
	}
	return in
}

func subjectOf(t *testing.T, p program) *subject { return newSubject(inputOf(t, p, 0)) }

func ids(claims []result.Claim) (all []string) {
	for _, claim := range claims {
		all = append(all, claim.ID)
	}
	return all
}

func replaced(lines []string, pattern, with string) []string {
	for i, line := range lines {
		lines[i] = regexp.MustCompile(pattern).ReplaceAllString(line, with)
	}
	return lines
}
