package explain

// analyses lists the analyses in the order in which they run. To add one, declare it in a file of its own and list it here.
//
// The comments sum up when each analysis runs. A named fault is a mistake of the catalogue, or an edit of a rule that the
// report describes as a behavior. A program that only crashes has no wrong reply, and so no named fault. A program is
// unfinished if nextStage found a stage that is not written.
var analyses = []*analysis{
	// For a program that passes every case:
	unscored, // runs unless only a selection of the cases was graded

	// For a program that fails a case, by a wrong reply, a crash or a limit:
	debugPrints,     // if debug prints are the only fault, the searches for other faults are skipped
	probes,          // runs after a wrong reply
	absentHeader,    // if an absent header line is the cause, no mistake is named and no rule is judged
	certainMistakes, // runs after a wrong reply, unless a run timed out
	varyingOutput,   // runs unless mistakes are certain; if the output varies, no other analysis follows
	// sizeLimits runs unless mistakes are certain, and also for a program that failed only an unscored trace. If the size of
	// the input explains every failure, the other searches for faults are skipped.
	sizeLimits,
	likelyMistakes, // runs after a wrong reply, unless a run timed out or mistakes are certain
	exactHints,     // runs if the named faults reproduce every run
	otherDefault,   // runs if the named faults reproduce every run
	// brokenRules runs if the track has a judge of rules and the program printed anything, unless a run timed out or mistakes
	// are certain.
	brokenRules,
	tracesOfFaults,      // runs if there is a named fault
	nextStage,           // runs unless the program breaks a rule
	unexplainedFailures, // runs after a wrong reply, unless a run timed out or the named faults explain all runs
	smallestTrace,       // runs if no fault has an example trace yet
	traceOfResidual,     // runs if there are unexplained failures, unless the program is unfinished
	causesOfRules,       // runs if the program breaks a rule

	// For a program that fails a case or an unscored trace:
	failureCondition, // runs if a failure is unexplained, unless the program is unfinished or a mistake is only likely
	distinctNumbers,  // runs if a finding has a trace; it comes late, so that its runs affect no search
	examplesOfRules,  // runs if the program breaks a rule

	// For any program:
	lastFinding, // runs if the previous check had a finding; it is last, so that its run affects no other finding
}
