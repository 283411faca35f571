package decision

import (
	"cmp"

	"isrgrade/grader/class/record/late"
)

// A decision is for the facts that the instructor saw. This file finds the parts of one that were made for others.

// A Part is one of the things that a decision may say.
type Part int

// The parts.
const (
	ScorePart      Part = iota // points or a deduction
	LatePart                   // how late the work counts
	ProgramPart                // which file is graded
	AcceptancePart             // the score is left as it was
)

// A StalePart must be accepted or replaced before the score may go out.
type StalePart struct {
	Part    Part
	Seen    Facts // what it was made for
	Changes Changes
}

// Stale returns the parts of the decision that do not suit the present facts.
func (d Decision) Stale() (all []StalePart) {
	for _, part := range []StalePart{d.staleScore(), d.staleLateness(), d.staleProgram(), d.staleAcceptance()} {
		if part.Changes.Any() {
			all = append(all, part)
		}
	}
	return all
}

func (d Decision) staleScore() StalePart {
	if d.Points == nil && d.Deduct == nil {
		return StalePart{}
	}
	seen := *cmp.Or(d.ScoreSeen, &d.Seen)
	changes := seen.ChangesTo(d.Now)
	// With the lateness that the instructor has set, the rule takes what it took when the deduction was made.
	if d.Points == nil && d.Late != nil && d.Now.Rule.Takes(*d.Late) == seen.Rule.Takes(seen.Late.Min) {
		changes.Lateness = false
	}
	return StalePart{ScorePart, seen, changes}
}

func (d Decision) staleLateness() StalePart {
	if d.Late == nil || d.Points != nil || d.Now.Files == "" {
		return StalePart{}
	}
	seen := d.SeenWithLateness()
	hasOtherCost := d.decidedLatenessHasOtherCost(seen)
	if d.agreesWithPlatform() && !hasOtherCost {
		return StalePart{}
	}
	// A mere mark fits any time that is learned later, so the time that the instructor has given takes its place then.
	if seen.Late.Latest() == late.Forever && d.Now.Late.Latest() != late.Forever {
		seen.Late = late.By(*d.Late)
	}
	changes := seen.ChangesTo(d.Now)
	changes.Lateness = changes.Lateness || hasOtherCost
	return StalePart{LatePart, seen, changes}
}

// SeenWithLateness returns the facts for which the instructor has set or last accepted [Decision.Late].
func (d Decision) SeenWithLateness() Facts { return *cmp.Or(d.LateSeen, &d.Seen) }

// decidedLatenessHasOtherCost reports whether the late rule has changed since the facts seen, and so takes another
// share for the lateness that the instructor has set.
func (d Decision) decidedLatenessHasOtherCost(seen Facts) bool {
	return d.Late != nil && d.Points == nil && d.Now.Rule.Takes(*d.Late) != seen.Rule.Takes(*d.Late)
}

// agreesWithPlatform reports whether the lateness that the instructor has set makes no difference.
func (d Decision) agreesWithPlatform() bool {
	known, rule := d.Now.Late, d.Now.Rule
	if rule == nil {
		return known.Latest() != late.Forever && !known.Contradicts(late.By(*d.Late))
	}
	return rule.Takes(known.Min) == rule.Takes(*d.Late) && rule.Takes(known.Latest()) == rule.Takes(*d.Late)
}

func (d Decision) staleProgram() StalePart {
	isStale := d.ChoosesProgram && !d.Pending && d.Now.Files != "" && !d.IsAboutPresentFiles()
	return StalePart{ProgramPart, d.Seen, Changes{Files: isStale}}
}

// staleAcceptance finds work that the instructor may have excused by leaving its score as it was.
func (d Decision) staleAcceptance() StalePart {
	seen := *cmp.Or(d.ScoreSeen, &d.Seen)
	earned, _ := d.Now.measured()
	if d.Points != nil || d.Deduct != nil || d.Late != nil || seen.Files != d.Now.Files || earned == 0 {
		return StalePart{}
	}
	takesMore := d.Now.Rule.Takes(d.Now.Late.Min) > seen.Rule.Takes(seen.Late.Min)
	return StalePart{AcceptancePart, seen, Changes{Lateness: takesMore}}
}
