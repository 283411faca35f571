package play_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
)

func TestEverySceneOpensWithALeaderAndButtons(t *testing.T) {
	for _, track := range tracks.All() {
		var about play.About
		if err := json.Unmarshal(play.NewDesk(tracks.All()).Answer([]byte(`{"op": "track", "track": "`+track.ID+`"}`)), &about); err != nil {
			t.Fatal(err)
		}
		for _, scene := range about.Scenes {
			session := play.Play(&track, scene.Trace, nil)
			view, text, time := session.Start, scene.Trace[:strings.Index(scene.Trace, "\nt=")], session.Steps[0].Time
			if scene.Step > 0 {
				step := session.Steps[scene.Step-1]
				view, text = step.View, strings.Join(strings.Split(scene.Trace, "\n")[:step.Line], "\n")
			}
			if len(play.Buttons(&track, text, time, "1")[0].Buttons) == 0 {
				t.Errorf("%s: %q opens without buttons", track.ID, scene.Title)
			}
			for _, moment := range []*play.Moment{session.Start, view} {
				leads := slices.ContainsFunc(moment.Lanes[0].Badges, func(badge play.Badge) bool { return badge.Kind == "lead" })
				if leads != moment.Lanes[0].In || moment == view && !leads {
					t.Errorf("%s: %q shows the first broker as %v", track.ID, scene.Title, moment.Lanes[0].Badges)
				}
			}
		}
	}
}

func TestWrappedCommentsAreShownAsParagraphs(t *testing.T) {
	about := play.NewDesk(tracks.All()).Answer([]byte(`{"op": "track", "track": "kafka"}`))
	if !strings.Contains(string(about), "At 1600 it is proposed again") {
		t.Error("the description of the worked trace of kafka breaks in the middle of a sentence")
	}
	session := play.Play(lesson(), header+"t=0 APPEND 1\n# The log\n# grows.\n#\n# Again.\nt=1 APPEND 1\n", nil)
	if got, want := session.Steps[1].Notes, []string{"The log grows.", "Again."}; !slices.Equal(got, want) {
		t.Errorf("the notes are %q, want %q", got, want)
	}
}
