package gen

import (
	"context"
	"slices"

	"isrgrade/reference"
)

// search looks for a shortest trace on which two simulated programs, a and b, print different
// output. It is a breadth-first search of their product automaton: each node combines the states of
// a, of b and of the input validator. Each of the three is saved and restored as a row, a slice
// with one number for each field.
//
// Some other programs may have to pass the trace, such as those that lack a rule of a later stage. A node then also holds
// their states and that of the correct program, and the search skips any command to which one of them replies wrongly.
//
// The caller advances the search level by level, by calling findDifference and expandFrontier in
// turn.
type search struct {
	model      *SearchModel
	maxAge     int64 // ms; stored times that are at least this old are equivalent
	verbs      []reference.Verb
	codec      stateCodec
	laterVerbs []int
	validator  reference.Validator
	// programs begins with a and b. If further programs must pass the trace, the correct program comes next, followed by
	// those further programs.
	programs []reference.Simulator
	replies  []reference.Reply // the last reply of each program

	nodes    []searchNode // in order of discovery
	frontier int          // the index of the first node that has not been expanded
	seen     map[string]struct{}

	loaded    [][]int64           // the state of the node that was loaded last
	commands  []reference.Command // the commands to try in that state
	successor [][]int64           // a buffer for visit
	key       []byte              // a buffer for visit
}

// The indices into search.programs.
const (
	programA = iota
	programB
	programCorrect
)

// A node's state is a list of rows of numbers. rowOfValidator is the index of the input validator's row, which is followed
// by one row for each program.
const rowOfValidator = 0

// searchNode is a state of the search, with the command by which the search first reached it.
type searchNode struct {
	state   string // the rows, as encoded by stateCodec
	parent  int32  // an index into search.nodes, or noParent
	command reference.Command
}

const noParent = -1

func newSearch(track *reference.Model, model *SearchModel, a, b []reference.Mutation, limits stageLimits) *search {
	s := &search{
		model: model, maxAge: model.Oldest, verbs: track.Grammar.Verbs, laterVerbs: limits.laterVerbs, seen: map[string]struct{}{},
		validator: track.NewValidator(),
		programs:  []reference.Simulator{track.NewSimulator(a...), track.NewSimulator(b...)},
	}
	if s.validator.Begin(&model.Config) != nil {
		return s // an invalid model has no states
	}
	for i, mutation := range limits.tolerated() {
		if i == 0 {
			s.programs = append(s.programs, track.NewSimulator())
		}
		s.programs = append(s.programs, track.NewSimulator(mutation))
	}
	fields := [][]reference.Field{s.validator.Fields()}
	for _, program := range s.programs {
		program.Begin(&model.Config)
		fields = append(fields, track.Fields(&model.Config))
	}
	s.codec = newStateCodec(s.maxAge, fields...)
	s.replies = make([]reference.Reply, len(s.programs))
	s.loaded, s.successor = make([][]int64, len(fields)), make([][]int64, len(fields))
	s.visit(searchNode{parent: noParent}, 0) // the start state, at time 0
	return s
}

// visit adds node for the state that the validator and the programs are in at the time now. It
// skips a state that was seen before, or that is too large to be saved as rows, for example because
// too many requests are waiting.
func (s *search) visit(node searchNode, now int64) {
	rows := s.successor
	var fits bool
	if rows[rowOfValidator], fits = s.validator.Row(rows[rowOfValidator][:0]); !fits {
		return
	}
	for i, program := range s.programs {
		if rows[1+i], fits = program.Row(rows[1+i][:0]); !fits {
			return
		}
	}
	s.key = s.codec.encode(s.key[:0], rows, now)
	if _, seen := s.seen[string(s.key)]; seen {
		return
	}
	node.state = string(s.key)
	s.seen[node.state] = struct{}{}
	s.nodes = append(s.nodes, node)
}

// load decodes the state of node i into s.loaded and lists its commands in s.commands. The clock
// of a loaded state is at s.maxAge.
func (s *search) load(i int) {
	s.codec.decode([]byte(s.nodes[i].state), s.loaded)
	s.validator.SetRow(s.loaded[rowOfValidator])
	s.commands = s.model.Commands(s.validator, s.commands[:0])
	if !s.codec.hasIDs {
		return
	}
	unusedID := int64(len(distinctIDs(nil, s.codec.fields, s.loaded))) // decode numbers the request ids from 0, so this id is free
	for c := range s.commands {
		for id := range argsOfKind(s.verbs, &s.commands[c], reference.ID) {
			*id = unusedID
		}
	}
}

// step applies the command to the loaded state, and reports whether it is valid there. The
// command's Time is its delay.
func (s *search) step(command reference.Command) bool {
	command.Time += s.maxAge
	s.validator.SetRow(s.loaded[rowOfValidator])
	if s.validator.Check(&command) != nil || slices.Contains(s.laterVerbs, command.Verb) {
		return false
	}
	s.validator.Take(&command)
	for i, program := range s.programs {
		program.SetRow(s.loaded[1+i])
		program.Step(&command, &s.replies[i])
		if i > programCorrect && !s.replies[i].Equal(&s.replies[programCorrect]) {
			return false
		}
	}
	return true
}

func (s *search) repliesDiffer() bool { return !s.replies[programA].Equal(&s.replies[programB]) }

// findDifference tries, in each node of the frontier, every command that can produce output. It returns the
// first trace on which the programs' replies differ, or nil.
func (s *search) findDifference(ctx context.Context) ([]reference.Command, error) {
	for i := s.frontier; i < len(s.nodes); i++ {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		s.load(i)
		for _, command := range s.commands {
			if canPrint := s.verbs[command.Verb].Speaks; !canPrint || !s.step(command) || !s.repliesDiffer() {
				continue
			}
			if trace := s.trace(i, command); s.differsOnReplay(trace) {
				return trace, nil
			}
		}
	}
	return nil, nil
}

// differsOnReplay replays a trace from its start and reports whether the programs' replies differ.
// The check is needed because the search uses relative times, while a wrong program may depend on
// absolute times.
func (s *search) differsOnReplay(commands []reference.Command) bool {
	a, b := s.programs[programA], s.programs[programB]
	a.Begin(&s.model.Config)
	b.Begin(&s.model.Config)
	for i := range commands {
		a.Step(&commands[i], &s.replies[programA])
		b.Step(&commands[i], &s.replies[programB])
		if s.repliesDiffer() {
			return true
		}
	}
	return false
}

// expandFrontier replaces the frontier by its successors that have not been seen.
func (s *search) expandFrontier(ctx context.Context) error {
	for end := len(s.nodes); s.frontier < end; s.frontier++ {
		if err := ctx.Err(); err != nil {
			return err
		}
		s.load(s.frontier)
		for _, command := range s.commands {
			if s.step(command) {
				s.visit(searchNode{parent: int32(s.frontier), command: command}, s.maxAge+command.Time)
			}
		}
	}
	return nil
}

func (s *search) frontierSize() int { return len(s.nodes) - s.frontier }

// trace returns the commands that lead to node i, followed by last. It converts their delays to
// absolute times and numbers their requests.
func (s *search) trace(i int, last reference.Command) []reference.Command {
	commands := []reference.Command{last}
	for ; s.nodes[i].parent != noParent; i = int(s.nodes[i].parent) {
		commands = append(commands, s.nodes[i].command)
	}
	slices.Reverse(commands)
	for k := 1; k < len(commands); k++ {
		commands[k].Time += commands[k-1].Time
	}
	numberRequests(s.verbs, commands)
	return commands
}
