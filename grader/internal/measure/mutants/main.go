// Mutants measures how well the built-in cases, and their variations with other numbers, catch wrong programs that are not in
// our catalogue. It makes small edits to correct Python programs; each edited program is a mutant. It prints the survivors,
// which are wrong mutants that pass all cases or all variations, and then the table for docs/performance.md. The exit status
// is 1 if one of two rates is exceeded by more than chance explains (see [tier.MaxFailures]): one wrong mutant in 1,000
// survives; using the variations as hidden cases changes one grade in 100 by over 1 point. It is also 1 if one graded mutant in
// 100 would be suspected of memorizing its answers (see result.EditedCases).
//
//	go run ./grader/internal/measure/mutants [-tuning] [-track ID [-program FILE]] [-sample N] [-traces N] [-seed N]
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"golang.org/x/sync/errgroup"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/internal/tier"
)

// These glob patterns match the correct programs to mutate. TRACK stands for the id of a track. The tuning programs may be
// used to improve the cases. Never change a case because of a mutant of a held-out program, or the measurement would no
// longer be fair.
const (
	heldOutPrograms = "grader/internal/measure/audit/programs/tracks/TRACK.txtar"
	tuningPrograms  = "submissions/TRACK/accepted/*.py submissions/TRACK/accepted/bases/*.py"
)

// A program is a correct solution of an exercise, from which the mutants are made.
type program struct {
	exercise gen.Exercise
	path     string
}

func main() {
	log.SetFlags(0)
	o := options{root: "."}
	track := flag.String("track", "", "measure only this track")
	path := flag.String("program", "", "mutate this trusted program, and not ours; needs -track")
	tuning := flag.Bool("tuning", false, "mutate the programs with which the cases were tuned, and not the held-out ones")
	flag.IntVar(&o.sample, "sample", 400, "try at most this many edits from each of a program's four rounds of edits")
	flag.IntVar(&o.traces, "traces", 500, "the number of random traces")
	flag.Uint64Var(&o.seed, "seed", 1, "the seed of the sample and of the random traces")
	flag.Parse()
	patterns := heldOutPrograms
	if *tuning {
		patterns = tuningPrograms
	}
	programs, err := findPrograms(o.root, patterns, *track, *path)
	if err != nil {
		log.Fatal(err)
	}
	total, err := measureAll(os.Stdout, programs, o)
	if err != nil {
		log.Fatal(err)
	}
	if total.scored == 0 {
		log.Fatal("no wrong mutant was graded; raise -sample")
	}
	if max(total.survivors, total.variedSurvivors) > tier.MaxFailures(total.wrong, 0.001) {
		log.Fatal("significantly more than one wrong mutant in 1,000 survives")
	}
	if total.scored-total.withinOnePoint > tier.MaxFailures(total.scored, 0.01) {
		log.Fatal("the variations move significantly more than one grade in 100 by over 1 point")
	}
	// Hardly any mutant is listed, so this target needs no margin for chance.
	if 100*total.failsEdited >= total.scored {
		log.Fatal("one graded mutant in 100 or more is listed for its edited cases")
	}
}

// findPrograms returns the correct Python programs to mutate. If path is set, that is the only one. Otherwise they are the
// files that match patterns, for the given track or, if track is "", for all tracks.
func findPrograms(root, patterns, track, path string) ([]program, error) {
	if _, known := tracks.Find(track); !known && track+path != "" {
		return nil, errors.New("give -track one of " + strings.Join(tracks.IDs(), ", "))
	}
	var programs []program
	for _, exercise := range tracks.Exercises() {
		if track != "" && track != exercise.ID {
			continue
		}
		if path != "" {
			return []program{{exercise, path}}, nil
		}
		for pattern := range strings.FieldsSeq(strings.ReplaceAll(patterns, "TRACK", exercise.ID)) {
			paths, _ := filepath.Glob(filepath.Join(root, pattern)) // Glob fails only for a malformed pattern
			for _, path := range paths {
				programs = append(programs, program{exercise, path})
			}
		}
	}
	if len(programs) == 0 {
		return nil, errors.New("run this command in the root of the repository")
	}
	return programs, nil
}

// measureAll measures the mutants of every program. It prints the survivors (wrong mutants that the cases or their variations
// miss) and a table with one row per program, and returns the sum of the rows.
func measureAll(out io.Writer, programs []program, o options) (tally, error) {
	tallies := make([]tally, len(programs))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, p := range programs {
		group.Go(func() (err error) {
			tallies[i], err = measure(p, o)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return tally{}, err
	}
	var total tally
	table := tableHead
	for i, t := range tallies {
		fmt.Fprint(out, t.report)
		table += t.row("`"+programs[i].exercise.ID+"`", filepath.Base(programs[i].path))
		total.add(t)
	}
	fmt.Fprint(out, table, total.row("all", ""))
	return total, nil
}
