package gen

import (
	"fmt"
	"slices"

	"isrgrade/reference"
)

// stateID identifies a state of a boundedModel. States are numbered in order of discovery.
//
// States are stored in relative terms, so that states that behave alike get the same number. A time
// is stored relative to the present. An offset is stored as its distance behind the anchor, which
// is a field chosen by the track, such as the end of the leader's log.
type stateID int32

const (
	// outside stands for the state after a command that is invalid or exceeds the model's bounds.
	outside stateID = -1
	// unknown marks a table entry that was not computed yet.
	unknown stateID = -2
)

// boundedModel is the state machine of the correct program, restricted to small numbers so that it
// has finitely many states. Its transition tables are filled in on demand. A move is one of the
// commands in ExamModel.Moves, and is identified by its index there.
//
// A state has two parts: the state of the input validator (index 0 in the arrays below) and that of
// the simulated program (index 1). Each part can be saved as a row, a slice with one number for
// each field. The model stores each of these numbers as one byte, called its code.
type boundedModel struct {
	*ExamModel
	verbs     []reference.Verb
	validator reference.Validator
	player    reference.Simulator
	reply     reference.Reply
	fields    [2][]reference.Field // descriptions of the numbers in each row
	template  [2][]int64           // the rows of the start state
	rows      [2][]int64           // the rows of the state that is being worked on
	ids       []int64              // the distinct request ids in those rows
	width     int                  // the number of codes in one state
	digits    []digit

	codes  []uint8 // the codes of all states, concatenated
	index  map[string]stateID
	leads  []stateID     // leads[s*moves+m] is the state after move m in state s
	output []fingerprint // output[s*moves+m] is the hash of what that move prints
	grown  []int8        // grown[s*moves+m] is how far that move advances the anchor
	older  []stateID     // older[s] is state s one millisecond later
}

// digit describes one field of the simulated program's state. digit.at is the index of the field's
// code among the codes of a state. The code ranges from 0 to digit.base-1.
type digit struct{ at, base int }

func newBoundedModel(model *reference.Model, world *ExamModel) (*boundedModel, error) {
	w := &boundedModel{
		ExamModel: world, verbs: model.Grammar.Verbs, index: map[string]stateID{},
		validator: model.NewLedger(), player: model.NewPlayer(),
	}
	if problem := w.validator.Begin(&world.Config); problem != nil {
		return nil, fmt.Errorf("the exam's world %s has no valid header: %s; %s", world.Name, problem.What, problem.Want)
	}
	w.player.Begin(&world.Config)
	w.fields = [2][]reference.Field{w.validator.Fields(), model.Fields(&world.Config)}
	w.template[0], _ = w.validator.Row(nil)
	w.template[1], _ = w.player.Row(nil)
	w.width = len(w.template[0]) + len(w.template[1])
	for i := range w.template[1] {
		if base := w.fields[1][i].Base; base > 1 {
			w.digits = append(w.digits, digit{len(w.template[0]) + i, base})
		}
	}
	return w, nil
}

// setUp loads every state with the anchor at baseOffset and the clock at baseTime. Both are large
// enough that no offset or time becomes negative.
const (
	baseOffset = 100
	baseTime   = 1000
)

// anchored reports whether fields of this kind are stored as distances behind the anchor.
func (w *boundedModel) anchored(kind reference.FieldKind) bool {
	return w.Anchor != NoAnchor && kind == reference.FieldOffset
}

// present returns the id of the state that the validator and the simulated program are in at time
// now, or [outside] if that state exceeds the model's bounds.
func (w *boundedModel) present(now int64) stateID {
	ok := [2]bool{}
	w.rows[0], ok[0] = w.validator.Row(w.rows[0][:0])
	w.rows[1], ok[1] = w.player.Row(w.rows[1][:0])
	if !ok[0] || !ok[1] || len(w.rows[0])+len(w.rows[1]) != w.width {
		return outside
	}
	var anchor int64
	if w.Anchor != NoAnchor {
		anchor = w.rows[1][w.Anchor]
	}
	w.listIDs()
	var memory [128]uint8
	codes := memory[:0]
	for part := range w.rows {
		for i, value := range w.rows[part] {
			code, ok := w.code(&w.fields[part][i], value, now, anchor)
			if !ok {
				return outside
			}
			codes = append(codes, code)
		}
	}
	return w.number(codes)
}

// listIDs stores the distinct ids of w.rows in w.ids.
func (w *boundedModel) listIDs() {
	w.ids = w.ids[:0]
	for part := range w.rows {
		for i, value := range w.rows[part] {
			if w.fields[part][i].Kind == reference.FieldID && value != reference.Missing {
				w.ids = append(w.ids, value)
			}
		}
	}
	slices.Sort(w.ids)
	w.ids = slices.Compact(w.ids)
}

// number returns the id of the state with these codes, adding the state if it is new.
func (w *boundedModel) number(codes []uint8) stateID {
	if s, known := w.index[string(codes)]; known {
		return s
	}
	s := stateID(len(w.older))
	w.index[string(codes)] = s
	w.codes = append(w.codes, codes...)
	w.older = append(w.older, unknown)
	for range w.Moves {
		w.leads, w.output, w.grown = append(w.leads, unknown), append(w.output, 0), append(w.grown, 0)
	}
	return s
}

func (w *boundedModel) codesOf(s stateID) []uint8 {
	return w.codes[int(s)*w.width : int(s+1)*w.width]
}

// base returns how many values a field has in this model.
func (w *boundedModel) base(f *reference.Field) int64 {
	if f.Base > 0 {
		return int64(f.Base)
	}
	if f.Kind == reference.FieldAge || f.Kind == reference.FieldDeadline {
		return w.Waits[len(w.Waits)-1] + 1
	}
	return 1 << 7
}

