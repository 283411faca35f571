package locate

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"iter"
	"reflect"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// fakeSource has one round of edits, except that edit 6 is a last resort, and 7 and 8 are in removalRound.
// An edit's id is its line, and a program is named by its ids, as "[1 2]".
type fakeSource struct {
	edits   []edit
	failing map[string][]int // the programs that are not listed fail every trace
	refuted string           // the program that fails in exact runs
	right   []byte           // the right output of every trace
}

func nameOf(edits []edit) string {
	var ids []int
	for _, e := range edits {
		ids = append(ids, e.ID)
	}
	return fmt.Sprint(ids)
}

func (f fakeSource) fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error] {
	return func(yield func(edit, error) bool) {
		for _, e := range f.edits {
			fixes := func(target int) bool {
				rejected, _ := f.firstRejected(ctx, append(slices.Clone(base), e), quickRun, []int{target}, accept)
				return rejected == noTrace
			}
			own := map[int]int{6: lastResortRound, 7: removalRound, 8: removalRound}[e.ID]
			if round == own && slices.ContainsFunc(targets, fixes) && !yield(e, nil) {
				return
			}
		}
	}
}

func (f fakeSource) firstRejected(_ context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error) {
	failing, listed := f.failing[nameOf(edits)]
	for _, trace := range traces {
		passes := listed && !slices.Contains(failing, trace) && (!exact || nameOf(edits) != f.refuted)
		if !accept(run{trace, f.right, passes}) {
			return trace, nil
		}
	}
	return noTrace, nil
}

func TestSearch(t *testing.T) {
	// The program fails the traces 0, 1 and 3, and passes 2. Edit 4 removes the lines 4 and 5.
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	var edits []edit
	for line := 1; line <= 6; line++ {
		edits = append(edits, edit{ID: line, File: "a", Line: line, From: 2 * (line - 1), To: 2 * line})
	}
	edits[3].To, edits[3].Change = 10, result.ChangeRemove
	for _, test := range []struct {
		name          string
		failing       map[string][]int
		refuted, want string
		unaffected    []int
	}{
		{"nothing helps", nil, "", "", nil},
		{"the first fix", map[string][]int{"[2]": nil, "[3]": nil}, "", "[2]", nil},
		{"a fix must be confirmed", map[string][]int{"[2]": nil}, "[2]", "", nil},
		{"a pair", map[string][]int{"[3]": {1}, "[3 1]": nil}, "", "[3 1]", nil},
		{"the last resort", map[string][]int{"[6]": nil}, "", "[6]", nil},
		{"the last resort replaces no other line", map[string][]int{"[3]": {1}, "[6]": nil}, "", "[3]", []int{0, 3}},
		{"the last resort must fix every case", map[string][]int{"[6]": {1}}, "", "", []int{0, 3}},
		{"half a fix", map[string][]int{"[3]": {1}}, "", "", nil},
		{"an edit that breaks a trace is dropped", map[string][]int{"[3]": {2}, "[3 1]": nil}, "", "", nil},
		{"a removal hides what disables the statement", map[string][]int{"[4]": nil, "[5]": nil}, "", "[4]", nil},
		{"only another fault remains", map[string][]int{"[3]": {1}}, "", "[3]", []int{0, 3}},
		{"a special case does not count", map[string][]int{"[2]": {1, 3}, "[3]": {1}}, "", "[3]", []int{0, 3}},
		{"a removal that leaves a fault does not count, nor what disables the statement", map[string][]int{"[4]": {1}, "[5]": {1}}, "", "", []int{0, 3}},
		{"an edit of another fault does not count", map[string][]int{"[3]": {0}}, "", "", []int{3}},
	} {
		goal := Goal{Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 4), Faults: []string{"first"}, Passed: []int{2}, Targets: []Target{{Unaffected: test.unaffected}}}
		s := &search{Goal: goal, source: fakeSource{edits, test.failing, test.refuted, trace.Output()}, files: sources{"a": "1\n2\n3\n4\n5\n6\n"}}
		locations, err := s.find(t.Context())
		got := ""
		if s.best.edits != nil {
			got = nameOf(s.best.edits)
		}
		if err != nil || got != test.want {
			t.Errorf("%s: got %q, %v; want %q", test.name, got, err, test.want)
		}
		if got != "" && (locations[0].Fault != "first" || (locations[0].Scope != nil) != (test.unaffected != nil)) {
			t.Errorf("%s: got %+v, want the fault's key, and a scope only if cases still fail", test.name, locations[0])
		}
	}
}

func TestLaterFindingsAndPartialFixes(t *testing.T) {
	// The program fails the traces 0 to 19, and passes 20 to 22. The first two show findings.
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	from := func(first, last int) (traces []int) {
		for i := first; i <= last; i++ {
			traces = append(traces, i)
		}
		return traces
	}
	for _, test := range []struct {
		name, change string
		failing      []int
		want         string
	}{
		{"a later finding", "", []int{0}, "edit second 0"},
		{"half of the cases", "", append(from(11, 19), 1), "partial first 9"},
		{"less than half", "", append(from(10, 19), 1), ""},
		{"nearly all, but one broken", "", from(19, 20), ""},
		{"all but the examples", "", from(0, 1), ""},
		{"a deletion", result.ChangeRemove, from(11, 19), "partial first 9"},
	} {
		goal := Goal{
			Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 23), Faults: []string{"first", "second"},
			Passed: from(20, 22), Failed: from(2, 19), Targets: []Target{{Case: 0}, {Case: 1, Unaffected: from(1, 19)}},
		}
		edits := []edit{{ID: 1, File: "a", Line: 1, To: 1, Change: test.change}}
		source := fakeSource{edits, map[string][]int{"[]": from(0, 19), "[1]": test.failing}, "", trace.Output()}
		locations, err := (&search{Goal: goal, source: source, files: sources{"a": "1\n"}}).find(t.Context())
		got := ""
		for _, l := range locations {
			got += fmt.Sprint(l.Evidence, " ", l.Fault, " ", l.Fixed)
		}
		if err != nil || got != test.want {
			t.Errorf("%s: got %q, %v; want %q", test.name, got, err, test.want)
		}
	}
}

