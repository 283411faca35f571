package failover

import "isrgrade/reference"

// execution holds the context of one command while its actions run.
type execution struct {
	rules   *Rules
	config  *Config
	state   *State
	command Command
	reply   *reference.Reply

	offset  int // during a FETCH: the offset that the follower asks for
	replyHW int // during a FETCH: the high watermark in the leader's reply
}

// Step applies one command to s and appends its output to reply.
func (r *Rules) Step(c *Config, s *State, command Command, reply *reference.Reply) {
	// Once a crash has lost records or an election was unclean, the invariants allow the loss of records.
	s.LossExcused = s.LossExcused || command.Lost > 0 || command.Kind == ElectUnclean
	e := execution{rules: r, config: c, state: s, command: command, reply: reply}
	e.run()
}

func (e *execution) run() {
	steps := &e.rules.Steps
	switch e.command.Kind {
	case Produce:
		e.produce()
	case Fetch:
		e.fetch()
	case Crash, Stop:
		e.perform(steps.Down)
	case Start:
		e.perform(steps.Up)
	case Restart:
		e.perform(steps.Restart)
	case ElectPreferred:
		e.electPreferred()
	case ElectUnclean:
		e.electUnclean()
	case Status:
		e.printStatus()
	}
}

func (e *execution) produce() {
	switch {
	case !e.state.HasLeader():
		e.answer(e.command.Record, LeaderNotAvailable, NoOffset)
	case !e.rules.AcceptsWrites(e.config, e.state.ISRSize()):
		e.answer(e.command.Record, NotEnoughReplicas, NoOffset)
	default:
		e.perform(e.rules.Steps.Produce)
	}
}

// fetch carries out a FETCH. It does nothing if there is no leader, or if the fetching broker is itself
// the leader. The latter happens only in a mutant, whose wrong rules may have elected a different
// broker.
func (e *execution) fetch() {
	if !e.state.HasLeader() || e.command.Broker == e.state.Leader {
		return
	}
	e.offset = e.broker().LEO()
	e.perform(e.rules.Steps.Fetch)
}

func (e *execution) electPreferred() {
	s := e.state
	if s.HasLeader() && s.Leader != preferredLeader && e.rules.PreferredMayLead(&s.Brokers[preferredLeader]) {
		e.setLeader(preferredLeader)
	}
}

// electUnclean carries out the command ELECT unclean. If the partition has no leader, it elects the first broker that
// is up, even if that broker is outside the ISR.
func (e *execution) electUnclean() {
	s := e.state
	elected := s.First((*Broker).IsUp)
	if elected == Nobody || !e.rules.UncleanMayLead(s) {
		return
	}
	e.changeISR(func(i int, b *Broker) bool { return e.rules.ISRAfterUnclean(b, i == elected) })
	for i := range s.Brokers {
		// The new leader may lack committed records, so having been in sync with an earlier leader no longer makes a
		// broker eligible.
		s.Brokers[i].Eligible = false
	}
	e.setLeader(elected)
}

// broker returns the broker that the command names.
func (e *execution) broker() *Broker { return &e.state.Brokers[e.command.Broker] }

func (e *execution) leader() *Broker { return &e.state.Brokers[e.state.Leader] }

// perform runs the actions in order. If the action CompareLogs finds that the logs diverge, perform
// runs the actions in Steps.Diverge instead of the remaining ones.
func (e *execution) perform(actions []Action) {
	for _, action := range actions {
		if action == CompareLogs && e.diverges() {
			e.perform(e.rules.Steps.Diverge)
			return
		}
		e.act(action)
	}
}

// act performs one action. It relies on the order of the Action constants, which are declared in three groups: the
// actions on logs end with LoseTail, the actions on ISR membership end with ForceJoinISR, and the actions of elections
// come last.
func (e *execution) act(action Action) {
	switch {
	case action <= LoseTail:
		e.actOnLogs(action)
	case action <= ForceJoinISR:
		e.actOnMembers(action)
	default:
		e.actOnLeader(action)
	}
}
