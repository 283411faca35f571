package findings

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// withNextStage adds, for an unfinished program, the finding that names the stage to write next. If that stage turns
// out to be written but faulty, the fault takes its place.
func (b builder) withNextStage(all []Finding) []Finding {
	if b.Step == nil {
		return all
	}
	stage := b.Step.Stage
	name := wording.JoinWith(", ", stage, b.Step.Title)
	// The output cannot tell a stage that is not written from one whose code has no effect.
	const state = " (missing or not working yet)"
	next := Finding{Kind: NextStage, ID: stage, Key: result.FaultStep, Stage: stage, rank: nextStage}
	next.failsFrom = b.NextStage
	next.Title = "Next: stage " + name + state
	next.short = name + state
	next.Text = RuleLabel.of(b.Step.Rule)
	next.HasLesson = true
	next.Example = cmp.Or(exampleOfTrace(b.Step.Counterexample),
		ExampleOfCase(b.failedCase(func(c result.CaseResult) bool { return c.Stage == stage })))

	same, isWritten := b.faultOfNextStage(all, next)
	switch {
	case same >= 0 && all[same].Kind == Crash:
		all[same].rank = nextStage
		all[same].Text = append(all[same].Text, next.Text...)
		all[same].HasLesson = true
		return all
	case same >= 0 && (isWritten || !slices.Contains(b.NotBegun, stage)):
		all[same].Key = result.FaultStep
		all[same].failsFrom = b.NextStage
		all[same].rank = nextStage
		return all
	case same >= 0:
		all[same].IsMinor = true
		next.Covers = all[same].ID
		if all[same].Kind == Mistake {
			next.Covered = new(all[same])
			next.Text = slices.Concat(NoteLabel.of(all[same].Heading()), next.Text, HintLabel.of(all[same].Advice))
		}
		if all[same].isClassic {
			next.Title = "Next: stage " + name
			next.short = name
			next.Name, next.Likely = all[same].Name, all[same].Likely
		}
	case isWritten: // the stage's title is left out, because it would read like a description of the fault
		next = Finding{Kind: Unexplained, Key: next.Key, Stage: stage, Example: next.Example, rank: nextStage}
		next.Title = "the program fails cases of stage " + stage
	}
	next = b.withUnprintedLine(next)
	for i, f := range all {
		all[i].IsMinor = f.IsMinor || next.Kind == NextStage && f.Kind == Mistake && b.failsNextStage(f)
	}
	// A program that prints nothing fails the first stage for that reason alone.
	next.IsMinor = slices.ContainsFunc(all, func(f Finding) bool { return f.Kind == Hint && f.ID == result.HintNoOutput })
	return append(all, next)
}

// faultOfNextStage returns the index of the finding that is the same fault as next, or -1. It also reports whether the
// stage is known to be written.
func (b builder) faultOfNextStage(all []Finding, next Finding) (same int, isWritten bool) {
	isWritten = slices.ContainsFunc(b.Locations, func(l result.Location) bool {
		return l.IsEdit() && l.Fault == result.FaultStep || l.FixesAll()
	})
	same = slices.IndexFunc(all, func(f Finding) bool { return f.Is(Mistake, Behavior, Crash) && showSame(f, next) })
	// A classic mistake in the stage's own rule shows that the stage is written.
	isOwn := func(f Finding) bool { return f.isClassic && f.Stage == next.Stage && !f.isUnwritten }
	if own := slices.IndexFunc(all, isOwn); own >= 0 && (same < 0 || all[same].Kind != Crash) {
		same, isWritten = own, true
	}
	// The stage may fail because of a fault that has another example. It is still one fault.
	if same < 0 && !next.lacksUnprintedLine() {
		same = slices.IndexFunc(all, b.failsNextStage)
	}
	return same, isWritten
}

// failsNextStage reports whether a finding only says more closely why the stage to write next is missing or not
// working.
func (b builder) failsNextStage(f Finding) bool {
	if !f.Is(Mistake, Behavior) || f.Stage != b.Step.Stage || f.Example == nil {
		return false
	}
	if slices.Contains(b.NotBegun, f.Stage) {
		return f.isUnwritten
	}
	return f.failsFrom == f.Stage && !b.mayComeFromUnwrittenCode(f)
}

// withUnprintedLine returns the finding of the next stage with the fact that the program never prints the kind of line
// that its example lacks. That is the heading, unless the program behaves as if the whole stage were not written.
func (b builder) withUnprintedLine(next Finding) Finding {
	switch {
	case !next.lacksUnprintedLine():
	case next.Kind == NextStage && slices.Contains(b.NotBegun, next.Stage):
		next.Text = slices.Concat(NoteLabel.of(next.Example.Title), next.Text)
	default:
		next.Kind = Unexplained
		next.ID, next.short = "", ""
		next.Title = next.Example.Title
	}
	return next
}

// showSame reports whether a finding describes the failure in the example of the next stage.
func showSame(f, next Finding) bool {
	if f.Example == nil || next.Example == nil {
		return false
	}
	if f.Kind == Crash {
		return f.Stage == next.Stage && next.Example.endsBadly()
	}
	return slices.Equal(f.Example.Input, next.Example.Input)
}

