//go:build unix

package main

import (
	"context"
	"math/rand/v2"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference"
)

// measureLesson measures how well the mistakes that the lesson names are found. Each program has one fault, one of
// those mistakes, and up to two other mistakes. With badOutput it also has a fault of output.
func (ev *evaluator) measureLesson(all []faults.Fault, badOutput bool, random *rand.Rand, repeat int) (*tally, error) {
	row, outputFaults := &tally{}, faults.OutputFaults()
	for _, fault := range slices.Repeat(all, repeat) {
		for entry, mistake := range ev.exercise.Catalogue {
			if !mistake.Lesson || !fault.Allows(mistake) {
				continue
			}
			first := reference.Mutation{Entry: entry, Variant: random.IntN(ev.exercise.Variants[entry])}
			mistakes := fault.DrawWith(random, ev.exercise, 1+random.IntN(3), []reference.Mutation{first})
			program := faults.Runner{Exercise: ev.exercise, Simulator: fault.Simulator(mistakes...)}
			if badOutput {
				program.Output = outputFaults[random.IntN(len(outputFaults))]
			}
			r, err := ev.grade(context.Background(), row, fault.Name, program)
			if err != nil {
				return nil, err
			}
			ev.countLessonNames(row, fault, mistakes, r)
		}
	}
	return row, nil
}

// countLessonNames counts the lesson's mistakes that the reports name, and those that can change the program's output.
// Unlike the other parts, it includes the programs that are diagnosed exactly.
func (ev *evaluator) countLessonNames(row *tally, fault faults.Fault, mistakes []reference.Mutation, r result.Result) {
	visible := ev.visibleMistakes(fault, mistakes, slices.Concat(ev.graded, ev.unseen))
	reported := summary.Of(assessment.Assessment{Result: r}).Mistakes
	for entry, mistake := range ev.exercise.Catalogue {
		if !mistake.Lesson {
			continue
		}
		isEntry := func(m reference.Mutation) bool { return m.Entry == entry }
		isNamed := slices.ContainsFunc(reported, func(m summary.ClaimedMistake) bool { return m.ID == mistake.ID })
		switch {
		case !isNamed:
		case slices.ContainsFunc(mistakes, isEntry) || slices.Contains(fault.Includes, mistake.ID),
			ev.hasEffect(fault.Simulator(mistakes...), r, mistake.ID):
			row.named++
			row.namedCorrectly++
		default:
			row.named++
			ev.logf(fault, mistakes, "%s is named, exact: %t, behaviors: %d", mistake.ID, r.IsExact(), len(r.Behavior))
		}
		switch {
		case !slices.ContainsFunc(visible, isEntry):
		case isNamed:
			row.visible++
			row.visibleNamed++
		default:
			row.visible++
			ev.logf(fault, mistakes, "%s is not named, exact: %t, behaviors: %d", mistake.ID, r.IsExact(), len(r.Behavior))
		}
	}
}
