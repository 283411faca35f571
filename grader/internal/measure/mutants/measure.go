package main

import (
	"fmt"
	"os"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
)

type options struct {
	root   string // of the repository
	sample int
	traces int
	seed   uint64
}

// A tally counts the mutants of a program.
type tally struct {
	wrong      int // the survivors included
	survivors  int
	equivalent int
	report     string // the edit and a shrunk trace of each survivor
}

func (t tally) row(track, program string) string {
	return fmt.Sprintf("| %s | %s | %d | %d | %d |\n", track, program, t.wrong, t.survivors, t.equivalent)
}

func measure(p program, o options) (tally, error) {
	var t tally
	process, err := startPython(o.root)
	if err != nil {
		return t, err
	}
	defer process.stop()
	rounds, err := load(process, p, o)
	if err != nil {
		return t, err
	}
	for _, m := range sample(rounds, o) {
		a, err := process.ask(m)
		if err != nil {
			return t, err
		}
		switch a.Verdict {
		case killed:
			t.wrong++
		case equivalent:
			t.equivalent++
		case survived:
			trace, err := shrink(process, &p.exercise, m, a.Input)
			if err != nil {
				return t, err
			}
			t.wrong++
			t.survivors++
			t.report += fmt.Sprintf("%s, %s\n\n%s\n", p.path, a.Edit, indented(trace.WithReplies().String()))
		}
	}
	return t, nil
}

// load gives the process the program and the traces, and returns the number of edits in each round.
func load(process *python, p program, o options) ([]int, error) {
	source, err := os.ReadFile(p.path)
	if err != nil {
		return nil, err
	}
	suite, err := p.exercise.BuiltIn()
	if err != nil {
		return nil, err
	}
	var builtIn, random []*cases.Trace
	for _, c := range suite {
		builtIn = append(builtIn, c.Trace)
	}
	for i := range o.traces {
		random = append(random, randomTrace(&p.exercise.Track, gen.NewRand(o.seed, uint64(i))))
	}
	a, err := process.ask(map[string]any{"source": string(source), "cases": testsOf(builtIn...), "random": testsOf(random...)})
	if err == nil && a.Verdict != equivalent {
		err = fmt.Errorf("%s is not right: its verdict is %q\n%s", p.path, a.Verdict, a.Input)
	}
	return a.Rounds, err
}

// sample chooses from each round separately. The last round has by far the most edits, and the crudest.
func sample(rounds []int, o options) []mutant {
	var chosen []mutant
	random := gen.NewRand(o.seed, 0)
	for round, edits := range rounds {
		needed := o.sample
		for edit := range edits {
			if random.Below(edits-edit) < needed {
				chosen = append(chosen, mutant{Round: round, Edit: edit})
				needed--
			}
		}
	}
	return chosen
}

// shrink returns a small trace that the survivor fails, given one that it fails.
func shrink(process *python, exercise *gen.Exercise, survivor mutant, input string) (*cases.Trace, error) {
	trace, err := exercise.Parse("a random trace", []byte(input))
	if err != nil {
		return nil, err
	}
	trace = reduce.ShrinkWhile(exercise, trace, func(smaller *cases.Trace) bool {
		if err != nil {
			return false
		}
		var a answer
		survivor.Trace = &testsOf(smaller)[0]
		a, err = process.ask(survivor)
		return a.Verdict == killed
	})
	return trace, err
}

func indented(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n    ") + "\n"
}