// markSymptoms marks the other findings as minor if one edit, or a pair, makes every visible case pass. Edits are not
// tried on hidden cases, and the search overlooks faults of output.
func (b builder) markSymptoms(all []Finding) {
	fix := b.completeFix()
	hasOnlySymptoms := len(fix) > 0 && !b.FailedHiddenCase()
	for i, f := range all {
		switch {
		case slices.ContainsFunc(f.Locations, result.Location.IsEdit):
			all[i].IsMinor = false
		case hasOnlySymptoms && !f.Alarm() && !f.IsAmong(b.Hints.OverlookedBy(fix[0])):
			all[i].IsMinor = f.IsMinor || f.Kind != Mistake || len(fix) == 1
		}
	}
}

// withUnwrittenJoined replaces the further findings about stages that are left for later with one that names them.
func (b builder) withUnwrittenJoined(all []Finding) []Finding {
	if len(all) == 0 {
		return nil
	}
	kept, stages := slices.Clone(all[:1]), slices.Clone(b.NotBegun)
	for _, f := range all[1:] {
		if b.isForLater(f, all) || all[0].Kind == NextStage && b.mayComeFromUnwrittenCode(f) {
			stages = append(stages, f.Stage)
			continue
		}
		kept = append(kept, f)
	}
	slices.Sort(stages)
	stages = slices.DeleteFunc(slices.Compact(stages), func(stage string) bool {
		hasFinding := func(f Finding) bool { return f.Stage == stage }
		return stage <= b.NextStage || slices.ContainsFunc(kept, hasFinding)
	})
	if len(stages) == 0 || len(b.completeFix()) > 0 || all[0].Kind == NextStage && !b.passesLaterStage() {
		return kept
	}
	joined := Finding{Kind: Unwritten, Stage: stages[0], Title: "stage " + stages[0] + " is missing or not working yet"}
	joined.Text = HintLabel.of("Write the stages in their order.")
	if len(stages) > 1 {
		joined.Title = "stages " + strings.Join(stages, ", ") + " are missing or not working yet"
	}
	return append(kept, joined)
}

// LacksRemainingStages reports whether a program has not begun the earliest incomplete stage and others, so that there
// is no faulty line to search for. If it lacks only two stages and shows work on a later one, two slips may be the
// cause instead.
func LacksRemainingStages(r result.Result) bool {
	showsLaterWork := func(s result.StageResult) bool {
		// Only the track's stages begin with a digit. Other cases, such as an instructor's own, may need any rule.
		isLater := s.ID > r.NextStage && unicode.IsDigit(rune(s.ID[0]))
		return isLater && s.Passed > 0 && !slices.Contains(r.NotBegun, s.ID)
	}
	if len(r.NotBegun) < 2 || !slices.Contains(r.NotBegun, r.NextStage) {
		return false
	}
	return len(r.NotBegun) > 2 || !slices.ContainsFunc(r.Stages, showsLaterWork)
}

// passesLaterStage reports whether most cases of some stage after the earliest incomplete one pass. Otherwise the
// missing stage hides what the later ones do, and any list of those that are missing too would be arbitrary.
func (b builder) passesLaterStage() bool {
	return slices.ContainsFunc(b.Stages, func(s result.StageResult) bool {
		return s.ID > b.NextStage && 2*s.Passed >= s.Cases
	})
}

// isForLater reports whether a finding only says that a stage after the earliest incomplete one is not written.
func (b builder) isForLater(f Finding, all []Finding) bool {
	switch {
	case f.Stage <= b.NextStage || f.rank == consequence || slices.ContainsFunc(f.Locations, result.Location.IsEdit):
		return false
	case f.Kind == Mistake:
		isOverlooked := f.isClassic && b.hasBegunAfter(f.Stage)
		return f.isUnwritten && (len(OfKind(all, NextStage)) > 0 || len(b.NotBegun) > 1 && !isOverlooked)
	}
	return f.isUnwritten || f.Kind == Rule && slices.Contains(b.NotBegun, f.Stage)
}

// mayComeFromUnwrittenCode reports whether a finding is a crash or an uncertain mistake in a stage that mostly fails.
// Code that is missing there can look like either.
func (b builder) mayComeFromUnwrittenCode(f Finding) bool {
	at := slices.IndexFunc(b.Stages, func(s result.StageResult) bool { return s.ID == f.Stage })
	if at < 0 || slices.ContainsFunc(f.Locations, result.Location.IsEdit) {
		return false
	}
	mostlyFails := 2*b.Stages[at].Passed < b.Stages[at].Cases
	return mostlyFails && (f.Kind == Crash && f.Cause != "" || f.Kind == Mistake && f.Likely && !f.isClassic)
}

// hasBegunAfter reports whether the student has begun the stage that follows the given one. A rule that is missing in
// the given stage was then overlooked, and not left for later.
func (b builder) hasBegunAfter(stage string) bool {
	at := slices.IndexFunc(b.Stages, func(s result.StageResult) bool { return s.ID == stage })
	if at < 0 || at+1 == len(b.Stages) {
		return false
	}
	next := b.Stages[at+1]
	return !slices.Contains(b.NotBegun, next.ID) && 2*next.Passed > next.Cases
}

// IsAmong reports whether a finding is that of one of the hints.
func (f Finding) IsAmong(hints result.HintList) bool {
	return f.Kind == Output && slices.ContainsFunc(hints, func(h result.Hint) bool {
		return h.Kind == f.ID || h.IsAboutEnding() && f.Key == result.FaultCrash
	})
}
