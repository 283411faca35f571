package kafka

// Begin returns the state before the first command, when only the log and the brokers'
// metadata are known.
func (r *Rules) Begin(c *Config) State {
	s := State{LEO: c.Log, HW: c.HW, Version: Unknown, Followers: make([]Follower, len(c.Brokers))}
	s.Metadata = append(s.Metadata, c.Brokers...)
	if c.Log > 0 {
		s.Epochs = []EpochStart{{Epoch: 0, Offset: 0}}
	}
	return s
}

// Step applies one command to s, and replaces the contents of reply with the command's output.
func (r *Rules) Step(c *Config, s *State, command Command, reply *Reply) {
	reply.Reset()
	reply.Time = command.Time
	e := r.newExecution(c, s, command, reply)
	for _, action := range r.stepsOf(command.Kind) {
		if !e.perform(action) {
			return
		}
	}
}

// execution holds the context of one command while its steps run.
type execution struct {
	rules     *Rules
	config    *Config
	state     *State
	command   Command
	reply     *Reply
	hwBefore  int64      // the high watermark before the command
	leoBefore int64      // the fetching follower's log end offset before the command
	fetchErr  FetchError // the reason why the FETCH is refused, or Served
}

func (r *Rules) newExecution(c *Config, s *State, command Command, reply *Reply) *execution {
	return &execution{
		rules: r, config: c, state: s, command: command, reply: reply,
		hwBefore: s.HW, leoBefore: s.Followers[command.Broker].LEO,
	}
}

func (r *Rules) stepsOf(kind Kind) []Action {
	switch kind {
	case Lead:
		return r.Steps.Lead
	case Register: // the BROKER command
		return r.Steps.Register
	case Append:
		return r.Steps.Append
	case Fetch:
		return r.Steps.Fetch
	case Check:
		return r.Steps.Check
	case Respond: // the ANSWER command, the controller's response
		return r.Steps.Respond
	default:
		return r.Steps.Status
	}
}

// actions maps each Action to its implementation. An implementation returns false to skip the remaining
// actions of the command.
var actions = map[Action]func(*execution) bool{
	IgnoreOldVersion: func(e *execution) bool { return e.rules.Applies(e.state, e.command.Version) },
	TakeReplicas:     (*execution).takeReplicas,
	CancelChange:     (*execution).cancelChange,
	BeginEpoch:       (*execution).beginEpoch,
	TakeEpoch:        (*execution).takeEpoch,
	TakeBroker:       (*execution).takeBroker,
	RefuseAppend:     (*execution).refuseAppend,
	WriteLog:         (*execution).writeLog,
	CheckFetch:       (*execution).checkFetch,
	CreditCaughtUp:   (*execution).creditCaughtUp,
	RecordFetch:      (*execution).recordFetch,
	ProposeJoin:      (*execution).proposeJoin,
	RaiseHWIfMoved:   (*execution).raiseHWIfMoved,
	AnswerFetch:      (*execution).answerFetch,
	ProposeShrink:    (*execution).proposeShrink,
	TakeAnswer:       (*execution).takeAnswer,
	RaiseHW:          (*execution).raiseHW,
	AnswerAppends:    (*execution).answerAppends,
	Print:            (*execution).print,
}

func (e *execution) perform(action Action) bool { return actions[action](e) }

func (e *execution) raiseHW() bool {
	s := e.state
	if !e.rules.HWStands(e.rules, e.config, s) { // unless the HW must stay where it is
		s.HW = max(s.HW, e.rules.hwLimit(e.config, s, e.command.Time))
	}
	return true
}

func (e *execution) answerAppends() bool {
	waiting := e.state.Waiting[:0]
	for _, produced := range e.state.Waiting {
		if e.rules.Answered(e.state, produced) { // whether the append can be acknowledged now
			e.reply.Appended = append(e.reply.Appended, Appended{Produced: produced})
		} else {
			waiting = append(waiting, produced)
		}
	}
	e.state.Waiting = waiting
	return true
}

func (e *execution) print() bool {
	const acksAll = true
	s := e.state
	e.reply.Status = append(e.reply.Status, Line{
		LEO: s.LEO, HW: s.HW, ISR: s.ISR, Pending: s.Pending, Version: s.Version,
		WritesOK: !e.rules.Refuses(e.rules, e.config, s, acksAll),
	})
	return true
}
