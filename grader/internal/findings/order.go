package findings

import (
	"cmp"
	"slices"

	"isrgrade/grader/result"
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
	consequence // a crash or a broken rule after a wrong reply, whose line may well be right
	largeInput
)

func compare(a, b Finding) int {
	if a.rank == wrongRule && b.rank == wrongRule {
		return cmp.Or(cmp.Compare(a.Stage, b.Stage),
			cmp.Compare(reference.Bit(a.isUnwritten), reference.Bit(b.isUnwritten)))
	}
	return cmp.Compare(a.rank, b.rank)
}

// withEarliestFirst moves a finding that fails a case of the earliest incomplete stage to the front. If none is known
// to, it takes one that may.
func (b builder) withEarliestFirst(all []Finding) []Finding {
	fails := func(f Finding) bool { return f.failsFrom == b.NextStage && f.rank != consequence }
	mayFail := func(f Finding) bool { return f.failsFrom == "" && f.Stage <= b.NextStage }
	if len(all) == 0 || b.NextStage == "" || all[0].Alarm() || fails(all[0]) || mayFail(all[0]) {
		return all
	}
	for _, isWanted := range []func(Finding) bool{fails, mayFail} {
		if at := slices.IndexFunc(all, func(f Finding) bool { return !f.IsMinor && isWanted(f) }); at >= 0 {
			return withFirst(all, at)
		}
	}
	return all
}

// withBlockingOutputFirst moves a fault of output that fails most cases before a wrong rule. Until it is fixed, the
// student sees no progress, whichever rule they correct.
func (b builder) withBlockingOutputFirst(all []Finding) []Finding {
	at := slices.IndexFunc(all, func(f Finding) bool { return f.failsMost && f.IsAmong(b.Hints.Overlookable()) })
	if at <= 0 || !all[0].Is(Mistake, Behavior, Rule, NextStage, Unexplained, Analysis) {
		return all
	}
	return withFirst(all, at)
}

// memoryFault returns the position of a crash that may also be the cause of the first finding, or -1. In a language
// that does not check its indexes, a write beyond an array can cause both a crash and stray output, and the student
// would look in vain for a debug print.
func (b builder) memoryFault(all []Finding) int {
	checksIndexes := b.Language != "C" && b.Language != "C++"
	if checksIndexes || len(all) == 0 || !all[0].isStrayOutput() {
		return -1
	}
	return slices.IndexFunc(all, func(f Finding) bool { return f.Kind == Crash && len(f.Locations) > 0 })
}

// isStrayOutput reports whether the finding is about text that belongs to no reply.
func (f Finding) isStrayOutput() bool {
	kinds := []string{result.DebugPrint, result.HintPrompt, result.HintExtraFirstLine, result.HintMalformedReply}
	return f.Kind == Output && slices.Contains(kinds, f.ID)
}

func withFirst(all []Finding, at int) []Finding {
	return slices.Concat(all[at:at+1], all[:at], all[at+1:])
}
