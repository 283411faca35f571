package tracks

import "testing"

func TestFindReturnsEachTrackByID(t *testing.T) {
	for _, id := range IDs() {
		if exercise, found := Find(id); !found || exercise.ID != id {
			t.Errorf("Find(%q) returned track %q", id, exercise.ID)
		}
	}
	if _, found := Find("none"); found {
		t.Error("Find succeeded for an unknown ID")
	}
}

func TestExactlyOneTrackIsTheDefault(t *testing.T) {
	for _, track := range All() {
		if track.Usual != (track.ID == Default) {
			t.Errorf("%s: Usual = %t; the default is %s", track.ID, track.Usual, Default)
		}
	}
}
