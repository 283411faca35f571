package findings

import (
	"cmp"
	"slices"

	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// A rank is the first key by which findings are ordered.
type rank int

const (
	graderFailure rank = iota
	blocking           // a fault of input or output that fails the earliest incomplete stage
	varying            // flaky output
	nextStage
	crashing
	otherHint
	wrongRule   // these are ordered by their stages
	unexplained // the wrong replies that no finding of the rank wrongRule explains
	consequence // a fault that may only follow from another, so that its line may well be right
	largeInput
)

// inOrder puts the findings into the order in which the student should fix them. It sorts them by rank, and then each
// of five rules may move one to the front. A later rule overrides an earlier one.
func (b builder) inOrder(all []Finding) []Finding {
	if len(all) == 0 {
		return all
	}
	slices.SortStableFunc(all, compare)
	all = withFirst(all, b.earliestFailure(all))
	all = withFirst(all, unprintedLine(all))
	all = withFirst(all, b.blockingOutput(all))
	b.assignLocations(all) // it needs the order so far, and the remaining rules need the lines
	all = withFirst(all, b.fixedByOneEdit(all))
	if at := b.memoryFault(all); at > 0 {
		all[0].Text = slices.Concat(NoteLabel.of("This may come from the same bug as the crash."), all[0].Text)
		all = withFirst(all, at)
	}
	return all
}

func compare(a, b Finding) int {
	if a.rank == wrongRule && b.rank == wrongRule {
		return cmp.Or(cmp.Compare(a.Stage, b.Stage),
			cmp.Compare(reference.Bit(a.isUnwritten), reference.Bit(b.isUnwritten)))
	}
	return cmp.Compare(a.rank, b.rank)
}

// earliestFailure returns the position of a finding that fails a case of the earliest incomplete stage, or -1. If none
// is known to, it takes one that may.
func (b builder) earliestFailure(all []Finding) int {
	fails := func(f Finding) bool { return f.failsFrom == b.NextStage && f.rank != consequence }
	mayFail := func(f Finding) bool { return f.failsFrom == "" && f.Stage <= b.NextStage }
	if b.NextStage == "" || all[0].Alarm() || fails(all[0]) || mayFail(all[0]) {
		return 0
	}
	if at := slices.IndexFunc(all, func(f Finding) bool { return !f.IsMinor && fails(f) }); at >= 0 {
		return at
	}
	return slices.IndexFunc(all, func(f Finding) bool { return !f.IsMinor && mayFail(f) })
}

// unprintedLine returns the position of a finding on a kind of line that the program never prints, or -1. That is
// certain and easy to find, and the other findings may follow from it. Lines of an unwritten stage can wait.
func unprintedLine(all []Finding) int {
	if !all[0].Is(Mistake, Unexplained, Analysis) {
		return -1
	}
	return slices.IndexFunc(all, func(f Finding) bool {
		return f.Is(Mistake, Analysis) && f.lacksUnprintedLine() && !f.IsMinor && !f.isUnwritten
	})
}

// blockingOutput returns the position of a fault of output that fails most cases and comes after a wrong rule, or -1.
// Until it is fixed, the student sees no progress, whichever rule they correct.
func (b builder) blockingOutput(all []Finding) int {
	if !all[0].Is(Mistake, Behavior, Rule, NextStage, Unexplained, Analysis) {
		return -1
	}
	return slices.IndexFunc(all, func(f Finding) bool { return f.failsMost && f.IsAmong(b.Hints.Overlookable()) })
}

// fixedByOneEdit returns the position of the finding at whose line a single edit makes every visible case pass, or -1.
func (b builder) fixedByOneEdit(all []Finding) int {
	if fix := b.completeFix(); len(fix) != 1 || b.Hints.OverlookedBy(fix[0]) != nil {
		return -1
	}
	hasFix := func(f Finding) bool { return slices.ContainsFunc(f.Locations, result.Location.FixesAll) }
	return slices.IndexFunc(all, hasFix)
}

// memoryFault returns the position of a crash that may also be the cause of the first finding, or -1. In a language
// that does not check its indexes, a write beyond an array can cause both a crash and stray output, and the student
// would look in vain for a debug print.
func (b builder) memoryFault(all []Finding) int {
	checksIndexes := b.Language != "C" && b.Language != "C++"
	if checksIndexes || !all[0].isStrayOutput() {
		return -1
	}
	return slices.IndexFunc(all, func(f Finding) bool { return f.Kind == Crash && len(f.Locations) > 0 })
}

// isStrayOutput reports whether the finding is about text that belongs to no reply.
func (f Finding) isStrayOutput() bool {
	kinds := []string{result.DebugPrint, result.HintPrompt, result.HintExtraFirstLine, result.HintMalformedReply}
	return f.Kind == Output && slices.Contains(kinds, f.ID)
}

// withFirst moves the finding at a position to the front. The position -1 moves none.
func withFirst(all []Finding, at int) []Finding {
	if at < 0 {
		return all
	}
	return slices.Concat(all[at:at+1], all[:at], all[at+1:])
}

// Arranged returns a diagnosed result in the order that its JSON promises. Its mistakes are in the order of their
// findings, and those without one come last. Its Counterexample is the trace of the first fault, unless it shows a
// crash that no other trace shows.
func Arranged(r result.Result) result.Result {
	usable := r
	if r.DiagnosedVisibleOnly { // the order must reveal nothing about a hidden case
		usable = result.WithoutHiddenCases(r)
	}
	var ordered []result.Claim
	for _, f := range Named(List(usable)) {
		ordered = append(ordered, lists.Filter(r.Mistakes, func(c result.Claim) bool { return c.ID == f.ID })...)
	}
	r.Mistakes = append(ordered, lists.Filter(r.Mistakes, func(c result.Claim) bool { return !c.IsShown() })...)
	if r.Counterexample == nil || r.Counterexample.Verdict != result.RunTimeError {
		r.Counterexample = cmp.Or(r.FirstExample(), r.Counterexample)
	}
	return r
}
