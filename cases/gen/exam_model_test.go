package gen

import (
	"slices"
	"testing"

	"isrgrade/reference"
)

// fakeState is the shared part of a fake simulator and a fake validator, whose state is a row of numbers.
type fakeState struct {
	fields  []reference.Field
	row     []int64
	printed []int64 // each step prints one line per value
}

func (r *fakeState) Fields() []reference.Field                   { return r.fields }
func (r *fakeState) Row(row []int64) ([]int64, bool)             { return append(row, r.row...), true }
func (r *fakeState) SetRow(row []int64)                          { r.row = slices.Clone(row) }
func (r *fakeState) View() reference.View                        { return reference.View{} }
func (r *fakeState) Explain(*reference.Command) []string         { return nil }
func (r *fakeState) Check(*reference.Command) *reference.Problem { return nil }
func (r *fakeState) Take(*reference.Command)                     {}

type fakeSimulator struct{ fakeState }

func (p *fakeSimulator) Begin(*reference.Config)    {}
func (p *fakeSimulator) Clone() reference.Simulator { return &fakeSimulator{p.fakeState} }
func (p *fakeSimulator) Step(_ *reference.Command, reply *reference.Reply) {
	reply.Reset()
	for _, value := range p.printed {
		reply.Print(0, 0).With(value)
	}
}

type fakeValidator struct{ fakeState }

func (l *fakeValidator) Begin(*reference.Config) *reference.Problem { return nil }

// The fields of the fake model, by their index in a row.
const (
	anchorField = iota
	offsetField
	ageField
	deadlineField
	idField
	otherIDField
	smallField
	cappedField
)

// newFakeModel returns a bounded model with a field of each kind, in which 3 ms is the longest
// wait.
func newFakeModel(t *testing.T) (*boundedModel, *fakeSimulator) {
	t.Helper()
	fields := []reference.Field{
		anchorField:   {Kind: reference.FieldOffset, Base: 1},
		offsetField:   {Kind: reference.FieldOffset, Base: 3},
		ageField:      {Kind: reference.FieldAge},
		deadlineField: {Kind: reference.FieldDeadline},
		idField:       {Kind: reference.FieldID, Base: 4},
		otherIDField:  {Kind: reference.FieldID, Base: 4},
		smallField:    {Kind: reference.FieldSmall, Base: 3},
		cappedField:   {Kind: reference.FieldSmall, Base: 3, Capped: true},
	}
	simulator := &fakeSimulator{fakeState{row: []int64{0, 0, 0, reference.Missing, reference.Missing, reference.Missing, 0, 0}}}
	model := &reference.Model{
		Grammar:      reference.Grammar{Verbs: []reference.Verb{{Name: "GO"}}},
		NewValidator: func() reference.Validator { return &fakeValidator{} },
		NewSimulator: func(...reference.Mutation) reference.Simulator { return simulator },
		Fields:       func(*reference.Config) []reference.Field { return fields },
	}
	bounds := &ExamModel{Name: "rows", Waits: []int64{0, 1, 2, 3}, Anchor: anchorField, Moves: []reference.Command{{}, {}}}
	m, err := newBoundedModel(model, bounds)
	if err != nil {
		t.Fatal(err)
	}
	return m, simulator
}

const missing = reference.Missing

