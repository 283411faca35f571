package dialect

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/isr"
)

// customDialect differs from the handout in every way that a dialect file allows.
const customDialect = `track: isr
header:
  REPLICAS: "brokers=[{replicas}]"
  MIN_ISR: "quorum={min_isr}"
  LAG_MAX: "lag={lag_max}"
defaults: {min_isr: 1}
commands:
  APPEND: "produce({records}) @{t}"
  FETCH: "{t},pull,{offset},{follower}"
  STATUS: "{t}"
replies:
  STATUS: "{writes} {leo},{hw},{isr} at {t}"
words: {OK: "open", NOT_ENOUGH_REPLICAS: "not open"}
separators: {replicas: ", "}
`

func exerciseInDialect(t testing.TB, name string) gen.Exercise {
	t.Helper()
	exercise := isr.Exercise()
	var err error
	if name == Course {
		exercise.Track, err = Open(exercise.Track, name)
	} else {
		exercise.Track, err = Parse(exercise.Track, "other.yaml", []byte(customDialect))
	}
	if err != nil {
		t.Fatal(err)
	}
	return exercise
}

func TestTraceTranslationRoundTrips(t *testing.T) {
	handout := isr.Exercise()
	for _, name := range []string{Course, "other"} {
		track := exerciseInDialect(t, name)
		rapid.Check(t, func(t *rapid.T) {
			trace, err := gen.Candidate(&handout, gen.Options{Seed: rapid.Uint64().Draw(t, "seed"), Commands: 30}, rapid.IntRange(0, 99).Draw(t, "index"))
			if err != nil {
				t.Fatal(err)
			}
			want := trace.WithReplies().String()
			trace.Model, trace.Config.Absent = track.Model, []string{"MIN_ISR"}
			text := trace.WithReplies().String()
			read, err := track.Parse("translated", []byte(text))
			if err != nil || text == want {
				t.Fatalf("%v in\n%s", err, text)
			}
			for i := range read.Steps {
				for k, reply := range read.Steps[i].Replies {
					read.Steps[i].Replies[k], _ = track.ReadReply(reply)
				}
			}
			if read.Model = handout.Model; read.String() != want {
				t.Fatalf("got\n%s\nwant\n%s", read, want)
			}
		})
	}
}

