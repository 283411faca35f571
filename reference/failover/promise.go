package failover

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// BrokenPromise checks a program's output against the invariant [PromiseOfAcks]: an acknowledged record is
// lost only if a crash loses records or an election is unclean. If the program printed a lost record although
// the trace has neither, BrokenPromise returns an explanation for the student. Otherwise it returns nil.
func BrokenPromise(commands []reference.Command, printed []string) []string {
	if !slices.ContainsFunc(printed, reportsLoss) || slices.ContainsFunc(commands, excusesLoss) {
		return nil
	}
	return []string{
		`Broken invariant: an acknowledged record is lost only after "lost 1" or`,
		"  more, or after ELECT unclean. This trace has neither, but your program",
		"  prints a record in LOST. Did the new leader cut that record off its log?",
		"  Did you elect the wrong broker? Or did you answer the PRODUCE before",
		"  every member of the ISR had the record?",
	}
}

func excusesLoss(command reference.Command) bool {
	c := fromGeneric(&command)
	return c.Lost > 0 || c.Kind == ElectUnclean
}

// reportsLoss reports whether line has a non-empty LOST field.
func reportsLoss(line string) bool {
	for word := range strings.FieldsSeq(line) {
		if lost, found := strings.CutPrefix(word, "LOST="); found {
			return lost != "" && lost != none
		}
	}
	return false
}
