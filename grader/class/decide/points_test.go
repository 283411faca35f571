package decide

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

func TestABareNumberMayBeOfTheRostersMaximum(t *testing.T) {
	const header = "Student,ID,SIS Login ID,Section,Lab (11),Quiz (12)\n    Points Possible,,,,"
	for _, test := range []struct {
		name, maxima string
		filled       result.Points // the maximum of a sheet that fill has read
		number       result.Points
		want         []string
	}{
		{"one maximum", "20,20", 0, 1800, []string{"18 of 20: 90%", "18 of 100: 18%"}},
		{"above it", "20,20", 0, 2001, nil},
		{"several", "30,20", 0, 1800, []string{"18 of 20: 90%", "18 of 30: 60%", "18 of 100: 18%"}},
		{"above one of them", "30,20", 0, 2400, []string{"24 of 30: 80%", "24 of 100: 24%"}},
		{"a column of 100", "20,100", 0, 1800, nil},
		{"fill has shown the column", "20,100", 2000, 1800, []string{"18 of 20: 90%", "18 of 100: 18%"}},
		{"fill has read a sheet of 100", "20,20", result.Hundred, 1800, nil},
		{
			"no score of 100 gives the number", "150,150", 0, 10000,
			[]string{"100.01 of 150, the nearest to 100: 66.67%", "100 of 100: 100%"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			roster := &folder.Roster{File: "grades.csv", Content: []byte(header + test.maxima + "\nAda,1,ada,A,,\n")}
			s := &session.Session{Scope: session.Scope{Out: "out"}}
			s.Store.PreviewMax = test.filled
			request := Request{Adjustment: decision.Adjustment{Points: &test.number}}
			var got []string
			unit := session.UnitOf(manifest.Manifest{}, s.Store, roster)
			err := decider{s}.checkAmbiguity(request, []students.Student{{ID: "1"}}, unit)
			if err != nil {
				for line := range strings.Lines(err.Error()) {
					if meaning, found := strings.CutPrefix(strings.TrimSpace(line), "for "); found {
						got = append(got, strings.Replace(meaning, "isrgrade decide out 1 --points ", "", 1))
					}
				}
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
