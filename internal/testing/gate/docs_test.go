package gate

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

func (c count) String() string { return fmt.Sprintf("%d of %d", c.good, c.all) }

func (c count) bad() int { return c.all - c.good }

func (c count) percent() string {
	return strings.Replace(fmt.Sprintf("%.1f%%", 100*float64(c.good)/float64(c.all)), "100.0", "100", 1)
}

// pageSays returns a function that requires a page to have a formatted text. It ignores the page's line breaks,
// backquotes and thousands separators.
func pageSays(t *testing.T, path string) func(format string, args ...any) {
	text := regexp.MustCompile("`|(\\d),(\\d)").ReplaceAllString(readFile(t, path), "$1$2")
	text = strings.ReplaceAll(text, "\n", " ")
	return func(format string, args ...any) {
		t.Helper()
		if want := fmt.Sprintf(format, args...); !strings.Contains(text, want) {
			t.Errorf("%s does not have the counts of counts.txt: %s", path, want)
		}
	}
}

func TestTheTablesHaveTheRecordedCounts(t *testing.T) {
	c, says := recorded(t), pageSays(t, "docs/development/performance.md")
	has := func(cells ...any) { says("|"+strings.Repeat(" %v |", len(cells)), cells...) }
	for _, track := range []string{"isr", "produce", "kafka", "failover"} {
		of := func(name string) count { return c[track+"/heldout/"+name] }
		has(track, "held-out", of("sound").all, of("precision").percent(), of("recall").percent(), of("sound").bad())
		of = func(name string) count { return c["mutants/"+track+"/"+name] }
		killed := of("killed")
		has(track, killed.all, killed.bad(), of("killed-varied").bad(), of("within-1-point"), of("unlisted").bad())
	}
	exact := c["isr/mistakes/exact"]
	has("isr", "catalogue", exact.all, fmt.Sprint(exact.good, " exact |"), c["isr/mistakes/sound"].bad())
	has(c["isr/lesson/precision"], c["isr/lesson/recall"])
	has(c["isr/lesson-output/precision"], c["isr/lesson-output/recall"])
	says(" %v other forms", c["isr/forms/flagged"])
	says("true for %v:", c["claims/midwork/first"])
	for _, track := range []string{"isr", "failover", "kafka"} {
		exam := c["exam/"+track]
		has(track, exam.all, exam.good)
	}
	var languages []any
	for column := range strings.FieldsSeq("C C++ Go Java JavaScript Python Rust found") {
		languages = append(languages, c["locations/languages/"+column])
	}
	has(languages...)
	says(" %v are faulty", c["locations/languages/faulty"])
	for _, track := range []string{"produce", "kafka", "failover"} {
		says(" %v in %s", c["locations/tracks/"+track], track)
	}
}

// The README repeats a few figures of counts.txt and performance.md. Its section must have these numbers and no others.
func TestTheReadmeRepeatsTheMeasuredFigures(t *testing.T) {
	c, page := recorded(t), readFile(t, "docs/development/performance.md")
	measured := func(pattern string) string {
		found := regexp.MustCompile(pattern).FindAllStringSubmatch(page, -1)
		if len(found) != 1 {
			t.Fatalf("performance.md has %d matches of %s, want 1", len(found), pattern)
		}
		return found[0][1]
	}
	want := []string{
		c["isr/heldout/recall"].percent(),
		c["isr/heldout/precision"].percent(),
		c["locations/languages/found"].String(),
		"a class of " + measured(`grades (\d+) submissions`),
		measured(`Python took\s(\S+ minutes)`),
		measured(`slowest class takes\s(\S+ times)`),
	}

	_, section, _ := strings.Cut(readFile(t, "README.md"), "\n## Figures\n")
	section, _, _ = strings.Cut(section, "\n## ")
	section = strings.ReplaceAll(section, ",", "")
	for _, figure := range want {
		if !strings.Contains(section, " "+figure+" ") {
			t.Errorf("README.md does not have the figure %q", figure)
		}
		section = strings.Replace(section, " "+figure+" ", " ", 1)
	}
	if others := regexp.MustCompile(`\d[\d.]*`).FindAllString(section, -1); len(others) > 0 {
		t.Errorf("README.md has the numbers %q, which match no measurement", others)
	}
}
