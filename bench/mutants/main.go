// Mutants measures how well the built-in cases, and their variations with other numbers, catch wrong programs that are not in
// our catalogue. It makes small edits to correct Python programs; each edited program is a mutant. It prints the survivors,
// which are wrong mutants that pass all cases or all variations, and then the table for docs/development/performance.md. The exit status
// is 1 if a count fails its gate; see package gate.
//
//	go run ./bench/mutants [-tuning] [-track ID [-program FILE]] [-sample N] [-traces N] [-seed N] [-unexposed N]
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
	"isrgrade/internal/testing/gate"
)

// These glob patterns match the correct programs to mutate. TRACK stands for the id of a track. The tuning programs may be
// used to improve the cases. Never change a case because of a mutant of a held-out program, or the measurement would no
// longer be fair.
const (
	heldOutPrograms = "bench/audit/programs/tracks/TRACK.txtar"
	tuningPrograms  = "submissions/TRACK/accepted/*.py submissions/TRACK/accepted/bases/*.py"
)

// The counts of package gate were recorded with these defaults.
const (
	defaultSample = 400
	defaultTraces = 500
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
	flag.IntVar(&o.sample, "sample", defaultSample, "try at most this many edits from each of a program's five rounds of edits")
	flag.IntVar(&o.traces, "traces", defaultTraces, "the number of random traces")
	flag.Uint64Var(&o.seed, "seed", 1, "the seed of the sample and of the random traces")
	flag.IntVar(&o.unexposed, "unexposed", 0,
		"also print up to this many mutants of each program that no trace exposes")
	flag.Parse()
	patterns := heldOutPrograms
	if *tuning {
		patterns = tuningPrograms
	}
	programs, err := findPrograms(o.root, patterns, *track, *path)
	if err != nil {
		log.Fatal(err)
	}
	tallies, total, err := measureAll(os.Stdout, programs, o)
	if err != nil {
		log.Fatal(err)
	}
	if total.scored == 0 {
		log.Fatal("no wrong mutant was graded; raise -sample")
	}
	sample := gate.Sample{Seed: o.seed}.With("sample", o.sample, defaultSample).With("traces", o.traces, defaultTraces)
	if *tuning || *path != "" {
		sample = gate.Sample{} // No counts were recorded for these programs.
	}
	for i, t := range tallies {
		err = errors.Join(err, t.check(sample, programs[i].exercise.ID))
	}
	err = errors.Join(err, total.check(sample.With("programs", len(programs), len(tracks.IDs())), "all"))
	// Hardly any mutant is listed, so this target needs no margin for chance.
	if err = errors.Join(err, gate.Floor("mutants/all/unlisted", total.scored-total.failsEdited, total.scored)); err != nil {
		log.Fatal(err)
	}
}

// check applies the gates of one row of the table.
func (t tally) check(sample gate.Sample, row string) error {
	name := "mutants/" + row
	return errors.Join(
		sample.Check(name+"/killed", t.wrong-t.survivors, t.wrong),
		sample.Check(name+"/killed-varied", t.wrong-t.variedSurvivors, t.wrong),
		sample.Check(name+"/within-1-point", t.withinOnePoint, t.scored),
		sample.Check(name+"/unlisted", t.scored-t.failsEdited, t.scored),
	)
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
// miss) and a table with one row per program, and returns the rows and their sum.
func measureAll(out io.Writer, programs []program, o options) ([]tally, tally, error) {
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
		return nil, tally{}, err
	}
	var total tally
	var table strings.Builder
	table.WriteString(tableHead)
	for i, t := range tallies {
		fmt.Fprint(out, t.report)
		table.WriteString(t.row("`"+programs[i].exercise.ID+"`", filepath.Base(programs[i].path)))
		total.add(t)
	}
	fmt.Fprint(out, table.String(), total.row("all", ""))
	return tallies, total, nil
}
