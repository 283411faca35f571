package produce

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/internal/textfmt"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// notes returns an explanation of what a correct leader does for one command. It includes the
// lines of isr.Notes about the log, the ISR and the HW, and adds why each request is answered or
// has to wait. s is the state before the command; it is not modified. Lines have no newline and fit
// in 78 columns unless their numbers are long.
func notes(c *Config, s *State, command Command) []reference.Note {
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
	before       State            // the state before the current action
	firstNewLine int              // the number of lines in the reply before the current action
	isrLines     []reference.Note // the lines that isr.Notes returns for the command
	lines        []reference.Note
}

func (x *explainer) add(format string, args ...any) {
	x.lines = append(x.lines, reference.Notef(format, args...))
}

// decides records that the last note decides the answer to a request.
func (x *explainer) decides(id int64) { x.lines[len(x.lines)-1].Request = fmt.Sprint(id) }

// explainISR explains the command's effect on the log, the ISR and the HW.
func explainISR(c *Config, s *State, command Command) []reference.Note {
	switch command.Kind {
	case Append, Produce:
		return isr.Notes(c, &s.State, isr.Command{Kind: isr.Append, Time: command.Time, Records: command.Records})
	case Fetch:
		return isr.Notes(c, &s.State, isr.Command{
			Kind: isr.Fetch, Time: command.Time, Follower: command.Follower, Offset: command.Offset,
		})
	case Status:
		return isr.Notes(c, &s.State, isr.Command{Kind: isr.Status, Time: command.Time})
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
	case ShrinkISR: // the last of isrLines explains WRITES, and is left to the case Print below
		x.lines = append(x.lines, x.isrLines[:len(x.isrLines)-1]...)
	case Print:
		writes := x.isrLines[len(x.isrLines)-1]
		writes.Lines[0] = strings.Replace(writes.Lines[0], "writes are refused", "only acks all is refused", 1)
		x.lines = append(x.lines, writes)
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
			x.add("PRODUCE %d times out at t=%d: HW %d is too low; its records stay in the log", id, line.Time, hw)
		} else {
			x.add("CONSUME %d stops waiting at t=%d and gets %s (offset %d, HW %d)",
				id, line.Time, textfmt.Plural(line.Values[fieldRecords], "record", "records"), line.Values[fieldOffset], hw)
		}
		x.decides(id)
	}
}

func (x *explainer) explainRefusal() {
	if x.before.Resigned {
		return
	}
	size, minISR := x.before.ISRSize(), x.config.MinISR
	switch {
	case size >= minISR:
	case x.command.Acks == AcksAll:
		x.add("acks all and %d in sync < MIN_ISR %d: refused, nothing is written", size, minISR)
	default:
		x.add("%d in sync < MIN_ISR %d, but that matters only for acks all", size, minISR)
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
		x.add("acks all: PRODUCE %d (%s from offset %d) waits for HW %d, until t=%d",
			p.ID, textfmt.Plural(p.Records, "record", "records"), p.Base, p.Need, p.Deadline)
	default:
		x.add("acks all: PRODUCE %d needs HW %d, the HW is %d: it is answered at once", p.ID, p.Need, x.state.HW)
	}
}

func (x *explainer) explainConsume() {
	command := x.command
	otherwise := reference.Notef("it waits until t=%d", command.Time+command.Timeout)
	if command.Timeout == 0 {
		otherwise = reference.Notef("wait 0, so answer now")
	}
	x.explainMin(Consumer{ID: command.ID, Offset: command.Offset, Min: command.Min}, otherwise)
}

// explainMin adds a line that compares the number of records that a consumer can read with the minimum that it asked
// for. The argument otherwise is the text that says what happens if there are too few.
func (x *explainer) explainMin(consumer Consumer, otherwise reference.Note) {
	available := x.state.HW - consumer.Offset
	relation, effect := ">=", reference.Notef("it is answered")
	if available < consumer.Min {
		relation, effect = "<", otherwise
	}
	x.add("CONSUME %d sees %s (offset %d, HW %d) %s min %d: %s",
		consumer.ID, textfmt.Plural(available, "record", "records"), consumer.Offset, x.state.HW, relation, consumer.Min, effect)
	x.decides(consumer.ID)
}

// explainWaitingConsumers explains why each waiting consumer is answered or keeps waiting. It adds
// nothing unless the HW rose, because only a higher HW makes more records readable.
func (x *explainer) explainWaitingConsumers() {
	if !x.hwRose {
		return
	}
	for _, consumer := range x.before.Consumers {
		x.explainMin(consumer, reference.Notef("it keeps waiting"))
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
			x.add("PRODUCE %d needs HW %d, but the HW is %d: it keeps waiting", p.ID, p.Need, hw)
		case size < minISR:
			x.add("PRODUCE %d needs HW %d, the HW is %d, but %d in sync < MIN_ISR %d:", p.ID, p.Need, hw, size, minISR)
			last := &x.lines[len(x.lines)-1]
			last.Lines = append(last.Lines, "    it gets an error, and its records stay in the log")
		default:
			x.add("PRODUCE %d needs HW %d, the HW is %d, %d in sync >= MIN_ISR %d: it gets NONE", p.ID, p.Need, hw, size, minISR)
		}
		x.decides(p.ID)
	}
}

func (x *explainer) explainResign() {
	if waiting := len(x.before.Consumers) + len(x.before.Producers); waiting > 0 {
		x.add("this broker stops leading: it rejects %s and all new ones",
			textfmt.Plural(int64(waiting), "waiting request", "waiting requests"))
	} else {
		x.add("this broker stops leading: it rejects all new requests; none is waiting")
	}
}
