package locate

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader"
)

// fakeSource has one round of edits. An edit's id is its line, and a program is named by its ids, as "[1 2]".
type fakeSource struct {
	edits   []edit
	failing map[string][]int // the programs that are not listed fail every trace
	refuted string           // the program that fails when it is confirmed
}

func nameOf(edits []edit) string {
	var ids []int
	for _, e := range edits {
		ids = append(ids, e.ID)
	}
	return fmt.Sprint(ids)
}

func (f fakeSource) round(context.Context, int, []edit, int) ([]edit, error) { return f.edits, nil }
func (f fakeSource) cost() int                                               { return 0 }

func (f fakeSource) failures(_ context.Context, _ int, edits []edit, traces []int, findAll bool) (failing []int, _ error) {
	listed, ok := f.failing[nameOf(edits)]
	for _, trace := range traces {
		if (!ok || slices.Contains(listed, trace)) && (findAll || failing == nil) {
			failing = append(failing, trace)
		}
	}
	return failing, nil
}

func (f fakeSource) confirm(_ context.Context, edits []edit, _ []int) (bool, error) {
	return nameOf(edits) != f.refuted, nil
}

func TestSearch(t *testing.T) {
	// The program fails the traces 0 and 1, and passes 2. Edit 4 removes the lines 4 and 5.
	var edits []edit
	for line := 1; line <= 5; line++ {
		edits = append(edits, edit{ID: line, Line: line, Start: line - 1, End: line})
	}
	edits[3].End, edits[3].Change = 5, grader.ChangeRemove
	for _, test := range []struct {
		name          string
		failing       map[string][]int
		refuted, want string
		maxFixes      int
	}{
		{"nothing helps", nil, "", "", 1},
		{"the first fix", map[string][]int{"[2]": nil, "[3]": nil}, "", "[2]", 1},
		{"several fixes", map[string][]int{"[2]": nil, "[3]": nil}, "", "[2][3]", 3},
		{"a fix must be confirmed", map[string][]int{"[2]": nil}, "[2]", "", 1},
		{"a pair", map[string][]int{"[3]": {1}, "[3 1]": nil}, "", "[3 1]", 1},
		{"half a fix", map[string][]int{"[3]": {1}}, "", "", 1},
		{"an edit that breaks a trace is dropped", map[string][]int{"[3]": {2}, "[3 1]": nil}, "", "", 1},
		{"a removal hides what disables the statement", map[string][]int{"[4]": nil, "[5]": nil}, "", "[4]", 3},
	} {
		for _, workers := range []int{1, 4} {
			s := &search{
				source: fakeSource{edits, test.failing, test.refuted}, roundGroups: [][]int{{0}}, workers: workers,
				maxFixes: test.maxFixes, maxCost: 1, required: []bool{true, true, true}, failing: []int{0, 1},
			}
			if err := s.run(t.Context()); err != nil {
				t.Fatal(err)
			}
			fixes, err := s.confirmedFixes(t.Context())
			got := ""
			for _, fix := range fixes {
				got += nameOf(fix.edits)
			}
			if err != nil || got != test.want {
				t.Errorf("%s, %d workers: got %q, %v; want %q", test.name, workers, got, err, test.want)
			}
		}
	}
}

func TestTheDriverCannotNameAnUnknownTrace(t *testing.T) {
	const reply = `{"failing":[7]}`
	source := &pythonSource{in: bufio.NewReader(strings.NewReader(fmt.Sprintf("-1 %d\n%s", len(reply), reply))), out: io.Discard}
	if err := source.search(t.Context()); err == nil || err == io.EOF {
		t.Errorf("got %v, want an invalid reply", err)
	}
}
