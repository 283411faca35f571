package late

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"isrgrade/internal/textfmt"
)

// This file reads and writes lengths of time, in the forms that people and platforms use.

// A Duration is a number of seconds.
type Duration int64

// The units of a [Duration]. A day has 24 hours, also when the clocks change.
const (
	Second  Duration = 1
	Minute           = 60 * Second
	Hour             = 60 * Minute
	Day              = 24 * Hour
	Forever          = 100_000 * Day
)

// A unit has an English name as in Moodle, and the words that stand for it. Those are separated by spaces, and cover
// the main languages of Moodle's worksheet.
type unit struct {
	size        Duration
	name, words string
}

func units() []unit {
	return []unit{
		{Day, "day", "d day days tag tage tagen día días dia dias dies jour jours giorno giorni dag dagen dagar"},
		{Hour, "hour", "h hr hrs hour hours stunde stunden hora horas hores heure heures ora ore uur uren timmar"},
		{Minute, "min", "m min mins minute minutes minuten minuto minutos minuti minut minuts minuut minuter"},
		{Second, "sec", "s sec secs second seconds sek sekunde sekunden segundo segundos seconde secondes secondi"},
	}
}

// String returns the duration in words, as in "1 day 2 hours".
func (d Duration) String() string {
	var parts []string
	for _, u := range units() {
		if d >= u.size {
			parts = append(parts, textfmt.Plural(int64(d/u.size), u.name, u.name+"s"))
		}
		d %= u.size
	}
	return strings.Join(parts, " ")
}

var (
	termPattern  = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(\d{1,6})\pZ*(\pL+)`) })
	clockPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^(-?)(\d+):(\d\d):(\d\d)$`) })
	// numberPattern matches a number, perhaps with a unit. A comma before three digits may separate thousands.
	numberPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^([-−]?)(\d{1,5}(?:\.\d+|,\d\d?)?)\pZ*(\pL*)$`)
	})
)

// sumTerms adds up the numbers with units in a text, and returns the largest unit and the rest of the text. That unit
// is 0 if there is no term, or an unknown unit.
func sumTerms(text string) (sum, largest Duration, rest string) {
	for _, term := range termPattern().FindAllStringSubmatch(strings.ToLower(text), -1) {
		at := slices.IndexFunc(units(), func(u unit) bool { return slices.Contains(strings.Fields(u.words), term[2]) })
		if at < 0 {
			return 0, 0, text
		}
		count, _ := strconv.Atoi(term[1]) // The pattern allows only a few digits.
		sum += Duration(count) * units()[at].size
		largest = max(largest, units()[at].size)
	}
	return sum, largest, termPattern().ReplaceAllString(text, "")
}

// DurationAdvice tells a user what [ParseDuration] takes.
const DurationAdvice = "give 0, or whole numbers with units, as in 15m, 36h, 3d or 1d 2h"

// ParseDuration reads a time that a person has written, such as "1d 2h" or "15 minutes", and reports whether it is one.
func ParseDuration(text string) (Duration, bool) {
	sum, largest, rest := sumTerms(text)
	return sum, text == "0" || largest > 0 && strings.TrimSpace(rest) == "" && sum < Forever
}

// FromWorksheet reads the part of a status in which Moodle's worksheet says how late the work is. Moodle prints the
// largest unit and the next one, and cuts off the rest, so "1 day late" is from 24 to under 25 hours.
func FromWorksheet(text string) Lateness {
	sum, largest, rest := sumTerms(text)
	if sum == 0 || sum >= Forever || strings.ContainsAny(rest, "0123456789") {
		return inWords(text)
	}
	precision := map[Duration]Duration{Day: Hour, Hour: Minute, Minute: Second, Second: Second}[largest]
	return Lateness{IsKnown: true, Min: sum, Max: sum + precision - Second}
}

// inWords returns the lateness of work about which there is only a text that cannot be read as a time.
func inWords(text string) Lateness {
	l := Marked()
	l.SourceText = text
	return l
}

// FromCell reads a cell of a roster's column for lateness, which has a time, or says yes or no. A negative time is what
// a spreadsheet's formula gives for early work. Any other word beside a time may change its meaning, so it is not read.
// The lateness of a cell that cannot be read is unknown, and has the cell as its Words.
func FromCell(cell string) Lateness {
	text := strings.ToLower(clockPattern().ReplaceAllString(cell, "${1}${2}h ${3}m ${4}s")) // Gradescope's form
	if d, isTime := ParseDuration(text); isTime {
		return By(d)
	}
	if _, isEarly := ParseDuration(strings.TrimSuffix(strings.TrimLeft(text, "-−"), " early")); isEarly {
		return By(0)
	}
	if _, isOfMoodle := ParseDuration(strings.TrimSuffix(text, " late")); isOfMoodle {
		return FromWorksheet(cell)
	}
	switch strings.Trim(text, "0:.,-–— ") {
	case "", "n", "no", "false", "on time", "on-time", "ontime", "not late", "early", "none":
		return By(0)
	case "y", "yes", "true", "late", "x":
		return Marked()
	}
	return Lateness{SourceText: cell}
}

// PlainTime rewrites a time that a person has typed as one that [FromCell] reads exactly, such as "2 days late" as
// "2 days". A bare number gets the given unit, which may be "". Any other cell stays as it is.
func PlainTime(cell, unit string) string {
	text := strings.TrimSuffix(strings.TrimPrefix(strings.ToLower(cell), "late by "), " late")
	text = strings.NewReplacer(", ", " ", " and ", " ").Replace(text)
	if number := numberPattern().FindStringSubmatch(text); number != nil {
		count, _ := strconv.ParseFloat(strings.Replace(number[2], ",", ".", 1), 64) // The pattern has checked it.
		size, _ := ParseDuration("1" + cmp.Or(number[3], unit))
		// With small units, "1.440" may have a separator of thousands too.
		if size >= Hour || size > 0 && !strings.ContainsAny(number[2], ".,") {
			return number[1] + cmp.Or(Duration(math.Round(count*float64(size))).String(), "0")
		}
	}
	if _, isTime := ParseDuration(text); isTime {
		return text
	}
	return cell
}

// HasTime reports whether a cell that [FromCell] can read gives a time, even 0, and not just yes or no.
func HasTime(cell string) bool { return strings.ContainsAny(cell, "0123456789") }
