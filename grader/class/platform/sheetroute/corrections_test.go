package sheetroute

import (
	"slices"
	"testing"

	"isrgrade/grader/class/platform/planreport"
)

func first(f Result) planreport.Difference {
	if all := slices.Concat(f.Differences, f.Accepted); len(all) > 0 {
		return all[0]
	}
	return planreport.Difference{}
}

func TestWhenAnUploadToMoodleIsACorrection(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a first grade", situation{}, false},
		{"a first grade after feedback", situation{hasGradeDate: true}, true},
		{"fill replaces an old grade", situation{cell: "70", base: []string{"70"}}, true},
		{"verify asks to replace an old grade", situation{cell: "70", base: []string{"70"}, verify: true}, true},
		{"verify offers to replace a typed grade", situation{cell: "95", base: []string{"80"}, verify: true}, true},
		{"fill leaves a typed grade", situation{cell: "95", base: []string{"80"}}, false},
		{"verify finds the score", situation{cell: "80", verify: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.given.sheet = inMoodle
			if got := test.given.run(t).HasCorrections; got != test.want {
				t.Errorf("has corrections: got %t, want %t", got, test.want)
			}
		})
	}
}
