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

// pageHas returns a function that requires a page to have a table's row with the given cells, one after another.
func pageHas(t *testing.T, path string) func(cells ...any) {
	text := regexp.MustCompile("`|(\\d),(\\d)").ReplaceAllString(readFile(t, path), "$1$2")
	return func(cells ...any) {
		t.Helper()
		if row := fmt.Sprintf("|"+strings.Repeat(" %v |", len(cells)), cells...); !strings.Contains(text, row) {
			t.Errorf("%s does not have the counts of counts.txt: %s", path, row)
		}
	}
}

func TestTheTablesHaveTheRecordedCounts(t *testing.T) {
	c, has := recorded(t), pageHas(t, "docs/development/performance.md")
	accuracy := func(track, set string, runs int, options string) {
		of := func(name string) count { return c[track+"/"+strings.ReplaceAll(set, "-", "")+"/"+name+options] }
		has(track, set, runs, of("sound").all, of("precision").percent(), of("recall").percent(), of("sound").bad())
	}
	mutants := func(row string) {
		of := func(name string) count { return c["mutants/"+row+"/"+name] }
		has(row, of("killed").all, of("killed").bad(), of("killed-varied").bad(), of("within-1-point"), of("unlisted").bad())
	}
	locations := func(set, columns string) {
		var cells []any
		for column := range strings.FieldsSeq(columns) {
			cells = append(cells, c["locations/"+set+"/"+column])
		}
		has(cells...)
	}
	for _, track := range []string{"isr", "produce", "kafka", "failover"} {
		accuracy(track, "held-out", 150, "")
		mutants(track)
	}
	exact := c["isr/mistakes/exact"]
	has("isr", "catalogue", 150, exact.all, fmt.Sprint(exact.good, " exact |"), c["isr/mistakes/sound"].bad())
	has(c["isr/lesson/precision"], c["isr/lesson/recall"])
	has(c["isr/lesson-output/precision"], c["isr/lesson-output/recall"])
	has(c["isr/forms/flagged"])
	mutants("all")
	for track, options := range map[string]string{"isr": ",scale=10", "failover": ",scale=2", "kafka": ",scale=10"} {
		exam := c["exam/"+track+options]
		has(track, exam.all, exam.good)
	}
	locations("languages", "C C++ Go Java JavaScript Python Rust found")
	locations("tracks", "produce kafka failover")
	has(c["claims/midwork/first"])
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
	all, tuned := c["mutants/all/killed"], c["mutants/isr/killed"]
	want := []string{
		c["isr/lesson/recall"].String(),
		c["locations/languages/found"].String(),
		count{good: all.good - tuned.good, all: all.all - tuned.all}.String(),
		"a class of " + measured(`grades (\d+) submissions`),
		measured(`Python \| (\S+ minutes) `),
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
