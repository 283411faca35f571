// Package late says how late a student's work is, and what an assignment's late rule makes of that. It does no I/O.
package late

import (
	"cmp"
	"time"
)

// Lateness is how long after the student's own due date the work arrived, as far as a platform tells. Moodle's web
// service gives Min == Max. Its worksheet gives a range, and Canvas only Min > 0. The zero value is unknown.
type Lateness struct {
	IsKnown bool     `json:"known"`
	Min     Duration `json:"min"`
	Max     Duration `json:"max"` // [Forever] if the platform gives no limit
	// IsOfGroup is set if the range comes from the different due dates of a group's members.
	IsOfGroup bool `json:"group,omitempty"`
	Statement
}

// A Statement says where a [Lateness] comes from, and what else that source has said about the work.
type Statement struct {
	// SourceText is what the source says, if that cannot be read as a time. It may say that it does not know.
	SourceText string `json:"words,omitempty"`
	Source     Source `json:"source,omitempty"`
	// Due and HandedIn are the student's due date and the time of the work, in Unix time; 0 if unknown.
	Due      int64 `json:"due,omitempty"`
	HandedIn int64 `json:"handed_in,omitempty"`
	// Revision says which version of the work a Moodle worksheet was about. It counts the new dates that the worksheets
	// had shown for the submission until then.
	Revision int `json:"changes,omitempty"`
	// PlatformDeducts is set if the platform is known to deduct points for late work itself.
	PlatformDeducts bool `json:"penalty,omitempty"`
}

// A Source says who has stated a lateness. The zero value stands for a platform.
type Source string

// These sources are the instructor's.
const (
	OwnRoster   Source = "roster"       // a cell of the instructor's own roster
	EarlierCell Source = "earlier cell" // such a cell that was there before the present files; the lateness is unknown
	WholeClass  Source = "class"        // "isrgrade decide --late 0" without an id
)

// By returns an exact lateness. Work that is late by 0 is on time.
func By(d Duration) Lateness { return Lateness{IsKnown: true, Min: d, Max: d} }

// Marked returns the lateness of work that a platform calls late, without saying by how much.
func Marked() Lateness { return Lateness{IsKnown: true, Min: Second, Max: Forever} }

// Between returns the lateness of work that was handed in at the given time. A zero due date means that there is none.
func Between(due, handedIn time.Time) Lateness {
	if due.IsZero() {
		return Lateness{IsKnown: true, HandedIn: handedIn.Unix()}
	}
	l := By(Duration(max(0, handedIn.Unix()-due.Unix())))
	l.Due = due.Unix()
	l.HandedIn = handedIn.Unix()
	return l
}

// AtMost returns the lateness of the same work for a student whose due date may be later, or switched off.
func (l Lateness) AtMost() Lateness {
	l.Min = 0
	l.Due = 0
	return l
}

// IsStated reports whether a source has said anything about the work, even that its lateness is unknown.
func (l Lateness) IsStated() bool { return l.IsKnown || l.SourceText != "" }

// IsLate reports whether the work is certainly late, at least for one member of a group.
func (l Lateness) IsLate() bool { return l.Min > 0 || l.IsOfGroup }

// IsOnTime reports whether the work is certainly not late.
func (l Lateness) IsOnTime() bool { return l.IsKnown && l.Max == 0 }

// IsExact reports whether the lateness is known to the second.
func (l Lateness) IsExact() bool { return l.IsKnown && l.Min == l.Max }

// Latest returns how late the work may be at most.
func (l Lateness) Latest() Duration {
	if !l.IsKnown {
		return Forever
	}
	return l.Max
}

// MayBeLate reports whether a source marks the work as possibly late, or cannot be read for it.
func (l Lateness) MayBeLate() bool { return l.IsStated() && !l.IsOnTime() }

// IsLaterThan reports whether l is certainly more than other.
func (l Lateness) IsLaterThan(other Lateness) bool { return other.IsKnown && l.Min > other.Max }

// Contradicts reports whether no work can be as late as both say. Two routes tell the same with different precision.
func (l Lateness) Contradicts(other Lateness) bool {
	return l.IsLaterThan(other) || other.IsLaterThan(l)
}

// With returns the lateness of a group's work, given that of a further member. It is unknown if it cannot be read for
// one of them.
func (l Lateness) With(member Lateness) Lateness {
	switch {
	case !member.IsStated(), l.IsStated() && !l.IsKnown:
		return l
	case !l.IsStated(), !member.IsKnown:
		return member
	}
	if l.Due != member.Due {
		l.Due = 0
	}
	differs := l.Min != member.Min || l.Max != member.Max
	l.IsOfGroup = l.IsOfGroup || differs && max(l.Min, member.Min) > 0
	l.Min = min(l.Min, member.Min)
	l.Max = max(l.Max, member.Max)
	l.SourceText = cmp.Or(l.SourceText, member.SourceText)
	return l
}

// String says how late the work is, as in "3 days 2 hours late". It is "" unless the work is certainly late.
func (l Lateness) String() string {
	if !l.IsLate() {
		return ""
	}
	return l.Range()
}

// Range is like String, but also describes work that only may be late, as in "up to 1 day late".
func (l Lateness) Range() string {
	switch {
	case l.Max == 0:
		return ""
	case l.Max == Forever && !l.IsLate():
		return "may be late"
	case l.Max == Forever:
		return cmp.Or(l.SourceText, "late")
	case l.IsOfGroup && l.Min > 0:
		return l.Min.String() + " to " + l.Max.String() + " late"
	case l.Min == 0:
		return "up to " + l.Max.String() + " late"
	}
	return l.Min.String() + " late"
}
