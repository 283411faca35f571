package produce

import (
	"isrgrade/reference"
	"isrgrade/reference/produce"
)

// far is a timeout, in ms, that never expires in a bounded model.
const far = 1_000_000

// world is one of the exercise's bounded models, which are small enough for all their states to be
// enumerated. LAG_MAX is 1, and the log holds only a few records.
type world struct {
	name     string
	replicas int
	minISR   int
	longest  int64   // the maximum length of the log, in records
	pauses   []int64 // the possible delays between two commands, in ms
	records  []int64 // the possible numbers of records in a PRODUCE
	ones     []produce.Acks
	timeouts []int64 // the possible timeouts of a PRODUCE with "acks all"
	waiting  int     // how many producers may wait
	asks     []ask   // the possible arguments of a CONSUME
	asking   int     // how many consumers may wait
	resigns  bool
}

// ask holds the arguments of a CONSUME.
type ask struct{ min, wait int64 }

var everyPause = []int64{0, 1, 2}

// worlds returns the seven models in the order of the handout.
func worlds() []world {
	zeroAndOne := []produce.Acks{produce.AcksNone, produce.AcksOne}
	one := []produce.Acks{produce.AcksOne}
	return []world{
		{name: "answer", replicas: 2, minISR: 1, longest: 2, pauses: everyPause, records: []int64{1, 2}, ones: zeroAndOne, timeouts: []int64{0, 1, 2, far}, waiting: 2},
		{name: "least", replicas: 2, minISR: 2, longest: 2, pauses: everyPause, records: []int64{1, 2}, ones: zeroAndOne, timeouts: []int64{1, far}, waiting: 2},
		{name: "three", replicas: 3, minISR: 1, longest: 1, pauses: everyPause, records: []int64{1}, timeouts: []int64{far}, waiting: 1},
		{name: "three-of-three", replicas: 3, minISR: 3, longest: 1, pauses: everyPause, records: []int64{1}, ones: one, timeouts: []int64{far}, waiting: 1},
		{
			name: "consume", replicas: 2, minISR: 1, longest: 2, pauses: everyPause, records: []int64{1, 2}, ones: one,
			asks: []ask{{0, 1}, {1, 0}, {1, 1}, {1, far}, {2, 1}, {2, far}}, asking: 1,
		},
		{
			name: "both", replicas: 2, minISR: 1, longest: 2, pauses: []int64{0, 2}, records: []int64{1, 2}, timeouts: []int64{far}, waiting: 2,
			asks: []ask{{1, far}, {2, far}}, asking: 2,
		},
		{
			name: "resign", replicas: 2, minISR: 1, longest: 1, pauses: everyPause, records: []int64{1}, ones: zeroAndOne, timeouts: []int64{1, far}, waiting: 1,
			asks: []ask{{1, far}}, asking: 1, resigns: true,
		},
	}
}

// lagMax is the LAG_MAX of every model, in ms.
const lagMax = 1

func (w *world) config() produce.Config {
	config := produce.Config{LagMax: lagMax, MinISR: w.minISR}
	for i := range w.replicas {
		config.Replicas = append(config.Replicas, int64(5+i))
	}
	return config
}

// commands appends the possible next commands. Their Time is the wait since the previous
// one.
func (w *world) commands(ledger *produce.Validator, all []reference.Command) []reference.Command {
	for _, pause := range w.pauses {
		for _, command := range w.moves(ledger) {
			command.Time = pause
			all = append(all, command.Uniform())
		}
	}
	return all
}

func (w *world) moves(ledger *produce.Validator) []produce.Command {
	state := ledger.State()
	moves := []produce.Command{{Kind: produce.Status}}
	for follower := produce.Leader + 1; follower < w.replicas && !state.Resigned; follower++ {
		for offset := int64(0); offset <= state.LeaderLEO(); offset++ {
			moves = append(moves, produce.Command{Kind: produce.Fetch, Follower: follower, Offset: offset})
		}
	}
	moves = append(moves, w.requests(ledger)...)
	if w.resigns && !state.Resigned {
		moves = append(moves, produce.Command{Kind: produce.Resign})
	}
	return moves
}

func (w *world) requests(ledger *produce.Validator) []produce.Command {
	state := ledger.State()
	var moves []produce.Command
	for _, n := range w.records {
		if state.LeaderLEO()+n > w.longest {
			continue
		}
		for _, move := range w.produces(n) {
			if move.Acks != produce.AcksAll || len(state.Producers) < w.waiting {
				moves = append(moves, move)
			}
		}
	}
	for _, ask := range w.asks {
		if ask.wait > 0 && len(state.Consumers) >= w.asking {
			continue
		}
		moves = append(moves, ask.from(0))
		if state.HW > 0 {
			moves = append(moves, ask.from(state.HW))
		}
	}
	for i := range moves {
		moves[i].ID = ledger.NextID()
	}
	return moves
}

// produces lists the model's PRODUCE commands that write n records.
func (w *world) produces(n int64) []produce.Command {
	var moves []produce.Command
	for _, acks := range w.ones {
		moves = append(moves, produce.Command{Kind: produce.Produce, Acks: acks, Records: n, Timeout: far})
	}
	for _, timeout := range w.timeouts {
		moves = append(moves, produce.Command{Kind: produce.Produce, Acks: produce.AcksAll, Records: n, Timeout: timeout})
	}
	return moves
}

func (a ask) from(offset int64) produce.Command {
	return produce.Command{Kind: produce.Consume, Offset: offset, Min: a.min, Timeout: a.wait}
}
