package config

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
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
