package main

import (
	"maps"
	"slices"
	"testing"
)

// loadPrograms fails unless each fault's old text occurs exactly once.
func TestEveryFaultApplies(t *testing.T) {
	for _, set := range []string{"heldout", "tuning"} {
		t.Run(set, func(t *testing.T) { checkSet(t, set) })
	}
}

func checkSet(t *testing.T, set string) {
	programs, err := loadPrograms(set)
	if err != nil {
		t.Fatal(err)
	}
	count := map[string]int{}
	for i, p := range programs {
		count[p.class]++
		if slices.ContainsFunc(programs[:i], func(q program) bool { return q.name == p.name || maps.Equal(q.files, p.files) }) {
			t.Errorf("%s repeats the name or the text of another program", p.name)
		}
		if p.missing && p.class != misconception {
			t.Errorf("%s is a slip, but has no faulty line", p.name)
		}
	}
	if count[right] < 5 || len(programs)-count[right] < 100 || 2*count[otherSlip] < count[listedSlip] {
		t.Errorf("got %v; want 5 right programs or more, 100 faults or more, and a third or more of the slips of other kinds", count)
	}
}

func TestPlant(t *testing.T) {
	original := sources{"main.py": "a = 1\nb = 1\nc = 2\nd = 3\n\ne = 4\n"}
	for _, test := range []struct {
		edit    string
		lines   []int // nil if the edit is refused
		missing bool
	}{
		{"- 2\n+ 5", []int{3}, false},
		{"- b = 1\n+ b = 1\n+ return", []int{3}, false},
		{"- b = 1\n- c = 2\n- d = 3\n+ d = 3\n+ b = 1\n+ c = 2", []int{2, 4}, false},
		{"- d = 3", []int{3, 5}, true},
		{"- 1\n+ 5", nil, false},
		{"- 9\n+ 5", nil, false},
		{"- 2\n+ 2", nil, false},
		{"- 2\n5", nil, false},
	} {
		p := program{original: original}
		err := p.plant(test.edit)
		if (err != nil) != (test.lines == nil) || !slices.Equal(p.lines, test.lines) || p.missing != test.missing {
			t.Errorf("plant(%q): lines %v, missing %t, error %v; want %v, %t", test.edit, p.lines, p.missing, err, test.lines, test.missing)
		}
	}
}
