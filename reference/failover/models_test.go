package failover

import (
	"encoding/binary"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// boundedModel is one of the handout's bounded models: every command that is valid in a state, lost
// 0 or 1, and bounds on records and epochs.
type boundedModel struct {
	config   Config
	produces int // PRODUCE commands at most
	epochs   int // no CRASH, STOP, START or ELECT from this epoch on
}

// moves returns the commands of a model, as the specification counts them: no FETCH without a
// leader, which does nothing, and no STOP with ELR off, which is a CRASH lost 0.
func (m *boundedModel) moves(s *State, produced int) []Command {
	var moves []Command
	if produced < m.produces {
		moves = append(moves, Command{Kind: Produce, Record: Record(produced)})
	}
	for i := range s.Brokers {
		b := &s.Brokers[i]
		if b.Up && i != s.Leader {
			moves = append(moves, lossMoves(Restart, i, b)...)
		}
		if b.Up && i != s.Leader && s.HasLeader() {
			moves = append(moves, Command{Kind: Fetch, Broker: i})
		}
		switch {
		case s.Epoch >= m.epochs:
		case !b.Up:
			moves = append(moves, Command{Kind: Start, Broker: i})
		default:
			moves = append(moves, lossMoves(Crash, i, b)...)
			if m.config.ELR {
				moves = append(moves, Command{Kind: Stop, Broker: i})
			}
		}
	}
	if s.Epoch < m.epochs {
		moves = append(moves, Command{Kind: ElectPreferred}, Command{Kind: ElectUnclean})
	}
	return moves
}

func lossMoves(kind Kind, broker int, b *Broker) []Command {
	moves := []Command{{Kind: kind, Broker: broker}}
	if b.LEO() > 0 {
		moves = append(moves, Command{Kind: kind, Broker: broker, Lost: 1})
	}
	return moves
}

type node struct {
	state    State
	produced int
}

func (m *boundedModel) key(t *testing.T, p *node) string {
	t.Helper()
	numbers, fits := row(&m.config, &p.state, nil)
	if !fits {
		t.Fatal("a state of the model does not fit a row")
	}
	var key []byte
	for _, number := range append(numbers, int64(p.produced)) {
		key = binary.AppendVarint(key, number)
	}
	return string(key)
}

// explore counts the model breadth-first.
func (m *boundedModel) explore(t *testing.T) (states, transitions int) {
	rules, first := CorrectRules(), node{Begin(&m.config), 0}
	seen := map[string]bool{m.key(t, &first): true}
	for queue := []node{first}; len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		for _, command := range m.moves(&from.state, from.produced) {
			transitions++
			to := node{from.state.Clone(), from.produced}
			if command.Kind == Produce {
				to.produced++
			}
			rules.Step(&m.config, &to.state, command, &reference.Reply{})
			if key := m.key(t, &to); !seen[key] {
				seen[key] = true
				queue = append(queue, to)
			}
		}
	}
	return len(seen), transitions
}

func TestTheModelsHaveTheHandoutsStatesAndTransitions(t *testing.T) {
	for _, row := range []struct {
		name                string
		model               boundedModel
		states, transitions int
	}{
		{"pair", boundedModel{Config{MinISR: 1, Replicas: []int64{5, 6}}, 2, 3}, 5_965, 23_830},
		{"pair-2", boundedModel{Config{MinISR: 2, Replicas: []int64{5, 6}}, 2, 3}, 9_571, 37_566},
		{"pair-elr", boundedModel{Config{MinISR: 2, Replicas: []int64{5, 6}, ELR: true}, 1, 4}, 6_954, 27_953},
		{"three", boundedModel{Config{MinISR: 1, Replicas: []int64{7, 6, 5}}, 1, 3}, 23_948, 152_354},
		{"pair-3", boundedModel{Config{MinISR: 1, Replicas: []int64{5, 6}}, 3, 4}, 110_122, 459_381},
		{"three-elr", boundedModel{Config{MinISR: 2, Replicas: []int64{5, 6, 7}, ELR: true}, 1, 3}, 148_666, 770_897},
		{"three-2", boundedModel{Config{MinISR: 1, Replicas: []int64{5, 6, 7}}, 2, 3}, 470_606, 3_122_900},
	} {
		if row.states > 30_000 && !tier.Large() {
			continue
		}
		states, transitions := row.model.explore(t)
		if states != row.states || transitions != row.transitions {
			t.Errorf("%s: %d states and %d transitions, want %d and %d", row.name, states, transitions, row.states, row.transitions)
		}
	}
}

func TestARowPreservesBehavior(t *testing.T) {
	m := boundedModel{Config{MinISR: 2, Replicas: []int64{5, 6}, ELR: true}, 1, 3}
	rules, first := CorrectRules(), node{Begin(&m.config), 0}
	seen := map[string]bool{m.key(t, &first): true}
	for queue := []node{first}; len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		numbers, _ := row(&m.config, &from.state, nil)
		restored := Begin(&m.config)
		setRow(&m.config, &restored, numbers)
		for _, command := range m.moves(&from.state, from.produced) {
			a, b := node{from.state.Clone(), from.produced}, node{restored.Clone(), from.produced}
			if command.Kind == Produce {
				a.produced, b.produced = a.produced+1, b.produced+1
			}
			var replyA, replyB reference.Reply
			rules.Step(&m.config, &a.state, command, &replyA)
			rules.Step(&m.config, &b.state, command, &replyB)
			key := m.key(t, &a)
			if !replyA.Equal(&replyB) || key != m.key(t, &b) {
				t.Fatalf("%v: the state restored from row %v behaves differently", command, numbers)
			}
			if !seen[key] {
				seen[key] = true
				queue = append(queue, a)
			}
		}
	}
}
