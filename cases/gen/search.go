package gen

import (
	"context"
	"slices"

	"isrgrade/reference"
)

// search is a breadth-first search for a trace on which two simulated programs print different
// output. Each node combines three states: that of the input validator and those of the programs a
// and b. Each of the three is saved and restored as a row, a slice with one number for each field.
type search struct {
	*SearchModel
	layout
	verbs     []reference.Verb
	validator reference.Validator
	a, b      reference.Simulator
	ra, rb    reference.Reply
	nodes     []node
	grown     int // index of the first unexpanded node
	seen      map[string]struct{}
	commands  []reference.Command // the commands to try in the state that was loaded last
	from, to  [][]int64           // the three rows of that state, and those of its successor
	key       []byte
}

// node is a state of the search, with the command by which the search first reached it.
type node struct {
	state  string // the three rows, as encoded by layout.encode
	parent int32  // the index of the previous node in search.nodes, or -1 for the root
	last   reference.Command
}

func newSearch(model *reference.Model, world *SearchModel, a, b []reference.Mutation) *search {
	s := &search{
		SearchModel: world, verbs: model.Grammar.Verbs, seen: map[string]struct{}{},
		validator: model.NewLedger(), a: model.NewPlayer(a...), b: model.NewPlayer(b...),
		from: make([][]int64, 3), to: make([][]int64, 3),
	}
	if s.validator.Begin(&world.Config) != nil {
		return s // an invalid model has no states
	}
	s.a.Begin(&world.Config)
	s.b.Begin(&world.Config)
	fields := model.Fields(&world.Config)
	s.layout = newLayout(world.Oldest, s.validator.Fields(), fields, fields)
	if s.rowsOf(s.to) {
		s.add(node{parent: -1}, 0)
	}
	return s
}

// rowsOf saves the current states of the validator and both programs in rows. It returns false if a
// state is too large to be saved as a row, for example because too many requests are waiting.
func (s *search) rowsOf(rows [][]int64) bool {
	fits := true
	for i, row := range []func([]int64) ([]int64, bool){s.validator.Row, s.a.Row, s.b.Row} {
		var ok bool
		rows[i], ok = row(rows[i][:0])
		fits = fits && ok
	}
	return fits
}

// add appends n as the node for the state in s.to, unless the search has seen that state before.
func (s *search) add(n node, now int64) {
	s.key = s.encode(s.key[:0], s.to, now)
	if _, known := s.seen[string(s.key)]; known {
		return
	}
	n.state = string(s.key)
	s.seen[n.state] = struct{}{}
	s.nodes = append(s.nodes, n)
}

// load decodes the state of node i into s.from and lists its commands.
func (s *search) load(i int) {
	s.decode(s.nodes[i].state, s.from)
	s.validator.SetRow(s.from[0])
	s.commands = s.Commands(s.validator, s.commands[:0])
	if !s.ids {
		return
	}
	fresh := int64(len(s.idsIn(s.from)))
	for c := range s.commands {
		for k, arg := range s.verbs[s.commands[c].Verb].Args {
			if arg.Kind == reference.ID {
				s.commands[c].Args[k] = fresh
			}
		}
	}
}

// show tries each command after each node that has not been expanded yet. It returns the first
// trace on which the programs' replies differ, or nil. It skips commands that never print anything.
func (s *search) show(ctx context.Context) ([]reference.Command, error) {
	for i := s.grown; i < len(s.nodes); i++ {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		s.load(i)
		for _, command := range s.commands {
			if !s.verbs[command.Verb].Speaks || !s.step(command) || s.ra.Equal(&s.rb) {
				continue
			}
			if found := s.trace(i, command); s.confirms(found) {
				return found, nil
			}
		}
	}
	return nil, nil
}

// confirms replays a trace from its start and reports whether the programs' replies differ. The
// check is needed because the search uses relative times, while a wrong program may depend on
// absolute times.
func (s *search) confirms(commands []reference.Command) bool {
	s.a.Begin(&s.Config)
	s.b.Begin(&s.Config)
	for i := range commands {
		s.a.Step(&commands[i], &s.ra)
		s.b.Step(&commands[i], &s.rb)
		if !s.ra.Equal(&s.rb) {
			return true
		}
	}
	return false
}

// grow extends the search by one level of depth, and reports whether it found any new states.
func (s *search) grow(ctx context.Context) (bool, error) {
	longest := len(s.nodes)
	for ; s.grown < longest; s.grown++ {
		if err := ctx.Err(); err != nil {
			return false, err
		}
		s.expand(s.grown)
	}
	return len(s.nodes) > longest, nil
}

// expand adds the successors of node i.
func (s *search) expand(i int) {
	s.load(i)
	for _, command := range s.commands {
		if s.step(command) && s.rowsOf(s.to) {
			s.add(node{parent: int32(i), last: command}, s.Oldest+command.Time)
		}
	}
}

// step applies the command to the loaded state, and reports whether it is valid there.
func (s *search) step(command reference.Command) bool {
	command.Time += s.Oldest
	s.validator.SetRow(s.from[0])
	if s.validator.Check(&command) != nil {
		return false
	}
	s.validator.Take(&command)
	s.a.SetRow(s.from[1])
	s.b.SetRow(s.from[2])
	s.a.Step(&command, &s.ra)
	s.b.Step(&command, &s.rb)
	return true
}

// trace returns the commands that lead to node i, followed by the given final command. It converts
// their delays to absolute times and numbers their requests from 1.
func (s *search) trace(i int, last reference.Command) []reference.Command {
	commands := []reference.Command{last}
	for ; s.nodes[i].parent >= 0; i = int(s.nodes[i].parent) {
		commands = append(commands, s.nodes[i].last)
	}
	slices.Reverse(commands)
	now := int64(0)
	for i := range commands {
		now += commands[i].Time
		commands[i].Time = now
	}
	numberIDs(s.verbs, commands)
	return commands
}

// numberIDs numbers the requests of a trace from 1.
func numberIDs(verbs []reference.Verb, commands []reference.Command) {
	next := int64(1)
	for i := range commands {
		for k, arg := range verbs[commands[i].Verb].Args {
			if arg.Kind == reference.ID {
				commands[i].Args[k] = next
				next++
			}
		}
	}
}
