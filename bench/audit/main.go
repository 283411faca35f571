// Audit runs `isrgrade check` on programs with known faults and judges its reports. It prints a line for
// each program and then one of the tables of docs/development/performance.md.
//
//	go run ./bench/audit [-isrgrade bin/isrgrade] [-set SET] [-faults N] [-run REGEXP] [-sample N [-seed N]] claims|locations
//
// The command "claims" tests what each report claims, on the sets early, far and narrow, or that of -set. It also runs
// the "try it" commands of the set heldout in the course's dialect. It prints each false claim with a
// counterexample, and exits with 1 if there is one.
//
// The command "locations" counts how often a report has the faulty line, and how often each kind of line
// is right, on the set languages or the one that -set names. It exits with 1 if a correct program fails or
// gets a location, or if a faulty one passes. Both commands also exit with 1 if a count is below its floor; see package gate.
//
// The command "speed" compares the wall time and the lines of whole reports with those of the build that -base names.
//
// The command "class" measures `isrgrade batch` on four classes; see benchmarkClasses. -sample sets their size.
//
// The command "routes" compares the CPU time of autograde and of the workflow's check with that of batch.
//
// A set is a folder in programs/. The programs are model-written and model-labelled, not students' work. They
// were written without reading the code that they measure. The exception is the set "narrow", which was written together with the
// analysis of size. Tune that code only on the sets "tuning" and "early".
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"regexp"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
)

// options are the flags.
type options struct {
	binary, base, set, pattern string
	edition                    int
	faults, sample             int
	seed                       uint64
}

func main() {
	var o options
	flag.StringVar(&o.binary, "isrgrade", "bin/isrgrade", "the program to audit")
	flag.StringVar(&o.set, "set", "", "use only this set of programs: early, midwork, far or heldout, for claims "+
		"also narrow or regression, and for locations also languages, tracks or tuning; "+
		"for class, py, java, midwork or modern")
	flag.StringVar(&o.base, "base", "", "for class, routes and speed: another build of isrgrade to compare with")
	flag.IntVar(&o.edition, "edition", cases.NewestEdition,
		"for class: the edition of the cases, which -base must have")
	flag.IntVar(&o.faults, "faults", 1, "plant this many faults in each program")
	flag.StringVar(&o.pattern, "run", "", "use only the programs whose name, such as early/go/shrinks-a-copy, matches this regular expression")
	flag.IntVar(&o.sample, "sample", 0, "use only this many programs, and not all")
	flag.Uint64Var(&o.seed, "seed", 1, "the seed of the sample")
	flag.Parse()
	log.SetFlags(0)
	if err := run(o, flag.Args()); err != nil {
		log.Fatal(err)
	}
}

// A command is a subcommand of this tool, "claims" or "locations". It audits some programs and prints one table.
// If the programs are all those of one set, wholeSet is its name, and the audit applies the gates of that set.
type command struct {
	audit             func(binary string, programs []program, wholeSet string) error
	applies           func(program) bool // selects the programs that the command can audit; nil selects all
	sets, defaultSets []string
}

func run(o options, args []string) error {
	if slices.Equal(args, []string{"class"}) {
		return benchmarkClasses(o)
	}
	if slices.Equal(args, []string{"routes"}) {
		return benchmarkRoutes(o)
	}
	commands := map[string]command{
		"claims": {
			audit: auditClaims, applies: hasClaims, defaultSets: []string{"early", "far", "narrow", "heldout"},
			sets: []string{"midwork", "regression", "early", "far", "narrow", "heldout"},
		},
		"locations": {audit: auditLocations, sets: []string{"languages", "heldout", "tracks", "tuning", "early",
			"midwork", "far"}, defaultSets: []string{"languages"}},
	}
	commands["speed"] = command{
		audit: o.compareSpeed, applies: func(p program) bool { return !p.isCorrect() },
		sets: commands["locations"].sets, defaultSets: []string{"languages", "tracks"},
	}
	if len(args) != 1 || commands[args[0]].audit == nil {
		return errors.New("usage: audit [-isrgrade PATH] [-set SET] [-faults N] [-run REGEXP] [-sample N [-seed N]] " +
			"claims|locations|speed|class|routes")
	}
	cmd := commands[args[0]]
	sets := cmd.defaultSets
	if o.set != "" {
		if !slices.Contains(cmd.sets, o.set) {
			return fmt.Errorf("-set: the sets for %s are %v", args[0], cmd.sets)
		}
		sets = []string{o.set}
	}
	filter, err := regexp.Compile(o.pattern)
	if err != nil {
		return fmt.Errorf("-run: %w", err)
	}
	all, err := loadPrograms(sets...)
	if err != nil {
		return err
	}
	example := all[len(all)-1].name
	if o.faults > 1 {
		all = withSeveralFaults(all, o.faults)
	}
	programs := where(all, func(p program) bool { return filter.MatchString(p.name) && (cmd.applies == nil || cmd.applies(p)) })
	if len(programs) == 0 {
		return fmt.Errorf("no program matches %q; names look like %s", filter, example)
	}
	random := gen.NewRand(o.seed, 0)
	for o.sample > 0 && len(programs) > o.sample {
		i := random.Below(len(programs))
		programs = slices.Delete(programs, i, i+1)
	}
	if len(sets) > 1 || o.faults > 1 || o.pattern != "" || o.sample > 0 {
		return cmd.audit(o.binary, programs, "")
	}
	return cmd.audit(o.binary, programs, sets[0])
}
