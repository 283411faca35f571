package docs_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/docs"
)

func forEachHandout(t *testing.T, check func(t *testing.T, track *cases.Track, text string)) {
	for _, track := range tracks.All() {
		t.Run(track.ID, func(t *testing.T) {
			text, err := docs.Handout(track.ID)
			if err != nil {
				t.Fatal(err)
			}
			check(t, &track, string(text))
		})
	}
}

func TestEveryHandoutNamesWhatAProgramReadsAndPrints(t *testing.T) {
	forEachHandout(t, func(t *testing.T, track *cases.Track, text string) {
		var words []string
		for _, line := range track.Grammar.Header {
			words = append(words, line.Name)
		}
		for _, verb := range track.Grammar.Verbs {
			words = append(words, verb.Name)
		}
		for _, shape := range track.Grammar.Replies {
			for _, field := range shape.Fields {
				words = append(append(words, field.Label), field.Words...)
			}
		}
		for _, word := range words {
			if !strings.Contains(text, word) {
				t.Errorf("the handout does not name %s", word)
			}
		}
	})
}

func TestEveryHandoutHasTheStagesAndTheirPoints(t *testing.T) {
	forEachHandout(t, func(t *testing.T, track *cases.Track, text string) {
		for _, stage := range track.Stages {
			if row := fmt.Sprintf("\n| %s | %d | ", stage.ID, stage.Weight); !strings.Contains(text, row) {
				t.Errorf("the plan of work has no row %q", strings.TrimSpace(row))
			}
		}
	})
}

// minTraces is the minimum number of traces in each handout: the worked examples and, for kafka, the twelve
// differences from the lesson.
var minTraces = map[string]int{"isr": 2, "kafka": 14, "failover": 2}

func TestHandoutTracesHaveCorrectReplies(t *testing.T) {
	forEachHandout(t, func(t *testing.T, track *cases.Track, text string) {
		shown := regexp.MustCompile("(?s)```trace\n(.*?)```").FindAllStringSubmatch(text, -1)
		if len(shown) < max(1, minTraces[track.ID]) {
			t.Errorf("the handout shows %d traces, want %d or more", len(shown), max(1, minTraces[track.ID]))
		}
		for _, block := range shown {
			trace, err := track.Parse(track.ID+".md", []byte(block[1]))
			if err != nil {
				t.Fatal(err)
			}
			if right := trace.WithReplies().String(); right != block[1] {
				t.Errorf("the handout shows\n%s\nwant\n%s", block[1], right)
			}
		}
	})
}

func TestUnknownTrackHasNoHandout(t *testing.T) {
	if _, err := docs.Handout("no-such-track"); err == nil {
		t.Error("got no error for an unknown track")
	}
}
