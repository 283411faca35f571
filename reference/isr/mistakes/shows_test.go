package mistakes_test

import (
	"embed"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
)

// Each file under testdata/shows holds the examples of one topic's entries. An
// block begins with "== id"; then come a trace, after each STATUS the right reply
// as "> reply" and, where the mistake prints another one, that as "! reply".
// Replies were worked out by hand from the rules, never copied from the code.
//
//go:embed testdata/shows
var showsFiles embed.FS

// example is one block.
type example struct {
	id           string
	text         string // as written, without the first line
	header       []string
	config       isr.Config
	commands     []isr.Command
	right, wrong []string // one reply per STATUS
}

func TestEachExampleMatchesItsEntry(t *testing.T) {
	for _, s := range examples(t) {
		t.Run(s.id, func(t *testing.T) {
			mistake, ok := mistakes.ByID(s.id)
			if !ok {
				t.Fatalf("no entry is called %q", s.id)
			}
			rules, mutant := isr.CorrectRules(), mistakes.Apply(mistake)
			tracktest.EqualLines(t, "the reference", replies(&rules, s), s.right)
			tracktest.EqualLines(t, "the mistake", replies(&mutant, s), s.wrong)
			checkShowsText(t, mistake.Shows, s)
		})
	}
}

func TestEachEntryHasItsOwnExample(t *testing.T) {
	var shown []string
	for _, s := range examples(t) {
		shown = append(shown, s.id)
	}
	var ids []string
	for _, mistake := range mistakes.All() {
		ids = append(ids, mistake.ID)
	}
	tracktest.EqualLines(t, "examples, in order", shown, ids)
}

var (
	replyField    = regexp.MustCompile(`\b(?:LEO|HW|ISR|WRITES)=-?\w+(?:,\d+)*`)
	timePattern   = regexp.MustCompile(`\bt=\d+`)
	headerPattern = regexp.MustCompile(`\b(?:LAG_MAX|MIN_ISR) \d+`)
)

// checkShowsText compares an entry's Shows text with its example. The times, header lines and reply
// fields that the text names must occur in the example, and one of the fields must distinguish the
// mistake from a correct program.
func checkShowsText(t *testing.T, shows string, s example) {
	t.Helper()
	for _, timestamp := range timePattern.FindAllString(shows, -1) {
		if !strings.Contains(s.text, "\n"+timestamp+" ") {
			t.Errorf("Shows mentions %s, but the trace has no command at that time", timestamp)
		}
	}
	for _, line := range headerPattern.FindAllString(shows, -1) {
		if !slices.Contains(s.header, line) {
			t.Errorf("Shows mentions %q, which is not in the trace's header", line)
		}
	}
	printed := strings.Fields(strings.Join(slices.Concat(s.right, s.wrong), " "))
	right, wrong := firstDifference(s)
	distinguishes := false
	for _, field := range replyField.FindAllString(shows, -1) {
		if !slices.Contains(printed, field) {
			t.Errorf("Shows mentions %s, which neither program prints", field)
		}
		distinguishes = distinguishes || slices.Contains(wrong, field) && !slices.Contains(right, field)
	}
	if !distinguishes {
		t.Error("Shows names no field that only the mistake prints")
	}
}

// firstDifference returns the fields of the first two replies that differ.
func firstDifference(s example) (right, wrong []string) {
	for i := range s.right {
		if s.right[i] != s.wrong[i] {
			return strings.Fields(s.right[i]), strings.Fields(s.wrong[i])
		}
	}
	return nil, nil
}

func replies(rules *isr.Rules, s example) []string {
	var lines []string
	for _, reply := range rules.Run(&s.config, s.commands) {
		lines = append(lines, reply.String())
	}
	return lines
}

func examples(t *testing.T) []example {
	t.Helper()
	var all []example
	for _, topic := range topicsInOrder {
		name := strings.ToLower(strings.ReplaceAll(string(topic), " ", "-")) + ".txt"
		content, err := showsFiles.ReadFile(path.Join("testdata/shows", name))
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range strings.Split("\n"+string(content), "\n== ")[1:] {
			id, text, _ := strings.Cut(block, "\n")
			s, err := parseExample(strings.TrimRight(text, "\n") + "\n")
			if err != nil {
				t.Fatalf("%s: %s: %v", name, id, err)
			}
			s.id = id
			all = append(all, s)
		}
	}
	return all
}

func parseExample(text string) (example, error) {
	s := example{text: text}
	for line := range strings.Lines(text) {
		if err := s.parseLine(strings.TrimSuffix(line, "\n")); err != nil {
			return s, fmt.Errorf("%q: %w", line, err)
		}
	}
	return s, nil
}

func (s *example) parseLine(line string) error {
	mark, rest, _ := strings.Cut(line, " ")
	switch mark {
	case ">":
		s.right, s.wrong = append(s.right, rest), append(s.wrong, rest)
		return nil
	case "!":
		s.wrong[len(s.wrong)-1] = rest
		return nil
	case "LAG_MAX", "MIN_ISR", "REPLICAS":
		s.header = append(s.header, line)
		return s.parseHeader(mark, rest)
	default:
		return s.parseCommand(line)
	}
}

func (s *example) parseHeader(name, value string) error {
	for field := range strings.FieldsSeq(value) {
		n, err := strconv.ParseInt(field, 10, 64)
		if err != nil {
			return err
		}
		switch name {
		case "LAG_MAX":
			s.config.LagMax = n
		case "MIN_ISR":
			s.config.MinISR = int(n)
		case "REPLICAS":
			s.config.Replicas = append(s.config.Replicas, n)
		}
	}
	return nil
}

func (s *example) parseCommand(line string) error {
	var command isr.Command
	var broker int64
	var err error
	switch {
	case strings.Contains(line, " APPEND "):
		command.Kind = isr.Append
		_, err = fmt.Sscanf(line, "t=%d APPEND %d", &command.Time, &command.Records)
	case strings.Contains(line, " FETCH "):
		command.Kind = isr.Fetch
		_, err = fmt.Sscanf(line, "t=%d FETCH %d offset %d", &command.Time, &broker, &command.Offset)
		command.Follower = slices.Index(s.config.Replicas, broker)
	default:
		command.Kind = isr.Status
		_, err = fmt.Sscanf(line, "t=%d STATUS", &command.Time)
	}
	s.commands = append(s.commands, command)
	return err
}
