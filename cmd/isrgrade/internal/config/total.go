package config

import (
	"fmt"
	"regexp"
	"strings"

	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// maxTotal keeps the products of a conversion within 64 bits.
const maxTotal = 100 * result.Hundred

// ParseTotal parses the number of points of an assignment. Its error reads like that of [ParsePoints].
func ParseTotal(text string) (result.Total, error) {
	points, err := ParsePoints(text)
	if err != nil || *points == 0 || *points > maxTotal {
		return 0, fmt.Errorf("%q; %s", text, adviceFor(text, totalAdvice))
	}
	return result.NewTotal(*points), nil
}

const totalAdvice = "give a number above 0 and up to 10000 with at most two decimals, as in 20"

// Total returns the points that the assignment is worth. [Config.Validate] reports an invalid number.
func (c Config) Total() result.Total {
	total, _ := ParseTotal(string(c.Points))
	return total
}

func (c *Config) checkTotal() error {
	if _, err := ParseTotal(string(c.Points)); err != nil && c.Points != "" {
		return c.errorAt(manifest.TotalKey, adviceFor(string(c.Points), totalAdvice), "it is %q", c.Points)
	}
	return nil
}

// withoutDefaultTotal returns the configuration with one spelling of its total, which is none for 100.
func (c Config) withoutDefaultTotal() Config {
	total := c.Total()
	c.Points = ""
	if total != 0 {
		c.Points = weight(total.String())
	}
	return c
}

// ChangeOfTotal returns a note if the assignment was worth other points in the earlier settings of an output folder or
// export. Those may be nil, or lack their file, and then tell nothing. The argument effect continues the sentence.
func (c Config) ChangeOfTotal(earlier *Config, effect string) []string {
	if earlier == nil || earlier.IsEmpty() || earlier.Total() == c.Total() {
		return nil
	}
	const text = `the points change from %s to %s, %s; to undo that, write "%s: %[1]s" in the settings file`
	return []string{fmt.Sprintf(text, earlier.Total(), c.Total(), effect, manifest.TotalKey)}
}

var pointsPattern = regexp.MustCompile(`^\d{1,6}(\.\d{1,2})?$`)

// ParsePoints parses a number of points that the instructor gives. The text of its error begins with the quoted value,
// so the caller must put the start of the sentence before it, as in "--points is ".
func ParsePoints(text string) (*result.Points, error) {
	if !pointsPattern.MatchString(text) {
		const advice = "give a number from 0 with at most two decimals, as in 12.5"
		return nil, fmt.Errorf("%q; %s", text, adviceFor(text, advice))
	}
	points := new(result.Points)
	return points, points.UnmarshalJSON([]byte(text))
}

// ParseAmount is like [ParsePoints], but also takes a percentage, such as "10%".
func ParseAmount(text string) (points *result.Points, isPercent bool, err error) {
	number, isPercent := strings.CutSuffix(text, "%")
	number = strings.TrimSuffix(number, " ")
	if points, err = ParsePoints(number); err != nil {
		const advice = "give a number from 0 with at most two decimals, as in 12.5, or a percentage, as in 10%"
		return nil, false, fmt.Errorf("%q; %s", text, adviceFor(strings.TrimRight(text, " %"), advice))
	}
	return points, isPercent, nil
}

// adviceFor returns the advice for a refused number. It names the cause if the text is a number to its writer, and is
// otherwise the general advice.
func adviceFor(text, general string) string {
	if withPoint := strings.Replace(text, ",", ".", 1); withPoint != text && pointsPattern.MatchString(withPoint) {
		return "write decimals with a point, as in " + withPoint
	}
	number, hasSign := strings.CutSuffix(text, "%")
	if hasSign && pointsPattern.MatchString(strings.TrimSpace(number)) {
		return "leave out the percent sign, and " + general
	}
	return general
}
