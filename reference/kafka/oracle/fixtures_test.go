package oracle_test

import (
	"bytes"
	"compress/gzip"
	"flag"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/reference/kafka"
)

var update = flag.Bool("update", false, "ask Kafka again and rewrite testdata; needs JDK 25 and Maven")

// The random fixtures.
const (
	fixtureSeed   = 44
	fixtureTraces = 2000
)

// replyMark precedes a reply in a fixture and in a case.
const replyMark = "> "

// fixture is a file of traces with Kafka's replies.
type fixture struct {
	name   string // in testdata, without .gz
	traces func(t *testing.T) []string
}

var fixtures = []fixture{
	{"mistakes.txt", func(t *testing.T) []string { return traceFiles(t, "../mistakes/testdata/shows/*.trace") }},
	{"cases.txt", func(t *testing.T) []string {
		return slices.DeleteFunc(traceFiles(t, caseFiles), func(trace string) bool { return isTooLong(t, trace) })
	}},
	{"handout.txt", func(t *testing.T) []string { return tracesOfPage(t, handout) }},
	{"random.txt", func(*testing.T) []string {
		traces := make([]string, fixtureTraces)
		for i := range traces {
			trace := Random(fixtureSeed, uint64(i))
			traces[i] = trace.Text()
		}
		return traces
	}},
}

const (
	caseFiles = "../../../cases/kafka/*/*.trace"
	handout   = "../../../docs/exercises/kafka.md"
)

// maxRecords is the longest log that is replayed on Kafka, where each record is really written.
const maxRecords = 1_000_000

// isTooLong reports whether the log of a trace grows beyond maxRecords.
func isTooLong(t *testing.T, trace string) bool {
	t.Helper()
	config, commands := parse(t, trace)
	validator := kafka.NewValidator()
	validator.Begin(config)
	for i := range commands {
		validator.Take(&commands[i])
	}
	return kafka.StateOf(validator).LEO > maxRecords
}

// The handout says that the replies of the cases are Kafka's, so it must name each exception.
func TestTheHandoutNamesTheCasesThatKafkaDidNotAnswer(t *testing.T) {
	page, err := os.ReadFile(handout)
	if err != nil {
		t.Fatal(err)
	}
	introduction, _, _ := strings.Cut(string(page), "\n## ")
	paths, err := filepath.Glob(caseFiles)
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range paths {
		name := strings.TrimSuffix(filepath.Base(path), ".trace")
		tooLong, named := isTooLong(t, traceFiles(t, path)[0]), strings.Contains(introduction, "`"+name+"`")
		if tooLong != named {
			t.Errorf("%s: too long for Kafka is %t, but named in the handout's introduction is %t", path, tooLong, named)
		}
	}
}

// traceFiles reads the matching traces, without their comments and replies.
func traceFiles(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(paths)
	traces := make([]string, len(paths))
	for i, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		traces[i] = withoutReplies(string(text))
	}
	return traces
}

// tracesOfPage returns the fenced traces of a page.
func tracesOfPage(t *testing.T, path string) []string {
	t.Helper()
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var traces []string
	for _, found := range regexp.MustCompile("(?s)```trace\n(.*?)```").FindAllSubmatch(page, -1) {
		traces = append(traces, withoutReplies(string(found[1])))
	}
	return traces
}

func withoutReplies(text string) string {
	var trace strings.Builder
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "#") && !strings.HasPrefix(line, replyMark) {
			trace.WriteString(line)
		}
	}
	return trace.String()
}

func (f fixture) path() string { return filepath.Join("testdata", f.name+".gz") }

// answered returns the traces with Kafka's replies, as stored.
func (f fixture) answered(t testing.TB) []string {
	t.Helper()
	content := f.content(t)
	if len(content) == 0 {
		return nil
	}
	return strings.Split(strings.TrimSuffix(string(content), endOfTrace), endOfTrace)
}

