package uploaded

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// A worksheet does not say when it was downloaded. But Moodle only moves dates forward, so a sheet is older than another
// if some of its dates have gone back and none has gone forward, once the offset between their time zones is removed.

// A Snapshot holds the cells of a row in Moodle's worksheet that show the sheet's age.
type Snapshot struct {
	Sheet       string `json:"sheet"`       // identifies the worksheet, since each may have its own time zone
	Participant string `json:"participant"` // the number, which is the same in every language
	Group       string `json:"group,omitempty"`
	Submitted   string `json:"submitted,omitempty"` // "Last modified (submission)"
	Graded      string `json:"graded,omitempty"`    // "Last modified (grade)"
	Cell        Grade  `json:"cell"`
	IsReopened  bool   `json:"reopened,omitempty"`
	IsHandedIn  bool   `json:"handed_in,omitempty"`
	IsEmpty     bool   `json:"-"` // the status is "No submission", which a later attempt never has
}

// An OlderDate is a date that shows that a sheet is older than one that was read before.
type OlderDate struct {
	Row         int    // the index in the older sheet
	Of          string // "grade" or "submission"
	Date, Known string // as the two sheets write it; Date may be NoDate
}

// A rowChange is one person's row in a known sheet and in the new one, where it has the index at.
type rowChange struct {
	at                int
	old, now          Snapshot
	submitted, graded dateChange
}

// A dateChange is one date in a known sheet and in the new one.
type dateChange struct {
	oldText      string
	old          time.Time
	by           time.Duration // how much later the new sheet has it, including the offset between the time zones
	hasMonth     bool          // old has the right month
	isComparable bool
	mayBeSame    bool // another time zone would explain the change
}

const (
	maxZoneOffset = 26 * time.Hour // time zones range from UTC-12 to UTC+14
	// maxSeasonalShift is how much daylight saving time can change the offset between a northern and a southern zone.
	maxSeasonalShift = 2 * time.Hour
)

func newDateChange(oldText, text string) dateChange {
	old, oldMonth, oldOK := parseTime(oldText)
	now, month, ok := parseTime(text)
	c := dateChange{oldText: oldText, old: old, by: now.Sub(old), hasMonth: oldOK && oldMonth == ""}
	c.isComparable = ok && oldOK && month == oldMonth || text == oldText && isDate(text)
	c.mayBeSame = c.isComparable && c.by.Abs() <= maxZoneOffset && c.by%(15*time.Minute) == 0
	return c
}

func isDate(text string) bool { return text != "" && text != NoDate }

// FindOlderDate returns the evidence that a sheet is older than one from which rows has learned, or nil if there is none.
func (rows Rows) FindOlderDate(sheet Rows) *OlderDate {
	indexOf := map[string]int{}
	for at, row := range sheet {
		indexOf[row.Snapshot.Participant] = at
	}
	bySheet := map[string][]rowChange{}
	for _, row := range rows {
		at, found := indexOf[row.Snapshot.Participant]
		if !found || row.Snapshot.Participant == "" {
			continue
		}
		old, now := row.Snapshot, sheet[at].Snapshot
		c := rowChange{at, old, now, newDateChange(old.Submitted, now.Submitted), newDateChange(old.Graded, now.Graded)}
		c.graded.mayBeSame = c.graded.mayBeSame && (now.Cell.shows(old.Cell) || old.Cell.shows(now.Cell))
		bySheet[old.Sheet] = append(bySheet[old.Sheet], c)
	}
	for _, known := range slices.Sorted(maps.Keys(bySheet)) {
		if older := findOlderDate(bySheet[known]); older != nil {
			return older
		}
	}
	return nil
}

// findOlderDate compares the new sheet with one known sheet.
func findOlderDate(changes []rowChange) *OlderDate {
	zones := compareZones(changes)
	var grade, submission *OlderDate
	for _, c := range changes {
		submitted, graded := c.directions(zones)
		switch {
		case submitted == forward || graded == forward:
			return nil
		case graded == back:
			grade = cmp.Or(grade, &OlderDate{c.at, "grade", c.now.Graded, c.old.Graded})
		case submitted == back:
			submission = cmp.Or(submission, &OlderDate{c.at, "submission", c.now.Submitted, c.old.Submitted})
		}
	}
	return cmp.Or(grade, submission)
}

