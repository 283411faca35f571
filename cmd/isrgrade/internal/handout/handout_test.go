package handout_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/handout"
	"isrgrade/internal/testing/tier"
)

func markdown(t *testing.T, track cases.Track) string {
	t.Helper()
	text, err := handout.Markdown(&track)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func plainISR() cases.Track {
	exercise, _ := tracks.Find("isr")
	return exercise.Track
}

func course(t *testing.T) cases.Track {
	t.Helper()
	track, err := dialect.Open(plainISR(), dialect.Course)
	if err != nil {
		t.Fatal(err)
	}
	return track
}

// shortDialect has only the required keys.
const shortDialect = `track: isr
header: {REPLICAS: "brokers {replicas}", LAG_MAX: "lag {lag_max}", MIN_ISR: "quorum {min_isr}"}
commands: {APPEND: "produce {t} {records}", FETCH: "fetch {t} {follower} {offset}", STATUS: "show {t}"}
replies: {STATUS: "{t}: leo={leo} hw={hw} isr=[{isr}] writes={writes}"}
`

func fromFile(t *testing.T, text string) cases.Track {
	t.Helper()
	track, err := dialect.Parse(plainISR(), "mine.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return track
}

func TestAHandoutRefersToNothingOutsideItself(t *testing.T) {
	all := []cases.Track{course(t), fromFile(t, shortDialect)}
	for _, exercise := range tracks.Exercises() {
		all = append(all, exercise.Track)
	}
	for _, track := range all {
		text := markdown(t, track)
		if found := regexp.MustCompile(`.*(\.md\b|docs/|pictures/|!\[).*`).FindString(text); found != "" {
			t.Errorf("%s names a file of the repository: %s", track.ID, found)
		}
		page, err := handout.HTML([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		links := regexp.MustCompile(`(?:href|src)="([^"]*)"`).FindAllStringSubmatch(string(page), -1)
		links = slices.DeleteFunc(links, func(link []string) bool { return link[1] == "data:," })
		if want := strings.Count(text, "]("); len(links) != want {
			t.Errorf("%s: the page has %d links, and the Markdown has %d", track.ID, len(links), want)
		}
		for _, link := range links {
			if id, isAnchor := strings.CutPrefix(link[1], "#"); !isAnchor || !strings.Contains(string(page), ` id="`+id+`"`) {
				t.Errorf("%s: the link to %s leads nowhere", track.ID, link[1])
			}
		}
	}
}

// checkExamples checks that the example traces are valid in the track's dialect and have the right replies,
// and that no line in the default format is left.
func checkExamples(t *testing.T, track cases.Track) {
	text := markdown(t, track)
	blocks := regexp.MustCompile("(?s)```trace\n(.*?\n)```\n").FindAllStringSubmatch(text, -1)
	if len(blocks) != 2 {
		t.Fatalf("%d example traces, want 2", len(blocks))
	}
	for _, block := range blocks {
		trace, err := track.Parse("example", []byte(block[1]))
		if err != nil {
			t.Fatal(err)
		}
		var input, output string
		for line := range strings.Lines(block[1]) {
			if reply, isReply := strings.CutPrefix(line, "> "); isReply {
				output += reply
			} else if !strings.HasPrefix(line, "#") {
				input += line
			}
		}
		if input != string(trace.Input()) || output != string(trace.Output()) {
			t.Errorf("the example\n%s\nshould have the input\n%s\nand the output\n%s", block[1], trace.Input(), trace.Output())
		}
	}
	if found := regexp.MustCompile(`.*(t=\d+ [A-Z]|WRITES|APPEND n|id offset).*`).FindString(text); found != "" {
		t.Errorf("this line is in the default format: %s", found)
	}
}

func TestTheExamplesAreRightInTheCourse(t *testing.T) { checkExamples(t, course(t)) }

// randomDialect is the text of a dialect file, and the formats of the lines in it.
type randomDialect struct {
	file    string
	formats []string
}

// drawDialect separates the values by text that has a meaning in Markdown.
func drawDialect(t *rapid.T) (d randomDialect) {
	gaps := rapid.SliceOfN(rapid.SampledFrom([]string{" ", "  ", " | ", " `", " <b>", " *"}), 1, 2).Draw(t, "gaps")
	line := func(name, keyword string, values ...string) string {
		gap := rapid.SampledFrom(gaps).Draw(t, "gap")
		format := keyword + gap + "{" + strings.Join(rapid.Permutation(values).Draw(t, "values"), "}"+gap+"{") + "}"
		d.formats = append(d.formats, format)
		return fmt.Sprintf("  %s: %q\n", name, format)
	}
	header := []string{line("LAG_MAX", "lag", "lag_max"), line("MIN_ISR", "quorum", "min_isr"), line("REPLICAS", "brokers", "replicas")}
	d.file = "track: isr\nheader:\n" + strings.Join(rapid.Permutation(header).Draw(t, "header"), "") +
		"commands:\n" + line("APPEND", "put", "t", "records") + line("FETCH", "get", "t", "follower", "offset") + line("STATUS", "show", "t") +
		"replies:\n" + line("STATUS", "state", "t", "leo", "hw", "isr", "writes") +
		fmt.Sprintf("separators: {isr: %q}\n", rapid.SampledFrom([]string{",", ";", "/"}).Draw(t, "separator")) +
		"words: {OK: up, NOT_ENOUGH_REPLICAS: down}\n"
	return d
}

func TestSampledTheExamplesAreRightInAnyDialect(t *testing.T) {
	for round := range tier.Rounds(t, 8, 40) {
		seed := int(tier.SeedFrom(round))
		d := rapid.Custom(drawDialect).Example(seed)
		track := fromFile(t, d.file)
		checkExamples(t, track)
		first, _, _ := strings.Cut(markdown(t, track), "## In five minutes")
		for _, format := range d.formats {
			if !strings.Contains(first, format) {
				t.Errorf("the first section lacks %q:\n%s", format, first)
			}
		}
	}
}

func TestAHandoutSaysWhatItsDialectChanges(t *testing.T) {
	for name, test := range map[string]struct {
		track      cases.Track
		has, lacks []string
	}{
		"course": {course(t), []string{
			"| FETCH | `FETCH {t} {follower} {offset}` |", "t=130 isr=5,6,7 hw=2 leo=4 writable=yes", "`yes` if writes are accepted, and otherwise `no`",
			"The MIN_ISR line may be absent. Its value is then 1.", "any value from 40 up", "| a time, or LAG_MAX | 0 to 1000000000 |",
			"ascending order", "begin at time 0", "- The program raises the HW only at STATUS.", "-o main.py", "those never count",
		}, []string{"64-bit", "need not come at 0", "in any order", "accepts none of them", "leader.py"}},
		"nothing open": {fromFile(t, shortDialect), []string{
			"    brokers 5 6 7\n    lag 500\n    quorum 2\n", "Use 64-bit", "0 to 10^18", "need not come at 0", "accepts none of them", "3-shrink/exactly-lag-max",
		}, []string{"leaves open", "may be absent", "course"}},
		"large numbers, and a case left out": {fromFile(t, shortDialect+"open: {max_number: 5000000000, skip: [3-shrink/exactly-lag-max]}\n"), []string{
			"| a broker id | 0 to 2^31-1 |", "| a time, or LAG_MAX | 0 to 5000000000 |", "Use 64-bit",
		}, []string{"exactly-lag-max"}},
		"a name with control characters": {fromFile(t, shortDialect+`name: "a\e[2J\n# b"`+"\n"), nil, []string{"\x1b", "\n# b"}},
	} {
		text := markdown(t, test.track)
		for _, words := range test.has {
			if !strings.Contains(text, words) {
				t.Errorf("%s: the handout lacks %q", name, words)
			}
		}
		for _, words := range test.lacks {
			if strings.Contains(text, words) {
				t.Errorf("%s: the handout has %q", name, words)
			}
		}
	}
}

func TestAFolderRunsItsProgramInItsOwnLanguage(t *testing.T) {
	for file, want := range map[string]string{
		"leader.c":  "run `cc -o leader leader.c`, and then `./leader < trace.txt`.",
		"leader.js": "run `node leader.js < trace.txt`.",
	} {
		if got := string(handout.ForFolder([]byte("run `python3 leader.py < trace.txt`."), file)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
