package produce

import (
	"isrgrade/reference"
	"isrgrade/reference/produce" // the track's rules
)

// longTimeout is a timeout, in ms, that never expires in a bounded model.
const longTimeout = 1_000_000

// boundedModel is one of the exercise's bounded models, which are small enough for all their states to be
// enumerated. LAG_MAX is 1, and the log holds only a few records.
type boundedModel struct {
	name          string
	replicas      int
	minISR        int
	maxLogLength  int64          // the maximum length of the log, in records
	delays        []int64        // the possible delays between two commands, in ms
	records       []int64        // the possible numbers of records in a PRODUCE
	immediateAcks []produce.Acks // the possible acks of a PRODUCE that does not wait
	timeouts      []int64        // the possible timeouts of a PRODUCE with "acks all"
	maxProducers  int            // how many producers may wait
	consumes      []consumeArgs  // the possible arguments of a CONSUME
	maxConsumers  int            // how many consumers may wait
	resigns       bool           // whether the leader may resign
}

// consumeArgs holds the arguments of a CONSUME: the minimum number of records and the longest wait in ms.
type consumeArgs struct{ min, wait int64 }

var allDelays = []int64{0, 1, 2}

// boundedModels returns the seven models in the order of the handout.
func boundedModels() []boundedModel {
	zeroAndOne := []produce.Acks{produce.AcksNone, produce.AcksOne}
	onlyOne := []produce.Acks{produce.AcksOne}
	return []boundedModel{
		{
			name: "answer", replicas: 2, minISR: 1, maxLogLength: 2, delays: allDelays,
			records: []int64{1, 2}, immediateAcks: zeroAndOne, timeouts: []int64{0, 1, 2, longTimeout}, maxProducers: 2,
		},
		{
			name:     "least", // this model tests MIN_ISR
			replicas: 2, minISR: 2, maxLogLength: 2, delays: allDelays,
			records: []int64{1, 2}, immediateAcks: zeroAndOne, timeouts: []int64{1, longTimeout}, maxProducers: 2,
		},
		{
			name: "three", replicas: 3, minISR: 1, maxLogLength: 1, delays: allDelays,
			records: []int64{1}, timeouts: []int64{longTimeout}, maxProducers: 1,
		},
		{
			name: "three-of-three", replicas: 3, minISR: 3, maxLogLength: 1, delays: allDelays,
			records: []int64{1}, immediateAcks: onlyOne, timeouts: []int64{longTimeout}, maxProducers: 1,
		},
		{
			name: "consume", replicas: 2, minISR: 1, maxLogLength: 2, delays: allDelays, records: []int64{1, 2}, immediateAcks: onlyOne,
			consumes: []consumeArgs{{0, 1}, {1, 0}, {1, 1}, {1, longTimeout}, {2, 1}, {2, longTimeout}}, maxConsumers: 1,
		},
		{
			name:     "both", // in this model, both producers and consumers wait
			replicas: 2, minISR: 1, maxLogLength: 2, delays: []int64{0, 2}, records: []int64{1, 2}, timeouts: []int64{longTimeout}, maxProducers: 2,
			consumes: []consumeArgs{{1, longTimeout}, {2, longTimeout}}, maxConsumers: 2,
		},
		{
			name: "resign", replicas: 2, minISR: 1, maxLogLength: 1, delays: allDelays, records: []int64{1}, immediateAcks: zeroAndOne, timeouts: []int64{1, longTimeout}, maxProducers: 1,
			consumes: []consumeArgs{{1, longTimeout}}, maxConsumers: 1, resigns: true,
		},
	}
}

// In every model, LAG_MAX is 1 ms and the broker ids count up from that of the leader.
const lagMax, leaderID = 1, 5

func (m *boundedModel) config() produce.Config {
	config := produce.Config{LagMax: lagMax, MinISR: m.minISR}
	for i := range m.replicas {
		config.Replicas = append(config.Replicas, int64(leaderID+i))
	}
	return config
}

// appendCommands appends the possible next commands. Their Time is the wait since the previous
// one.
func (m *boundedModel) appendCommands(validator *produce.Validator, all []reference.Command) []reference.Command {
	for _, delay := range m.delays {
		for _, command := range m.moves(validator) {
			command.Time = delay
			all = append(all, command.ToGeneric())
		}
	}
	return all
}

// moves lists the commands that may follow in the validator's state, without their times.
func (m *boundedModel) moves(validator *produce.Validator) []produce.Command {
	state := validator.State()
	moves := []produce.Command{{Kind: produce.Status}}
	for follower := produce.Leader + 1; follower < m.replicas && !state.Resigned; follower++ {
		for offset := int64(0); offset <= state.LeaderLEO(); offset++ {
			moves = append(moves, produce.Command{Kind: produce.Fetch, Follower: follower, Offset: offset})
		}
	}
	moves = append(moves, m.requests(validator)...)
	if m.resigns && !state.Resigned {
		moves = append(moves, produce.Command{Kind: produce.Resign})
	}
	return moves
}

// requests lists the PRODUCE and CONSUME commands that stay within the model's limits.
func (m *boundedModel) requests(validator *produce.Validator) []produce.Command {
	state := validator.State()
	var moves []produce.Command
	for _, n := range m.records {
		if state.LeaderLEO()+n > m.maxLogLength {
			continue
		}
		for _, move := range m.produceCommands(n) {
			if move.Acks != produce.AcksAll || len(state.Producers) < m.maxProducers {
				moves = append(moves, move)
			}
		}
	}
	for _, args := range m.consumes {
		if args.wait > 0 && len(state.Consumers) >= m.maxConsumers {
			continue
		}
		moves = append(moves, args.command(0)) // from offset 0
		if state.HW > 0 {
			moves = append(moves, args.command(state.HW))
		}
	}
	for i := range moves {
		moves[i].ID = validator.NextID()
	}
	return moves
}

// produceCommands lists the model's PRODUCE commands that write n records.
func (m *boundedModel) produceCommands(n int64) []produce.Command {
	var moves []produce.Command
	for _, acks := range m.immediateAcks {
		moves = append(moves, produce.Command{Kind: produce.Produce, Acks: acks, Records: n, Timeout: longTimeout})
	}
	for _, timeout := range m.timeouts {
		moves = append(moves, produce.Command{Kind: produce.Produce, Acks: produce.AcksAll, Records: n, Timeout: timeout})
	}
	return moves
}

func (a consumeArgs) command(offset int64) produce.Command {
	return produce.Command{Kind: produce.Consume, Offset: offset, Min: a.min, Timeout: a.wait}
}
