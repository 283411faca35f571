package decision

import (
	"slices"
	"strings"
	"time"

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
	isLessExact := s.Late.IsKnown && earlier.Late.IsExact() && !s.Late.Contradicts(earlier.Late)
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
	Files   string `json:"files,omitempty"`     // the digest of the submission; "" without a submission
	Score   string `json:"score,omitempty"`     // the measured score of 100, or "judge_error"; "" without a submission
	Members string `json:"members,omitempty"`   // the names of a group's members, if known
	HasRule bool   `json:"late_rule,omitempty"` // whether the assignment has a late rule
	Upload  string `json:"upload,omitempty"`    // changes if the same files are handed in again; "" if unknown
	Status
	InSheet *Status  `json:"in_sheet,omitempty"` // the status that a grade sheet had shown; nil if none had
	Entries []string `json:"entries,omitempty"`  // the keys of the student's entries on the list "Needs your attention"
	// SheetEntries are the keys of the student's entries that came from a grade sheet.
	SheetEntries []string `json:"sheet_entries,omitempty"`
	// Unanswered has the keys that a decision with these facts settles without ending a hold; see [Facts.HasAnswer].
	Unanswered []string `json:"unanswered,omitempty"`
}

// A Decision is what holds for a student now: the sum of the commands, with the facts of this run.
type Decision struct {
	Name      string    // the student's name; needed only if there is no result
	Seen, Now Facts     // the facts that the decision was made for, and the facts of this run
	ChosenAt  time.Time // see [State.ChosenAt]
	Does      string    // the decision's effect in words, such as "10 points deducted"

	Total          result.Total   // the assignment's points, which Does, Points and Deduct are of
	Points, Deduct *result.Points // the final score, or the points to subtract from the measured score
	Late           *late.Duration // how late the work counts; nil if the platform says that
	CanUndo        bool           // whether it changes the grade, so that "decide --undo" would revert that
	ChoosesProgram bool           // whether it says which of the student's files is graded
	Pending        bool           // whether it chooses a program that no run has graded yet
}

// An Outcome is the effect that a decision has, given the student's current facts. [Decision.Evaluate] computes it.
type Outcome struct {
	Listed  []Entry  // warnings about the decision itself; the caller adds the student's id and name
	Settled []string // the keys of the entries that the decision removes from "Needs your attention"
	// Answered is the part of Settled that counts for an entry that holds the student.
	Answered []string
}

// Evaluate computes the effect of a decision. A decision always applies to the score. It also settles (removes from the list
// "Needs your attention") the entries that the student had when it was made, and no others. If the student's facts have changed
// since then, the decision itself is put on the list as outdated.
func (d Decision) Evaluate() Outcome {
	outcome := Outcome{Settled: d.settled()}
	outcome.Answered = slices.DeleteFunc(d.settled(), func(key string) bool { return !d.Seen.HasAnswer(key) })
	if m := d.outdated(); m != (Message{}) {
		outcome.Listed = []Entry{Entry{Kind: KindOutdated}.Saying(m)}
	}
	return outcome
}

func (d Decision) settled() []string {
	var keys []string
	if d.Pending || d.Seen.Files == d.Now.Files && d.Seen.Score == d.Now.Score {
		keys = slices.Concat(d.Seen.Entries, d.Seen.SheetEntries)
		if lateChange(d.Seen.Late, d.Now.Late) == nil {
			keys = append(keys, KeyLate)
		}
	}
	return keys
}

// Outdated describes how the facts differ from those that the decision was made for. It returns "" if
// they do not.
func (d Decision) Outdated() string { return d.outdated().Line() }

func (d Decision) outdated() Message {
	// Until a run has graded the chosen program, the facts describe the previous program, so comparing them means nothing.
	if d.Pending {
		return Message{}
	}
	changes := workChanges(d.Seen, d.Now, d.Total)
	// A late rule follows the lateness by itself, unless the decision takes its place, or has done so before.
	if !d.Now.HasRule || d.Points != nil || d.Late != nil || d.HasLateDoubt(KeyStaleDeduction) {
		changes = append(changes, lateChange(d.assumedLateness(), d.Now.Late)...)
	}
	changes = append(changes, draftChange(d.Seen.Draft, d.Now.Draft)...)
	if d.Seen.Files != "" && d.Now.Files == "" {
		changes = []string{"the submission has left the folder"}
	}
	isForOtherFiles := d.ChoosesProgram && !d.IsAboutPresentFiles() || d.HasLateDoubt(KeyLateOfOtherFiles)
	if len(changes) == 0 && isForOtherFiles { // a deduction has followed the new files
		changes = []string{filesChanged}
	}
	if len(changes) == 0 {
		changes = removedEntries(d.Seen, d.Now)
	}
	if len(changes) == 0 {
		return Message{}
	}
	return Message{Problem: d.Does, Advice: strings.Join(changes, "; ")}
}

// assumedLateness returns the lateness that the decision was made for. A mere mark fits any time that is learned later,
// so the time that the instructor has given takes its place then.
func (d Decision) assumedLateness() late.Lateness {
	if d.Late != nil && d.Seen.Late.Max == late.Forever && d.Now.Late.Max != late.Forever {
		return late.By(*d.Late)
	}
	return d.Seen.Late
}

const filesChanged = "the files have changed"

func workChanges(seen, now Facts, total result.Total) []string {
	var changes []string
	switch {
	case seen.Files == now.Files:
	case seen.Files == "":
		changes = append(changes, "the submission is newly graded")
	default:
		changes = append(changes, filesChanged)
	}
	if seen.Members != now.Members && seen.Members != "" && now.Members != "" {
		changes = append(changes, "the members are now "+now.Members+" instead of "+seen.Members)
	}
	switch {
	case seen.Score == now.Score:
	case now.Score == string(result.JudgeError):
		changes = append(changes, "the grader now fails on it")
	case seen.Score == "" || seen.Score == string(result.JudgeError):
		changes = append(changes, "the program now earns "+now.scoreIn(total))
	default:
		changes = append(changes, "the program now earns "+now.scoreIn(total)+" instead of "+seen.scoreIn(total))
	}
	return changes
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

// WithKnownStatus updates the facts of a decision when a run finds a new status (late or draft). If the instructor had already
// seen that status in a grade sheet when deciding, it returns the facts with that status, so that the decision is not listed as
// outdated. Otherwise it returns f unchanged.
func (f Facts) WithKnownStatus(status Status) Facts {
	if f.InSheet == nil || !status.agreesWith(*f.InSheet) {
		return f
	}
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
		f.Score, f.Entries, f.SheetEntries = now.Score, nil, nil
	}
	return f
}

// InSheet returns the decision with its current status (late or draft) replaced by the given status from a grade sheet. The
// sheet takes precedence because it is newer than the run.
func (d Decision) InSheet(status Status) Decision {
	d.Now.Status = status
	if d.Seen.InSheet != nil {
		d.Seen = d.Seen.WithKnownStatus(*d.Seen.InSheet)
	}
	return d
}
