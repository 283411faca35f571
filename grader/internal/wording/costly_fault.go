package wording

// A CostlyFault is a single fault that costs a program at least 40 of 100 points. The zero value means that none is known.
type CostlyFault struct {
	Cause    string // the fault in a few words, which the student may read
	Evidence string // what was seen, for the instructor
}