func TestAnEditBecomesAPatchOfWholeLines(t *testing.T) {
	files := sources{"a": "one\r\ntwo\r\nthree\n"}
	for e, want := range map[edit]result.Patch{
		{From: 6, To: 7, Text: "W"}:   {Line: 2, Delete: 1, Insert: []string{"tWo"}},
		{From: 5, To: 10}:             {Line: 2, Delete: 1, Insert: []string{}},
		{From: 5, To: 5, Text: "x\n"}: {Line: 2, Delete: 1, Insert: []string{"x", "two"}},
		{From: 3, To: 5, Text: " "}:   {Line: 1, Delete: 2, Insert: []string{"one two"}},
		{From: 15, To: 15, Text: "!"}: {Line: 3, Delete: 1, Insert: []string{"three!"}},
	} {
		e.File, e.Line = "a", want.Line
		if got := files.location(e).Patch; !reflect.DeepEqual(*got, want) {
			t.Errorf("%+v: got %+v, want %+v", e, *got, want)
		}
	}
}

func TestTheDriverCannotNameAnUnknownTrace(t *testing.T) {
	const reply = `{"rejected":7}`
	source := &pythonSource{in: bufio.NewReader(strings.NewReader(fmt.Sprintf("-1 1 %d\n%s", len(reply), reply))), out: io.Discard}
	if _, err := source.firstRejected(t.Context(), nil, exactRun, []int{0}, nil); err == nil || err == io.EOF {
		t.Errorf("got %v, want an invalid reply", err)
	}
}

func TestALineOfTheStarterIsTheLastChoice(t *testing.T) {
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	edits := []edit{{ID: 1, File: "a", Line: 1, To: 1}, {ID: 2, File: "a", Line: 2, From: 8, To: 9}}
	for _, test := range []struct {
		failing map[string][]int
		want    string
	}{
		{map[string][]int{"[1]": nil, "[2]": nil}, "[2]"},
		{map[string][]int{"[1]": nil}, "[1]"},
		{map[string][]int{"[1]": {1}}, "[]"},
		{map[string][]int{"[2]": {1}}, "[2]"},
	} {
		goal := Goal{Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 3), Failed: []int{0, 1, 2}, Targets: []Target{{Unaffected: []int{0}}}}
		goal.Starter = func(string) string { return "  starter\n" }
		s := &search{Goal: goal, source: fakeSource{edits, test.failing, "", trace.Output()}, files: sources{"a": "starter\nown\n"}}
		locations, err := s.find(t.Context())
		var lines []int
		for _, location := range locations {
			lines = append(lines, location.Line)
		}
		if err != nil || fmt.Sprint(lines) != test.want {
			t.Errorf("%v: got %v, %v; want %s", test.failing, lines, err, test.want)
		}
	}
}

func (f fakeSource) hasQuickRuns() bool { return true }

// unsteadySource fails trace 1 with edit 3 until the search for a second edit begins.
type unsteadySource struct{ fakeSource }

func (u unsteadySource) fixingEdits(ctx context.Context, round int, base []edit, targets []int, accept func(run) bool) iter.Seq2[edit, error] {
	if base != nil {
		u.failing["[3]"] = nil
	}
	return u.fakeSource.fixingEdits(ctx, round, base, targets, accept)
}

func TestARunThatFailsByChanceAddsNoSecondLine(t *testing.T) {
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	edits := []edit{{ID: 1, File: "a", Line: 1, To: 2}, {ID: 3, File: "a", Line: 3, From: 4, To: 6}}
	source := unsteadySource{fakeSource{edits, map[string][]int{"[3]": {1}, "[3 1]": nil}, "", trace.Output()}}
	goal := Goal{Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 2), Targets: []Target{{}}}
	found, err := (&search{Goal: goal, source: source, files: sources{"a": "1\n2\n3\n"}}).find(t.Context())
	if err != nil || len(found) != 1 || found[0].Line != 3 {
		t.Errorf("got %+v, %v; want only line 3", found, err)
	}
}

// slowSource runs out of time after the first exact run of an edited program.
type slowSource struct{ fakeSource }

func (f slowSource) firstRejected(ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool) (int, error) {
	if !exact || edits == nil {
		return f.fakeSource.firstRejected(ctx, edits, exact, traces, accept)
	}
	rejected, _ := f.fakeSource.firstRejected(ctx, edits, exact, traces[:1], accept)
	return rejected, context.DeadlineExceeded
}

func TestAnEditThatIsNotConfirmedInTimeIsOnlyAPlaceToLook(t *testing.T) {
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	find := func(refuted string) []result.Location {
		goal := Goal{Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 3), Failed: []int{0, 1, 2}}
		source := fakeSource{[]edit{{ID: 1, File: "a", Line: 1, To: 1}}, map[string][]int{"[1]": nil}, refuted, trace.Output()}
		found, _ := (&search{Goal: goal, source: slowSource{source}, files: sources{"a": "1\n"}}).find(t.Context())
		return found
	}
	if got := find(""); len(got) != 1 || got[0].Evidence != result.EvidencePartial || !got[0].Unconfirmed || got[0].Fixed != 3 {
		t.Errorf("got %+v, want an unconfirmed line that fixes 3 cases", got)
	}
	if got := find("[1]"); got != nil {
		t.Errorf("got %+v, although an exact run has failed", got)
	}
}
