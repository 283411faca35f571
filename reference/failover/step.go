package failover

import "isrgrade/reference"

// step holds the context of one command while its actions run.
type step struct {
	rules   *Rules
	config  *Config
	state   *State
	command Command
	reply   *reference.Reply

	offset int // during a FETCH: the offset that the follower asks for
	told   int // during a FETCH: the high watermark in the leader's reply
}

// Step applies one command to s and appends its output to reply.
func (r *Rules) Step(c *Config, s *State, command Command, reply *reference.Reply) {
	s.LossExcused = s.LossExcused || command.Lost > 0 || command.Kind == ElectUnclean
	at := step{rules: r, config: c, state: s, command: command, reply: reply}
	at.carryOut()
}

func (at *step) carryOut() {
	steps := &at.rules.Steps
	switch at.command.Kind {
	case Produce:
		at.produce()
	case Fetch:
		at.fetch()
	case Crash, Stop:
		at.perform(steps.Down)
	case Start:
		at.perform(steps.Up)
	case Restart:
		at.perform(steps.Restart)
	case ElectPreferred:
		at.electPreferred()
	case ElectUnclean:
		at.electUnclean()
	case Status:
		at.printStatus()
	}
}

func (at *step) produce() {
	switch {
	case !at.state.HasLeader():
		at.answer(at.command.Record, LeaderNotAvailable, NoOffset)
	case !at.rules.AcceptsWrites(at.config, at.state.ISRSize()):
		at.answer(at.command.Record, NotEnoughReplicas, NoOffset)
	default:
		at.perform(at.rules.Steps.Produce)
	}
}

// fetch carries out a FETCH. It does nothing if there is no leader, or if the fetching broker is itself
// the leader. The latter happens only in a mutant, whose wrong rules may have elected a different
// broker.
func (at *step) fetch() {
	if !at.state.HasLeader() || at.command.Broker == at.state.Leader {
		return
	}
	at.offset = at.broker().LEO()
	at.perform(at.rules.Steps.Fetch)
}

func (at *step) electPreferred() {
	s := at.state
	if s.HasLeader() && s.Leader != 0 && at.rules.PreferredMayLead(&s.Brokers[0]) {
		at.lead(0)
	}
}

func (at *step) electUnclean() {
	s := at.state
	elected := s.First((*Broker).IsUp)
	if elected == Nobody || !at.rules.UncleanMayLead(s) {
		return
	}
	at.changeISR(func(i int, b *Broker) bool { return at.rules.ISRAfterUnclean(b, i == elected) })
	for i := range s.Brokers {
		s.Brokers[i].Eligible = false
	}
	at.lead(elected)
}

func (at *step) broker() *Broker { return &at.state.Brokers[at.command.Broker] }

func (at *step) leader() *Broker { return &at.state.Brokers[at.state.Leader] }

// perform runs the actions in order. If the action CompareLogs finds that the logs diverge, perform
// runs the actions in Steps.Diverge instead of the remaining ones.
func (at *step) perform(actions []Action) {
	for _, action := range actions {
		if action == CompareLogs && at.diverges() {
			at.perform(at.rules.Steps.Diverge)
			return
		}
		at.act(action)
	}
}

// act performs one action. It relies on the Action constants being declared in three groups: actions on
// logs, on ISR membership, and on the leadership.
func (at *step) act(action Action) {
	switch {
	case action <= LoseTail:
		at.actOnLogs(action)
	case action <= EnterISR:
		at.actOnMembers(action)
	default:
		at.actOnLeader(action)
	}
}
