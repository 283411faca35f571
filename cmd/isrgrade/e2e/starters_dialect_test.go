package e2e

import (
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/internal/testing/tier"
)

// punctuatedDialect differs from the course's in every way, and has text that is special in
// the strings, format strings and comments of some language.
const punctuatedDialect = `track: isr
header:
  REPLICAS: 'set brokers=[{replicas}] end'
  MIN_ISR: 'set "quorum"={min_isr}'
  LAG_MAX: "set lag'{lag_max}'"
defaults: {lag_max: 500, min_isr: 2}
omit: [min_isr, lag_max]
separators: {replicas: ", ", isr: "|"}
commands:
  APPEND: '{t},log\put,{records}'
  FETCH: '{t},log\get,at={offset},by\{follower}'
  STATUS: '{t},?'
replies:
  STATUS: '{isr} {writes} 100%d "{leo}" \u${hw} ??/ ` + "`" + `{t}} ${'
words: {OK: 'a "b" %s', NOT_ENOUGH_REPLICAS: '*/ \u ??/ /* \'}
`

// positionalDialect has no keywords at all.
const positionalDialect = `track: isr
header: {MIN_ISR: "{min_isr}", LAG_MAX: "{lag_max}", REPLICAS: "{replicas}"}
commands: {APPEND: "{records} {t}", FETCH: "{t} {follower} {offset}", STATUS: "{t}"}
replies: {STATUS: "{t} {leo} {hw} {writes} {isr}"}
`

// buildAndRun returns the commands with which the course builds and runs a file.
func buildAndRun(file string) (build, run []string) {
	program := []string{"./program"}
	switch filepath.Ext(file) {
	case ".py":
		return nil, []string{"python3", file}
	case ".js":
		return nil, []string{"node", file}
	case ".java":
		return []string{"javac", "--release", "11", file}, []string{"java", strings.TrimSuffix(file, ".java")}
	case ".go":
		return []string{"go", "build", "-gcflags=-lang=go1.18", "-o", "program", file}, program
	case ".c":
		return []string{"gcc", "-O2", "-std=c11", "-Wall", "-Werror", "-o", "program", file}, program
	case ".cpp":
		return []string{"g++", "-std=c++17", "-Wall", "-Werror", "-o", "program", file}, program
	default:
		return []string{"rustc", "-O", "-o", "program", file}, program
	}
}

// filledStarter builds a starter with the right rules. The function that it returns runs it.
func filledStarter(t *testing.T, language string, track cases.Track) func(input string) string {
	t.Helper()
	one, _ := starter.Find(language)
	name, text, err := one.InDialect(track)
	if err != nil {
		t.Fatal(err)
	}
	build, run := buildAndRun(name)
	if _, err := exec.LookPath(append(build, run...)[0]); err != nil {
		t.Skipf("no tools for %s here: %v", language, err)
	}
	words := map[string]string{}
	for _, value := range dialect.Of(track.Model).Replies[0].Values {
		for handout, word := range value.Words {
			words[handout] = strconv.Quote(word)
			if language == "c" || language == "c++" {
				words[handout] = strings.ReplaceAll(words[handout], "?", `\?`) // no trigraphs
			}
		}
	}
	dir := t.TempDir()
	writeFile(t, dir, name, finished.fill(t, language, string(text), words["OK"], words["NOT_ENOUGH_REPLICAS"]))
	execute := func(args []string, input string) string {
		command := exec.CommandContext(t.Context(), args[0], args[1:]...)
		var errOut strings.Builder
		command.Dir, command.Stdin, command.Stderr = dir, strings.NewReader(input), &errOut
		out, err := command.Output()
		if err != nil {
			t.Fatalf("%v: %v\n%s", args, err, errOut.String())
		}
		return string(out)
	}
	if build != nil {
		execute(build, "")
	}
	return func(input string) string { return execute(run, input) }
}

func trackInDialect(t *testing.T, value string) cases.Track {
	t.Helper()
	track, _ := config.FindTrack(tracks.Default)
	track, err := dialect.Open(track, value)
	if err != nil {
		t.Fatal(err)
	}
	return track
}

// passesBuiltInCases runs the built-in cases with CRLF line endings and blank lines around every line.
func passesBuiltInCases(t *testing.T, track cases.Track, run func(string) string) {
	t.Helper()
	all, err := track.BuiltIn()
	if err != nil || len(all) == 0 {
		t.Fatalf("%d cases: %v", len(all), err)
	}
	if !tier.Large() {
		all = all[len(all)-1:] // the longest of the last stage, which needs every rule
	}
	for _, one := range tier.EveryNthByName(10, all, func(c cases.Case) string { return c.Name }) {
		input := "\n" + strings.ReplaceAll(string(one.Trace.Input()), "\n", "\r\n \n")
		if got, want := run(input), string(one.Trace.Output()); got != want {
			t.Errorf("%s: got\n%swant\n%s", one.Name, got, want)
		}
	}
}

