package kafka

// This file implements the actions of the commands LEADER, BROKER and APPEND. An action returns false to skip the
// remaining actions of its command. With LEADER, the controller tells the leader the partition's replicas, ISR and
// leader epoch. With BROKER, it tells the leader a broker's new metadata.

func (e *execution) takeReplicas() bool {
	s := e.state
	replicas := e.rules.ReplicasAfter(s, e.command.Replicas)
	for follower := range replicas.Without(s.Replicas).Each() {
		s.Followers[follower] = Follower{LEO: e.rules.UnknownLEO, BrokerEpoch: Unknown}
	}
	for follower := range s.Replicas.Without(replicas).Each() {
		s.Followers[follower] = Follower{}
	}
	s.Replicas, s.ISR = replicas, e.command.ISR
	return true
}

// cancelChange drops the pending change of the ISR when a LEADER command arrives. If the request for that change is
// still unanswered, the controller's answer will be ignored.
func (e *execution) cancelChange() bool {
	if e.rules.Cancels(e.state, e.command.Epoch) {
		e.state.Pending = Change{}
		e.state.Request.Current = false
	}
	return true
}

func (e *execution) beginEpoch() bool {
	s, epoch := e.state, e.command.Epoch
	if e.rules.Resets(s, epoch) {
		for follower := range s.Replicas.followers() {
			e.rules.Reset(e.rules, s, follower, e.command.Time)
		}
	}
	if epoch > s.Epoch {
		// The new leader epoch begins at the current end of the log.
		s.Epochs, s.Start = e.rules.EpochsAfter(s, epoch), s.LEO
	}
	return true
}

func (e *execution) takeEpoch() bool {
	e.state.Epoch, e.state.Version = e.command.Epoch, e.command.Version
	return true
}

func (e *execution) takeBroker() bool {
	command := e.command
	metadata := Broker{ID: e.config.Brokers[command.Broker].ID, Epoch: command.BrokerEpoch, Health: command.Health}
	e.rules.TakeMetadata(e.state, command.Broker, metadata)
	return true
}

func (e *execution) refuseAppend() bool {
	if !e.rules.Refuses(e.rules, e.config, e.state, e.command.All) { // command.All is true for acks=all
		return true
	}
	e.reply.Appended = append(e.reply.Appended, Appended{Refused: true})
	return false
}

// writeLog appends the records of an APPEND command to the log, and adds the append to those that wait for an
// acknowledgement.
func (e *execution) writeLog() bool {
	s := e.state
	s.Waiting = append(s.Waiting, Produced{First: s.LEO, Last: s.LEO + e.command.Records - 1, All: e.command.All})
	s.LEO += e.command.Records
	return true
}
