package decision

import (
	"slices"
	"time"

	"isrgrade/internal/lists"
)

// Any decision settles the entries that the instructor saw, but only some decisions answer them, and a hold lasts until
// its entry is answered. A deduction for lateness must not decide by the way which files count.

// keyFiles stands for the question whether the graded files are the ones that count. It is no entry's key.
const keyFiles = "files"

// answers reports whether setting a answers the entry with the given key. A deduction answers none.
func (a Adjustment) answers(key string) bool {
	switch KindOf(key) {
	case keyFiles, KindDoubt, KindMissingProgram:
		return a.Reviewed || a.Points != nil || a.Program != ""
	case KindUngraded, KindNotDownloaded, KindNotInSheet, KeyNotInRoster:
		return a.Reviewed // Points would not reach the work or its author.
	}
	return a.Reviewed || a.Points != nil
}

// HasAnswer reports whether the decision with these facts has answered the entry with the given key.
func (f Facts) HasAnswer(key string) bool {
	return slices.Contains(f.keys(), key) && !slices.Contains(f.Unanswered, key)
}

func (f Facts) keys() []string { return slices.Concat([]string{keyFiles}, f.Entries, f.SheetEntries) }

// unanswered returns the value of [Facts.Unanswered] for a new decision about the student id, who had the given facts.
// The argument set is what the decision sets. Earlier answers last while the facts are the same.
func (s State) unanswered(id string, facts Facts, set Adjustment) (keys []string) {
	earlier := s.Commands[id].Facts
	for _, key := range facts.keys() {
		isSame := earlier.isStillTrue(facts) || key == keyFiles && earlier.Files == facts.Files
		wasAnswered := isSame && earlier.HasAnswer(key)
		if !set.answers(key) && !wasAnswered {
			keys = lists.AppendNew(keys, key)
		}
	}
	return keys
}

// withoutAnswers returns the facts of a decision that replaces undone points, and sets neither others nor an
// acceptance. Which submission counts stays answered, because an earlier choice of another would return unnoticed.
func (f Facts) withoutAnswers(set Adjustment) Facts {
	for _, key := range f.keys() {
		if !set.answers(key) && KindOf(key) != KindSeveral {
			f.Unanswered = lists.AppendNew(f.Unanswered, key)
		}
	}
	return f
}

// joinedWith returns the facts of a decision that two folders have made about the same files and score. It settles and
// answers what either did.
func (f Facts) joinedWith(other Facts) Facts {
	isAnswered := func(key string) bool { return f.HasAnswer(key) || other.HasAnswer(key) }
	f.Unanswered = slices.DeleteFunc(lists.AppendNew(slices.Clone(f.Unanswered), other.Unanswered...), isAnswered)
	f.Entries = lists.AppendNew(slices.Clone(f.Entries), other.Entries...)
	f.SheetEntries = lists.AppendNew(slices.Clone(f.SheetEntries), other.SheetEntries...)
	return f
}

// ChosenAt returns when the instructor last accepted a student's submission or set its points, or the zero value.
func (s State) ChosenAt(id string) time.Time {
	for _, r := range slices.Backward(s.History[id]) {
		if !r.Amends && (r.Adjustment.Reviewed || r.Adjustment.Points != nil) {
			return r.Time
		}
	}
	return time.Time{}
}

// IsAboutPresentFiles reports whether the instructor has said that the student's present files count.
func (d Decision) IsAboutPresentFiles() bool {
	return d.Seen.Files == d.Now.Files && d.Seen.HasAnswer(keyFiles)
}