// A direction says how a date has moved from a known sheet to the new one.
type direction int

const (
	unknown direction = iota
	unmoved
	forward
	back
)

// directions returns how the row's dates have moved. A missing date of submission shows nothing, because a submission can
// be removed. The date of a grade stays even if the grade is deleted, and disappears only with a new attempt.
func (c rowChange) directions(zones zoneDifference) (submitted, graded direction) {
	submitted, graded = zones.direction(c.submitted), zones.direction(c.graded)
	hasNoSubmission := c.old.Submitted == NoDate && c.now.Submitted == NoDate
	isSameAttempt := (submitted == unmoved || hasNoSubmission) && c.old.IsReopened == c.now.IsReopened
	isBeforeFirstAttempt := c.now.Submitted == NoDate && c.now.IsEmpty && c.old.Group == c.now.Group
	switch {
	case (isSameAttempt || isBeforeFirstAttempt) && isDate(c.old.Graded) && c.now.Graded == NoDate:
		graded = back
	case isSameAttempt && c.old.Graded == NoDate && isDate(c.now.Graded):
		graded = forward
	}
	if c.old.Group != c.now.Group { // the person's new group may have handed in at any time
		submitted = unknown
	}
	return submitted, graded
}

// A zoneDifference is what the dates of two sheets reveal about their time zones.
type zoneDifference struct {
	offset      time.Duration
	isKnown     bool
	seasons     map[time.Time]bool // those in which some date confirms the offset; see season
	clockMargin time.Duration      // 12 hours if a sheet may have unknown words for AM and PM
}

// compareZones takes the most common change of a date for the offset between the time zones. Equal dates count once,
// because an upload changes many dates alike.
func compareZones(changes []rowChange) zoneDifference {
	byOffset := map[time.Duration]map[string]dateChange{}
	isOldClear, isNewClear := false, false
	for _, c := range changes {
		isOldClear = isOldClear || showsHalfOfDay(c.old.Submitted) || showsHalfOfDay(c.old.Graded)
		isNewClear = isNewClear || showsHalfOfDay(c.now.Submitted) || showsHalfOfDay(c.now.Graded)
		for _, date := range []dateChange{c.submitted, c.graded} {
			if !date.mayBeSame {
				continue
			}
			if byOffset[date.by] == nil {
				byOffset[date.by] = map[string]dateChange{}
			}
			byOffset[date.by][date.oldText] = date
		}
	}
	z := zoneDifference{seasons: map[time.Time]bool{}}
	for _, offset := range slices.Sorted(maps.Keys(byOffset)) {
		// A single date may have moved by a possible offset by chance.
		if len(byOffset[offset]) > max(1, len(byOffset[z.offset])) {
			z.offset = offset
		}
	}
	z.isKnown = byOffset[z.offset] != nil
	for _, date := range byOffset[z.offset] {
		if start := z.season(date); !start.IsZero() {
			z.seasons[start] = true
		}
	}
	if !isOldClear || !isNewClear {
		z.clockMargin = 12 * time.Hour
	}
	return z
}

func (z zoneDifference) direction(c dateChange) direction {
	switch moved := c.by - z.offset; {
	case !c.isComparable:
		return unknown
	case moved == 0:
		return unmoved
	case moved.Abs() <= z.margin(c)+z.clockMargin:
		return unknown
	case moved < 0:
		return back
	}
	return forward
}

// margin returns how far a date can seem to move because of time zones alone.
func (z zoneDifference) margin(c dateChange) time.Duration {
	switch {
	case !z.isKnown:
		return maxZoneOffset
	case c.mayBeSame && (c.by-z.offset)%time.Hour == 0, !z.seasons[z.season(c)]:
		return maxSeasonalShift
	}
	return 0
}

// season returns the start of the period between two clock changes in which the known date lies. The offset is constant
// within such a period. The result is zero if the date is too near to a change, or if its month is unknown.
func (z zoneDifference) season(c dateChange) time.Time {
	near := z.offset.Abs() + 4*time.Hour // clocks change by 4 in the morning, in either zone
	start := lastClockChange(c.old.Add(near))
	if !c.hasMonth || c.old.Sub(start) < near {
		return time.Time{}
	}
	return start
}
