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
	"isrgrade/cases/vary"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

type options struct {
	root   string // the root folder of the repository
	sample int
	traces int
	seed   uint64
	// unexposed is the number of mutants to print although they pass every trace. Each is either equivalent to the
	// program, or shows a gap in the cases and in the random traces. Only reading can tell which.
	unexposed int
}

// A tally counts the wrong mutants of one program, or of several. It is one row of the table that the command prints.
type tally struct {
	wrong           int // mutants that fail some trace, including the survivors
	survivors       int // wrong mutants that pass all built-in cases
	variedSurvivors int // wrong mutants that pass the variations of all built-in cases
	// scored counts the wrong mutants that were graded in full; see scoreEvery. withinOnePoint counts the graded mutants whose grade
	// changes by at most 1 point if the variations are added as hidden cases.
	scored, withinOnePoint int
	// failsEdited counts the graded mutants that fail most of their edited cases (see [result.EditedCases]). An instructor would
	// be told that such a program may have memorized its answers.
	failsEdited int
	// report is the text to print about the survivors: for each, its edit and a short trace that it fails.
	report string
}

const tableHead = `| track | program | wrong mutants | survivors of the cases | survivors of the variations | graded within 1 point | listed for edited cases |
|---|---|---|---|---|---|---|
`

func (t tally) row(track, program string) string {
	return fmt.Sprintf("| %s | %s | %d | %d | %d | %d of %d | %d |\n", track, program, t.wrong, t.survivors, t.variedSurvivors, t.withinOnePoint, t.scored, t.failsEdited)
}

func (t *tally) add(other tally) {
	t.wrong += other.wrong
	t.survivors += other.survivors
	t.variedSurvivors += other.variedSurvivors
	t.scored += other.scored
	t.withinOnePoint += other.withinOnePoint
	t.failsEdited += other.failsEdited
}

// tallyOf returns the tally of a single wrong mutant m, given the answer of mutants.py about it.
func tallyOf(m mutant, a answer) tally {
	// Hidden cases give a third of the points, so the grade changes by a third of a.Gain.
	const hiddenShare = 1.0 / 3
	count := func(holds bool) int { return int(reference.Bit(holds)) }
	return tally{
		wrong: 1, survivors: count(a.PassesCases), variedSurvivors: count(a.PassesVariations),
		scored: count(m.Score), withinOnePoint: count(m.Score && math.Abs(a.Gain)*hiddenShare <= 1), failsEdited: count(a.Edited.FailsMost()),
	}
}

// One mutant in scoreEvery is graded in full. Grading all would be slow: a grade needs a run of every case, whereas most
// mutants are found to be wrong by the first case that is run.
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
	var unexposed []string
	for _, m := range sample(rounds, o) {
		a, err := process.ask(m)
		if err != nil {
			return t, err
		}
		if a.Verdict == equivalent {
			unexposed = append(unexposed, fmt.Sprintf("not exposed: %s, %s\n\n", p.path, a.Edit))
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
	t.report += strings.Join(evenlySpaced(unexposed, o.unexposed), "")
	return t, nil
}

// evenlySpaced returns at most count of the items, from all parts of the list.
func evenlySpaced(items []string, count int) (chosen []string) {
	count = min(count, len(items))
	for i := range count {
		chosen = append(chosen, items[i*len(items)/count])
	}
	return chosen
}

// load sends the program's source and all traces to the process that runs mutants.py, and checks that the unedited program
// passes them. That script divides the possible edits of the program into groups, called rounds. load returns the number of
// edits in each round.
func load(process *python, p program, o options) ([]int, error) {
	source, err := os.ReadFile(p.path)
	if err != nil {
		return nil, err
	}
	// The held-out programs are stored in txtar archives, which belong to the command measure/audit. The archive's first file
	// is the program.
	if files := txtar.Parse(source).Files; len(files) > 0 {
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
	edited := []test{} // a nil slice would reach Python as None, not as an empty list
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

// sample chooses the mutants to try, at random. The possible edits come in groups, called rounds, and rounds holds the size
// of each. sample takes at most o.sample edits from each round. A single sample of all edits would consist mostly of the
// round that replaces variables, which has by far the most edits, and the crudest.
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

// shrink returns a small trace that a surviving mutant fails. It starts from input, the text of a trace that the mutant is
// known to fail.
func shrink(process *python, exercise *gen.Exercise, survivor mutant, input string) (*cases.Trace, error) {
	trace, err := exercise.Parse("a random trace", []byte(input))
	if err != nil {
		return nil, err
	}
	trace = mistakesearch.ShrinkWhile(exercise, trace, func(smaller *cases.Trace) bool {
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
