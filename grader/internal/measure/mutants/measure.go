package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/result"
	"isrgrade/internal/vary"
	"isrgrade/reference"
)

type options struct {
	root   string // of the repository
	sample int
	traces int
	seed   uint64
}

// A tally counts the mutants of a program.
type tally struct {
	wrong           int    // the survivors included
	survivors       int    // of the built-in cases
	variedSurvivors int    // of their variations
	scored, fair    int    // the wrong mutants that were graded, and those whose grade is within 1 point of their visible score
	listed          int    // the graded ones that fail most of their edited cases
	report          string // the edit and a shrunk trace of each survivor
}

const tableHead = `| track | program | wrong mutants | survivors of the cases | survivors of the variations | graded within 1 point | listed for edited cases |
|---|---|---|---|---|---|---|
`

func (t tally) row(track, program string) string {
	return fmt.Sprintf("| %s | %s | %d | %d | %d | %d of %d | %d |\n", track, program, t.wrong, t.survivors, t.variedSurvivors, t.fair, t.scored, t.listed)
}

func (t *tally) add(other tally) {
	t.wrong += other.wrong
	t.survivors += other.survivors
	t.variedSurvivors += other.variedSurvivors
	t.scored += other.scored
	t.fair += other.fair
	t.listed += other.listed
}

// tallyOf counts one wrong mutant.
func tallyOf(m mutant, a answer) tally {
	const hiddenShare = 1.0 / 3
	count := func(holds bool) int { return int(reference.Bit(holds)) }
	return tally{
		wrong: 1, survivors: count(a.PassesCases), variedSurvivors: count(a.PassesVariations),
		scored: count(m.Score), fair: count(m.Score && math.Abs(a.Gain)*hiddenShare <= 1), listed: count(a.Edited.FailsMost()),
	}
}

// scoreEvery says which mutants are graded. That takes every case, whereas most mutants fail the first.
const scoreEvery = 8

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
		if a.Verdict != wrong {
			continue
		}
		t.add(tallyOf(m, a))
		if !a.PassesCases && !a.PassesVariations {
			continue
		}
		trace, err := shrink(process, &p.exercise, m, a.Input)
		if err != nil {
			return t, err
		}
		t.report += fmt.Sprintf("%s, %s\n\n%s\n", p.path, a.Edit, indented(trace.WithReplies().String()))
	}
	return t, nil
}

// load gives the process the program and the traces, and returns the number of edits in each round.
func load(process *python, p program, o options) ([]int, error) {
	source, err := os.ReadFile(p.path)
	if err != nil {
		return nil, err
	}
	if files := txtar.Parse(source).Files; len(files) > 0 { // an archive of the command audit
		source = files[0].Data
	}
	suite, err := p.exercise.BuiltIn()
	if err != nil {
		return nil, err
	}
	track := &p.exercise.Track
	variations, err := vary.Cases(context.Background(), track, suite, o.seed)
	if err != nil {
		return nil, err
	}
	var random []test
	for i := range o.traces {
		random = append(random, testOf(randomTrace(track, gen.NewRand(o.seed, uint64(i)))))
	}
	edited := []test{} // not nil, which Python would get as None
	for _, c := range vary.Edited(track, suite, o.seed) {
		t := testOf(c.Trace)
		t.Name = c.Name
		edited = append(edited, t)
	}
	a, err := process.ask(map[string]any{
		"source": string(source), "cases": testsOf(track, suite), "variations": testsOf(track, variations), "random": random,
		"edited": edited, "maxEdited": result.MaxEditedCases,
	})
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
				chosen = append(chosen, mutant{Round: round, Edit: edit, Score: len(chosen)%scoreEvery == 0})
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
		survivor.Trace = new(testOf(smaller))
		a, err = process.ask(survivor)
		return a.Verdict == wrong
	})
	return trace, err
}

func indented(text string) string {
	return "    " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n    ") + "\n"
}