// The expectations follow the definitions of reference.FieldKind. Offsets are distances behind the
// anchor.
func TestEquivalentStatesGetTheSameID(t *testing.T) {
	const now = 50
	base := []int64{20, 19, now, missing, missing, missing, 0, 0}
	with := func(changes ...[2]int64) []int64 {
		row := slices.Clone(base)
		for _, change := range changes {
			row[change[0]] = change[1]
		}
		return row
	}
	for _, row := range []struct {
		first, other []int64
		same         bool
		why          string
	}{
		{with(), with([2]int64{anchorField, 30}, [2]int64{offsetField, 29}), true, "as far behind the anchor"},
		{with(), with([2]int64{offsetField, 18}), false, "further behind the anchor"},
		{with(), with([2]int64{ageField, now - 1}), false, "another age"},
		{with([2]int64{ageField, now - 2}), with([2]int64{ageField, now - 3}), false, "an age at the bound and one before it"},
		{with([2]int64{ageField, now - 3}), with([2]int64{ageField, now - 4}), true, "ages at or above the bound"},
		{with([2]int64{deadlineField, now}), with(), false, "a deadline or none"},
		{with([2]int64{deadlineField, now}), with([2]int64{deadlineField, now - 5}), true, "deadlines that have passed"},
		{with([2]int64{deadlineField, now}), with([2]int64{deadlineField, now + 1}), false, "a past and a future deadline"},
		{with([2]int64{deadlineField, now + 3}), with([2]int64{deadlineField, now + 9}), true, "deadlines beyond the longest wait"},
		{with([2]int64{idField, 4}, [2]int64{otherIDField, 7}), with([2]int64{idField, 5}, [2]int64{otherIDField, 90}), true, "ids in the same order"},
		{with([2]int64{idField, 4}, [2]int64{otherIDField, 7}), with([2]int64{idField, 7}, [2]int64{otherIDField, 4}), false, "ids in another order"},
		{with([2]int64{idField, 4}, [2]int64{otherIDField, 4}), with([2]int64{idField, 4}, [2]int64{otherIDField, 7}), false, "the same id twice, or two"},
		{with([2]int64{idField, 4}), with(), false, "an id or none"},
		{with([2]int64{smallField, 1}), with([2]int64{smallField, 2}), false, "distinct small values"},
		{with([2]int64{cappedField, 2}), with([2]int64{cappedField, 8}), true, "values at or above the cap"},
	} {
		m, simulator := newFakeModel(t)
		simulator.row = row.first
		first := m.save(now)
		simulator.row = row.other
		if other := m.save(now); first == outOfBounds || other == outOfBounds || (first == other) != row.same {
			t.Errorf("%s: states %d and %d", row.why, first, other)
		}
	}
}

func TestAValueOutOfRangeIsOutOfBounds(t *testing.T) {
	for _, row := range [][]int64{
		{20, 17, 50, missing, missing, missing, 0, 0}, // three behind the anchor
		{20, 21, 50, missing, missing, missing, 0, 0}, // before it
		{20, 20, 50, missing, missing, missing, 3, 0},
	} {
		m, simulator := newFakeModel(t)
		simulator.row = row
		if s := m.save(50); s != outOfBounds {
			t.Errorf("%v is state %d", row, s)
		}
	}
}

func TestLoadIsTheInverseOfSave(t *testing.T) {
	m, simulator := newFakeModel(t)
	for _, row := range [][]int64{
		{20, 18, 49, 52, 4, 7, 2, 2}, {20, 20, 1, missing, missing, 3, 0, 0}, {20, 19, 50, 50, 9, 9, 1, 1}, {20, 19, 50, 400, 9, missing, 1, 1},
	} {
		simulator.row = row
		s := m.save(50)
		m.load(s)
		if again := m.save(baseTime); s == outOfBounds || again != s {
			t.Errorf("%v is state %d, but after loading it the program is in %d", row, s, again)
		}
	}
}

func TestTickAdvancesAgesAndDeadlines(t *testing.T) {
	for _, row := range []struct {
		field     int
		value     int64
		laterSame bool // 1 ms later it is the same state
		why       string
	}{
		{ageField, 50, false, "an age grows"},
		{ageField, 40, true, "an age past the bound stays there"},
		{deadlineField, 51, false, "a deadline comes nearer"},
		{deadlineField, 50, true, "a deadline that has passed stays so"},
		{deadlineField, 90, true, "a deadline beyond the bound stays there"},
	} {
		m, simulator := newFakeModel(t)
		at := []int64{20, 20, 0, missing, missing, missing, 0, 0}
		at[row.field] = row.value
		simulator.row = at
		s := m.save(50)
		later := m.tick(s)
		simulator.row = at
		if want := m.save(51); later != want {
			t.Errorf("%s: a ms later it is state %d, want %d", row.why, later, want)
		}
		if (later == s) != row.laterSame {
			t.Errorf("%s: state %d is %d a ms later", row.why, s, later)
		}
	}
}

// The fingerprint of a move must depend on every line that the move prints.
func TestOutputOfAMoveCoversEveryLine(t *testing.T) {
	output := map[fingerprint]string{}
	for name, lines := range map[string][]int64{
		"nothing": nil, "one line": {1}, "another line": {2}, "two lines": {1, 2}, "another second line": {1, 3}, "another first line": {3, 2},
	} {
		m, simulator := newFakeModel(t)
		s := m.start()
		simulator.printed = lines
		hash := m.applyMove(s, 1).output
		if other, known := output[hash]; known {
			t.Errorf("moves that print %s and %s have the same fingerprint", name, other)
		}
		output[hash] = name
	}
}
