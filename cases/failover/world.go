package failover

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	rules "isrgrade/reference/failover"
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	return gen.Exercise{
		Track: Track(), Write: write, MostFollowers: maxFollowers,
		Search: searchWorlds(),
		Bounds: "two or three brokers, MIN_ISR 1 or 2, ELR on or off, one or two PRODUCE, lost 0 or 1, " +
			"and no death, start or election from epoch 3 (with ELR 4) on",
		Exam: examWorlds(),
	}
}

// world is one of the handout's bounded models: a version of the exercise that is small enough for
// all its states to be enumerated. It limits the numbers of records and epochs, lets a crash lose
// at most one record, and ignores time. Within these limits it allows every valid command.
type world struct {
	name     string
	config   rules.Config
	produces int // the maximum number of PRODUCE commands
	// Once the leader epoch reaches this value, the model allows no CRASH, STOP, START or ELECT.
	epochs int
}

// worlds returns the models in which shortest traces are searched for, smaller ones first.
func worlds() []world {
	pair := []int64{5, 6}
	return []world{
		{"pair", rules.Config{MinISR: 1, Replicas: pair}, 2, 3},
		{"pair-2", rules.Config{MinISR: 2, Replicas: pair}, 2, 3},
		{"pair-elr", rules.Config{MinISR: 2, Replicas: pair, ELR: true}, 1, 4},
		{"three", rules.Config{MinISR: 1, Replicas: []int64{7, 6, 5}}, 1, 3},
		{"three-2", rules.Config{MinISR: 1, Replicas: []int64{5, 6, 7}}, 2, 3},
		{"three-elr", rules.Config{MinISR: 2, Replicas: []int64{5, 6, 7}, ELR: true}, 1, 3},
	}
}

func searchWorlds() []gen.SearchModel {
	var searched []gen.SearchModel
	for _, w := range worlds() {
		searched = append(searched, gen.SearchModel{Config: rules.Header(w.config), Commands: w.commands})
	}
	return searched
}

// commands appends the commands that the model allows next, given the state of the input validator
// (ledger). It omits FETCH when there is no leader, because that does nothing. It omits STOP when
// eligible leader replicas (ELR) are off, because STOP then equals a CRASH that loses no record.
func (w *world) commands(ledger reference.Validator, all []reference.Command) []reference.Command {
	state, produced := rules.StateOf(ledger)
	w.each(state, produced, func(command rules.Command) { all = append(all, rules.Uniform(command)) })
	return append(all, rules.Uniform(rules.Command{Kind: rules.Status}))
}

// The each method calls add once for every command that the model allows in the given state, except
// STATUS.
func (w *world) each(state *rules.State, produced int, add func(rules.Command)) {
	if produced < w.produces {
		add(rules.Command{Kind: rules.Produce, Record: rules.Record(produced)})
	}
	for i := range state.Brokers {
		w.addForBroker(add, state, i)
	}
	if state.Epoch < w.epochs {
		add(rules.Command{Kind: rules.ElectPreferred})
		add(rules.Command{Kind: rules.ElectUnclean})
	}
}

func (w *world) addForBroker(add func(rules.Command), state *rules.State, i int) {
	b, follows := &state.Brokers[i], i != state.Leader
	most := min(1, b.LEO())
	if b.Up && follows && state.HasLeader() {
		add(rules.Command{Kind: rules.Fetch, Broker: i})
	}
	for lost := 0; b.Up && follows && lost <= most; lost++ {
		add(rules.Command{Kind: rules.Restart, Broker: i, Lost: lost})
	}
	switch {
	case state.Epoch >= w.epochs:
		return
	case !b.Up:
		add(rules.Command{Kind: rules.Start, Broker: i})
		return
	}
	for lost := 0; lost <= most; lost++ {
		add(rules.Command{Kind: rules.Crash, Broker: i, Lost: lost})
	}
	if w.config.ELR {
		add(rules.Command{Kind: rules.Stop, Broker: i})
	}
}
