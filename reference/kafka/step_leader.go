package kafka

// This file implements the actions of the commands LEADER, BROKER and APPEND. Each action returns false
// to skip the remaining actions of its command. LEADER brings the controller's list of replicas, ISR and
// leader epoch, and BROKER a broker's new metadata.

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

// cancelChange drops the change of the ISR that waits for the controller, whose answer will then be ignored.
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
		s.Epochs, s.Start = e.rules.EpochsAfter(s, epoch), s.LEO // Start is the offset at which the epoch begins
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
	if !e.rules.Refuses(e.rules, e.config, e.state, e.command.All) { // All means acks=all
		return true
	}
	e.reply.Appended = append(e.reply.Appended, Appended{Refused: true})
	return false
}

// writeLog appends the records, and lets the append wait for its acknowledgement.
func (e *execution) writeLog() bool {
	s := e.state
	s.Waiting = append(s.Waiting, Produced{First: s.LEO, Last: s.LEO + e.command.Records - 1, All: e.command.All})
	s.LEO += e.command.Records
	return true
}
