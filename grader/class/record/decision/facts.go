package decision

import (
	"reflect"
	"slices"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

// Status is what a learning platform says about a submission.
type Status struct {
	Late  late.Lateness `json:"late,omitzero"`
	Draft bool          `json:"draft,omitempty"`
}

// Or returns s, with the lateness of an earlier status where that is all that is known, or is the same but exact.
func (s Status) Or(earlier Status) Status {
	isLessExact := s.Late.IsKnown && !s.Late.IsOfGroup && earlier.Late.IsExact() && !s.Late.Contradicts(earlier.Late)
	if !s.Late.IsStated() || isLessExact {
		s.Late = earlier.Late
	}
	return s
}

// agreesWith reports whether s says nothing new to one who has seen the other status.
func (s Status) agreesWith(seen Status) bool {
	return s.Draft == seen.Draft && seen.Late.IsLate() == s.Late.IsLate() && lateChange(seen.Late, s.Late) == nil
}

// Facts are what the instructor can see of one student after a run. Each decision is stored with the facts at the time it was
// made, so that a later run can tell whether the decision is outdated.
type Facts struct {
	Files   string     `json:"files,omitempty"`     // the digest of the submission; "" without a submission
	Score   string     `json:"score,omitempty"`     // measured, of 100; "judge_error"; or "" without a submission
	Members string     `json:"members,omitempty"`   // the names of a group's members, if known
	People  []string   `json:"people,omitempty"`    // their ids, in order
	Rule    *late.Rule `json:"late_rule,omitempty"` // the result of [late.Rule.InPercent]; nil without a late rule
	Upload  string     `json:"upload,omitempty"`    // changes if the same files are handed in again; "" if unknown
	Status
	InSheet *Status  `json:"in_sheet,omitempty"` // the status that a grade sheet had shown; nil if none had
	Entries []string `json:"entries,omitempty"`  // the keys of the student's entries on the list "Needs your attention"
	// SheetEntries are the keys of the student's entries that came from a grade sheet.
	SheetEntries []string `json:"sheet_entries,omitempty"`
	// Unanswered has the keys that a decision with these facts settles without ending a hold; see [Facts.HasAnswer].
	Unanswered []string `json:"unanswered,omitempty"`
}

// Changes says which of the facts that a decision is made for have changed.
type Changes struct {
	Files, Group, Draft bool
	Lateness            bool // what the late rule would take or, without a rule, the lateness itself
}

// Any reports whether something has changed.
func (c Changes) Any() bool { return c != Changes{} }

// ChangesTo compares f with later facts.
func (f Facts) ChangesTo(now Facts) Changes {
	if now.Files == "" {
		return Changes{Files: f.Files != ""}
	}
	return Changes{
		Files: f.Files != now.Files, Group: f.hasOtherMembers(now), Draft: f.Draft != now.Draft,
		Lateness: f.hasOtherCost(now),
	}
}

// hasOtherMembers reports whether both are known to be about different groups. The names change when a platform reveals
// identities, and the ids with the route to it, so both must differ.
func (f Facts) hasOtherMembers(now Facts) bool {
	return f.Members != "" && now.Members != "" && !f.HasSameMembers(now)
}

// HasSameMembers reports whether both are known to be about the same group.
func (f Facts) HasSameMembers(now Facts) bool {
	return f.Members != "" && f.Members == now.Members || f.People != nil && slices.Equal(f.People, now.People)
}

// hasOtherCost returns [Changes.Lateness]. It is no change if a range only gets narrower, and the score stays.
func (f Facts) hasOtherCost(now Facts) bool {
	if f.Rule == nil && now.Rule == nil {
		return lateChange(f.Late, now.Late) != nil
	}
	return now.Rule.Takes(now.Late.Min) != f.Rule.Takes(f.Late.Min) ||
		now.Rule.Takes(now.Late.Latest()) > f.Rule.Takes(f.Late.Latest())
}

// isStillTrue reports whether what the instructor has said about the entries of f also goes for the facts now.
func (f Facts) isStillTrue(now Facts) bool { return f.Score == now.Score && !f.ChangesTo(now).Any() }

// IsSame reports whether no fact on which a score depends differs, not even the rule.
func (f Facts) IsSame(now Facts) bool {
	return f.isStillTrue(now) && f.Late.SourceText == now.Late.SourceText && reflect.DeepEqual(f.Rule, now.Rule)
}

// lateChange returns at most one phrase on how the lateness has changed. A platform that tells less changes nothing.
func lateChange(seen, now late.Lateness) []string {
	switch {
	case !now.IsKnown || seen.IsLate() == now.IsLate() && !(now.IsLate() && seen.Contradicts(now)):
		return nil
	case now.IsOnTime():
		return []string{"the work is no longer late"}
	}
	return []string{"the work is now " + now.Range()}
}

// WithKnownStatus updates the facts of a decision when a run finds a new status (late or draft). If the instructor had already
// seen that status in a grade sheet when deciding, it returns the facts with that status, so that the decision is not listed as
// outdated. Otherwise it returns f unchanged.
func (f Facts) WithKnownStatus(status Status) Facts {
	if f.InSheet == nil || !status.agreesWith(*f.InSheet) {
		return f
	}
	return f.withStatus(status)
}

func (f Facts) withStatus(status Status) Facts {
	f.Status = status
	if status.Draft && !slices.Contains(f.Entries, KeyDraft) {
		f.Entries = append(slices.Clip(f.Entries), KeyDraft)
	}
	return f
}

// WithProgram updates the facts of a decision that chose another program, once a run has graded that program. It takes the
// score from now, the facts of that run, and drops the entries that no longer apply. The instructor expected these
// changes, so they must not make the decision outdated. If the student's files have changed as well, it returns f unchanged.
func (f Facts) WithProgram(now Facts) Facts {
	if f.Files == now.Files {
		f.Score = now.Score
		f.Entries = slices.DeleteFunc(slices.Clone(f.Entries), func(key string) bool { return !slices.Contains(now.Entries, key) })
	}
	return f
}

// withNewSettings updates the facts of a decision about late work, after new settings have moved the score from earlier
// to that in now. A deduction or an acceptance suits any score, unlike fixed points or a choice of program. Only the
// lateness stays settled, because the student's other entries may matter more with the new score.
func (f Facts) withNewSettings(decided Adjustment, earlier string, now Facts) Facts {
	isLate := f.Late.IsLate() || f.InSheet != nil && f.InSheet.Late.IsLate() || decided.Late != nil
	// Accepting a zero says nothing about lateness, since there was nothing to deduct from.
	isLate = isLate && (earlier != "0" || decided.Deduct != nil)
	hasMoved := f.Files == now.Files && f.Score == earlier && now.Score != earlier
	if isLate && hasMoved && now.Score != string(result.JudgeError) && decided.Points == nil && decided.Program == "" {
		f.Score = now.Score
		f.Entries = nil
		f.SheetEntries = nil
	}
	return f
}

// asInSheet returns the facts with the status that a grade sheet had shown, if any.
func (f Facts) asInSheet() Facts {
	if f.InSheet == nil {
		return f
	}
	return f.withStatus(f.InSheet.Or(f.Status))
}
