package attention

import "testing"

func TestAHeadingHasOneCommandAndEachAdviceOnce(t *testing.T) {
	concern := Concern{Entries: []AttentionEntry{
		{ID: "a", Text: "a: one; do this"}, {ID: "b", Text: "b: two; do that", Stays: true}, {ID: "-c", Text: "c: three; do this"}, {ID: "a", Text: "a: four"},
	}}
	got := ""
	for _, line := range concern.Lines() {
		got += line.Text + "\n"
	}
	if want := "a: one\nc: three\nfor these 2: do this\nb: two; do that\na: four\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if accept, undo := concern.Commands("out"); accept != "isrgrade decide --accept -- out a -c" || undo != "" {
		t.Errorf("got %q and %q", accept, undo)
	}
}
