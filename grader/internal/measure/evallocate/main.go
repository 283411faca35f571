// Evallocate measures how well `isrgrade check` locates a fault. It plants one fault at a time in correct
// Python programs, runs an isrgrade binary on each resulting program, and prints a table. The exit status
// is 1 if a correct program fails or gets a location, or if a faulty one passes.
//
// The programs and faults in programs/ are model-written fixtures, not students' work, and their
// classes and lists of variables are model-labelled. They were written without reading the code
// that locates faults. That code is tuned on the set "tuning". Do not tune it on "heldout".
//
// A report may name a variable that holds a wrong value after some command. To check that claim, evallocate
// runs the faulty and the correct program on the counterexample up to that command, and compares the
// variable's values. If such a replay is impossible, the claim counts as true if the variable is in the
// fault's list of variables.
//
//	go run ./grader/internal/measure/evallocate [-isrgrade bin/isrgrade] [-set SET] [-run REGEXP] [-v]
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"regexp"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"
)

func main() {
	binary := flag.String("isrgrade", "bin/isrgrade", "the program to measure")
	set := flag.String("set", "heldout", "the programs: heldout or tuning")
	pattern := flag.String("run", "", "check only the programs whose name, such as script/stray-break or script/right, matches this regular expression")
	verbose := flag.Bool("v", false, "print a line for each program")
	flag.Parse()
	log.SetFlags(0)
	filter, err := regexp.Compile(*pattern)
	if err != nil {
		log.Fatalf("-run: %v", err)
	}
	if err := run(*binary, *set, filter, *verbose); err != nil {
		log.Fatal(err)
	}
}

func run(binary, set string, filter *regexp.Regexp, verbose bool) error {
	programs, err := loadPrograms(set)
	if err != nil {
		return err
	}
	example := programs[1].name
	programs = slices.DeleteFunc(programs, func(p program) bool { return !filter.MatchString(p.name) })
	if len(programs) == 0 {
		return fmt.Errorf("no program matches %q; names look like %s", filter, example)
	}
	outcomes, problems := make([]outcome, len(programs)), make([]error, len(programs))
	var group errgroup.Group
	group.SetLimit(runtime.NumCPU())
	for i, p := range programs {
		group.Go(func() (err error) {
			if outcomes[i], err = measure(binary, p); err != nil {
				return fmt.Errorf("%s: %w", p.name, err)
			}
			if problems[i] = outcomes[i].problem(); verbose {
				fmt.Println(outcomes[i])
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return errors.Join(writeTable(os.Stdout, outcomes), errors.Join(problems...))
}
