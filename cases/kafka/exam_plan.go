package kafka

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"

	"isrgrade/reference"
	rules "isrgrade/reference/kafka"
)

// Parameters of the search for walks. A walk is a short sequence of moves (commands) that the exam
// sends after a transition to check the program's internal state. The search corrupts the correct
// state in many ways, and looks for walks that expose the resulting wrong states by making them
// print a wrong reply. A walk may overwrite a wrong field before any reply depends on it, which
// repairs the state instead of exposing it. One state can therefore need several walks.
const (
	maxWalks = 4
	maxMoves = 12
	// The search is a beam search: at each depth it keeps only a fixed number of walks, called the
	// width. Later walks can afford a greater width, because fewer wrong states are left to
	// simulate.
	firstWidth = 10
	laterWidth = 30
	// A walk scores 100 for each fault that it has exposed, and aliveWorth for each fault that it
	// can still expose. When the best walk is chosen, each move subtracts moveCost.
	aliveWorth = 60
	moveCost   = 10
	// A state gets an additional walk only if that walk exposes more than perMilleMore thousandths
	// of the faults that can be exposed.
	perMilleMore = 5
)

// wrongState is a corrupted copy of the correct state. Its weight is the number of injected faults
// that produce it.
type wrongState struct {
	state   rules.State
	weight  int
	witness walk // some walk that exposes this state
}

// planWalks returns from one to maxWalks walks that together expose as many corruptions of the
// given state as the search can find walks for.
func (w *examModel) planWalks(at moment) []walk {
	p := planner{w, w.config(), rules.Right()}
	left := p.showable(at, p.wrongStates(at))
	least := weigh(left) * perMilleMore / 1000
	var walks []walk
	for width := firstWidth; len(walks) < maxWalks; width = laterWidth {
		best := p.search(at, left, width)
		if len(walks) > 0 && best.shown == 0 && len(left) > 0 {
			best = p.shortestWitness(at, left)
		}
		if len(walks) > 0 && best.shown <= least {
			break
		}
		walks = append(walks, best.walk)
		left = slices.DeleteFunc(left, func(s wrongState) bool { return p.follow(at, best.walk, []wrongState{s}).shown > 0 })
	}
	return walks
}

func weigh(all []wrongState) (weight int) {
	for _, s := range all {
		weight += s.weight
	}
	return weight
}

type planner struct {
	*examModel
	config *rules.Config
	rules  rules.Rules
}

// wrongStates returns the distinct states that injected faults produce.
func (p *planner) wrongStates(at moment) []wrongState {
	number := map[string]int{}
	var all []wrongState
	for fault := range everyFault(p.followers) {
		state, _ := fault.faulty(&at.state, p.followers)
		key := essence(&state, at.now)
		if key == essence(&at.state, at.now) {
			continue
		}
		if _, known := number[key]; !known {
			number[key] = len(all)
			all = append(all, wrongState{state: state})
		}
		all[number[key]].weight++
	}
	return all
}

// showable returns the wrong states that at least one of a series of random walks exposes.
func (p *planner) showable(at moment, all []wrongState) []wrongState {
	random := rand.New(rand.NewPCG(1, 1))
	for range 60 {
		var moves walk
		right := moment{at.state.Clone(), at.now}
		for range 24 {
			possible := p.moves(&right.state)
			move := random.IntN(len(possible))
			right.take(p.config, possible[move])
			moves = append(moves, move, 0) // move 0 is a STATUS
		}
		p.notice(at, moves, all)
	}
	return slices.DeleteFunc(all, func(s wrongState) bool { return s.witness == nil })
}

