//go:build unix

// Eval measures how accurately the diagnosis names mistakes. It simulates programs with random mistakes,
// grades them as `isrgrade check` and `isrgrade batch` do, and prints a table. The exit
// status is 1 if a count fails its gate; see package gate. It is also 1 if the example of a mistake does not show it.
//
//	go run ./bench/eval [-track isr] [-seed 1] [-runs 150] [-parts mistakes,tuning,heldout]
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"text/tabwriter"

	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/gate"
)

// batchRuns is the number of further runs that batch allows a diagnosis.
const batchRuns = 150

func main() {
	track := flag.String("track", tracks.Default, "the exercise")
	seed := flag.Uint64("seed", 1, "seed of the random programs")
	runs := flag.Int("runs", batchRuns, "further runs per program: batch allows 150, check 400")
	parts := flag.String("parts", "heldout,tuning,mistakes", "kinds of programs")
	repeat := flag.Int("repeat", 1, "programs per fault and number of mistakes; the part mistakes has 250 times as many")
	verbose := flag.Bool("v", false, "list each false or missing name")
	flag.Parse()
	debug.SetGCPercent(400) // Measurements trade memory for time.
	exercise, found := tracks.Find(*track)
	if !found {
		log.Fatalf("unknown track %q", *track)
	}
	ev, err := newEvaluator(&exercise, *runs, *verbose)
	if err != nil {
		log.Fatal(err)
	}
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "%s, seed %d, %d runs\t%s\n", *track, *seed, *runs, heading)
	sample := gate.Sample{Seed: *seed}.With("runs", *runs, batchRuns).With("scale", *repeat, 1)
	var failures []error
	for part := range strings.SplitSeq(*parts, ",") {
		// Each part gets its own random stream. The length of the part's name selects the stream, which works because the
		// names of the parts that share their faults differ in length.
		row, err := ev.measurePart(part, rand.New(rand.NewPCG(*seed, uint64(len(part)))), *repeat)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprintf(table, "%s\t%s\n", part, row)
		failures = append(failures, row.badExamples...)
		name := *track + "/" + part
		if !strings.HasPrefix(part, "lesson") {
			failures = append(failures, sample.Check(name+"/exact", row.exact, row.programs))
			failures = append(failures, sample.Check(name+"/sound", row.programs-row.falseCertain, row.programs))
		}
		if part != "mistakes" { // Nearly all programs of that part are exact, which leaves none for these two counts.
			failures = append(failures, sample.Check(name+"/precision", row.namedCorrectly, row.named), sample.Check(name+"/recall", row.visibleNamed, row.visible))
		}
	}
	if err := table.Flush(); err != nil {
		log.Fatal(err)
	}
	if err := errors.Join(failures...); err != nil {
		log.Fatal(err)
	}
}

// measurePart grades the programs for one row of the table, which part names. In the row "mistakes", each
// program has one to five mistakes from the catalogue. In the rows "tuning" and "heldout", each has one fault (a
// wrong rule that is not in the catalogue), plus up to three mistakes. The diagnosis was tuned on the faults of
// "tuning" only. For the other rows, see [evaluator.measureLesson].
func (ev *evaluator) measurePart(part string, random *rand.Rand, repeat int) (*tally, error) {
	var all []faults.Fault
	minMistakes, maxMistakes := 0, 3
	switch part {
	case "mistakes":
		// With repeat = 1, the row has 50 programs with one mistake, 50 with two, and so on up to five.
		all, minMistakes, maxMistakes, repeat = []faults.Fault{faults.None(ev.exercise)}, 1, 5, 50*repeat
	case "tuning", "heldout":
		all = ev.faults(part == "heldout")
	case "lesson", "lesson-output":
		return ev.measureLesson(ev.faults(true), part == "lesson-output", random, repeat)
	case "lesson-tuning":
		return ev.measureLesson(ev.faults(false), false, random, repeat)
	default:
		const parts = "heldout, tuning, mistakes, lesson, lesson-output or lesson-tuning"
		return nil, fmt.Errorf("unknown part %q; use %s", part, parts)
	}
	row := &tally{}
	counts := maxMistakes - minMistakes + 1
	for n := range repeat * counts {
		for _, fault := range all {
			mistakes := fault.Draw(random, ev.exercise, minMistakes+n%counts)
			if err := ev.measure(context.Background(), row, fault, mistakes); err != nil {
				return nil, err
			}
		}
	}
	return row, nil
}

func (ev *evaluator) faults(heldOut bool) []faults.Fault {
	return slices.DeleteFunc(faults.Of(ev.exercise), func(f faults.Fault) bool { return f.HeldOut != heldOut })
}
