package config

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
)

func TestTheOtherDialectHasTheCasesThatItsOwnSettingsGive(t *testing.T) {
	textOf := func(track *cases.Track) (text string) {
		all, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range all {
			text += c.Name + string(c.Trace.Input())
		}
		return text
	}
	for edition := 1; edition <= cases.NewestEdition; edition++ {
		handout := defaultTrack().InEdition(edition)
		course, err := dialect.Open(handout, dialect.Course)
		if err != nil {
			t.Fatal(err)
		}
		if other, _ := InOtherDialect(&handout); textOf(&other.Track) != textOf(&course) {
			t.Errorf("edition %d: the other dialect has other cases than the dialect course", edition)
		}
	}
}

func TestEveryTrackCanBeCheckedInACourseFolder(t *testing.T) {
	for _, id := range tracks.IDs() {
		cfg := parsed(t, "track: "+id)
		cfg.DefaultDialect = dialect.Course
		if _, err := cfg.Exercise(); err != nil {
			t.Errorf("%s: %v", id, err)
		}
	}
}