// notice looks for witnesses. The witness of a wrong state is a walk that is known to expose that
// state. The method runs the given walk on each wrong state that has no witness yet. If a reply is
// wrong, the walk up to that reply becomes the state's witness.
func (p *planner) notice(at moment, moves walk, all []wrongState) {
	var waiting []wrongState
	for i := range all {
		if all[i].witness == nil {
			waiting = append(waiting, wrongState{state: all[i].state, weight: i})
		}
	}
	right := moment{at.state.Clone(), at.now}
	for i := range waiting {
		waiting[i].state = waiting[i].state.Clone()
	}
	for step, move := range moves {
		command := p.moves(&right.state)[move]
		right.now += command.Time
		command.Time = right.now
		var expected, printed rules.Reply
		p.rules.Step(p.config, &right.state, command, &expected)
		kept := waiting[:0]
		for _, s := range waiting {
			p.rules.Step(p.config, &s.state, command, &printed)
			if sameReply(&expected, &printed) {
				kept = append(kept, s)
			} else {
				all[s.weight].witness = moves[:step+1]
			}
		}
		waiting = kept
	}
}

// attempt is a walk that the search is still extending, together with its effect on the wrong
// states.
type attempt struct {
	walk   walk
	at     moment
	alive  []wrongState // the wrong states that are neither exposed nor repaired yet
	shown  int          // weight of the exposed states
	merged int          // weight of the states that were repaired without being exposed
}

func (a *attempt) promise() int { return 100*a.shown + aliveWorth*weigh(a.alive) }
func (a *attempt) gain() int    { return 100*a.shown - moveCost*len(a.walk) }

// key returns a string that is the same for equivalent attempts.
func (a *attempt) key() string {
	return essence(&a.at.state, a.at.now) + fmt.Sprint(a.shown, a.merged, len(a.alive))
}

// search returns the best walk that a beam search of the given width finds for exposing the wrong
// states. At each depth it keeps at most one attempt for each state of the correct program.
func (p *planner) search(at moment, all []wrongState, width int) *attempt {
	best := &attempt{at: at, alive: all}
	seen := map[string]bool{}
	for beam := []*attempt{best}; len(beam) > 0 && len(beam[0].walk) < maxMoves; {
		var next []*attempt
		for _, a := range beam {
			next = append(next, p.further(a, seen)...)
		}
		slices.SortStableFunc(next, func(a, b *attempt) int { return cmp.Compare(b.promise(), a.promise()) })
		beam = p.onePerState(next, width)
		for _, a := range beam {
			if a.gain() > best.gain() {
				best = a
			}
		}
	}
	return best
}

// further extends an attempt by each move, skipping results that were seen before.
func (p *planner) further(a *attempt, seen map[string]bool) []*attempt {
	if len(a.alive) == 0 {
		return nil
	}
	var next []*attempt
	for move := range p.moves(&a.at.state) {
		one := p.step(a, move)
		if key := one.key(); !seen[key] {
			seen[key] = true
			next = append(next, one)
		}
	}
	return next
}

func (p *planner) onePerState(sorted []*attempt, width int) (beam []*attempt) {
	taken := map[string]bool{}
	for _, a := range sorted {
		key, _ := p.stateKey(&a.at.state, a.at.now)
		if !taken[key] && len(beam) < width {
			taken[key] = true
			beam = append(beam, a)
		}
	}
	return beam
}

// step returns the attempt extended by one move, which it applies to the correct state and to each
// wrong state in a.alive.
func (p *planner) step(a *attempt, move int) *attempt {
	command := p.moves(&a.at.state)[move]
	next := &attempt{
		walk: append(slices.Clone(a.walk), move), at: moment{a.at.state.Clone(), a.at.now + command.Time}, shown: a.shown, merged: a.merged,
		alive: make([]wrongState, 0, len(a.alive)),
	}
	command.Time = next.at.now
	var expected, printed rules.Reply
	p.rules.Step(p.config, &next.at.state, command, &expected)
	number := map[string]int{essence(&next.at.state, next.at.now): -1}
	for _, s := range a.alive {
		s.state = s.state.Clone()
		p.rules.Step(p.config, &s.state, command, &printed)
		key := essence(&s.state, next.at.now)
		same, known := number[key]
		switch {
		case !sameReply(&expected, &printed):
			next.shown += s.weight
		case !known:
			number[key] = len(next.alive)
			next.alive = append(next.alive, s)
		case same < 0:
			next.merged += s.weight
		default:
			next.alive[same].weight += s.weight
		}
	}
	return next
}

