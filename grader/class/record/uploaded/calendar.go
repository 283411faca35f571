package uploaded

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"
)

// monthNames has the months as they appear in dates, with one line for each language whose statuses isrgrade reads.
const monthNames = `
january february march april may june july august september october november december
gener febrer març abril maig juny juliol agost setembre octubre novembre desembre
januar februar märz april mai juni juli august september oktober november dezember
enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre
urtarrila otsaila martxoa apirila maiatza ekaina uztaila abuztua iraila urria azaroa abendua
janvier février mars avril mai juin juillet août septembre octobre novembre décembre
xaneiro febreiro marzo abril maio xuño xullo agosto setembro outubro novembro decembro
januari februari maret april mei juni juli agustus september oktober november desember
gennaio febbraio marzo aprile maggio giugno luglio agosto settembre ottobre novembre dicembre
sausio vasario kovo balandžio gegužės birželio liepos rugpjūčio rugsėjo spalio lapkričio gruodžio
januari februari maart april mei juni juli augustus september oktober november december
janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro
января февраля марта апреля мая июня июля августа сентября октября ноября декабря
januari februari mars april maj juni juli augusti september oktober november december`

var (
	months = sync.OnceValue(func() map[string]time.Month {
		byName := map[string]time.Month{}
		for i, name := range strings.Fields(monthNames) {
			byName[name] = time.Month(i%12 + 1)
		}
		return byName
	})
	// namedMonthPattern matches a date whose only numbers are the day and the year, in either order.
	// numberedMonthPattern matches year, month and day. Three numbers in any other order are ambiguous.
	namedMonthPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^\D*(?:\d\d?(\D+)(\d{4})|(\d{4})(\D+)\d\d?)\D*$`)
	})
	numberedMonthPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^\D*(\d{4})\D+(\d\d?)\D+\d\d?\D*$`)
	})
)

// parseTime returns a worksheet's date as if its time zone were UTC. If the name of the month is unknown, the time is in
// January, and unknownMonth has that name and the year. Two times can be compared only if that text is the same.
func parseTime(text string) (at time.Time, unknownMonth string, ok bool) {
	date, ok := parseDate(text)
	in := func(yearText string, month time.Month) time.Time {
		year, _ := strconv.Atoi(yearText)
		return time.Date(year, month, date.day, 0, 0, 0, 0, time.UTC).Add(date.clock)
	}
	text = strings.ToLower(clockPattern().ReplaceAllString(text, ""))
	if found := numberedMonthPattern().FindStringSubmatch(text); found != nil {
		month, _ := strconv.Atoi(found[2])
		return in(found[1], time.Month(month)), "", ok
	}
	found := namedMonthPattern().FindStringSubmatch(text)
	if found == nil {
		return at, "", false
	}
	year, name := found[2]+found[3], found[1]+found[4]
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if month, isMonth := months()[word]; isMonth {
			return in(year, month), "", ok
		}
	}
	return in(year, time.January), name + year, ok && strings.ContainsFunc(name, unicode.IsLetter)
}

// showsHalfOfDay reports whether a date proves that its format tells morning from afternoon in a way that parseDate reads.
func showsHalfOfDay(text string) bool {
	date, ok := parseDate(text)
	return ok && (date.clock >= 13*time.Hour || clockPattern().FindStringSubmatch(text)[3] != "")
}

// lastClockChange returns the start of the last Sunday, up to the given time, on which daylight saving time began or ended
// in North America, Europe, Australia or New Zealand.
func lastClockChange(at time.Time) time.Time {
	sunday := at.Truncate(24*time.Hour).AddDate(0, 0, -int(at.Weekday()))
	for ; ; sunday = sunday.AddDate(0, 0, -7) {
		day := sunday.Format("01-02")
		for _, span := range [][2]string{{"03-08", "03-14"}, {"03-25", "04-07"}, {"09-24", "10-07"}, {"10-25", "11-07"}} {
			if span[0] <= day && day <= span[1] {
				return sunday
			}
		}
	}
}

// IsEarlier reports whether one date of a worksheet is known to precede another of the same worksheet.
func IsEarlier(date, other string) bool {
	first, firstMonth, isFirstRead := parseTime(date)
	second, secondMonth, isSecondRead := parseTime(other)
	return isFirstRead && isSecondRead && firstMonth == secondMonth && first.Before(second)
}
