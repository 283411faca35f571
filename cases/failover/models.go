package failover

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/failover" // the track's rules
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	return gen.Exercise{
		Track: Track(), Write: generateTrace, MaxFollowers: maxFollowers,
		Search: searchModels(), Exam: exam(),
	}
}

// boundedModel is a version of the exercise that is small enough for all its states to be enumerated.
// It limits the numbers of records and epochs, lets a crash lose at most one record, and ignores time.
// Within these limits it allows every valid command.
type boundedModel struct {
	name       string
	config     failover.Config
	maxRecords int // the maximum number of PRODUCE commands
	epochLimit int // from this leader epoch on, the model allows no CRASH, STOP, START or ELECT
}

// examModels returns the models that the exam covers, smaller ones first. The handout describes them.
// ELR turns on eligible leader replicas: former ISR members that may still be elected.
func examModels() []boundedModel {
	pair := []int64{5, 6}
	return []boundedModel{
		{name: "pair", config: failover.Config{MinISR: 1, Replicas: pair}, maxRecords: 2, epochLimit: 3},
		{name: "pair-2", config: failover.Config{MinISR: 2, Replicas: pair}, maxRecords: 2, epochLimit: 3},
		{name: "pair-elr", config: failover.Config{MinISR: 2, Replicas: pair, ELR: true}, maxRecords: 1, epochLimit: 4},
		{name: "three", config: failover.Config{MinISR: 1, Replicas: []int64{7, 6, 5}}, maxRecords: 1, epochLimit: 3},
	}
}

// searchModels returns the models in which shortest traces are searched for: those of the exam, and
// two larger ones.
func searchModels() []gen.SearchModel {
	three := []int64{5, 6, 7}
	larger := []boundedModel{
		{name: "three-2", config: failover.Config{MinISR: 1, Replicas: three}, maxRecords: 2, epochLimit: 3},
		{name: "three-elr", config: failover.Config{MinISR: 2, Replicas: three, ELR: true}, maxRecords: 1, epochLimit: 3},
	}
	var models []gen.SearchModel
	for _, m := range append(examModels(), larger...) {
		models = append(models, gen.SearchModel{Config: failover.Header(m.config), Commands: m.appendNext})
	}
	return models
}

// appendNext implements [gen.SearchModel.Commands]. It appends the commands that may come next.
func (m *boundedModel) appendNext(validator reference.Validator, list []reference.Command) []reference.Command {
	state, produced := failover.StateOf(validator)
	m.eachMove(state, produced, func(command failover.Command) { list = append(list, failover.ToGeneric(command)) })
	return append(list, failover.ToGeneric(failover.Command{Kind: failover.Status}))
}

// moves returns the commands that the model allows in a state, given the number of records produced so
// far. It omits STATUS, which changes nothing.
func (m *boundedModel) moves(state *failover.State, produced int) []failover.Command {
	var moves []failover.Command
	m.eachMove(state, produced, func(command failover.Command) { moves = append(moves, command) })
	return moves
}

// eachMove is like moves, but calls add for each command instead of building a list.
func (m *boundedModel) eachMove(state *failover.State, produced int, add func(failover.Command)) {
	if produced < m.maxRecords {
		add(failover.Command{Kind: failover.Produce, Record: failover.Record(produced)})
	}
	for broker := range state.Brokers {
		m.eachBrokerMove(state, broker, add)
	}
	if state.Epoch < m.epochLimit {
		add(failover.Command{Kind: failover.ElectPreferred})
		add(failover.Command{Kind: failover.ElectUnclean})
	}
}

// eachBrokerMove calls add for each command that names the broker. It omits FETCH when there is no
// leader, because that does nothing. It omits STOP when ELR is off, because STOP then
// equals a CRASH that loses no record.
func (m *boundedModel) eachBrokerMove(state *failover.State, broker int, add func(failover.Command)) {
	b := &state.Brokers[broker]
	maxLost := min(1, b.LEO())
	if b.Up && broker != state.Leader {
		if state.HasLeader() {
			add(failover.Command{Kind: failover.Fetch, Broker: broker})
		}
		for lost := range maxLost + 1 {
			add(failover.Command{Kind: failover.Restart, Broker: broker, Lost: lost})
		}
	}
	if state.Epoch >= m.epochLimit {
		return
	}
	if !b.Up {
		add(failover.Command{Kind: failover.Start, Broker: broker})
		return
	}
	for lost := range maxLost + 1 {
		add(failover.Command{Kind: failover.Crash, Broker: broker, Lost: lost})
	}
	if m.config.ELR {
		add(failover.Command{Kind: failover.Stop, Broker: broker})
	}
}
