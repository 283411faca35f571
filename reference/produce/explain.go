package produce

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// Explain returns an explanation of what a correct leader does for one command. It includes the
// lines of isr.Explain about the log, the ISR and the HW, and adds why each request is answered or
// has to wait. s is the state before the command; it is not modified. Lines have no newline and fit
// in 78 columns unless their numbers are long.
func Explain(c *Config, s *State, command Command) []string {
	rules, state := Right(), s.Clone()
	var reply reference.Reply
	at := turn{config: c, state: &state, command: command, reply: &reply}
	why := reasoning{turn: &at, lesson: lessonReasons(c, s, command)}
	for _, action := range append(rules.Steps.Before[:1:1], rules.stepsOf(command.Kind)...) {
		why.before, why.printed = state.Clone(), len(reply.Lines)
		ends := rules.perform(action, &at)
		why.explain(action)
		if ends {
			break
		}
	}
	return why.lines
}

// reasoning collects the lines that explain a command, one action at a time.
type reasoning struct {
	*turn
	before  State    // the state before the current action
	printed int      // how many lines were printed before the action
	lesson  []string // the lines that isr.Explain returns for the command
	lines   []string
}

func (why *reasoning) add(format string, args ...any) {
	why.lines = append(why.lines, fmt.Sprintf(format, args...))
}

// lessonReasons explains the command's effect on the log, the ISR and the HW.
func lessonReasons(c *Config, s *State, command Command) []string {
	switch command.Kind {
	case Append, Produce:
		return isr.Explain(c, &s.State, isr.Command{Kind: isr.Append, Time: command.Time, Records: command.Records})
	case Fetch:
		return isr.Explain(c, &s.State, isr.Command{
			Kind: isr.Fetch, Time: command.Time, Follower: command.Follower, Offset: command.Offset,
		})
	case Status:
		return isr.Explain(c, &s.State, isr.Command{Kind: isr.Status, Time: command.Time})
	default:
		return nil
	}
}

func (why *reasoning) explain(action Action) {
	switch action {
	case Expire, ExpireArrived:
		why.expired()
	case TurnAway, EndIfResigned, PrintResigned:
		if why.before.Resigned {
			why.add("this broker is no longer the leader")
		}
	case RefuseBelowMin:
		why.refused()
	case GrowLog, CreditCaughtUp:
		why.lines = append(why.lines, why.lesson...)
	case ShrinkISR: // omit the last line, about WRITES, which the Print case adds
		why.lines = append(why.lines, why.lesson[:len(why.lesson)-1]...)
	case Print:
		why.lines = append(why.lines, why.lesson[len(why.lesson)-1])
	case Settle:
		why.settled()
	case Serve:
		why.served()
	case WakeConsumers:
		why.wokenConsumers()
	case WakeProducers:
		why.wokenProducers()
	case DismissAll:
		why.dismissed()
	}
}

// expired explains the requests that timed out, in the order of their answers.
func (why *reasoning) expired() {
	for _, line := range why.reply.Lines[why.printed:] {
		if line.Shape == lineProduce {
			why.add("PRODUCE %d times out at %d: HW %d has not passed its records; they stay in the log",
				line.Values[0], line.Time, why.before.HW)
		} else {
			why.add("CONSUME %d stops waiting at %d: it gets the available records, HW(%d) - %d = %d",
				line.Values[0], line.Time, why.before.HW, line.Values[2], line.Values[3])
		}
	}
}

func (why *reasoning) refused() {
	if why.before.Resigned || why.command.Acks != AcksAll {
		return
	}
	size, minISR := why.before.ISRSize(), why.config.MinISR
	if size < minISR {
		why.add("acks all and %d in sync < min.insync.replicas %d: refused, nothing is written", size, minISR)
	}
}

func (why *reasoning) settled() {
	p := &why.arrived
	switch {
	case why.command.Acks == AcksNone:
		why.add("acks 0: no answer")
	case why.command.Acks == AcksOne:
		why.add("acks 1: the leader has the records, the first at offset %d", p.Base)
	case why.waits:
		why.add("acks all: PRODUCE %d waits for HW %d + %d = %d, until t=%d", p.ID, p.Base, p.Records, p.Need, p.Deadline)
	default:
		why.add("acks all: HW(%d) >= %d + %d, all of the ISR has the records", why.state.HW, p.Base, p.Records)
	}
}

func (why *reasoning) served() {
	command, hw := why.command, why.state.HW
	available := hw - command.Offset
	switch {
	case available >= command.Min:
		why.add("HW(%d) - %d = %d >= %d: CONSUME %d gets %d", hw, command.Offset, available, command.Min, command.ID, available)
	case command.Timeout == 0:
		why.add("HW(%d) - %d = %d < %d, but CONSUME %d does not wait", hw, command.Offset, available, command.Min, command.ID)
	default:
		why.add("HW(%d) - %d = %d < %d: CONSUME %d waits, until t=%d",
			hw, command.Offset, available, command.Min, command.ID, command.Time+command.Timeout)
	}
}

// wokenConsumers explains why each waiting consumer is answered or keeps waiting. It adds nothing
// unless the HW rose, because only a higher HW makes more records readable.
func (why *reasoning) wokenConsumers() {
	if !why.rose {
		return
	}
	hw := why.state.HW
	for _, consumer := range why.before.Consumers {
		available := hw - consumer.Offset
		if available >= consumer.Min {
			why.add("HW(%d) - %d = %d >= %d: CONSUME %d gets %d", hw, consumer.Offset, available, consumer.Min, consumer.ID, available)
		} else {
			why.add("HW(%d) - %d = %d < %d: CONSUME %d keeps waiting", hw, consumer.Offset, available, consumer.Min, consumer.ID)
		}
	}
}

func (why *reasoning) wokenProducers() {
	if !why.rose {
		return
	}
	hw, size, minISR := why.state.HW, why.state.ISRSize(), why.config.MinISR
	for _, p := range why.before.Producers {
		switch {
		case hw < p.Need:
			why.add("HW(%d) < %d: PRODUCE %d keeps waiting", hw, p.Need, p.ID)
		case size < minISR:
			why.add("HW(%d) >= %d, but %d in sync < min.insync.replicas %d: PRODUCE %d is written,", hw, p.Need, size, minISR, p.ID)
			why.add("    and gets an error")
		default:
			why.add("HW(%d) >= %d and %d in sync >= min.insync.replicas %d: PRODUCE %d is safe", hw, p.Need, size, minISR, p.ID)
		}
	}
}

func (why *reasoning) dismissed() {
	waited := len(why.before.Consumers) + len(why.before.Producers)
	switch waited {
	case 0:
		why.add("no request is waiting; from now on every request is rejected")
	default:
		why.add("%d waiting: each is answered at once; from now on every request is rejected", waited)
	}
}
