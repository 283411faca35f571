package mistakes_test

import (
	"encoding/binary"
	"testing"

	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/failover/mistakes"
)

// boundedModel is one of the handout's bounded models.
type boundedModel struct {
	minISR   int64
	brokers  []int64
	elr      int64 // 1 is on
	produces int64
	epochs   int
}

var models = map[string]boundedModel{
	"pair":      {1, []int64{5, 6}, 0, 2, 3},
	"pair-2":    {2, []int64{5, 6}, 0, 2, 3},
	"pair-elr":  {2, []int64{5, 6}, 1, 1, 4},
	"three":     {1, []int64{7, 6, 5}, 0, 1, 3},
	"three-2":   {1, []int64{5, 6, 7}, 0, 2, 3},
	"three-elr": {2, []int64{5, 6, 7}, 1, 1, 3},
}

type machine = reference.Machine[failover.Config, failover.State, failover.Rules]

// pair is a right and a wrong program side by side.
type pair struct {
	right, wrong failover.State
	produced     int64
	commands     int
}

// pairSearch searches a model breadth-first over pairs.
type pairSearch struct {
	model        boundedModel
	machine      machine
	config       failover.Config
	right, wrong failover.Rules
}

func newPairSearch(m boundedModel, mistake mistakes.Mistake) *pairSearch {
	ps := &pairSearch{model: m, machine: failover.Machine(), right: failover.CorrectRules(), wrong: failover.CorrectRules()}
	ps.config = ps.machine.Read(&reference.Config{Numbers: []int64{m.minISR, m.elr}, Brokers: m.brokers})
	mistake.Apply(&ps.wrong)
	return ps
}

// commands returns all commands that are valid for the correct program, including some that have no
// effect.
func (ps *pairSearch) commands(p *pair) []reference.Command {
	var all []reference.Command
	add := func(verb int, args ...int64) {
		command := reference.Command{Verb: verb}
		copy(command.Args[:], args)
		all = append(all, command)
	}
	if p.produced < ps.model.produces {
		add(0, p.produced)
	}
	belowEpochLimit := p.right.Epoch < ps.model.epochs
	if belowEpochLimit {
		add(6, 0)
		add(6, 1)
	}
	for i := range p.right.Brokers {
		b, id := &p.right.Brokers[i], int64(i)
		if b.Up && i != p.right.Leader {
			add(1, id)
		}
		for lost := int64(0); lost <= min(1, int64(b.LEO())); lost++ {
			if b.Up && i != p.right.Leader {
				add(5, id, lost)
			}
			if b.Up && belowEpochLimit {
				add(2, id, lost)
			}
		}
		switch {
		case belowEpochLimit && b.Up:
			add(3, id)
		case belowEpochLimit:
			add(4, id)
		}
	}
	return all
}

// after returns the pair after the command, and reports whether both programs printed the same.
func (ps *pairSearch) after(p *pair, command reference.Command) (*pair, bool) {
	next := &pair{ps.machine.Clone(&p.right), ps.machine.Clone(&p.wrong), p.produced, p.commands + 1}
	if command.Verb == 0 {
		next.produced++
	}
	var right, wrong reference.Reply
	ps.machine.Step(&ps.config, &next.right, &ps.right, &command, &right)
	ps.machine.Step(&ps.config, &next.wrong, &ps.wrong, &command, &wrong)
	return next, right.Equal(&wrong)
}

func (ps *pairSearch) key(t *testing.T, p *pair) string {
	t.Helper()
	numbers, rightFits := ps.machine.Row(&ps.config, &p.right, nil)
	numbers, wrongFits := ps.machine.Row(&ps.config, &p.wrong, numbers)
	if !rightFits || !wrongFits {
		t.Fatal("a state of the model does not fit a row")
	}
	var key []byte
	for _, number := range append(numbers, p.produced) {
		key = binary.AppendVarint(key, number)
	}
	return string(key)
}

// shortest returns the length of a shortest trace that exposes the mistake, or 0 if it exceeds
// limit. It also tries a STATUS after each command.
func (ps *pairSearch) shortest(t *testing.T, limit int) int {
	t.Helper()
	first := &pair{right: ps.machine.Begin(&ps.config, &ps.right), wrong: ps.machine.Begin(&ps.config, &ps.wrong)}
	seen := map[string]bool{ps.key(t, first): true}
	best := 0
	for queue := []*pair{first}; len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		if longest := from.commands + 1; longest > limit || best > 0 && longest >= best {
			break
		}
		for _, command := range ps.commands(from) {
			to, same := ps.after(from, command)
			if !same {
				best = to.commands
				return best
			}
			key := ps.key(t, to)
			if seen[key] {
				continue
			}
			seen[key] = true
			if _, same := ps.after(to, reference.Command{Verb: 7}); !same && best == 0 {
				best = to.commands + 1
			}
			queue = append(queue, to)
		}
	}
	return best
}

func TestShortestTracesHaveTheHandoutsLengths(t *testing.T) {
	for i, mistake := range mistakes.All() {
		if got := newPairSearch(models[wantCatalogue[i].model], mistake).shortest(t, wantCatalogue[i].commands); got != wantCatalogue[i].commands {
			t.Errorf("%s: %d commands in %s, want %d", mistake.ID, got, wantCatalogue[i].model, wantCatalogue[i].commands)
		}
	}
}