func TestLinesFollowTheTemplates(t *testing.T) {
	track := exerciseInDialect(t, "other")
	trace, err := track.Parse("trace", []byte("LAG_MAX 5\nMIN_ISR 2\nREPLICAS 7 8\nt=0 APPEND 4\nt=1 FETCH 8 offset 3\nt=2 STATUS\nt=6 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	const want = "brokers=[7, 8]\nquorum=2\nlag=5\nproduce(4) @0\n1,pull,3,8\n2\n6\n" + "open 4,3,7,8 at 2\nnot open 4,4,7 at 6\n"
	if got := string(trace.Input()) + string(trace.Output()); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestThePublicTestsOfTheCourseAreReproduced(t *testing.T) {
	const folder = "../../../shared/course"
	if _, err := os.Stat(folder); err != nil {
		t.Skip("the course's public tests are not beside the repository")
	}
	track := exerciseInDialect(t, Course)
	found, notes := CourseTests(&track.Track, folder)
	if len(found) != 4 || notes != nil {
		t.Fatalf("%d tests, %q", len(found), notes)
	}
	for _, c := range found {
		in, _ := os.ReadFile(folder + "/" + c.Name + ".in")
		out, _ := os.ReadFile(folder + "/" + c.Name + ".out")
		if !bytes.Equal(c.Trace.Input(), in) || string(c.Trace.Output()) != string(out)+"\n" {
			t.Errorf("%s: got\n%s%s", c.Name, c.Trace.Input(), c.Trace.Output())
		}
	}
}

// No case may depend on a point that the course leaves unspecified. This is checked on
// the rendered text, which is what the course's script sees.
func TestCourseCasesAreFairAndExposeEveryOtherMistake(t *testing.T) {
	track, handout := exerciseInDialect(t, Course), isr.Track()
	builtIn, err := track.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	generated, err := gen.Suite(t.Context(), &track, gen.Options{Seed: 2})
	if err != nil {
		t.Fatal(err)
	}
	fair := regexp.MustCompile(`^LAG_MAX \d+\n(MIN_ISR \d+\n)?REPLICAS[ \d]+\n[A-Z]+ 0\b`)
	for _, suite := range [][]cases.Case{builtIn, generated.Cases} {
		if table := gen.Matrix(track.Model, suite); len(table.Mistakes) != 57 || table.Unexposed != nil || table.Unseparated != nil {
			t.Errorf("of %d mistakes, not exposed: %v; not distinguished: %v", len(table.Mistakes), table.Unexposed, table.Unseparated)
		}
		for _, c := range suite {
			text := string(c.Trace.Input()) + string(c.Trace.Output())
			if !fair.MatchString(text) || regexp.MustCompile(`\d{10}`).MatchString(text) || !slices.IsSorted(c.Trace.Config.Brokers) {
				t.Errorf("%s depends on unspecified behavior:\n%s", c.Name, text)
			}
			for _, id := range []string{"hw-not-on-append", "hw-not-on-fetch", "hw-only-at-status"} {
				mutations, _ := handout.ParseMutations(id)
				if fmt.Sprint(c.Trace.RepliesOf(handout.NewSimulator(mutations...))) != fmt.Sprint(c.Trace.Expected()) {
					t.Errorf("%s exposes %s", c.Name, id)
				}
			}
		}
	}
	if !slices.ContainsFunc(builtIn, func(c cases.Case) bool {
		return !bytes.Contains(c.Trace.Input(), []byte("MIN_ISR")) && regexp.MustCompile(`isr=\d+ `).Match(c.Trace.Output())
	}) {
		t.Error("no case would expose a wrong default of MIN_ISR")
	}
}

func TestCourseTextsDoNotUseTheHandoutFormat(t *testing.T) {
	track := exerciseInDialect(t, Course)
	found, err := track.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{fmt.Sprint(track.Catalogue), fmt.Sprint(track.Stages)}
	for _, c := range found {
		texts = append(texts, c.Trace.String())
	}
	if handout := regexp.MustCompile(`.*(WRITES|(LEO|HW|ISR)=\d|t=\d+ [A-Z]{5}|FETCH \d+ offset).{0,40}`).FindString(strings.Join(texts, "\n")); handout != "" {
		t.Errorf("%.300s", handout[max(0, len(handout)-200):])
	}
}

func TestABadFileIsRefusedWithItsLine(t *testing.T) {
	for _, test := range []struct{ old, new, want string }{
		{"track: isr", "track: kafka", `f.yaml:1: track: the dialect is for the track "kafka"`},
		{"{records}", "{count}", "f.yaml:8: commands.APPEND: there is no value {count} in this line; it has {t} {records}"},
		{",{follower}", "", "f.yaml:9: commands.FETCH: {follower} is missing"},
		{"{leo},{hw}", "{leo}{hw}", "f.yaml:12: replies.STATUS: nothing separates {hw}"},
		{"{leo},", "{leo},{leo},", "f.yaml:12: replies.STATUS: {leo} is there twice"},
		{"  STATUS: \"{t}\"\n", "", "f.yaml:8: commands.STATUS: it is missing"},
		{"  APPEND", "  PRODUCE", "f.yaml:8: commands.PRODUCE: there is no such key"},
		{"produce({records}) @{t}", "{t},pull,{records},6", "f.yaml:9: commands.FETCH"},
		{`"not open"`, `"open"`, `f.yaml:13: words.OK: the word is "open"`},
		{"min_isr: 1", "min_isr: 0", "f.yaml:6: defaults.min_isr: it is 0; give 1 or more"},
		{"min_isr: 1", "min_isr: one", "f.yaml:6: "},
		{"separators", "seperators", `f.yaml:14: there is no key "seperators"`},
		{"separators:", "open: {allow: [nothing]}\nseparators:", "f.yaml:14: open.allow"},
		{"separators:", "omit: [lag_max]\nseparators:", "f.yaml:14: omit"},
		{`"lag={lag_max}"`, `"lag={lag_max}`, "f.yaml:"},
	} {
		text := strings.Replace(customDialect, test.old, test.new, 1)
		if _, err := Parse(isr.Track(), "f.yaml", []byte(text)); err == nil || !strings.HasPrefix(err.Error(), test.want) {
			t.Errorf("%q: got %v, want %s", test.new, err, test.want)
		}
	}
}

func TestErrorsInATraceShowTheDialect(t *testing.T) {
	track := exerciseInDialect(t, Course)
	for text, want := range map[string]string{
		"REPLICAS 1 2\nAPPEND 5\n": `in:2: "APPEND 5" is not a command; write "APPEND 0 4", "FETCH 100 6 4" or "STATUS 130"` +
			"; put # before a note",
		"# why\nMIN_ISR 1\nSTATUS 0\n":        `in:3: the header line REPLICAS is missing; write it before the first command, as in "REPLICAS 5 6 7"`,
		"REPLICAS 1 2\nSTATUS 0\nFETCH 1 2 9": `in:3: the offset is "9" and the leader's LEO is 0; ask for an offset from 0 to the leader's LEO, as in FETCH 0 6 4`,
	} {
		if _, err := track.Parse("in", []byte(text)); err == nil || err.Error() != want {
			t.Errorf("got  %v\nwant %s", err, want)
		}
	}
}

func FuzzADialectFileIsReadOrRefused(f *testing.F) {
	f.Add([]byte(customDialect))
	f.Add([]byte("track: isr\nheader: 3\n"))
	handout := isr.Track()
	f.Fuzz(func(t *testing.T, text []byte) {
		track, err := Parse(handout, "f.yaml", text)
		if err != nil {
			return
		}
		for _, verb := range track.Grammar.Verbs {
			if back, _ := track.Dialect.ReadCommand(track.InDialect(verb.Example)); back != verb.Example {
				t.Errorf("%q comes back as %q", verb.Example, back)
			}
		}
	})
}

func TestAFileNeverHasTheNameOfABuiltInDialect(t *testing.T) {
	for _, test := range []struct{ file, key, want string }{
		{"handout.yaml", "", "custom-handout"},
		{"dir/course.yaml", "", "custom-course"},
		{"own.yaml", "name: handout\n", "custom-handout"},
		{"own.yaml", "name: course\n", "custom-course"},
		{"course.yaml", "name: own\n", "own"},
	} {
		track, err := Parse(isr.Exercise().Track, test.file, []byte(customDialect+test.key))
		if err != nil || track.DialectName() != test.want {
			t.Errorf("%s with %q: got %q, %v; want %q", test.file, test.key, track.DialectName(), err, test.want)
		}
	}
	if track := exerciseInDialect(t, Course); track.DialectName() != Course {
		t.Errorf("the built-in dialect is called %q", track.DialectName())
	}
}
