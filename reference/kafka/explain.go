package kafka

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// Explain returns lines of text that tell a student how the correct rules handle a command, including
// the values that the rules compare. The state s is the one before the command, and is not modified.
// The lines have no trailing newline, and fit in 78 columns unless the numbers are long.
func Explain(c *Config, s *State, command Command) []string {
	rules, state := CorrectRules(), s.Clone()
	var reply Reply
	e := rules.newExecution(c, &state, command, &reply)
	var lines []string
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

// An explainer holds what is needed to explain one action of a command: the states just before and just
// after the action. In a State, Pending is a change of the ISR that waits for the controller, and Start is
// the offset at which the leader epoch began.
type explainer struct {
	config        *Config
	before, after *State
	command       Command
	execution     *execution
}

// explanations maps an action to the function that explains it. Actions that need no explanation have no
// entry.
var explanations = map[Action]func(explainer) []string{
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
	Print:            explainer.explainWrites,
}

func (x explainer) explainIgnored() []string {
	if version := x.command.Version; version < x.before.Version {
		return linef("version %d < %d: outdated, ignored", version, x.before.Version)
	}
	return nil
}

func (x explainer) explainCancelled() []string {
	if x.before.Pending.Kind == NoChange {
		return nil
	}
	return linef("%s is no longer pending; an answer to it will be ignored", x.before.Pending.Text(x.config))
}

func (x explainer) explainEpoch() []string {
	if x.after.Epoch == x.command.Epoch {
		return linef("leader epoch %d is unchanged: follower times are not reset", x.command.Epoch)
	}
	lines := linef("leader epoch %d > %d begins at offset %d", x.command.Epoch, x.before.Epoch, x.after.Start)
	for follower := range x.after.Replicas.followers() {
		status := "not in the ISR, never caught up"
		if x.after.ISR.Has(follower) {
			status = fmt.Sprintf("in the ISR, lastCaughtUp=%d", x.command.Time)
		}
		lines = append(lines, fmt.Sprintf("broker %d: %s, LEO %s", x.id(follower), status, leoText(x.after.Followers[follower].LEO)))
	}
	return lines
}

func leoText(leo int64) string {
	if leo == Unknown {
		return "unknown"
	}
	return strconv.FormatInt(leo, 10)
}

func (x explainer) explainBroker() []string {
	metadata := x.after.Metadata[x.command.Broker]
	return linef("metadata: broker %d is %s, broker epoch %d; nothing is recomputed", metadata.ID, metadata.Health, metadata.Epoch)
}

func (x explainer) explainRefused() []string {
	if len(x.execution.reply.Appended) == 0 { // at this point only a refusal can be in the reply
		return nil
	}
	return linef("%s: acks all is refused, nothing is written", x.belowMinISRText())
}

func (x explainer) belowMinISRText() string {
	return fmt.Sprintf("%d in the ISR < min ISR %d", x.after.ISR.Size(), effectiveMinISR(x.config, x.after))
}

func (x explainer) explainLEO() []string { return linef("leader LEO = %d", x.after.LEO) }

func (x explainer) explainFetchError() []string {
	s, fetch := x.before, x.command
	switch x.execution.fetchErr {
	case FencedEpoch:
		return linef("leader epoch %d < %d: the follower is behind", fetch.Epoch, s.Epoch)
	case UnknownEpoch:
		if fetch.Epoch > s.Epoch {
			return linef("leader epoch %d > %d: the leader is behind", fetch.Epoch, s.Epoch)
		}
		return linef("broker %d is not a replica", x.id(fetch.Broker))
	case Diverging:
		found := endOfEpoch(s, fetch.Last) // Last is the epoch of the follower's last record
		return linef("its last record has epoch %d; the leader finds epoch %d, ending at %d", fetch.Last, found.Epoch, found.Offset)
	case OutOfRange:
		return linef("%d > LEO %d", fetch.Offset, s.LEO)
	case NotLeaderOrFollower:
		return linef("broker epoch %d < %d: the fetch was sent before a restart", fetch.BrokerEpoch, s.Metadata[fetch.Broker].Epoch)
	default:
		return nil
	}
}

func (x explainer) explainCaughtUp() []string {
	follower := x.command.Broker
	return isr.FetchReason{
		Broker: x.id(follower), Offset: x.command.Offset, LEO: x.before.LEO,
		Previous: x.before.Followers[follower].LastFetchLeaderLEO, CaughtUp: x.after.Followers[follower].LastCaughtUpTime,
		First: x.before.Followers[follower].LEO == Unknown, PreviousTime: x.before.Followers[follower].LastFetchTime,
	}.Lines()
}

func (x explainer) explainJoin() []string {
	follower, s := x.command.Broker, x.before
	if s.ISR.Has(follower) {
		return nil
	}
	id, leo, metadata := x.id(follower), s.Followers[follower].LEO, s.Metadata[follower]
	switch {
	case s.Pending.Kind != NoChange:
		return linef("%s is pending: no other change is proposed", s.Pending.Text(x.config))
	case metadata.Health != Alive:
		return linef("broker %d is %s: it may not join", id, metadata.Health)
	case x.command.BrokerEpoch != metadata.Epoch:
		return linef("broker %d fetched with broker epoch %d, not %d: it may not join", id, x.command.BrokerEpoch, metadata.Epoch)
	case leo < s.HW:
		return linef("%d is not in the ISR and %d < HW(%d): it stays out", id, leo, s.HW)
	case leo < s.Start:
		return linef("%d is not in the ISR and %d < %d, where the leader epoch began: it stays out", id, leo, s.Start)
	case hasCancelledRequest(s):
		return linef("an older request is unanswered: nothing is sent")
	default:
		return linef("%d is not in the ISR, %d >= HW(%d) and >= %d: it is proposed", id, leo, s.HW, s.Start)
	}
}

func (x explainer) explainShrink() []string {
	s := x.before
	if s.Pending.Kind != NoChange {
		return linef("%s is pending: no other change is proposed", s.Pending.Text(x.config))
	}
	var lines []string
	late := false
	for follower := range s.ISR.followers() {
		late = late || !isCaughtUp(x.config, s, follower, x.command.Time)
		lines = append(lines, x.explainLag(follower))
	}
	if late && hasCancelledRequest(s) {
		lines = append(lines, "an older request is unanswered: nothing is sent")
	}
	return lines
}

func (x explainer) explainLag(follower int) string {
	f, id, limit := x.before.Followers[follower], x.id(follower), x.config.LagMax
	age := x.command.Time - f.LastCaughtUpTime
	switch {
	case f.LEO == x.before.LEO:
		return fmt.Sprintf("broker %d: LEO %d is the leader's, it stays", id, f.LEO)
	case age <= limit:
		return fmt.Sprintf("broker %d: %d - %d = %d <= %d, it stays", id, x.command.Time, f.LastCaughtUpTime, age, limit)
	default:
		return fmt.Sprintf("broker %d: LEO %s != %d and %d - %d = %d > %d, it must leave", id, leoText(f.LEO), x.before.LEO,
			x.command.Time, f.LastCaughtUpTime, age, limit)
	}
}

func (x explainer) explainAnswer() []string {
	pending := x.before.Pending.Text(x.config)
	if !x.before.Request.Current { // the requested change is no longer pending
		return linef("LEADER came between request and answer: the answer is ignored")
	}
	switch outcomeOf(x.command.Answer) {
	case Commit:
		return linef("the controller agreed to %s: ISR = %s, version %d", pending, x.after.ISR.Text(x.config), x.after.Version)
	case Undo:
		return linef("the controller refused %s: it is undone", pending)
	case Retry:
		return linef("the controller failed: the same request is sent again")
	default:
		return linef("%s stays pending until LEADER comes", pending)
	}
}

// explainHW explains the high watermark (HW) if it has risen. It also explains an HW that has not
// moved, if the ISR is smaller than min.insync.replicas or if a follower outside the ISR may be holding
// the HW back.
func (x explainer) explainHW() []string {
	s := x.after
	if x.after.HW == x.before.HW && belowMinISR(x.execution.rules, x.config, s) {
		return linef("HW stays %d: %s", s.HW, x.belowMinISRText())
	}
	leos, notes := x.limitingLEOs()
	smallest := slices.Min(leos)
	minimum := fmt.Sprintf("min(%s) = %s", joinLEOs(leos), leoText(smallest))
	switch {
	case x.after.HW > x.before.HW:
		return linef("HW = %s      (it was %d)", minimum, x.before.HW)
	case smallest < s.LEO && len(notes) > 0:
		return reference.Fold(fmt.Sprintf("HW stays %d: %s", s.HW, minimum), strings.Join(notes, ", ")) // on one line, or two if needed
	default:
		return nil
	}
}

// limitingLEOs returns the log end offsets (LEOs) that limit the HW. For each follower that limits the
// HW without being in the ISR, it also returns a phrase that says why that follower counts.
func (x explainer) limitingLEOs() (leos []int64, notes []string) {
	s, rules := x.after, x.execution.rules
	maximal := maximalISR(s) // the ISR and any follower whose joining is pending
	leos = append(leos, s.LEO)
	for follower := range s.Replicas.followers() {
		switch leo := s.Followers[follower].LEO; {
		case s.ISR.Has(follower):
			leos = append(leos, leo)
		case maximal.Has(follower):
			leos, notes = append(leos, leo), append(notes, fmt.Sprintf("%d is about to join", x.id(follower)))
		case isCaughtUpAndEligible(rules, x.config, s, follower, x.command.Time):
			leos, notes = append(leos, leo), append(notes, fmt.Sprintf("%d is caught up and may join", x.id(follower)))
		}
	}
	return leos, notes
}

func (x explainer) explainAnswered() []string {
	if x.command.Kind != Append || len(x.after.Waiting) == 0 {
		return nil
	}
	newest := x.after.Waiting[len(x.after.Waiting)-1]
	return linef("acks all: %d-%d waits until HW > %d", newest.First, newest.Last, newest.Last)
}

func (x explainer) explainWrites() []string {
	size, minISR := x.after.ISR.Size(), effectiveMinISR(x.config, x.after)
	if size >= minISR {
		return linef("%d in the ISR >= min ISR %d: writes with acks all are accepted", size, minISR)
	}
	return linef("%d in the ISR < min ISR %d: writes with acks all are refused", size, minISR)
}

func (x explainer) id(broker int) int64 { return x.config.Brokers[broker].ID }

// linef formats an explanation that has a single line.
func linef(format string, values ...any) []string { return []string{fmt.Sprintf(format, values...)} }

func joinLEOs(numbers []int64) string {
	words := make([]string, len(numbers))
	for i, number := range numbers {
		words[i] = leoText(number)
	}
	return strings.Join(words, ",")
}