// code returns the code for a field's value, and reports whether the value is within the model's
// bounds. A field that has only one possible value always gets code 0.
func (w *boundedModel) code(f *reference.Field, value, now, anchor int64) (uint8, bool) {
	base := w.base(f)
	if base == 1 {
		return 0, true
	}
	switch {
	case f.Kind == reference.FieldAge:
		return uint8(min(now-value, base-1)), true
	case value == reference.Missing:
		return 0, true
	case f.Kind == reference.FieldDeadline:
		return uint8(1 + min(max(0, value-now), base-2)), true
	case f.Kind == reference.FieldID:
		rank, _ := slices.BinarySearch(w.ids, value)
		return uint8(1 + rank), true
	case w.anchored(f.Kind):
		value = anchor - value
	}
	if f.Capped {
		value = min(value, base-1)
	}
	return uint8(value), value >= 0 && value < base
}

// setUp loads a state into the validator and the simulator, at baseTime and baseOffset.
func (w *boundedModel) setUp(s stateID) {
	codes := w.codes[int(s)*w.width:]
	for part := range w.rows {
		w.rows[part] = w.rows[part][:0]
		for i := range w.template[part] {
			w.rows[part] = append(w.rows[part], w.value(part, i, codes[i]))
		}
		codes = codes[len(w.template[part]):]
	}
	w.validator.SetRow(w.rows[0])
	w.player.SetRow(w.rows[1])
}

// value converts a code back to the value of field i in the given part of the state. It is the
// inverse of [boundedModel.code].
func (w *boundedModel) value(part, i int, code uint8) int64 {
	f := &w.fields[part][i]
	switch {
	case w.anchored(f.Kind):
		return baseOffset - int64(code)
	case w.base(f) == 1:
		return w.template[part][i]
	case f.Kind == reference.FieldAge:
		return baseTime - int64(code)
	case code == 0 && (f.Kind == reference.FieldDeadline || f.Kind == reference.FieldID):
		return reference.Missing
	case f.Kind == reference.FieldDeadline && int64(code) == w.base(f)-1:
		return baseTime + never // all later deadlines are equivalent
	case f.Kind == reference.FieldDeadline:
		return baseTime + int64(code) - 1
	case f.Kind == reference.FieldID:
		return int64(code) - 1
	default:
		return int64(code)
	}
}

// after advances time from one entry of w.Waits to the next. Given the state s that is reached
// after waiting w.Waits[wait-1] ms (0 ms if wait is 0), it returns the state that is reached after
// waiting w.Waits[wait] ms in total.
func (w *boundedModel) after(s stateID, wait int) stateID {
	from := int64(0)
	if wait > 0 {
		from = w.Waits[wait-1]
	}
	for range w.Waits[wait] - from {
		if s == outside { // a deliberately corrupted state may exceed the bounds as time passes
			return s
		}
		s = w.later(s)
	}
	return s
}

// later returns the state that s becomes when one millisecond passes.
func (w *boundedModel) later(s stateID) stateID {
	if w.older[s] == unknown {
		w.setUp(s)
		w.older[s] = w.present(baseTime + 1)
	}
	return w.older[s]
}

// The method [boundedModel.then] returns the state that results from making move m in state s with
// no time passing. The result is [outside] if the move is invalid or exceeds the model's bounds.
func (w *boundedModel) then(s stateID, m int) stateID {
	at := int(s)*len(w.Moves) + m
	if w.leads[at] == unknown {
		to := w.move(s, m, at)
		w.leads[at] = to
	}
	return w.leads[at]
}

func (w *boundedModel) move(s stateID, m, at int) stateID {
	w.setUp(s)
	w.listIDs()
	command := w.command(m, baseTime, baseOffset)
	w.setIDs(&command, int64(len(w.ids)))
	if w.Allowed != nil && !w.Allowed(w.validator, &command) {
		return outside
	}
	if w.validator.Check(&command) != nil {
		return outside
	}
	w.validator.Take(&command)
	w.player.Step(&command, &w.reply)
	var output fingerprint
	for i := range w.reply.Lines {
		output = output.withLine(&w.reply.Lines[i])
	}
	w.output[at] = output
	to := w.present(baseTime)
	if w.Anchor != NoAnchor && to != outside {
		w.grown[at] = int8(w.rows[1][w.Anchor] - baseOffset)
	}
	return to
}

// command returns move m with an absolute time and absolute offsets.
func (w *boundedModel) command(m int, now, anchor int64) reference.Command {
	command := w.Moves[m]
	command.Time = now
	if w.Anchor == NoAnchor {
		return command
	}
	for i, arg := range w.verbs[command.Verb].Args {
		if arg.Kind == reference.Offset {
			command.Args[i] = anchor - command.Args[i]
		}
	}
	return command
}

// setIDs gives the command's request ids consecutive values, starting at next. It returns the first
// value that it did not use.
func (w *boundedModel) setIDs(command *reference.Command, next int64) int64 {
	for i, arg := range w.verbs[command.Verb].Args {
		if arg.Kind == reference.ID {
			command.Args[i] = next
			next++
		}
	}
	return next
}

// behind returns how far the lowest offset in move m lies behind the anchor.
func (w *boundedModel) behind(m int) int64 {
	furthest := int64(0)
	if w.Anchor == NoAnchor {
		return 0
	}
	for i, arg := range w.verbs[w.Moves[m].Verb].Args {
		if arg.Kind == reference.Offset {
			furthest = max(furthest, w.Moves[m].Args[i])
		}
	}
	return furthest
}

func (w *boundedModel) start() stateID {
	w.validator.SetRow(w.template[0])
	w.player.SetRow(w.template[1])
	return w.present(0)
}
