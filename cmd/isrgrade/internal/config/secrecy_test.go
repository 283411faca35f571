package config

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
)

func TestWhichVisibleCasesGiveHiddenOnesAway(t *testing.T) {
	track, _ := FindTrack("")
	builtIn, err := track.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		situation             string
		visible, copies, want int
		variationOf           string
	}{
		{"a copy of an instructor's hidden case", 40, 1, 1, ""},
		{"two variations that agree by chance", 40, 2, 0, builtIn[0].Name},
		{"the variations of a whole stage", 40, 8, 8, builtIn[0].Name},
		{"the variation of the only case", 2, 1, 1, builtIn[0].Name},
		{"a case that could not be varied", 2, 1, 0, builtIn[1].Name},
	} {
		t.Run(test.situation, func(t *testing.T) {
			hidden := grader.Part{Hidden: true}
			for _, c := range builtIn[1 : 1+test.copies] {
				hidden.Cases = append(hidden.Cases, cases.Case{Trace: c.Trace, VariationOf: test.variationOf})
			}
			if got := revealedCases([]grader.Part{{Cases: builtIn[:test.visible]}, hidden}); len(got) != test.want {
				t.Errorf("got %q, want %d cases", got, test.want)
			}
		})
	}
}

func TestVisibleCasesAtAnyDepthBelowAFolderForSecretsAreRefused(t *testing.T) {
	for name, isRefused := range map[string]bool{
		"hidden/a": true, "Secret/week-3/a": true, "old/hidden/shrink/a": true, "hidden-lag/a": false, "hidden": false,
	} {
		err := new(Config).CheckSecrecy([]grader.Part{{Cases: []cases.Case{{Name: name}}}})
		if (err != nil) != isRefused {
			t.Errorf("%s: got the error %v", name, err)
		}
	}
}
