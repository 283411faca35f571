package isr

import (
	"math"
	"slices"
)

// This file executes commands. A command is a list of steps (see [Steps]), and each step calls some
// of the functions in [Rules]. The constants of type [Action] say which. Rules.Represent converts an
// offset to the simulated program's integer type, and does nothing under the correct rules.

// Begin returns the state before the first command.
func (r *Rules) Begin(c *Config) (s State) {
	r.restart(c, &s)
	return s
}

// restart is like Begin but reuses the memory of s.
func (r *Rules) restart(c *Config, s *State) {
	*s = State{Replicas: slices.Grow(s.Replicas[:0], len(c.Replicas))[:len(c.Replicas)], Appended: s.Appended[:0]}
	clear(s.Replicas)
	r.Start(c, s)
}

// Step executes one command on s. For STATUS it fills reply, reusing its ISR slice, and
// returns true.
func (r *Rules) Step(c *Config, s *State, command Command, reply *Reply) bool {
	rest := r.perform(r.stepsOf(command.Kind), c, s, &command)
	prints := len(rest) > 0
	for len(rest) > 0 { // perform stops at each Print step, so rest begins with one
		r.print(c, s, command.Time, reply)
		rest = r.perform(rest[1:], c, s, &command)
	}
	return prints
}

func (r *Rules) stepsOf(kind Kind) []Action {
	switch kind {
	case Append:
		return r.Steps.Append
	case Fetch:
		return r.Steps.Fetch
	default:
		return r.Steps.Status
	}
}

// perform executes the steps that come before the first Print step. It returns the remaining steps,
// starting with that Print, or nil if there is no Print.
func (r *Rules) perform(steps []Action, c *Config, s *State, command *Command) (rest []Action) {
	for i, action := range steps {
		switch action {
		case GrowLog:
			r.growLog(s, command.Records)
		case CreditCaughtUp:
			follower, offset := command.Follower, r.Represent(command.Offset)
			s.Replicas[follower].LastCaughtUpTime = r.CaughtUp(s, follower, command.Time, offset)
		case RecordFetch:
			r.recordFetch(s, command)
		case JoinFetcher:
			r.join(c, s, command.Follower, command.Time)
		case ShrinkISR:
			r.shrink(c, s, command.Time)
		case RaiseHW:
			s.HW = r.Advance(s.HW, r.HighWatermark(c, s, command.Time))
		case Print:
			return steps[i:]
		default:
			r.performExtra(action, c, s, command)
		}
	}
	return nil
}

func (r *Rules) growLog(s *State, records int64) {
	leader := &s.Replicas[Leader]
	leader.LEO = r.Represent(r.Grow(leader.LEO, records))
}

// performExtra executes the steps that the correct rules do not use. The steps whose names begin with Note record a
// value that a wrong rule reads later, for example in the scratch field State.Noted.
func (r *Rules) performExtra(action Action, c *Config, s *State, command *Command) {
	fetcher := &s.Replicas[command.Follower]
	switch action {
	case JoinEligible:
		for i := Leader + 1; i < len(s.Replicas); i++ {
			r.join(c, s, i, command.Time)
		}
	case InterceptCommand:
		*command = r.Intercept(s, *command)
	case SaveHW:
		s.savedHW = s.HW
	case RestoreHW:
		s.HW = s.savedHW
	case NoteAppend:
		s.noteBatch(s.LeaderLEO(), command.Time)
	case NoteTime:
		s.Noted = command.Time
	case NoteISRSize:
		s.Noted = int64(s.ISRSize())
	case NoteCredit: // records whether the follower has ever been caught up
		fetcher.Credited = fetcher.Credited || r.provesCaughtUp(s, command)
	case AdmitNewcomer:
		fetcher.InISR = fetcher.InISR || !fetcher.Fetched
	case ExpelFetcher:
		fetcher.InISR = fetcher.InISR && !r.Expels(c, s, command.Follower, command.Time)
	case JoinByOffset:
		savedLEO := fetcher.LEO
		fetcher.LEO = r.Represent(command.Offset)
		r.join(c, s, command.Follower, command.Time)
		fetcher.LEO = savedLEO
	case ShrinkOrJoin:
		r.shrinkOrJoin(c, s, command.Time)
	case MarkCaughtUpIfAtLogEnd:
		markCaughtUpIfAtLogEnd(s, command.Time)
	case MarkLeaderCaughtUp:
		s.Replicas[Leader].LastCaughtUpTime, s.Replicas[Leader].InISR = command.Time, true
	case GrowIfAllowed:
		if r.AcceptsWrites(c, s.ISRSize()) {
			r.growLog(s, command.Records)
		}
	default:
		r.performConditionalRaise(action, c, s, command)
	}
}

