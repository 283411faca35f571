package produce

import "isrgrade/reference"

// This file executes commands. A command is a list of steps (see [Steps]), and each step calls some
// of the functions in [Rules]. The constants of type [Action] say which.

// execution holds a command and the context in which it is being executed.
type execution struct {
	config           *Config
	state            *State
	command          Command
	reply            *reference.Reply
	newProducer      Producer // for a PRODUCE, the new request, once its records are in the log
	newProducerWaits bool     // whether the new request has begun to wait
	hwRose           bool     // whether the HW has risen during this command
}

// Step executes one command on s and appends the lines that it prints to reply.
func (r *Rules) Step(c *Config, s *State, command Command, reply *reference.Reply) {
	e := execution{config: c, state: s, command: command, reply: reply}
	r.performAll(r.Steps.Before, &e)
	r.performAll(r.stepsOf(command.Kind), &e)
	r.performAll(r.Steps.After, &e)
}

func (r *Rules) performAll(actions []Action, e *execution) {
	for _, action := range actions {
		if r.perform(action, e) {
			return
		}
	}
}

func (r *Rules) stepsOf(kind Kind) []Action {
	switch kind {
	case Append:
		return r.Steps.Append
	case Fetch:
		return r.Steps.Fetch
	case Status:
		return r.Steps.Status
	case Produce:
		return r.Steps.Produce
	case Consume:
		return r.Steps.Consume
	default:
		return r.Steps.Resign
	}
}

// perform executes one step and reports whether it ends the command.
func (r *Rules) perform(action Action, e *execution) bool {
	switch action {
	case Expire:
		r.expireAll(e)
	case ExpireNewProducer:
		r.expireNewProducer(e)
	case RejectIfNotLeader:
		return r.rejectIfNotLeader(e)
	case RefuseBelowMin:
		return r.rejectIfBelowMinISR(e)
	case AnswerOrQueueProducer:
		r.answerOrQueueProducer(e)
	case AnswerOrQueueConsumer:
		r.answerOrQueueConsumer(e)
	case WakeConsumers:
		r.wakeConsumers(e)
	case WakeProducers:
		r.wakeProducers(e)
	case EndIfResigned:
		return e.state.Resigned
	case StepDown:
		e.state.Resigned = true
	case DismissAll:
		r.dismissConsumers(e)
		r.dismissProducers(e)
	case PrintResigned:
		return r.printResigned(e)
	case Print:
		r.print(e)
	default:
		r.performISRStep(action, e)
	}
	return false
}

// performISRStep executes the steps that this track shares with the isr track, whose rules are in
// r.Lesson.
func (r *Rules) performISRStep(action Action, e *execution) {
	s, command := e.state, e.command
	switch action {
	case GrowLog:
		r.growLog(e)
	case CreditCaughtUp:
		f := &s.Replicas[command.Follower]
		f.LastCaughtUpTime = r.Lesson.CaughtUp(&s.State, command.Follower, command.Time, command.Offset)
	case RecordFetch:
		f := &s.Replicas[command.Follower]
		f.LEO = r.Lesson.FollowerLEO(&s.State, command.Follower, command.Offset)
		f.Fetched = true
		r.Lesson.Remember(&s.State, command.Follower, command.Time, command.Offset) // stores the time and the leader's LEO
	case JoinFetcher:
		f := &s.Replicas[command.Follower]
		if !f.InISR && r.Lesson.Joins(e.config, &s.State, command.Follower, command.Time) {
			r.Lesson.Admit(f, command.Time)
		}
	case ShrinkISR:
		for i := range s.Replicas {
			if s.Replicas[i].InISR && r.Lesson.Leaves(e.config, &s.State, i, command.Time) {
				s.Replicas[i].InISR = false
			}
		}
	case RaiseHW:
		before := s.HW
		s.HW = r.Lesson.Advance(s.HW, r.Lesson.HighWatermark(e.config, &s.State, command.Time))
		e.hwRose = e.hwRose || s.HW > before
	}
}

func (r *Rules) growLog(e *execution) {
	s, n := e.state, e.command.Records
	leo := s.LeaderLEO()
	s.Replicas[Leader].LEO = r.Lesson.Grow(leo, n)
	if e.command.Kind != Produce {
		return
	}
	e.newProducer = Producer{
		ID:       e.command.ID,
		Base:     r.Base(leo, n), // the offset of its first record
		Records:  n,
		Need:     r.Need(leo, n), // the HW that it waits for
		Deadline: r.Deadline(e.command.Time, e.command.Timeout),
		Arrival:  s.Arrivals,
	}
}

// printResigned prints the STATUS line if the leader has resigned, and reports whether it did.
func (r *Rules) printResigned(e *execution) bool {
	s := e.state
	if s.Resigned {
		// WithList without arguments prints an empty ISR.
		e.reply.Print(lineStatus, e.command.Time).With(s.LeaderLEO(), s.HW).WithList().With(writesNotLeader)
	}
	return s.Resigned
}

// print prints the STATUS line. A reply stores a list as its length followed by its elements, so the size of the ISR is
// added before its members.
func (r *Rules) print(e *execution) {
	s, size := e.state, e.state.ISRSize()
	line := e.reply.Print(lineStatus, e.command.Time).With(s.LeaderLEO(), r.Lesson.ReportedHW(s.HW), int64(size))
	for i := range s.Replicas {
		if s.Replicas[i].InISR {
			line.With(int64(i))
		}
	}
	if r.Lesson.AcceptsWrites(e.config, size) {
		line.With(writesOK)
	} else {
		line.With(writesNotEnough)
	}
}

// Begin returns the state before the first command.
func (r *Rules) Begin(c *Config) State { return State{State: r.Lesson.Begin(c)} }