func TestThePythonStarterReadsAndPrintsItsDialect(t *testing.T) {
	testStartersInDialects(t, "python")
}

func TestIntegrationStartersReadAndPrintTheirDialect(t *testing.T) {
	tier.IntegrationAndEval(t)
	testStartersInDialects(t, starter.Languages()...)
}

func testStartersInDialects(t *testing.T, languages ...string) {
	dir := t.TempDir()
	for _, test := range []struct{ dialect, input, output string }{
		// Without their header lines, a follower is dropped just after the default LAG_MAX.
		{
			dialect.Course, "REPLICAS 1 2\nAPPEND 0 4\nSTATUS 30000\nSTATUS 30001",
			"t=30000 isr=1,2 hw=0 leo=4 writable=yes\nt=30001 isr=1 hw=4 leo=4 writable=yes\n",
		},
		{
			writeFile(t, dir, "punctuated.yaml", punctuatedDialect), "set brokers=[1, 2] end\n0,log\\put,4\n500,?\n501,?",
			"1|2 a \"b\" %s 100%d \"4\" \\u$0 ??/ `500} ${\n1 */ \\u ??/ /* \\ 100%d \"4\" \\u$4 ??/ `501} ${\n",
		},
		{writeFile(t, dir, "positional.yaml", positionalDialect), "1\n9\n7\n4 0\n3", "3 4 4 OK 7\n"},
	} {
		track := trackInDialect(t, test.dialect)
		for _, language := range languages {
			if language != "python" && strings.HasSuffix(test.dialect, "positional.yaml") && !tier.Large() {
				continue
			}
			t.Run(filepath.Base(test.dialect)+"/"+language, func(t *testing.T) {
				t.Parallel()
				run := filledStarter(t, language, track)
				if got := run(test.input); got != test.output {
					t.Errorf("got\n%swant\n%s", got, test.output)
				}
				passesBuiltInCases(t, track, run)
			})
		}
	}
}

func TestCourseStartersOmitTheHandoutsFormat(t *testing.T) {
	track := trackInDialect(t, dialect.Course)
	names := []string{"main.py", "main.go", "Main.java", "main.js", "main.c", "main.cpp", "main.rs"}
	for i, one := range starter.Sources() {
		name, text, err := one.InDialect(track)
		if err != nil || name != names[i] || !strings.Contains(string(text), " "+name+" ") {
			t.Errorf("%s: the name is %q, want %s, also in the text: %v", one.Names[0], name, names[i], err)
		}
		for _, word := range []string{"NOT_ENOUGH", "WRITES", "LEO=", `"OK"`, "./leader", "2^63"} {
			if strings.Contains(string(text), word) {
				t.Errorf("%s has %s", name, word)
			}
		}
	}
}

func TestStarterNamesTheDialectWhereCheckNeedsIt(t *testing.T) {
	for _, test := range []struct {
		inCourse    bool
		flags, want string
	}{
		{false, "", "check leader.py"},
		{false, "--dialect handout", "check leader.py"},
		{false, "--dialect course", "check --dialect course main.py"},
		{false, "--dialect course -o my.py", "check --dialect course my.py"},
		{true, "", "check main.py"},
		{true, "--dialect handout", "check --dialect handout leader.py"},
		{true, "--track kafka", "check --track kafka leader.py"},
	} {
		command := exec.CommandContext(t.Context(), binary, strings.Fields("starter "+test.flags+" python")...)
		command.Dir = t.TempDir()
		if test.inCourse {
			writeFile(t, command.Dir, ".shipthatcode.json", `{"course": "build-kafka", "language": "python", "entrypoint": "main.py"}`)
		}
		if out, err := command.CombinedOutput(); err != nil || !strings.HasSuffix(string(out), ": isrgrade "+test.want+"\n") {
			t.Errorf("%+v: %v\n%s", test, err, out)
		}
	}
}

func TestStarterRefusesADialectWithoutASimpleParser(t *testing.T) {
	for status, want := range map[string]string{
		"{t}ms":    "a letter or digit touches {t} in STATUS",
		"{t} show": "no keyword distinguishes APPEND from STATUS",
	} {
		text := strings.Replace(positionalDialect, `STATUS: "{t}"`, `STATUS: "`+status+`"`, 1)
		done := call(t, "starter", "--dialect", writeFile(t, t.TempDir(), "own.yaml", text), "python")
		if done.status != 2 || done.out != "" || !strings.Contains(done.errOut, want) {
			t.Errorf("%s: status %d, want 2 and %q:\n%s", status, done.status, want, done.errOut)
		}
	}
}
