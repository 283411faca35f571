package uploaded

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Moodle writes a worksheet's dates in the language and time zone of the teacher who downloads it, and names neither. This file
// tells such a change from a resubmission: another time zone moves the dates of the whole class by the same offset.

// A localDate holds what can be read of a date in any language.
type localDate struct {
	month time.Month // 0 unless the name is English
	day   int
	clock time.Duration // the time since midnight
}

var (
	clockPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?i)\b(\d\d?)[:.h](\d\d)(?:\pZ*([ap])\.?\pZ?m\b|\D*$)`)
	})
	dayPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\b\d\d?\b`) })
)

// parseDate parses a date such as "Monday, 28 December 2026, 10:45 PM" or "Montag, 28. Dezember 2026, 22:45".
func parseDate(text string) (date localDate, ok bool) {
	clock := clockPattern().FindStringSubmatch(text)
	days := dayPattern().FindAllString(clockPattern().ReplaceAllString(text, ""), -1)
	if clock == nil || days == nil {
		return date, false
	}
	hour, _ := strconv.Atoi(clock[1])
	minute, _ := strconv.Atoi(clock[2])
	switch strings.ToLower(clock[3]) {
	case "a":
		hour %= 12
	case "p":
		hour = hour%12 + 12
	}
	date.clock = time.Duration(60*hour+minute) * time.Minute
	date.day, _ = strconv.Atoi(days[len(days)-1]) // a month that is a number, as in Japanese, precedes the day
	for month := time.January; month <= time.December; month++ {
		if strings.Contains(text, month.String()) {
			date.month = month
		}
	}
	return date, true
}

// offsetFrom returns how much later d is than old, and reports whether two time zones can differ by that much.
func (d localDate) offsetFrom(old localDate) (time.Duration, bool) {
	const day = 24 * time.Hour
	days := d.day - old.day
	switch {
	case d.day == 1 && old.day >= 28:
		days = 1
	case old.day == 1 && d.day >= 28:
		days = -1
	case d.month != 0 && old.month != 0 && d.month != old.month:
		return 0, false
	}
	offset := time.Duration(days)*day + d.clock - old.clock
	return offset, offset.Abs() < day && offset%(15*time.Minute) == 0
}

// dateChanges compares the dates of a sheet with those of earlier sheets. Its maps have one key for each submission, so that
// the members of a group count once.
type dateChanges struct {
	unchanged map[string]bool                  // the submissions whose date has a known text
	moved     map[time.Duration]map[string]int // by offset, the submissions that it may explain, with their day of the month
	anyMoved  map[string]bool
}

// add records the date of a submission, and returns the offsets that would turn one of its known dates into this one.
func (c dateChanges) add(id, text string, known []string) (offsets []time.Duration) {
	date, ok := parseDate(text)
	for _, oldText := range known {
		old, oldOK := parseDate(oldText)
		offset, isPossible := date.offsetFrom(old)
		if !ok || !oldOK || !isPossible {
			continue
		}
		if oldText == text {
			c.unchanged[id] = true
			continue
		}
		if c.moved[offset] == nil {
			c.moved[offset] = map[string]int{}
		}
		c.moved[offset][id] = old.day
		c.anyMoved[id] = true
		offsets = append(offsets, offset)
	}
	return offsets
}

// isTimeZone reports whether the date of a submission has moved by offset because the sheet has another time zone or language.
func (c dateChanges) isTimeZone(id string, offset time.Duration) bool {
	if count := len(c.moved[offset]); count > 1 || len(c.unchanged) > 0 {
		return count > 1 && 2*count > len(c.unchanged)
	}
	// A single date has nothing to be compared with, but a resubmission would have made it later.
	if len(c.anyMoved) == 1 {
		return offset <= 0
	}
	// Daylight saving time may have begun or ended between this submission and the others.
	return slices.ContainsFunc([]time.Duration{offset - time.Hour, offset + time.Hour}, func(near time.Duration) bool {
		for _, day := range c.moved[near] {
			if day == c.moved[offset][id] {
				return false
			}
		}
		return near != 0 && len(c.moved[near]) > 0
	})
}

// MarkRewrittenDates returns the rows of a new sheet, with a mark on each date that is a known one in another time zone or
// language. [Rows.Updater] does not take a marked date for a resubmission.
func (rows Rows) MarkRewrittenDates(sheet Rows) Rows {
	changes := dateChanges{map[string]bool{}, map[time.Duration]map[string]int{}, map[string]bool{}}
	find := rows.finder()
	offsets := make([][]time.Duration, len(sheet))
	for i, row := range sheet {
		offsets[i] = changes.add(cmp.Or(row.ID, row.person()), row.Submission.Date(), find(row).Submission.Dates)
	}
	sheet = slices.Clone(sheet)
	for i, row := range sheet {
		sheet[i].Submission.isRewritten = slices.ContainsFunc(offsets[i], func(offset time.Duration) bool {
			return changes.isTimeZone(cmp.Or(row.ID, row.person()), offset)
		})
	}
	return sheet
}

// canCompare reports whether two dates can be told apart even if they are in different languages.
func canCompare(a, b string) bool {
	_, okA := parseDate(a)
	_, okB := parseDate(b)
	return okA && okB || a == NoDate || b == NoDate
}

// MayBeSameDate reports whether two dates of worksheets can be the same moment in different time zones or languages.
func MayBeSameDate(a, b string) bool {
	first, okA := parseDate(a)
	second, okB := parseDate(b)
	_, isPossible := second.offsetFrom(first)
	return !okA || !okB || isPossible
}