func (r *Rules) performConditionalRaise(action Action, c *Config, s *State, command *Command) {
	fetcher := &s.Replicas[command.Follower]
	switch action {
	case RaiseHWUnlessIgnored:
		ignored := fetcher.Noted != 0
		r.raiseHWIf(!ignored, c, s, command)
	case RaiseHWIfAlone:
		r.raiseHWIf(s.ISRSize() == 1, c, s, command)
	case RaiseHWIfMember:
		r.raiseHWIf(fetcher.InISR, c, s, command)
	case ShrinkAndRaiseHW:
		before := s.ISRSize()
		r.shrink(c, s, command.Time)
		r.raiseHWIf(s.ISRSize() < before, c, s, command)
	case CommitIfAlone:
		if s.ISRSize() == 1 {
			s.HW = s.LeaderLEO()
		}
	}
}

func (r *Rules) raiseHWIf(condition bool, c *Config, s *State, command *Command) {
	if condition {
		r.perform([]Action{RaiseHW}, c, s, command)
	}
}

func markCaughtUpIfAtLogEnd(s *State, t int64) {
	for i := range s.Replicas {
		if member := &s.Replicas[i]; member.InISR && member.LEO == s.LeaderLEO() {
			member.LastCaughtUpTime = t
		}
	}
}

// provesCaughtUp reports whether the FETCH in command shows the follower to be caught up, according to r.CaughtUp. That
// rule only returns a time, so provesCaughtUp temporarily sets LastCaughtUpTime to an impossible value and tests
// whether the rule replaces it. At a follower's first fetch it also sets LastFetchLeaderLEO out of reach, so that the
// rule cannot count the follower as caught up at a previous fetch that never happened.
func (r *Rules) provesCaughtUp(s *State, command *Command) bool {
	const never = math.MinInt64
	fetcher := &s.Replicas[command.Follower]
	before := *fetcher
	defer func() { *fetcher = before }()
	fetcher.LastCaughtUpTime = never
	if !fetcher.Fetched {
		fetcher.LastFetchLeaderLEO = math.MaxInt64
	}
	return r.CaughtUp(s, command.Follower, command.Time, r.Represent(command.Offset)) != never
}

func (r *Rules) recordFetch(s *State, command *Command) {
	follower, offset := command.Follower, r.Represent(command.Offset)
	s.Replicas[follower].LEO = r.Represent(r.FollowerLEO(s, follower, offset))
	s.Replicas[follower].Fetched = true
	r.Remember(s, follower, command.Time, offset) // stores lastFetchLeaderLEO and lastFetchTime
}

func (r *Rules) join(c *Config, s *State, follower int, t int64) {
	if !s.Replicas[follower].InISR && r.Joins(c, s, follower, t) {
		r.Admit(&s.Replicas[follower], t)
	}
}

func (r *Rules) shrink(c *Config, s *State, t int64) {
	for i := range s.Replicas {
		if s.Replicas[i].InISR && r.Leaves(c, s, i, t) {
			s.Replicas[i].InISR = false
		}
	}
}

func (r *Rules) shrinkOrJoin(c *Config, s *State, t int64) {
	for i := range s.Replicas {
		switch {
		case s.Replicas[i].InISR:
			s.Replicas[i].InISR = !r.Leaves(c, s, i, t)
		case i != Leader:
			r.join(c, s, i, t)
		}
	}
}

func (r *Rules) print(c *Config, s *State, t int64, reply *Reply) {
	*reply = Reply{Time: t, LEO: s.LeaderLEO(), HW: r.ReportedHW(s.HW), ISR: reply.ISR[:0]}
	for i := range s.Replicas {
		if s.Replicas[i].InISR {
			reply.ISR = append(reply.ISR, c.Replicas[i])
		}
	}
	// JudgedISR returns the size of the ISR. It is a rule so that a wrong rule can substitute an outdated size.
	reply.WritesAccepted = r.AcceptsWrites(c, r.JudgedISR(s))
}

// Run executes the commands from the start and returns one reply per STATUS.
func (r *Rules) Run(c *Config, commands []Command) []Reply {
	var replies []Reply
	state := r.Begin(c)
	for _, command := range commands {
		var reply Reply
		if r.Step(c, &state, command, &reply) {
			replies = append(replies, reply)
		}
	}
	return replies
}
