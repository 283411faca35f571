package gradesheet

import (
	"cmp"
	"fmt"
	"io/fs"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// A workbook stores a time as a number of days. Only the number format of its cell shows that it is one.

// numberFormats returns the number format of each style of cells, in lower case and without its literal text, colors
// and locale. Of the built-in formats, it knows only those of times.
func numberFormats(book fs.FS) (map[int]string, error) {
	type format struct {
		ID   int    `xml:"numFmtId,attr"`
		Code string `xml:"formatCode,attr"`
	}
	var styles struct {
		Custom []format `xml:"numFmts>numFmt"`
		Cells  []format `xml:"cellXfs>xf"`
	}
	err := decodeXML(book, "xl/styles.xml", &styles)
	codes := map[int]string{18: "h am/pm", 19: "h am/pm", 20: "h:mm", 21: "h:mm:ss", 45: "mm:ss", 46: "[h]:mm:ss"}
	literal := regexp.MustCompile(`"[^"]*"|[\\_*].|\[[^hms][^]]*]|\[magenta]`)
	for _, custom := range styles.Custom {
		codes[custom.ID] = literal.ReplaceAllString(strings.ToLower(custom.Code), "")
	}
	formats := map[int]string{}
	for style, cell := range styles.Cells {
		formats[style] = codes[cell.ID]
	}
	return formats, err
}

// formatted returns the value of a cell with the given number format: a time as in 26:03:00, and anything else as it
// is stored.
func (c xlsxCell) formatted(format string) string {
	const maxDays = 1000 // A larger number is a date.
	days, err := strconv.ParseFloat(c.Value, 64)
	isTime := strings.ContainsAny(format, "hs") || strings.Contains(format, "[m")
	if err != nil || cmp.Or(c.Type, "n") != "n" || !isTime || !(math.Abs(days) < maxDays) {
		return c.Value
	}
	seconds := int64(math.Round(math.Abs(days) * 24 * 60 * 60))
	if strings.Contains(format, "am/pm") { // A time of day must not pass for a length of time.
		return time.Unix(seconds, 0).UTC().Format("3:04:05 PM")
	}
	text := fmt.Sprintf("%d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
	if days < 0 {
		return "-" + text
	}
	return text
}
