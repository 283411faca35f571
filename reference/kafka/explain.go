package kafka

import (
	"fmt"
	"strconv"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// notes returns lines of text that tell a student how the correct rules handle a command, including
// the values that the rules compare. The state s is the one before the command, and is not modified.
// The lines have no trailing newline, and fit in 78 columns unless the numbers are long.
func notes(c *Config, s *State, command Command) []reference.Note {
	rules, state := CorrectRules(), s.Clone()
	var reply Reply
	e := rules.newExecution(c, &state, command, &reply)
	var lines []reference.Note
	for _, action := range rules.stepsOf(command.Kind) {
		before := state.Clone()
		proceed := e.perform(action)
		if explain := explanations[action]; explain != nil {
			lines = append(lines, explain(explainer{config: c, before: &before, after: &state, command: command, execution: e})...)
		}
		if !proceed {
			break
		}
	}
	return lines
}

// An explainer holds what is needed to explain one action of a command, chiefly the states just before and just after
// that action.
type explainer struct {
	config        *Config
	before, after *State
	command       Command
	execution     *execution
}

// explanations maps an action to the function that explains it. Actions that need no explanation have no
// entry.
var explanations = map[Action]func(explainer) []reference.Note{
	IgnoreOldVersion: explainer.explainIgnored,
	CancelChange:     explainer.explainCancelled,
	BeginEpoch:       explainer.explainEpoch,
	TakeBroker:       explainer.explainBroker,
	RefuseAppend:     explainer.explainRefused,
	WriteLog:         explainer.explainLEO,
	CheckFetch:       explainer.explainFetchError,
	CreditCaughtUp:   explainer.explainCaughtUp,
	ProposeJoin:      explainer.explainJoin,
	ProposeShrink:    explainer.explainShrink,
	TakeAnswer:       explainer.explainAnswer,
	RaiseHW:          explainer.explainHW,
	RaiseHWIfMoved:   explainer.explainHW,
	AnswerAppends:    explainer.explainAnswered,
	AnswerFetch:      explainer.explainReportedHW,
	Print:            explainer.explainWrites,
}

func (x explainer) explainIgnored() []reference.Note {
	if version := x.command.Version; version < x.before.Version {
		return linef("version %d < the known version %d: this LEADER is ignored", version, x.before.Version)
	}
	return nil
}

func (x explainer) explainCancelled() []reference.Note {
	if x.before.Pending.Kind == NoChange {
		return nil
	}
	return linef("%s is no longer pending; an answer to it will be ignored", x.pendingText())
}

// pendingText names the change that was pending before the action, such as "adding 7" or "removing 6,7".
func (x explainer) pendingText() reference.Note {
	if x.before.Pending.Kind == Expand {
		return reference.Notef("adding %s", x.before.Pending.Brokers.Text(x.config))
	}
	return reference.Notef("removing %s", x.before.Pending.Brokers.Text(x.config))
}

func (x explainer) explainEpoch() []reference.Note {
	members := fmt.Sprintf("ISR = %s, version %d", x.after.ISR.Text(x.config), x.command.Version)
	if x.after.Epoch == x.command.Epoch {
		return linef("%s; still leader epoch %d, so no times are reset", members, x.command.Epoch)
	}
	lines := linef("the new leader epoch %d begins at offset %d; %s", x.command.Epoch, x.after.Start, members)
	for follower := range x.after.Replicas.followers() {
		status := reference.Notef("not in the ISR, lastCaughtUpTime 0 (never)")
		if x.after.ISR.Has(follower) {
			status = reference.Notef("in the ISR, lastCaughtUpTime %d", x.command.Time)
		}
		note := linef("broker %d: %s, LEO %s", x.id(follower), status, leoText(x.after.Followers[follower].LEO))
		lines = append(lines, reference.AboutBroker(reference.CaughtUpTopic, x.id(follower), note)...)
	}
	return lines
}

func leoText(leo int64) string {
	if leo == Unknown {
		return "unknown"
	}
	return strconv.FormatInt(leo, 10)
}

func (x explainer) explainBroker() []reference.Note {
	metadata := x.after.Metadata[x.command.Broker]
	return linef("broker %d is now %s, broker epoch %d; ISR and HW do not change", metadata.ID, metadata.Health, metadata.Epoch)
}

func (x explainer) explainRefused() []reference.Note {
	// No action has acknowledged an append yet, so an answer in the reply can only be this APPEND's refusal.
	if len(x.execution.reply.Appended) == 0 {
		return nil
	}
	return linef("%s: acks all is refused, not written", x.minISRText())
}

// minISRText returns a text such as "ISR size 1 < MIN_ISR 2". If the number of replicas is smaller than MIN_ISR, the
// text compares the size of the ISR with that number instead.
func (x explainer) minISRText() reference.Note {
	size, needed := x.after.ISR.Size(), effectiveMinISR(x.config, x.after)
	relation := reference.Notef(">=")
	if size < needed {
		relation = reference.Notef("<")
	}
	if needed < x.config.MinISR {
		return reference.Notef("ISR size %d %s %d, the number of replicas", size, relation, needed)
	}
	return reference.Notef("ISR size %d %s MIN_ISR %d", size, relation, needed)
}

func (x explainer) explainLEO() []reference.Note {
	return reference.About(reference.LogTopic, linef("the leader's LEO is now %d", x.after.LEO))
}

func (x explainer) explainFetchError() []reference.Note {
	s, fetch := x.before, x.command
	switch x.execution.fetchErr {
	case FencedEpoch:
		return linef("the fetch has leader epoch %d < the leader's epoch %d: it is refused", fetch.Epoch, s.Epoch)
	case UnknownEpoch:
		if fetch.Epoch > s.Epoch {
			return linef("the fetch has leader epoch %d > the leader's epoch %d: it is refused", fetch.Epoch, s.Epoch)
		}
		return linef("broker %d is not a replica: the fetch is refused", x.id(fetch.Broker))
	case Diverging:
		found := endOfEpoch(s, fetch.Last) // fetch.Last is the leader epoch of the follower's last record
		if found.Epoch < fetch.Last {
			return linef("the leader has no epoch %d; its epoch %d ends at offset %d: the logs diverge", fetch.Last, found.Epoch, found.Offset)
		}
		return linef("offset %d > %d, where epoch %d ends at the leader: the logs diverge", fetch.Offset, found.Offset, found.Epoch)
	case OutOfRange:
		return linef("offset %d > the leader's LEO %d: the fetch is refused", fetch.Offset, s.LEO)
	case NotLeaderOrFollower:
		return linef("the fetch has broker epoch %d < %d in the metadata: it is refused", fetch.BrokerEpoch, s.Metadata[fetch.Broker].Epoch)
	default:
		return nil
	}
}

func (x explainer) explainCaughtUp() []reference.Note {
	follower := x.command.Broker
	return isr.FetchReason{
		Broker: x.id(follower), Offset: x.command.Offset, LEO: x.before.LEO,
		Previous: x.before.Followers[follower].LastFetchLeaderLEO, CaughtUp: x.after.Followers[follower].LastCaughtUpTime,
		First: x.before.Followers[follower].LEO == Unknown, PreviousTime: x.before.Followers[follower].LastFetchTime,
	}.Notes()
}

func (x explainer) explainJoin() []reference.Note {
	return reference.AboutBroker(reference.JoinTopic, x.id(x.command.Broker), x.joinOrNot())
}

func (x explainer) joinOrNot() []reference.Note {
	follower, s := x.command.Broker, x.before
	if s.ISR.Has(follower) {
		return nil
	}
	id, leo, metadata := x.id(follower), s.Followers[follower].LEO, s.Metadata[follower]
	switch {
	case s.Pending.Kind != NoChange:
		return linef("%s is pending: no other change is proposed", x.pendingText())
	case metadata.Health != Alive:
		return linef("broker %d is %s: it may not join", id, metadata.Health)
	case x.command.BrokerEpoch != metadata.Epoch:
		return linef("broker %d may not join: broker epoch %d, but the metadata has %d", id, x.command.BrokerEpoch, metadata.Epoch)
	case leo < s.HW:
		return linef("offset %d < HW %d: broker %d stays outside the ISR", leo, s.HW, id)
	case leo < s.Start:
		return linef("offset %d < the epoch's start %d: broker %d stays outside the ISR", leo, s.Start, id)
	case hasCancelledRequest(s):
		return linef("an older request to the controller is unanswered: no new one is sent")
	default:
		return linef("offset %d >= HW %d and >= the epoch's start %d: ask the controller to add %d", leo, s.HW, s.Start, id)
	}
}

func (x explainer) explainShrink() []reference.Note {
	s := x.before
	if s.Pending.Kind != NoChange {
		return linef("%s is pending: no other change is proposed", x.pendingText())
	}
	var lines []reference.Note
	late := false
	for follower := range s.ISR.followers() {
		late = late || !isCaughtUp(x.config, s, follower, x.command.Time)
		note := []reference.Note{x.explainLag(follower)}
		lines = append(lines, reference.AboutBroker(reference.ShrinkTopic, x.id(follower), note)...)
	}
	if lines == nil {
		return linef("the ISR has no follower, so CHECK changes nothing, not even the HW")
	}
	if late && hasCancelledRequest(s) {
		lines = append(lines, reference.Notef("an older request to the controller is unanswered: no new one is sent"))
	} else if late {
		lines = append(lines, reference.Notef("a broker whose removal is pending still counts for the HW"))
	}
	return lines
}

func (x explainer) explainLag(follower int) reference.Note {
	f, id, limit := x.before.Followers[follower], x.id(follower), x.config.LagMax
	age := x.command.Time - f.LastCaughtUpTime
	lag := fmt.Sprintf("caught up at t=%d, %d ms ago", f.LastCaughtUpTime, age)
	switch {
	case f.LEO == x.before.LEO:
		return reference.Notef("broker %d stays: its LEO %d equals the leader's", id, f.LEO)
	case age <= limit:
		return reference.Notef("broker %d stays: %s <= LAG_MAX %d", id, lag, limit)
	case f.LEO == Unknown:
		return reference.Notef("%d must leave: LEO unknown; %s > LAG_MAX %d", id, lag, limit)
	default:
		return reference.Notef("%d must leave: it is behind; %s > LAG_MAX %d", id, lag, limit)
	}
}

func (x explainer) explainAnswer() []reference.Note {
	pending := x.pendingText()
	if !x.before.Request.Current { // a LEADER command has cancelled the requested change
		return linef("a LEADER came between the request and this answer: the answer is ignored")
	}
	switch outcomeOf(x.command.Answer) {
	case Commit:
		return linef("the controller accepted %s: ISR = %s, version %d", pending, x.after.ISR.Text(x.config), x.after.Version)
	case Undo:
		return linef("the controller refused %s: nothing is pending now", pending)
	case Retry:
		return linef("the controller failed: the same request is sent again")
	default:
		return linef("%s stays pending until the next LEADER", pending)
	}
}

func (x explainer) explainHW() []reference.Note {
	return reference.About(reference.HWTopic, x.risesOrNot())
}

// explainReportedHW explains why the reply to a fetch that has raised the HW has the old one.
func (x explainer) explainReportedHW() []reference.Note {
	if before := x.execution.hwBefore; before != x.after.HW {
		return reference.About(reference.ReplyHWTopic,
			linef("the reply carries the HW from before the fetch, %d", before))
	}
	return nil
}

// risesOrNot explains why the high watermark (HW) has risen. If the HW has not moved, it explains that only in two
// situations that may surprise a student. One is that the ISR is smaller than MIN_ISR. The other is that the HW also
// waits for a follower that is outside the ISR, or whose removal from the ISR is pending.
func (x explainer) risesOrNot() []reference.Note {
	s := x.after
	if x.after.HW == x.before.HW && belowMinISR(x.execution.rules, x.config, s) {
		return linef("HW stays %d: %s", s.HW, x.minISRText())
	}
	leos, notes := x.limitingLEOs()
	smallest := x.execution.rules.hwLimit(x.config, s, x.command.Time)
	switch {
	case x.after.HW > x.before.HW:
		return linef("HW rises from %d to %d, the smallest LEO (%s)", x.before.HW, s.HW, leos)
	case smallest == s.LEO || len(notes) == 0:
		return nil
	// The HW could rise but did not. That happens only at a FETCH that leaves the follower's LEO unchanged, because
	// such a fetch does not recompute the HW.
	case smallest > s.HW:
		return linef("HW stays %d: this fetch does not change the follower's LEO", s.HW)
	default:
		why := notes[0]
		for _, note := range notes[1:] {
			why = reference.Notef("%s, %s", why, note)
		}
		return []reference.Note{reference.Notef("HW stays %d (LEOs: %s)", s.HW, leos).Then(why)}
	}
}

// limitingLEOs returns, as leos, a text that lists the log end offsets (LEOs) that limit the HW, such as "leader 5 has
// 4, 6 has 2". Some followers limit the HW although they are outside the ISR or their removal is pending. For each of
// these followers, notes has a phrase that says why it counts.
func (x explainer) limitingLEOs() (leos string, notes []reference.Note) {
	s, rules := x.after, x.execution.rules
	maximal := maximalISR(s) // the ISR and any follower whose joining is pending
	leos = fmt.Sprintf("leader %d has %d", x.id(Leader), s.LEO)
	for follower := range s.Replicas.followers() {
		switch {
		case s.Pending.Kind == Shrink && s.Pending.Brokers.Has(follower):
			notes = append(notes, reference.Notef("%d counts until it is removed", x.id(follower)))
		case s.ISR.Has(follower):
		case maximal.Has(follower):
			notes = append(notes, reference.Notef("adding %d is pending", x.id(follower)))
		case isCaughtUpAndEligible(rules, x.config, s, follower, x.command.Time):
			notes = append(notes, reference.Notef("%d is caught up and may join", x.id(follower)))
		default:
			continue
		}
		if leo := s.Followers[follower].LEO; leo == Unknown {
			leos += fmt.Sprintf(", %d unknown", x.id(follower))
		} else {
			leos += fmt.Sprintf(", %d has %d", x.id(follower), leo)
		}
	}
	return leos, notes
}

func (x explainer) explainAnswered() []reference.Note {
	if x.command.Kind != Append || len(x.after.Waiting) == 0 {
		return nil
	}
	newest := x.after.Waiting[len(x.after.Waiting)-1]
	return linef("acks all: the APPEND of offsets %d-%d waits until the HW is above %d", newest.First, newest.Last, newest.Last)
}

func (x explainer) explainWrites() []reference.Note {
	if belowMinISR(x.execution.rules, x.config, x.after) {
		return reference.About(reference.WritesTopic, linef("%s: acks all is refused", x.minISRText()))
	}
	return reference.About(reference.WritesTopic, linef("%s: acks all is accepted", x.minISRText()))
}

func (x explainer) id(broker int) int64 { return x.config.Brokers[broker].ID }

// linef formats an explanation that has a single line.
func linef(format string, values ...any) []reference.Note {
	return []reference.Note{reference.Notef(format, values...)}
}
