package gen

import (
	"testing"

	"isrgrade/reference"
)

func TestGeneratedTracesKeepTheOriginalTitle(t *testing.T) {
	mistake := &reference.Metadata{ID: "no-timeout", Title: "new"}
	for track, want := range map[string]string{"produce": "nobody's time is ever up", "kafka": "new"} {
		if got := citedTitle(track, mistake); got != want {
			t.Errorf("%s: got %q, want %q", track, got, want)
		}
	}
}
