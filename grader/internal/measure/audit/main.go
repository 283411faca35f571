// Audit tests what the reports of `isrgrade check` claim about faulty programs, by running those programs
// itself. It checks that:
//
//   - the counterexample fails;
//   - it passes without any one of its commands, if the report calls it minimal;
//   - each mistake that is marked as shown is shown by its own trace;
//   - the fix makes the cases pass, and each edit alone the trace of the fault that it is said to belong to;
//   - the program fails only under the reported condition, on new random traces;
//   - the mistakes that the report calls "certain", and any other wrong behavior that it describes,
//     predict the program's output on new random traces.
//
// It prints a line for each program and the totals, and exits with 1 if a claim is false.
//
// The programs are model-written and model-labelled. They were written after the diagnosis was finished,
// without reading its code. Do not tune the diagnosis on them.
//
//	go run ./grader/internal/measure/audit [-isrgrade bin/isrgrade] [-run REGEXP]
package main

import (
	"flag"
	"fmt"
	"log"
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases/tracks"
)

func main() {
	binary := flag.String("isrgrade", "bin/isrgrade", "the program to audit")
	pattern := flag.String("run", "", "audit only the programs whose name, such as go/shrinks-a-copy, matches this regular expression")
	flag.Parse()
	log.SetFlags(0)
	filter, err := regexp.Compile(*pattern)
	if err != nil {
		log.Fatalf("-run: %v", err)
	}
	if err := run(*binary, filter); err != nil {
		log.Fatal(err)
	}
}

func run(binary string, filter *regexp.Regexp) error {
	programs, err := loadPrograms()
	if err != nil {
		return err
	}
	programs = slices.DeleteFunc(programs, func(p program) bool { return !filter.MatchString(p.name) })
	if len(programs) == 0 {
		return fmt.Errorf("no program matches %q", filter)
	}
	exercise, _ := tracks.Find(tracks.Default)
	a := auditor{binary: binary, exercise: &exercise}
	var helped, conditioned, misled, claims int
	for _, p := range programs {
		found, err := a.audit(p)
		if err != nil {
			return fmt.Errorf("%s: %w", p.name, err)
		}
		fmt.Printf("%-50s true: %-45s false: %s\n", p.name, strings.Join(found.confirmed, " "), strings.Join(found.refuted, " "))
		claims += len(found.confirmed) + len(found.refuted)
		if found.helps() {
			helped++
		} else if slices.Contains(found.confirmed, "condition") {
			conditioned++
		}
		if len(found.refuted) > 0 {
			misled++
		}
	}
	fmt.Printf("\n%d programs, %d claims checked. %d get a certain or shown name, an exact account or a true line; %d more get a true condition; %d get a false claim.\n",
		len(programs), claims, helped, conditioned, misled)
	if misled > 0 {
		return fmt.Errorf("%d reports make a false claim", misled)
	}
	return nil
}
