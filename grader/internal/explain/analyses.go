package explain

// analyses lists the analyses in the order in which they run. To add one, declare it in a file of its own and list it here.
// Each comment sums up the analysis's condition. A program that only crashes has no wrong reply, and so no
// named fault: neither a mistake of the catalogue nor a described behavior. A program is unfinished if nextStage found a
// stage that is not written.
var analyses = []*analysis{
	// For a program that passes every case:
	unscored, // unless the cases are a selection

	// For a program that fails a case, by a wrong reply, a crash or a limit:
	debugPrints,         // first; if they are the only fault, only smallestTrace follows
	probes,              // after a wrong reply
	absentHeader,        // if it finds the cause, no mistake is named and no rule is judged
	certainMistakes,     // after a wrong reply, without a timeout
	varyingOutput,       // unless mistakes are certain; if the output varies, nothing follows
	sizeLimits,          // unless mistakes are certain, and also after a failed unscored trace; if size explains every failure, nothing follows
	likelyMistakes,      // after a wrong reply, without a timeout, unless mistakes are certain
	exactHints,          // if the named faults reproduce every run
	otherDefault,        // likewise
	brokenRules,         // if it printed anything, without a timeout, unless mistakes are certain; needs a track with a judge
	tracesOfFaults,      // if faults are named
	nextStage,           // unless a rule is broken
	unexplainedFailures, // after a wrong reply, without a timeout, unless the named faults reproduce every run
	smallestTrace,       // if no fault has a trace yet
	traceOfResidual,     // if there are unexplained failures, unless the program is unfinished
	causesOfRules,       // if a rule is broken

	// For a program that fails a case or an unscored trace:
	failureCondition, // if a failure is unexplained, unless the program is unfinished or a mistake is only likely
	distinctNumbers,  // if a finding has a trace; after all searches, so that its runs change none
	examplesOfRules,  // if a rule is broken

	// For any program:
	lastFinding, // if an earlier check had a finding; last, so that its run changes no other finding
}