func (f fixture) content(t testing.TB) []byte {
	t.Helper()
	file, err := os.Open(f.path())
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unpacked, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	content, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func (f fixture) write(t *testing.T, content []byte) {
	t.Helper()
	var packed bytes.Buffer
	w, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(content); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(f.path(), packed.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

func (f fixture) isUpToDate(t *testing.T) bool {
	t.Helper()
	var stored []string
	for _, trace := range f.answered(t) {
		stored = append(stored, withoutReplies(trace))
	}
	return slices.Equal(stored, f.traces(t))
}

func (f fixture) manifestLine(t *testing.T) string {
	t.Helper()
	return "sha256 " + hashOfBytes(f.content(t)) + " " + f.name
}

const manifestPath = "testdata/MANIFEST"

// TestUpdateAsksKafka is the only writer of testdata: with -update it replays the traces on Kafka's classes and stores
// what comes back. That takes minutes, so it keeps a fixture whose traces the same jars and Oracle.java have answered.
func TestUpdateAsksKafka(t *testing.T) {
	if !*update {
		t.Skip("-update asks Kafka again")
	}
	realKafka := needKafka(t)
	lines := []string{"kafka " + realKafka.version, "seed " + strconv.Itoa(fixtureSeed), "random " + strconv.Itoa(fixtureTraces)}
	hashes, err := realKafka.hashes()
	if err != nil {
		t.Fatal(err)
	}
	lines = append(lines, hashes...)
	manifest, _ := os.ReadFile(manifestPath) // Without it, all fixtures are recorded again.
	sameOracle := bytes.HasPrefix(manifest, []byte(strings.Join(lines, "\n")))
	for _, f := range fixtures {
		if sameOracle && f.isUpToDate(t) && bytes.Contains(manifest, []byte(f.manifestLine(t))) {
			lines = append(lines, f.manifestLine(t))
			continue
		}
		var content bytes.Buffer
		answered, err := realKafka.replay(t.Context(), f.traces(t))
		if err != nil {
			t.Fatal(err)
		}
		for _, trace := range answered {
			content.WriteString(trace + endOfTrace)
		}
		f.write(t, content.Bytes())
		lines = append(lines, f.manifestLine(t))
	}
	if err := os.WriteFile(manifestPath, []byte(strings.Join(lines, "\n")+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestNoFixtureCameFromOurRules(t *testing.T) {
	manifest, err := os.ReadFile(manifestPath)
	if err != nil {
		t.Fatal(err)
	}
	hasLine := func(line string) bool { return bytes.Contains(manifest, []byte(line+"\n")) }
	if !regexp.MustCompile(`(?m)^sha256 [0-9a-f]{64} kafka_2\.13-4\.4\.0\.jar$`).Match(manifest) || !hasLine("kafka 4.4.0") {
		t.Error("MANIFEST does not name the jar of Kafka 4.4.0 that answered")
	}
	source, err := hashOf(javaSource)
	if err != nil {
		t.Fatal(err)
	}
	if !hasLine("sha256 " + source + " Oracle.java") {
		t.Error("Oracle.java changed since the fixtures were recorded; ask Kafka again with -update")
	}
	for _, f := range fixtures {
		if !hasLine(f.manifestLine(t)) {
			t.Errorf("%s was changed after Kafka answered", f.name)
		}
	}
}

func TestFixturesAreUpToDate(t *testing.T) {
	for _, f := range fixtures {
		if !f.isUpToDate(t) {
			t.Errorf("%s is out of date; ask Kafka again with -update", f.name)
		}
	}
}

func TestTheRulesAnswerAsKafkaDid(t *testing.T) {
	for _, f := range fixtures {
		for _, want := range f.answered(t) {
			if got := answeredByRules(t, correctSimulator(), withoutReplies(want)); got != want {
				t.Fatalf("%s: Kafka said\n%s\nand the rules say\n%s", f.name, want, got)
			}
		}
	}
}
