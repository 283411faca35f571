// Package attention computes the list "Needs your attention", which tells an instructor what to check before releasing
// grades. Most entries are about one student, such as a zero or late work. A decision about that student "settles" the
// entries that were on the list when it was made, which removes them. The package does no I/O.
//
// [IndexOf] takes the input from a stored run, and [Questions] returns the entries of one student. Package hold decides
// which of them hold the score. The terminal, the class page, "grades fill" and "grades verify" present the list.
package attention

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/internal/textfmt"
)

// Attention lists what an instructor should check before releasing grades. The class page and the commands
// "batch", "decide" and "grades fill" all show it. Control characters in its strings have already been
// replaced by [textfmt.Visible].
type Attention []Concern

// A Concern is one thing to check, with the students that it affects.
type Concern struct {
	Title   string
	Entries []AttentionEntry
}

// Count returns the number of entries, in which one about several students counts for each.
func (c Concern) Count() (count int) {
	for _, e := range c.Entries {
		count += max(1, len(e.Others))
	}
	return count
}

// An AttentionEntry is one student or submission under a Concern.
type AttentionEntry struct {
	ID   string // the id of the submission or student; "" if the entry is not about a single one
	Text string // the whole line, made from Message
	Kind Kind
	decision.Message
	NotDismissible bool `json:"Stays"` // whether it stays on the list whatever the instructor decides
	CanUndo        bool // whether the entry warns about a decision that "decide --undo" can remove
	// HidesWork is set if points for a student without a submission count in place of work that has arrived since.
	HidesWork bool
	// WithoutHidden is the id of the exercise, if the program may have memorized the answers and no hidden case counts.
	WithoutHidden string
	ConfigFile    string // see [Notices]
	IsFromMoodle  bool   // see [Notices]
	// CanDeduct is set for late work without a deduction, and CanZero for a student without a submission or a grade.
	CanDeduct, CanZero bool
	Score              string // the final score, which accepting keeps; "" if there is none
	Offer              PointsOffer
	ScoreIfUndone      string // the final score without the decision, if CanUndo is set and that is known
	Options            []Option
	// NeedsLateness is set if accepting would not end the hold, and HasOwnChoices if it would cost an earlier score.
	NeedsLateness, HasOwnChoices bool
	Others                       []string // the ids of the students, if the entry is about several
	// WhyHeld is set if the entry is part of a [Hold]. It is Reason in a form that needs no title.
	WhyHeld string
	Folder  string // see [Hold.Folder]
	// NeedsDownload is set if the score comes from files that the student has replaced.
	NeedsDownload bool
	// IsOneOfSeveral is set if accepting makes this submission count in place of the student's others.
	IsOneOfSeveral bool
	Reason         string // Text without the student
	Also           string // the student's further entries, one on each line; see [Attention.ByStudent]

	IsOfHeld bool // whether this entry or an earlier one holds the student
}

// A PointsOffer is the choice to set a student's points. The zero value means that it is not offered.
type PointsOffer struct {
	Note string // a suggested note for the student
	// ReplacesDeduction is set if the student is late or has a deduction, which the points must then include.
	ReplacesDeduction bool
	IsFirst           bool // whether the choice precedes that of accepting the score
}

// NeedsAttention returns what the instructor should check in a class.
func NeedsAttention(class Index) Attention { return needsAttention(class, false /* isFilling */) }

// AfterFilling is like [NeedsAttention] for "grades fill", which has said what to do about each row, and must not
// advise running it again.
func AfterFilling(class Index) Attention { return needsAttention(class, true /* isFilling */) }

func needsAttention(class Index, isFilling bool) Attention {
	byKind := map[Kind][]AttentionEntry{}
	var withoutRow []AttentionEntry
	records := class.Records()
	for _, r := range records {
		for _, q := range Questions(*r) {
			if q.key == decision.KeyNotInSheet {
				withoutRow = append(withoutRow, q.AttentionEntry)
			} else {
				byKind[q.Kind] = append(byKind[q.Kind], q.AttentionEntry)
			}
		}
	}
	// Moodle has said who handed in nothing, and each command says by itself when to send.
	if !class.Notices.IsFromMoodle {
		doubtZeros(byKind, records, len(class.Notices.WithoutResult))
		byKind[toUpload] = class.uploadReminder(records, isFilling)
	}
	byKind[notInSheet] = append(byKind[notInSheet], class.joinNotInSheet(withoutRow)...)
	byKind[unmentioned] = joinUnmentioned(byKind[unmentioned])
	ofClass := classEntries(class)
	var list Attention
	for _, t := range allTopics() {
		entries := byKind[t.kind]
		for _, text := range ofClass[t.kind] {
			entries = append(entries, AttentionEntry{Kind: t.kind, Text: text, NotDismissible: true})
		}
		if class.Notices.IsFromMoodle {
			t.title = cmp.Or(t.moodleTitle, t.title)
		}
		if len(entries) > 0 {
			list = append(list, Concern{t.title, entries})
		}
	}
	return textfmt.MapStrings(list, textfmt.Visible)
}

// classEntries returns, by kind, the entries that are not about a single student.
func classEntries(class Index) map[Kind][]string {
	return map[Kind][]string{
		settings: slices.Concat(class.Notices.Settings, class.otherTrackWarning(), class.oldResultsWarning()),
		badCases: class.Notices.Warnings,
	}
}

// WithFreshSheet returns the list for an instructor who has just downloaded the sheet, and need not do so again.
func (a Attention) WithFreshSheet() Attention {
	a = slices.Clone(a)
	for i, concern := range a {
		if reminder := concern.Entries[0]; reminder.Kind == toUpload {
			reminder.Advice = "fill the sheet, and upload the result"
			reminder.Text = reminder.Line()
			a[i].Entries = []AttentionEntry{reminder}
		}
	}
	return a
}

// NeedsDownload reports whether some graded files have been replaced, so that the submissions should be downloaded
// again.
func (a Attention) NeedsDownload() bool {
	isReplaced := func(e AttentionEntry) bool { return e.NeedsDownload }
	return slices.ContainsFunc(a, func(c Concern) bool { return slices.ContainsFunc(c.Entries, isReplaced) })
}
