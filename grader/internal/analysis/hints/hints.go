// Package hints recognizes common I/O and format errors in failed runs, and explains them to the
// student. Each error has a row in the table of [detectors], and a function of the type [check].
//
// A hint's problem says what the program was seen to do, and is the heading of its finding. Its advice says what the
// exercise requires. It does not guess at the code behind it.
package hints

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// The ids of the hints that other packages act on.
const (
	DebugPrint  = result.DebugPrint
	NoOutput    = result.HintNoOutput
	DoesNotExit = "does-not-exit"
)

// A check returns the problem of a hint, and reports whether a run shows it.
type check func(r *trial.Run) (string, bool)

// unless combines two checks so that a run does not get both hints. The returned check finds nothing in a run to which the
// specific check applies, and otherwise returns the result of the general check.
func unless(specific, general check) check {
	return func(r *trial.Run) (string, bool) {
		if _, found := specific(r); found {
			return "", false
		}
		return general(r)
	}
}

// A detector recognizes one kind of I/O error.
type detector struct {
	id, title string
	detect    check
	advice    string // optional; it is the same for every run
	// advise is optional, and returns advice that depends on the run.
	advise func(r *trial.Run) string
	// disproved is optional. It reports whether a run is evidence against this hint, as a run with output is against "the
	// program prints nothing". If it reports true for any run, the hint is not given.
	disproved func(r *trial.Run) bool
	// deferrable is set for an error, such as a crash, that may lie in the code of a single rule and so can wait until the
	// student reaches that rule's stage. Such an error is to be fixed first only if it occurs in the earliest failing stage.
	deferrable     bool
	mayBeOnlyFault bool // the hint says so if every line of every run is right
	// asPrinted is set for a fault of output. The other detectors see the runs without such faults.
	asPrinted   bool
	isWhole     bool // it sees the runs of [replyInsideReply] as printed, which the others do not
	quotesError bool // the hint repeats the program's error message
}

// For returns the hints that apply to the runs. Each hint appears once, with the first case that shows the error. The
// argument folder is where the program's sources are, and may be "".
func For(runs []trial.Run, folder string) result.HintList {
	return detect(runs, folder, func(detector) bool { return true })
}

// ForExplained returns the hints that still apply when the diagnosis explains every reply. These are the faults of
// output, since a missing or surplus reply is then due to the diagnosed mistakes.
func ForExplained(runs []trial.Run, folder string) result.HintList {
	others := []string{result.HintInexactFormat, result.HintExitCode, result.HintReadsPastEnd, result.HintCrash}
	return detect(runs, folder, func(d detector) bool { return d.asPrinted || slices.Contains(others, d.id) })
}

func detect(runs []trial.Run, folder string, isWanted func(detector) bool) (found result.HintList) {
	tolerance := trial.ToleranceFor(runs)
	read := trial.Map(runs, tolerance.ApplyToLines)
	printed := slices.Clone(runs)
	for i := range printed {
		printed[i].Output = read[i].Output
	}
	for _, d := range lists.Filter(detectors(folder, tolerance), isWanted) {
		if d.asPrinted && !d.isWhole {
			d.detect = unless(replyInsideReply, d.detect)
		}
		hint, applies := d.hint(read, printed)
		// The parts of replies that come out of order look like several other faults of output.
		isRepeated := slices.ContainsFunc(found, func(h result.Hint) bool {
			return d.asPrinted && (h.Kind == d.id || h.Kind == result.HintOutOfOrder)
		})
		if !applies || isRepeated {
			continue
		}
		if d.id == DebugPrint {
			hint.Advice = debugAdvice(read)
		}
		if _, hasFirst := found.ToFixFirst(); hasFirst {
			hint.FixFirst = false
		}
		found = append(found, hint)
	}
	return found
}

// hint returns the detector's hint for the first run that shows its error. It is given the same runs twice: without
// their faults of output, and with them.
func (d detector) hint(read, printed []trial.Run) (result.Hint, bool) {
	runs := read
	if d.asPrinted {
		runs = printed
	}
	if d.disprovedBy(runs) {
		return result.Hint{}, false
	}
	for _, i := range d.order(read) {
		r := &runs[i]
		if !r.Failed() || r.Verdict == result.JudgeError {
			continue
		}
		problem, found := d.detect(r)
		if !found {
			continue
		}
		if d.mayBeOnlyFault && !slices.ContainsFunc(printed, hasWrongLine) {
			problem = "every line is right, but " + problem
		}
		hint := result.Hint{Kind: d.id, Title: d.title, InHiddenCase: r.Hidden, Problem: problem, Advice: d.advice}
		hint.IsHeading = true
		hint.FixFirst = !d.deferrable || d.showsIn(trial.FirstFailedStage(runs), runs)
		if d.advise != nil {
			hint.Advice = d.advise(r)
		}
		if !r.Hidden {
			hint.Case = r.Name
			showing := lists.Filter(runs, d.showsVisibly)
			hint.FailsFrom = showing[0].Stage
			hint.FailsMost = 2*len(showing) > len(lists.Filter(runs, trial.IsVisible))
		}
		if d.quotesError && !r.Hidden {
			hint.Quote = errorOf(r)
		}
		return hint, true
	}
	return result.Hint{}, false
}

func (d detector) disprovedBy(runs []trial.Run) bool {
	return d.disproved != nil && slices.ContainsFunc(runs, func(r trial.Run) bool { return d.disproved(&r) })
}

// order returns the indices of the runs, in the order in which the detector looks at them. The best example of a fault
// of output is a visible case in which nothing else is wrong.
func (d detector) order(read []trial.Run) []int {
	var best, visible, others []int
	for i, r := range read {
		switch {
		case !d.asPrinted || r.Hidden:
			others = append(others, i)
		case r.Failed():
			visible = append(visible, i)
		default:
			best = append(best, i)
		}
	}
	return slices.Concat(best, visible, others)
}

// showsIn reports whether a failed run of a stage shows the detector's error.
func (d detector) showsIn(stage string, runs []trial.Run) bool {
	return slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Stage == stage && d.shows(r) })
}

func (d detector) showsVisibly(r trial.Run) bool { return !r.Hidden && d.shows(r) }

func (d detector) shows(r trial.Run) bool {
	if !r.Failed() {
		return false
	}
	_, found := d.detect(&r)
	return found
}
