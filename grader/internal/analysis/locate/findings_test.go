package locate

import (
	"slices"
	"testing"

	"isrgrade/grader"
)

func TestByFault(t *testing.T) {
	const dropped = "dropped"
	for _, test := range []struct {
		name           string
		edit           Edit
		fault, varying string // the expected fault of the edit, and of the variable observed on the trace of "a"
	}{
		{"the same fault", Edit{FixedFaults: []string{"a", "b"}, CorrectsVariable: true}, "a", "a"},
		{"two faults", Edit{FixedFaults: []string{"b"}}, "b", "a"},
		{"half a fix", Edit{}, "", "a"},
		{"a harmless variable", Edit{FixedFaults: []string{"a"}}, "a", dropped},
		{"a variable that another fault corrupts", Edit{FixedFaults: []string{"b"}, CorrectsVariable: true}, "b", ""},
	} {
		found := Findings{Edits: []Edit{test.edit}, Divergence: &grader.Divergence{Fault: "a"}, Assignments: []grader.Location{{Line: 7}}}
		want := []grader.Location{{Fault: test.fault}, {Line: 7, Fault: test.varying}}
		if test.varying == dropped {
			want = want[:1]
		}
		locations, variable := found.ByFault()
		if !slices.Equal(locations, want) || (variable == nil) != (test.varying == dropped) || variable != nil && variable.Fault != test.varying {
			t.Errorf("%s: got %+v and %+v, want %+v", test.name, locations, variable, want)
		}
	}
}
