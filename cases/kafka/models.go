package kafka

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/kafka" // the track's rules
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	return gen.Exercise{
		Track: Track(), Write: generateTrace, MaxFollowers: maxFollowers,
		Search: searchModels(), Exam: exam(),
	}
}

// searchModel is a bounded model: a version of the exercise that is small enough for the search for
// shortest traces to visit all its states.
type searchModel struct {
	followers             int
	minISR                int64
	initialLEO, initialHW int64          // the initial length of the log and the initial high watermark
	maxLEO                int64          // the maximum length of the log
	maxChanges            int64          // how many times the partition's version may increase
	answers               []kafka.Answer // the controller's possible answers
	delays                []int64        // the possible times between two commands, in ms, ascending
	restarts              bool           // include BROKER commands, and fetches with wrong broker epochs
	elections             bool           // include further LEADER commands, and vary a FETCH's leader epoch and last record's epoch
}

func searchModels() []gen.SearchModel {
	okOnly := []kafka.Answer{kafka.OK}
	okOrRetry := []kafka.Answer{kafka.OK, kafka.UnknownServerError}
	eachOutcome := []kafka.Answer{kafka.OK, kafka.IneligibleReplica, kafka.InvalidUpdateVersion, kafka.UnknownServerError}
	fine, coarse := []int64{0, modelLagMax, pastLagMax}, []int64{0, pastLagMax} // two choices for the delays between commands
	var models []gen.SearchModel
	for _, m := range []searchModel{
		// Models with a single LEADER command and a controller that always answers OK, for MIN_ISR 1 to 3.
		{followers: 1, minISR: 1, maxLEO: 3, maxChanges: 1, answers: okOnly, delays: fine},
		{followers: 1, minISR: 2, maxLEO: 2, maxChanges: 2, answers: okOnly, delays: coarse},
		{followers: 1, minISR: 3, maxLEO: 1, maxChanges: 1, answers: okOnly, delays: coarse},
		// A model in which the controller also answers with errors, and broker epochs change.
		{followers: 1, minISR: 1, maxLEO: 2, maxChanges: 1, answers: eachOutcome, delays: coarse, restarts: true},
		// Two followers.
		{followers: 2, minISR: 1, maxLEO: 1, maxChanges: 1, answers: okOnly, delays: coarse},
		// A model with several LEADER commands, which may change the leader epoch.
		{followers: 1, minISR: 1, maxLEO: 0, maxChanges: 2, answers: okOrRetry, delays: coarse, elections: true},
		// A log with records at the start.
		{followers: 1, minISR: 1, initialLEO: 2, initialHW: 1, maxLEO: 2, maxChanges: 1, answers: okOnly, delays: coarse, elections: true},
		{followers: 1, minISR: 2, initialLEO: 2, initialHW: 1, maxLEO: 2, maxChanges: 1, answers: okOnly, delays: coarse},
	} {
		config := kafka.Config{LagMax: modelLagMax, MinISR: m.minISR, Brokers: modelBrokers(m.followers), Log: m.initialLEO, HW: m.initialHW}
		models = append(models, gen.SearchModel{
			Config: *config.ToGeneric(), Commands: m.appendNext,
			Oldest: pastLagMax, // stored times of this age or more are equivalent
		})
	}
	return models
}

// appendNext implements [gen.SearchModel.Commands]. It appends the commands that may come next, those
// with shorter delays first.
func (m *searchModel) appendNext(validator reference.Validator, list []reference.Command) []reference.Command {
	s := kafka.StateOf(validator)
	var commands []kafka.Command
	delays := m.delays
	// A trace must begin with a LEADER command, at a time greater than LAG_MAX.
	if s.Version == kafka.Unknown {
		commands, delays = m.leaderCommands(firstEpoch, firstVersion), []int64{pastLagMax}
	} else {
		commands = m.commands(s)
	}
	for _, delay := range delays {
		for _, command := range commands {
			command.Time = delay
			list = append(list, kafka.ToGeneric(command))
		}
	}
	return list
}

// commands returns the commands that the model allows after the first one, without their times.
func (m *searchModel) commands(s *kafka.State) []kafka.Command {
	commands := []kafka.Command{{Kind: kafka.Status}, {Kind: kafka.Check}}
	for records := int64(1); s.LEO+records <= m.maxLEO; records++ {
		commands = append(commands, appendCommands(records)...)
	}
	for follower := 1; follower <= m.followers; follower++ {
		commands = append(commands, m.fetches(s, follower)...)
		if m.restarts {
			commands = append(commands, m.metadataUpdates(s, follower)...)
		}
	}
	for _, answer := range m.answers {
		if s.Version < firstVersion+m.maxChanges || answer != kafka.OK {
			commands = append(commands, kafka.Command{Kind: kafka.Respond, Answer: answer})
		}
	}
	if m.elections {
		commands = append(commands, m.reelections(s)...)
	}
	return commands
}

// fetches returns a follower's FETCH commands for every offset, and for one beyond the log. Depending
// on the model, each is followed by variants that change one of its epoch arguments.
func (m *searchModel) fetches(s *kafka.State, follower int) []kafka.Command {
	var commands []kafka.Command
	for offset := int64(0); offset <= s.LEO+1; offset++ {
		fetch := fetchCommand(s, follower, offset)
		commands = append(commands, fetch)
		if m.restarts {
			commands = append(commands, withWrongBrokerEpochs(fetch)...)
		}
		if m.elections {
			commands = append(commands, withWrongLeaderEpochs(fetch)...)
			const minLastEpoch = 0 // the lowest epoch that the follower's last record can have
			commands = append(commands, withLastEpochs(fetch, minLastEpoch)...)
		}
	}
	return commands
}

// metadataUpdates returns the BROKER commands that the search tries for a follower. Its broker epoch may rise by at most one
// above that in the header, which stands for one restart.
func (m *searchModel) metadataUpdates(s *kafka.State, follower int) []kafka.Command {
	maxEpoch := modelBrokers(m.followers)[follower].Epoch + 1
	var commands []kafka.Command
	for epoch := s.Metadata[follower].Epoch; epoch <= maxEpoch; epoch++ {
		commands = append(commands, brokerCommands(follower, epoch)...)
	}
	return commands
}

// reelections returns the LEADER commands with the previous, the current and the next version. The
// leader epoch may increase once.
func (m *searchModel) reelections(s *kafka.State) []kafka.Command {
	var commands []kafka.Command
	for version := s.Version - 1; version <= min(s.Version+1, firstVersion+m.maxChanges); version++ {
		for epoch := s.Epoch; epoch <= firstEpoch+1; epoch++ {
			commands = append(commands, m.leaderCommands(epoch, version)...)
		}
	}
	return commands
}

// leaderCommands returns a LEADER command without followers, and one with all followers for each
// possible ISR.
func (m *searchModel) leaderCommands(epoch, version int64) []kafka.Command {
	commands := []kafka.Command{leaderCommand(epoch, version, leaderOnly, leaderOnly)}
	for _, isr := range possibleISRs(m.followers) {
		commands = append(commands, leaderCommand(epoch, version, allBrokers(m.followers), isr))
	}
	return commands
}
