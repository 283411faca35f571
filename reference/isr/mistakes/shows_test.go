package mistakes_test

import (
	"embed"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
	"isrgrade/reference"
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
	text         string   // as written, without the first line
	input        string   // text without the replies
	right, wrong []string // one reply per STATUS
}

func TestEachExampleMatchesItsEntry(t *testing.T) {
	model := mistakes.Model()
	for _, s := range examples(t) {
		t.Run(s.id, func(t *testing.T) {
			mutations, err := model.ParseMutations(s.id)
			if err != nil {
				t.Fatal(err)
			}
			tracktest.EqualLines(t, "the reference", replies(t, model, s), s.right)
			tracktest.EqualLines(t, "the mistake", replies(t, model, s, mutations...), s.wrong)
			checkShowsText(t, model.Metadata(mutations[0].Entry).Shows, s)
		})
	}
}

func TestEachEntryHasItsOwnExample(t *testing.T) {
	var shown []string
	for _, s := range examples(t) {
		shown = append(shown, s.id)
	}
	var ids []string
	for _, mistake := range mistakes.Model().Names() {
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
		if !strings.Contains(s.input, line+"\n") {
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

func replies(t *testing.T, model *reference.Model, s example, mutations ...reference.Mutation) []string {
	t.Helper()
	trace, err := (&cases.Track{Model: model}).Parse(s.id, []byte(s.input))
	if err != nil {
		t.Fatal(err)
	}
	return slices.Concat(trace.RepliesOf(model.NewSimulator(mutations...))...)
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
			all = append(all, parseExample(id, strings.TrimRight(text, "\n")+"\n"))
		}
	}
	return all
}

func parseExample(id, text string) example {
	s := example{id: id, text: text}
	for line := range strings.Lines(text) {
		switch mark, reply, _ := strings.Cut(strings.TrimSpace(line), " "); mark {
		case ">":
			s.right, s.wrong = append(s.right, reply), append(s.wrong, reply)
		case "!":
			s.wrong[len(s.wrong)-1] = reply
		default:
			s.input += line
		}
	}
	return s
}
