package kafka

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/kafka" // the track's rules
)

// This file chooses the walks for one state of the exam. A walk is a short sequence of commands that
// checks a program's internal state. It exposes a faulty state, a corrupted copy of the correct one,
// if the two print different replies to it. One walk is rarely enough, because its commands may
// overwrite a wrong field before any reply depends on it.
//
// The algorithm is greedy set cover: add the walk that exposes the most faults, remove those faults,
// and repeat. Each walk comes from the beam search in exam_beam.go.

const (
	maxWalksPerState = 4
	// These are the widths of the beam search for a state's first walk and for its later ones. The first is narrower,
	// because that search has the most faulty states to simulate.
	firstBeamWidth = 10
	laterBeamWidth = 30
	// A state gets a further walk only if that walk newly exposes more than this share of the detectable faults, in
	// thousandths.
	minGainPerMille = 5
)

// planner searches for the walks of one state of the exam, which are short sequences of commands that reveal whether a
// program is really in that state.
type planner struct {
	model  *examModel
	config *kafka.Config
	rules  kafka.Rules
	start  timedState // the correct state, in which every walk begins
}

// faultyState is a corrupted copy of the correct state.
type faultyState struct {
	state  kafka.State
	faults int // how many of the injected faults lead to this state
	// witness is a sequence of commands, not necessarily short, to which this state and the correct one reply differently.
	witness walk
}

// planWalks returns from one to maxWalksPerState walks that together expose as many faults in the
// given state as the search can find.
func (m *examModel) planWalks(start timedState) []walk {
	p := planner{model: m, config: m.config(), rules: kafka.CorrectRules(), start: start}
	unexposed := p.keepDetectable(p.injectFaults())
	minGain := countFaults(unexposed) * minGainPerMille / 1000

	walks := []walk{p.beamSearch(unexposed, firstBeamWidth).walk}
	for len(walks) < maxWalksPerState {
		latest := walks[len(walks)-1]
		unexposed = slices.DeleteFunc(unexposed, func(s faultyState) bool { return p.simulate(latest, s).exposed > 0 })
		best := p.beamSearch(unexposed, laterBeamWidth)
		if best.exposed == 0 {
			best = p.bestWitness(unexposed) // fall back on the walks that random testing found
		}
		if best.exposed <= minGain {
			break
		}
		walks = append(walks, best.walk)
	}
	return walks
}

// injectFaults applies each fault of exam_faults.go to the correct state. It returns the distinct
// results that differ from the correct state.
func (p *planner) injectFaults() []faultyState {
	correctKey := behaviorKey(&p.start.state, p.start.now)
	var states []faultyState
	indexOf := map[string]int{} // from a state's key to its index in states
	for _, f := range allFaults(p.model.followers) {
		state := f.inject(&p.start.state)
		key := behaviorKey(&state, p.start.now)
		if key == correctKey {
			continue
		}
		if _, seen := indexOf[key]; !seen {
			indexOf[key] = len(states)
			states = append(states, faultyState{state: state})
		}
		states[indexOf[key]].faults++
	}
	return states
}

func countFaults(states []faultyState) int {
	total := 0
	for _, s := range states {
		total += s.faults
	}
	return total
}

// sameOutput reports whether two replies to one command print the same lines.
func sameOutput(a, b *kafka.Reply) bool {
	sameRequest := func(x, y kafka.Request) bool { return x.ISR == y.ISR && x.Version == y.Version }
	sameAppend := func(x, y kafka.Appended) bool {
		return x.First == y.First && x.Last == y.Last && x.Refused == y.Refused
	}
	// Asked holds the requests to the controller; the other fields hold the replies to each command.
	return slices.EqualFunc(a.Asked, b.Asked, sameRequest) && slices.EqualFunc(a.Appended, b.Appended, sameAppend) &&
		slices.Equal(a.Fetched, b.Fetched) && slices.Equal(a.Status, b.Status)
}

// behaviorKey encodes the fields of a state that can affect future replies. No walk can tell apart
// two states with the same key.
func behaviorKey(s *kafka.State, now int64) string {
	const typicalSize = 64
	epochStart := s.Start
	numbers := append(make([]int64, 0, typicalSize),
		s.LEO, s.HW, s.Epoch, epochStart, s.Version, int64(s.Replicas), int64(s.ISR), int64(s.Pending.Kind), int64(s.Pending.Brokers),
		reference.Bit(s.Request.Open), int64(len(s.Epochs)), int64(len(s.Waiting)))
	if s.Request.Open { // a request to the controller is unanswered
		numbers = append(numbers, reference.Bit(s.Request.Current), int64(s.Request.ISR), s.Request.Version)
	}
	for _, epoch := range s.Epochs {
		numbers = append(numbers, epoch.Epoch, epoch.Offset)
	}
	for _, waiting := range s.Waiting {
		numbers = append(numbers, waiting.First, waiting.Last) // the offsets of an unanswered append
	}
	for follower := 1; follower < len(s.Followers); follower++ {
		numbers = append(numbers, s.Metadata[follower].Epoch, int64(s.Metadata[follower].Health))
		if s.Replicas.Has(follower) {
			numbers = appendFollowerBehavior(numbers, &s.Followers[follower], now)
		}
	}
	return encodeKey(numbers)
}

// appendFollowerBehavior appends the fields of a follower that can affect future replies. All times
// more than LAG_MAX ago are equivalent. The follower's last fetch matters only if it is later than
// its lastCaughtUpTime.
func appendFollowerBehavior(numbers []int64, f *kafka.Follower, now int64) []int64 {
	caughtUpTime, fetchTime := max(f.LastCaughtUpTime, now-pastLagMax), max(f.LastFetchTime, now-pastLagMax)
	fetchMatters := fetchTime > caughtUpTime
	numbers = append(numbers, f.LEO, f.BrokerEpoch, caughtUpTime, reference.Bit(fetchMatters))
	if fetchMatters {
		numbers = append(numbers, fetchTime, f.LastFetchLeaderLEO)
	}
	return numbers
}
