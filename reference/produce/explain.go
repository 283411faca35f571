package produce

import (
	"fmt"
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// Explain returns an explanation of what a correct leader does for one command. It includes the
// lines of isr.Explain about the log, the ISR and the HW, and adds why each request is answered or
// has to wait. s is the state before the command; it is not modified. Lines have no newline and fit
// in 78 columns unless their numbers are long.
func Explain(c *Config, s *State, command Command) []string {
	rules, state := CorrectRules(), s.Clone()
	var reply reference.Reply
	e := execution{config: c, state: &state, command: command, reply: &reply}
	x := explainer{execution: &e, isrLines: explainISR(c, s, command)}
	for _, action := range slices.Concat(rules.Steps.Before, rules.stepsOf(command.Kind)) {
		x.before, x.firstNewLine = state.Clone(), len(reply.Lines)
		ends := rules.perform(action, &e)
		x.explain(action)
		if ends {
			break
		}
	}
	return x.lines
}

// explainer collects the lines that explain a command, one action (step of the command) at a time.
type explainer struct {
	*execution
	before       State    // the state before the current action
	firstNewLine int      // how many lines were printed before the action
	isrLines     []string // the lines that isr.Explain returns for the command
	lines        []string
}

func (x *explainer) add(format string, args ...any) {
	x.lines = append(x.lines, fmt.Sprintf(format, args...))
}

// explainISR explains the command's effect on the log, the ISR and the HW.
func explainISR(c *Config, s *State, command Command) []string {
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

func (x *explainer) explain(action Action) {
	switch action {
	case Expire, ExpireNewProducer:
		x.explainTimeouts()
	case RejectIfNotLeader, EndIfResigned, PrintResigned:
		if x.before.Resigned {
			x.add("this broker is no longer the leader")
		}
	case RefuseBelowMin:
		x.explainRefusal()
	case GrowLog, CreditCaughtUp:
		x.lines = append(x.lines, x.isrLines...)
	case ShrinkISR: // omit the last line, about WRITES, which the Print case adds
		x.lines = append(x.lines, x.isrLines[:len(x.isrLines)-1]...)
	case Print:
		x.lines = append(x.lines, x.isrLines[len(x.isrLines)-1])
	case AnswerOrQueueProducer:
		x.explainProduce()
	case AnswerOrQueueConsumer:
		x.explainConsume()
	case WakeConsumers:
		x.explainWaitingConsumers()
	case WakeProducers:
		x.explainWaitingProducers()
	case DismissAll:
		x.explainResign()
	}
}

// explainTimeouts explains the requests that timed out, in the order of their answers.
func (x *explainer) explainTimeouts() {
	for _, line := range x.reply.Lines[x.firstNewLine:] {
		id, hw := line.Values[fieldID], x.before.HW
		if line.Shape == lineProduce {
			x.add("PRODUCE %d times out at %d: HW %d has not passed its records; they stay in the log", id, line.Time, hw)
		} else {
			x.add("CONSUME %d stops waiting at %d: it gets the available records, HW(%d) - %d = %d",
				id, line.Time, hw, line.Values[fieldOffset], line.Values[fieldRecords])
		}
	}
}

func (x *explainer) explainRefusal() {
	if x.before.Resigned || x.command.Acks != AcksAll {
		return
	}
	size, minISR := x.before.ISRSize(), x.config.MinISR
	if size < minISR {
		x.add("acks all and %d in sync < min.insync.replicas %d: refused, nothing is written", size, minISR)
	}
}

func (x *explainer) explainProduce() {
	p := &x.newProducer // p.Base is the offset of its first record, and p.Need the HW that it waits for
	switch {
	case x.command.Acks == AcksNone:
		x.add("acks 0: no answer")
	case x.command.Acks == AcksOne:
		x.add("acks 1: the leader has the records, the first at offset %d", p.Base)
	case x.newProducerWaits:
		x.add("acks all: PRODUCE %d waits for HW %d + %d = %d, until t=%d", p.ID, p.Base, p.Records, p.Need, p.Deadline)
	default:
		x.add("acks all: HW(%d) >= %d + %d, all of the ISR has the records", x.state.HW, p.Base, p.Records)
	}
}

func (x *explainer) explainConsume() {
	command, hw := x.command, x.state.HW
	available := hw - command.Offset
	switch {
	case available >= command.Min:
		x.add("HW(%d) - %d = %d >= %d: CONSUME %d gets %d", hw, command.Offset, available, command.Min, command.ID, available)
	case command.Timeout == 0:
		x.add("HW(%d) - %d = %d < %d, but CONSUME %d does not wait", hw, command.Offset, available, command.Min, command.ID)
	default:
		x.add("HW(%d) - %d = %d < %d: CONSUME %d waits, until t=%d",
			hw, command.Offset, available, command.Min, command.ID, command.Time+command.Timeout)
	}
}

// explainWaitingConsumers explains why each waiting consumer is answered or keeps waiting. It adds
// nothing unless the HW rose, because only a higher HW makes more records readable.
func (x *explainer) explainWaitingConsumers() {
	if !x.hwRose {
		return
	}
	hw := x.state.HW
	for _, consumer := range x.before.Consumers {
		available := hw - consumer.Offset
		if available >= consumer.Min {
			x.add("HW(%d) - %d = %d >= %d: CONSUME %d gets %d", hw, consumer.Offset, available, consumer.Min, consumer.ID, available)
		} else {
			x.add("HW(%d) - %d = %d < %d: CONSUME %d keeps waiting", hw, consumer.Offset, available, consumer.Min, consumer.ID)
		}
	}
}

func (x *explainer) explainWaitingProducers() {
	if !x.hwRose {
		return
	}
	hw, size, minISR := x.state.HW, x.state.ISRSize(), x.config.MinISR
	for _, p := range x.before.Producers {
		switch {
		case hw < p.Need:
			x.add("HW(%d) < %d: PRODUCE %d keeps waiting", hw, p.Need, p.ID)
		case size < minISR:
			x.add("HW(%d) >= %d, but %d in sync < min.insync.replicas %d: PRODUCE %d is written,", hw, p.Need, size, minISR, p.ID)
			x.add("    and gets an error")
		default:
			x.add("HW(%d) >= %d and %d in sync >= min.insync.replicas %d: PRODUCE %d is safe", hw, p.Need, size, minISR, p.ID)
		}
	}
}

func (x *explainer) explainResign() {
	if waiting := len(x.before.Consumers) + len(x.before.Producers); waiting > 0 {
		x.add("%d waiting: each is answered at once; from now on every request is rejected", waiting)
	} else {
		x.add("no request is waiting; from now on every request is rejected")
	}
}