func (p *planner) follow(at moment, moves walk, all []wrongState) *attempt {
	a := &attempt{at: at, alive: all}
	for _, move := range moves {
		if move >= len(p.moves(&a.at.state)) {
			break
		}
		a = p.step(a, move)
	}
	return a
}

// shortestWitness is the fallback for when the beam search exposes nothing. It removes needless
// moves from the witness of each remaining wrong state, and returns the shortened walk with the
// best score.
func (p *planner) shortestWitness(at moment, left []wrongState) *attempt {
	best := &attempt{at: at}
	for i := range left {
		moves := left[i].witness
		for k := len(moves) - 1; k >= 0; k-- {
			shorter := slices.Delete(slices.Clone(moves), k, k+1)
			if a := p.follow(at, shorter, left[i:i+1]); a.shown > 0 && len(a.walk) == len(shorter) {
				moves = shorter
			}
		}
		if a := p.follow(at, moves, left); a.gain() > best.gain() {
			best = a
		}
	}
	return best
}

// sameReply reports whether two replies print the same.
func sameReply(a, b *rules.Reply) bool {
	return slices.EqualFunc(a.Asked, b.Asked, func(x, y rules.Request) bool { return x.ISR == y.ISR && x.Version == y.Version }) &&
		slices.EqualFunc(a.Appended, b.Appended, func(x, y rules.Appended) bool {
			return x.First == y.First && x.Last == y.Last && x.Refused == y.Refused
		}) &&
		slices.Equal(a.Fetched, b.Fetched) && slices.Equal(a.Status, b.Status)
}

// essence encodes the fields of a state that can affect future replies.
func essence(s *rules.State, now int64) string {
	numbers := append(make([]int64, 0, 64),
		s.LEO, s.HW, s.Epoch, s.Start, s.Version, int64(s.Replicas), int64(s.ISR), int64(s.Pending.Kind), int64(s.Pending.Brokers),
		reference.Bit(s.Request.Open), int64(len(s.Epochs)), int64(len(s.Waiting)))
	if s.Request.Open {
		numbers = append(numbers, reference.Bit(s.Request.Current), int64(s.Request.ISR), s.Request.Version)
	}
	for _, epoch := range s.Epochs {
		numbers = append(numbers, epoch.Epoch, epoch.Offset)
	}
	for _, waits := range s.Waiting {
		numbers = append(numbers, waits.First, waits.Last)
	}
	for i := 1; i < len(s.Followers); i++ {
		numbers = append(numbers, s.Metadata[i].Epoch, int64(s.Metadata[i].Health))
		if s.Replicas.Has(i) {
			numbers = append(numbers, essenceOfFollower(&s.Followers[i], now)...)
		}
	}
	code := make([]byte, 0, 2*cap(numbers))
	for _, n := range numbers {
		code = binary.AppendVarint(code, n)
	}
	return string(code)
}

// essenceOfFollower returns the fields of a follower that can affect future replies. Times more
// than searchOldest ms ago are all treated alike. The follower's last fetch is included only if it
// is later than lastCaughtUpTime, because otherwise it has no effect.
func essenceOfFollower(f *rules.Follower, now int64) []int64 {
	caught, fetched := max(f.LastCaughtUpTime, now-searchOldest), max(f.LastFetchTime, now-searchOldest)
	if fetched <= caught {
		return []int64{f.LEO, f.BrokerEpoch, caught, 0}
	}
	return []int64{f.LEO, f.BrokerEpoch, caught, 1, fetched, f.LastFetchLeaderLEO}
}
