package gen

import (
	"fmt"

	"isrgrade/reference"
)

// boundedModel is the correct program as a finite state machine (a Mealy machine), within the
// bounds of an [ExamModel]. Its inputs are the passing of one millisecond and the moves, which are
// the commands in ExamModel.Moves, identified by their index. States are discovered and transitions
// are computed on demand, by running the simulator, and both are cached.
//
// A state has two parts: that of the input validator and that of the simulator. Each part can be
// saved as a row, a slice with one number for each field. exam_encoding.go converts between rows
// and stored states.
type boundedModel struct {
	*ExamModel
	verbs     []reference.Verb
	validator reference.Validator
	simulator reference.Simulator
	reply     reference.Reply

	fields    [numParts][]reference.Field // describes the numbers in each row
	startRows [numParts][]int64
	rows      [numParts][]int64 // the state that was saved or loaded last
	ids       []int64           // the distinct request ids in rows, sorted

	stateSize int     // the number of bytes in an encoded state, one for each field
	encoded   []uint8 // all encoded states, concatenated
	stateIDs  map[string]stateID
	// moveResults caches the effect of each move in each state, at index state*len(Moves)+move.
	moveResults []moveResult
	afterTick   []stateID // for each state, the state one millisecond later
}

// A state consists of that of the input validator and that of the simulator. These constants index the arrays of
// boundedModel that have one element for each of the two.
const (
	validatorPart = iota
	simulatorPart
	numParts
)

// stateID identifies a state of a boundedModel. States are numbered in order of discovery.
type stateID int32

const (
	// outOfBounds is the state after a command that is invalid or exceeds the model's bounds.
	outOfBounds stateID = -1
	// notComputed marks a transition that is not in the cache yet.
	notComputed stateID = -2
)

// moveResult is the effect of one move in one state.
type moveResult struct {
	next   stateID
	growth int8        // the number of records by which the log grows; see ExamModel.Anchor
	output fingerprint // the hash of what the move prints
}

func newBoundedModel(track *reference.Model, bounds *ExamModel) (*boundedModel, error) {
	m := &boundedModel{
		ExamModel: bounds, verbs: track.Grammar.Verbs, stateIDs: map[string]stateID{},
		validator: track.NewValidator(), simulator: track.NewSimulator(),
	}
	if problem := m.validator.Begin(&m.Config); problem != nil {
		return nil, fmt.Errorf("the exam's world %s has no valid header: %s; %s", m.Name, problem.What, problem.Want)
	}
	m.simulator.Begin(&m.Config)
	m.fields[validatorPart], m.fields[simulatorPart] = m.validator.Fields(), track.Fields(&m.Config)
	m.startRows[validatorPart], _ = m.validator.Row(nil)
	m.startRows[simulatorPart], _ = m.simulator.Row(nil)
	m.stateSize = len(m.startRows[validatorPart]) + len(m.startRows[simulatorPart])
	return m, nil
}

func (m *boundedModel) start() stateID {
	m.validator.SetRow(m.startRows[validatorPart])
	m.simulator.SetRow(m.startRows[simulatorPart])
	return m.save(0)
}

// intern returns the id of an encoded state, adding the state if it is new.
func (m *boundedModel) intern(codes []uint8) stateID {
	if s, known := m.stateIDs[string(codes)]; known {
		return s
	}
	s := stateID(len(m.stateIDs))
	m.stateIDs[string(codes)] = s
	m.encoded = append(m.encoded, codes...)
	m.afterTick = append(m.afterTick, notComputed)
	for range m.Moves {
		m.moveResults = append(m.moveResults, moveResult{next: notComputed})
	}
	return s
}

// codes returns the encoded form of a state.
func (m *boundedModel) codes(s stateID) []uint8 {
	return m.encoded[int(s)*m.stateSize:][:m.stateSize]
}

// tick returns the state that s becomes when one millisecond passes.
func (m *boundedModel) tick(s stateID) stateID {
	if s == outOfBounds { // a deliberately corrupted state may exceed the bounds as time passes
		return s
	}
	if m.afterTick[s] == notComputed {
		m.load(s)
		next := m.save(baseTime + 1) // may reallocate m.afterTick
		m.afterTick[s] = next
	}
	return m.afterTick[s]
}

// afterWait returns the state that s becomes when m.Waits[wait] ms pass.
func (m *boundedModel) afterWait(s stateID, wait int) stateID {
	for range m.Waits[wait] {
		s = m.tick(s)
	}
	return s
}

// applyMove returns the effect of a move in state s, with no time passing.
func (m *boundedModel) applyMove(s stateID, move int) moveResult {
	i := int(s)*len(m.Moves) + move
	if m.moveResults[i].next == notComputed {
		result := m.simulateMove(s, move) // may reallocate m.moveResults
		m.moveResults[i] = result
	}
	return m.moveResults[i]
}

func (m *boundedModel) simulateMove(s stateID, move int) moveResult {
	m.load(s)
	command := m.command(move, baseTime, baseOffset)
	m.ids = distinctIDs(m.ids, m.fields[:], m.rows[:])
	unusedID := int64(len(m.ids)) // load has numbered the state's request ids from 0, so this id is free
	for id := range argsOfKind(m.verbs, &command, reference.ID) {
		*id = unusedID
		unusedID++
	}
	if m.Allowed != nil && !m.Allowed(m.validator, &command) || m.validator.Check(&command) != nil {
		return moveResult{next: outOfBounds}
	}
	m.validator.Take(&command)
	m.simulator.Step(&command, &m.reply)
	result := moveResult{next: m.save(baseTime), output: fingerprint(0).withLines(m.reply.Lines)}
	if m.Anchor != NoAnchor && result.next != outOfBounds {
		result.growth = int8(m.anchor() - baseOffset)
	}
	return result
}

// command returns a move as a command at the time now. A move's offsets are distances behind the
// end of the log (see ExamModel.Anchor), while the command's are absolute.
func (m *boundedModel) command(move int, now, logEnd int64) reference.Command {
	command := m.Moves[move]
	command.Time = now
	if m.Anchor != NoAnchor {
		for offset := range argsOfKind(m.verbs, &command, reference.Offset) {
			*offset = logEnd - *offset
		}
	}
	return command
}

// minLogLength returns the number of records that the log needs for a move's offsets to exist.
func (m *boundedModel) minLogLength(move int) int64 {
	length := int64(0)
	if m.Anchor != NoAnchor {
		for distance := range argsOfKind(m.verbs, &m.Moves[move], reference.Offset) {
			length = max(length, *distance)
		}
	}
	return length
}
