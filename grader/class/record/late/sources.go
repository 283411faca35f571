package late

// This file says which source counts, if several speak of one upload.

// WithCell returns the lateness of work about which a platform says l, and the instructor's own roster has a cell. A
// time always counts. A mere yes or no does not replace what the platform says, unless it makes punctual work late.
func (l Lateness) WithCell(cell string) Lateness {
	own := FromCell(cell)
	own.Source = OwnRoster
	isYesOrNo := own.IsKnown && !HasTime(cell)
	if isYesOrNo && l.IsStated() && (own.IsOnTime() || l.IsLate()) {
		return l
	}
	return own
}

// WithEarlierCell is like [Lateness.WithCell] for a cell that is about earlier files. It says nothing about the present
// ones, except that they may be late too.
func (l Lateness) WithEarlierCell(cell string) Lateness {
	if l.IsStated() || FromCell(cell).IsOnTime() {
		return l
	}
	return Lateness{SourceText: cell, Source: EarlierCell}
}

// OrEarlier returns l, or what was known of the same upload before, if l says nothing or only the same more vaguely.
func (l Lateness) OrEarlier(earlier Lateness) Lateness {
	if !l.IsStated() {
		return earlier
	}
	// A range that begins at 0, or is that of a group, tells of a changed due date.
	isRough := l.Min > 0 && !l.IsOfGroup && earlier.IsKnown && earlier.Max-earlier.Min < l.Max-l.Min
	beatsMark := l.Max == Forever && l.Source == "" && earlier.Source == OwnRoster
	if isRough && (beatsMark || !l.Contradicts(earlier)) {
		return earlier
	}
	return l
}
