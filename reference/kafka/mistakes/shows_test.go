package mistakes_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
	"isrgrade/reference/kafka/mistakes"
)

// exampleTrace reads the trace that demonstrates an entry. Its replies are Kafka's.
func exampleTrace(t *testing.T, id string) *cases.Trace {
	t.Helper()
	path := filepath.Join("testdata", "shows", id+".trace")
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	track := cases.Track{ID: "kafka", Model: mistakes.Model()}
	trace, err := track.Parse(path, text)
	if err != nil {
		t.Fatal(err)
	}
	return trace
}

func TestEveryMistakeShowsAtTheLastCommandOfItsTrace(t *testing.T) {
	model := mistakes.Model()
	for i, mistake := range model.Catalogue {
		trace := exampleTrace(t, mistake.ID)
		right, wrong := trace.Expected(), trace.RepliesOf(model.NewSimulator(reference.Mutation{Entry: i}))
		last := len(right) - 1
		for k := range last {
			if !slices.Equal(right[k], wrong[k]) {
				t.Errorf("%s shows at command %d already", mistake.ID, k+1)
			}
		}
		if slices.Equal(right[last], wrong[last]) {
			t.Errorf("%s does not show", mistake.ID)
		}
		if want := sentence(right[last], wrong[last]); !strings.HasSuffix(mistake.Shows, want) {
			t.Errorf("%s: Shows is %q, want it to end %q", mistake.ID, mistake.Shows, want)
		}
	}
}

func TestTracesThatShowMistakesHaveRightReplies(t *testing.T) {
	for _, mistake := range mistakes.Model().Catalogue {
		trace := exampleTrace(t, mistake.ID)
		if got, want := trace.String(), trace.WithReplies().String(); got != want {
			t.Errorf("%s.trace is\n%s\nand the rules say\n%s", mistake.ID, got, want)
		}
	}
}

// sentence describes how the two outputs differ.
func sentence(right, wrong []string) string {
	return ": Kafka prints " + printed(right, wrong) + "; this program prints " + printed(wrong, right) + "."
}

// printed returns the lines that the other program does not print, without their
// times.
func printed(lines, other []string) string {
	var unique, common []string
	for _, line := range lines {
		_, text, _ := strings.Cut(line, " ")
		if slices.Contains(other, line) {
			common = append(common, text)
		} else {
			unique = append(unique, text)
		}
	}
	switch {
	case len(unique) > 0:
		return strings.Join(unique, " and ")
	case len(common) > 0:
		return strings.Join(common, " and ") + " alone"
	default:
		return "nothing"
	}
}
