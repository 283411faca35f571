package decision

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A Decision is what holds for a student now: the sum of the commands, with the facts of this run.
type Decision struct {
	Name      string // the student's name; needed only if there is no result
	Seen, Now Facts  // the facts that the decision was made for, and the facts of this run
	// ScoreSeen and LateSeen take the place of Seen for a part that is older; see [Record].
	ScoreSeen, LateSeen *Facts
	ChosenAt            time.Time // see [State.ChosenAt]
	Does                string    // the decision's effect in words, such as "10 points deducted"

	Total          result.Total   // the assignment's points, which Does, Points and Deduct are of
	Points, Deduct *result.Points // the final score, or the points to subtract from the measured score
	Late           *late.Duration // how late the work counts; nil if the platform says that
	CanUndo        bool           // whether it changes the grade, so that "decide --undo" would revert that
	ChoosesProgram bool           // whether it says which of the student's files is graded
	Pending        bool           // whether it chooses a program that no run has graded yet
}

// An Outcome is the effect that a decision has, given the student's current facts. [Decision.Evaluate] computes it.
type Outcome struct {
	Settled []string // the keys of the entries that the decision removes from "Needs your attention"
	// Answered is the part of Settled that counts for an entry that holds the student.
	Answered []string
}

// Evaluate computes the effect of a decision. A decision always applies to the score. It also settles (removes from the
// list "Needs your attention") the entries that the student had when it was made, until the facts change.
func (d Decision) Evaluate() (outcome Outcome) {
	if !d.Pending && !d.Seen.isStillTrue(d.Now) {
		return outcome
	}
	outcome.Settled = slices.Concat(d.Seen.Entries, d.Seen.SheetEntries, []string{KeyLate})
	outcome.Answered = lists.Filter(outcome.Settled, d.Seen.HasAnswer)
	return outcome
}

// Outdated describes how the facts differ from those that the decision was made for. It returns "" if they do not.
func (d Decision) Outdated() string {
	if changes := d.Differences(); changes != "" {
		return result.WithAdvice(d.Does, changes)
	}
	return ""
}

// Differences is like [Decision.Outdated], but does not describe the decision.
func (d Decision) Differences() string {
	var phrases []string
	for _, stale := range d.Stale() {
		phrases = lists.AppendNew(phrases, d.describe(stale.Seen, stale.Changes)...)
	}
	// Until a run has graded the chosen program, the facts describe the previous one.
	if phrases == nil && !d.Pending {
		changes := d.Seen.ChangesTo(d.Now)
		changes.Lateness = changes.Lateness && d.Now.Rule == nil && d.Late == nil // A rule follows it by itself.
		phrases = d.describe(d.Seen, changes)
	}
	if phrases == nil && !d.Pending {
		phrases = removedEntries(d.Seen, d.Now)
	}
	return strings.Join(phrases, "; ")
}

// describe returns a phrase for each change since the facts seen, and for one of the measured score.
func (d Decision) describe(seen Facts, changes Changes) (phrases []string) {
	switch {
	case !changes.Files:
	case d.Now.Files == "":
		return []string{"the submission has left the folder"}
	case seen.Files == "":
		phrases = append(phrases, "the submission is newly graded")
	default:
		phrases = append(phrases, "the files have changed")
	}
	if changes.Group {
		phrases = append(phrases, "the members are now "+d.Now.Members+" instead of "+seen.Members)
	}
	phrases = append(phrases, scoreChange(seen, d.Now, d.Total)...)
	if changes.Lateness {
		phrases = slices.Concat(phrases, lateChange(seen.Late, d.Now.Late), d.costChange(seen))
	}
	return append(phrases, draftChange(seen.Draft, d.Now.Draft)...)
}

func scoreChange(seen, now Facts, total result.Total) []string {
	switch {
	case seen.Score == now.Score:
		return nil
	case now.Score == string(result.JudgeError):
		return []string{"the grader now fails on it"}
	case !seen.HasScore():
		return []string{"the program now earns " + now.scoreIn(total)}
	}
	return []string{"the program now earns " + now.scoreIn(total) + " instead of " + seen.scoreIn(total)}
}

// costChange returns at most one phrase on what the late rule would take.
func (d Decision) costChange(seen Facts) []string {
	now, total := d.Now, d.Total
	if d.decidedLatenessHasOtherCost(seen) {
		seen.Late = late.By(*d.Late)
		now.Late = seen.Late
	}
	before := total.Of(seen.Rule.Takes(seen.Late.Min))
	least, most := total.Of(now.Rule.Takes(now.Late.Min)), total.Of(now.Rule.Takes(now.Late.Latest()))
	switch {
	case least != most:
		const text = "the late rule would now take from %s to %s points instead of %s"
		return []string{fmt.Sprintf(text, least, most, before)}
	case least != before:
		return []string{fmt.Sprintf("the late rule would now take %s points instead of %s", least, before)}
	}
	return nil
}

func draftChange(seen, now bool) []string {
	switch {
	case seen == now:
		return nil
	case now:
		return []string{"the work is now marked as a draft"}
	}
	return []string{"the work is no longer a draft"}
}

// removedEntries returns a phrase for each entry that the student had when the decision was made, and no longer has. It skips
// the entry about a draft, which draftChange reports. It also skips each key that has a detail (see [Entry.Key]),
// because such an entry ends when the decision or the files change, and that change is already reported.
func removedEntries(seen, now Facts) []string {
	var changes []string
	for _, key := range seen.Entries {
		if key != KeyDraft && !strings.Contains(key, KeyDetail) && !slices.Contains(now.Entries, key) {
			changes = append(changes, `the entry "`+key+`" no longer applies`)
		}
	}
	return changes
}

// InSheet returns the decision with its current status (late or draft) replaced by the given status from a grade sheet. The
// sheet takes precedence because it is newer than the run.
func (d Decision) InSheet(status Status) Decision {
	d.Now.Status = status
	seen := Record{Facts: d.Seen, ScoreSeen: d.ScoreSeen, LateSeen: d.LateSeen}.withFacts(Facts.asInSheet)
	d.Seen = seen.Facts
	d.ScoreSeen = seen.ScoreSeen
	d.LateSeen = seen.LateSeen
	return d
}
