package tracks_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
)

func TestEveryStageHasARuleAndAnExample(t *testing.T) {
	for _, track := range tracks.Exercises() {
		found, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		for _, stage := range track.Stages {
			if sentences := strings.Count(stage.Rule+" ", ". "); sentences < 2 || sentences > 5 {
				t.Errorf("%s %s: the rule has %d sentences, want 2 to 5", track.ID, stage.ID, sentences)
			}
			if !slices.ContainsFunc(found, func(tc cases.Case) bool { return tc.Name == stage.ID+"/"+stage.Example }) {
				t.Errorf("%s %s has no case %q", track.ID, stage.ID, stage.Example)
			}
		}
	}
}
