package manifest

import (
	"maps"
	"testing"
)

func TestAStudentBringsTheChosenProgramOfTheOtherRun(t *testing.T) {
	type programs = map[string]string
	for name, row := range map[string]struct{ ours, theirs, want programs }{
		"the first choice": {nil, programs{"ada": "b.py", "ben": "c.py"}, programs{"ada": "b.py"}},
		"another choice":   {programs{"ada": "a.py"}, programs{"ada": "b.py"}, programs{"ada": "b.py"}},
		"no choice there":  {programs{"ada": "a.py", "ben": "c.py"}, nil, programs{"ben": "c.py"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := Manifest{Programs: row.ours}.WithStudent("ada", Manifest{Programs: row.theirs}).Programs
			if !maps.Equal(got, row.want) {
				t.Errorf("got %v, want %v", got, row.want)
			}
		})
	}
}
