package failover

import (
	"cmp"
	"strconv"
	"strings"

	"isrgrade/reference"
)

// notes returns lines of text that tell a student how the correct rules handle a command, including
// the values that the rules compare. The state s is the one before the command, and is not modified.
// The lines have no trailing newline, and fit in 78 columns unless the numbers are long.
func notes(c *Config, s *State, command Command) []reference.Note {
	rules, after := CorrectRules(), s.preview()
	var reply reference.Reply
	rules.Step(c, &after, command, &reply)
	x := explainer{config: c, before: s, after: &after, command: command}
	x.explain()
	return x.lines
}

// explainer builds the explanation of a command by comparing the states before and after the command.
type explainer struct {
	config        *Config
	before, after *State
	command       Command
	lines         []reference.Note
}

func (x *explainer) addLine(format string, values ...any) {
	x.lines = append(x.lines, reference.Notef(format, values...))
}

// about calls explain, and marks its notes as about one topic and about the broker that the command names. A note
// that already has a topic keeps it.
func (x *explainer) about(topic reference.Topic, explain func()) {
	first := len(x.lines)
	explain()
	for i := first; i < len(x.lines); i++ {
		reference.AboutBroker(cmp.Or(x.lines[i].Topic, topic), x.id(x.command.Broker), x.lines[i:i+1])
	}
}

func (x *explainer) explain() {
	switch x.command.Kind {
	case Produce:
		x.explainProduce()
	case Fetch:
		x.explainFetch()
	case Crash, Stop:
		x.explainDown()
	case Start:
		x.explainUp()
	case Restart:
		x.explainRestart()
	case ElectPreferred:
		x.explainPreferred()
	case ElectUnclean:
		x.explainUnclean()
	case Status:
		x.explainStatus()
	}
}

func (x *explainer) explainProduce() {
	record, size := x.recordName(x.command.Record), x.before.ISRSize()
	switch {
	case !x.before.HasLeader():
		x.addLine("there is no leader: %s is refused", record)
	case size < x.config.MinISR:
		x.addLine("ISR size %d < MIN_ISR %d: %s is refused", size, x.config.MinISR, record)
	default:
		// The suffix is a string and not a Note, so that all appends are the same kind of step.
		offset, waits := x.before.Brokers[x.before.Leader].LEO(), ""
		if x.after.Brokers[x.after.Leader].HW <= offset {
			waits = "; the request waits"
		}
		x.addLine("leader %d appends %s at offset %d, in epoch %d%s", x.leaderID(), record, offset, x.before.Epoch, waits)
		x.explainHW()
	}
}

func (x *explainer) explainFetch() {
	if !x.before.HasLeader() {
		x.addLine("there is no leader: a fetch does nothing")
		return
	}
	b, id := x.broker(x.before), x.id(x.command.Broker)
	diverges := false
	x.about(reference.LogTopic, func() {
		if b.LEO() == 0 {
			x.addLine("broker %d has an empty log and asks for offset 0", id)
			return
		}
		diverges = x.explainDiverges()
	})
	if diverges {
		return
	}
	x.about(reference.ReplyHWTopic, x.explainRecords)
	x.about(reference.JoinTopic, x.explainJoin)
	x.explainHW()
	x.about(reference.HWTopic, x.explainFollowerHW)
}

// explainDiverges explains how the leader checks the epoch of the follower's last record. It reports
// whether the two logs diverge.
func (x *explainer) explainDiverges() bool {
	b, id := x.broker(x.before), x.id(x.command.Broker)
	followerEnd := EpochEnd{b.Log[b.LEO()-1].Epoch, b.LEO()}
	leader := &x.before.Brokers[x.before.Leader]
	leaderEnd := leaderEpochEnd(x.before, leader, followerEnd.Epoch)
	x.addLine("broker %d asks for offset %d; its last record has epoch %d", id, followerEnd.End, followerEnd.Epoch)
	switch {
	case leaderEnd.Epoch < followerEnd.Epoch:
		x.addLine("leader %d has no epoch %d; its epoch %d ends at offset %d: the logs diverge", x.leaderID(), followerEnd.Epoch, leaderEnd.Epoch, leaderEnd.End)
	case leaderEnd.End < followerEnd.End:
		x.addLine("offset %d > %d, where epoch %d ends at leader %d: the logs diverge", followerEnd.End, leaderEnd.End, leaderEnd.Epoch, x.leaderID())
	default:
		x.addLine("offset %d <= %d, where epoch %d ends at leader %d: the logs do not diverge", followerEnd.End, leaderEnd.End, leaderEnd.Epoch, x.leaderID())
		return false
	}
	x.explainTruncation(leaderEnd)
	return true
}

func (x *explainer) explainTruncation(leaderEnd EpochEnd) {
	before, after, id := x.broker(x.before), x.broker(x.after), x.id(x.command.Broker)
	ownEnd := before.EndOf(leaderEnd.Epoch)
	switch {
	case ownEnd.End == 0:
		x.addLine("broker %d has no record of epoch %d or earlier: it cuts its whole log", id, leaderEnd.Epoch)
	case ownEnd.Epoch == leaderEnd.Epoch:
		x.addLine("broker %d's own epoch %d ends at offset %d: it cuts to the earlier end, %d", id, ownEnd.Epoch, ownEnd.End, after.LEO())
	default:
		x.addLine("broker %d has no epoch %d: it cuts to offset %d, where its epoch %d ends", id, leaderEnd.Epoch, after.LEO(), ownEnd.Epoch)
	}
	if after.HW < before.HW {
		x.addHWLine("broker %d's HW falls from %d to %d, the end of its log", id, before.HW, after.HW)
	}
	x.addLine("nothing is copied, and leader %d does not count this fetch", x.leaderID())
}

func (x *explainer) explainRecords() {
	from := x.broker(x.before).LEO()
	leader := &x.before.Brokers[x.before.Leader]
	if from >= leader.LEO() {
		x.addLine("there is nothing new; the reply says HW %d", leader.HW)
		return
	}
	x.addLine("it gets %s; the reply says HW %d", x.formatLog(leader.Log[from:]), leader.HW)
}

func (x *explainer) explainJoin() {
	b := x.broker(x.before)
	if b.InISR {
		return
	}
	id, offset, hw, epochStart := x.id(x.command.Broker), b.LEO(), x.before.Brokers[x.before.Leader].HW, x.before.Start
	switch {
	case offset < hw:
		x.addLine("offset %d < HW %d: broker %d stays outside the ISR", offset, hw, id)
	case offset < epochStart:
		x.addLine("offset %d < the epoch's start %d: broker %d stays outside the ISR", offset, epochStart, id)
	default:
		x.addLine("offset %d >= HW %d and >= the epoch's start %d: broker %d joins the ISR", offset, hw, epochStart, id)
		x.explainMembers()
	}
}

func (x *explainer) explainFollowerHW() {
	before, after := x.broker(x.before), x.broker(x.after)
	if before.HW != after.HW {
		x.addLine("broker %d's HW goes from %d to %d (the reply says HW %d, its LEO is %d)", x.id(x.command.Broker),
			before.HW, after.HW, x.before.Brokers[x.before.Leader].HW, after.LEO())
	}
}

// broker returns the broker that the command names, as it is in the state s.
func (x *explainer) broker(s *State) *Broker { return &s.Brokers[x.command.Broker] }

func (x *explainer) id(broker int) int64 { return x.config.Replicas[broker] }

func (x *explainer) leaderID() int64 { return x.id(x.before.Leader) }

func (x *explainer) recordName(record Record) string { return x.config.Names.Word(int64(record)) }

func (x *explainer) recordNames(records []Record) string { return recordNames(x.config, records) }

// formatLog formats a log, or part of one, as STATUS does.
func (x *explainer) formatLog(log Log) string {
	var pairs []int64
	for _, entry := range log {
		pairs = append(pairs, int64(entry.Epoch), int64(entry.Record))
	}
	return string(appendLog(nil, &reference.Config{Names: x.config.Names}, pairs))
}

// members lists the ids of the brokers for which belongs returns true, in the order of the REPLICAS
// header line.
func (x *explainer) members(s *State, belongs func(*Broker) bool) string {
	var ids []string
	for i := range s.Brokers {
		if belongs(&s.Brokers[i]) {
			ids = append(ids, strconv.FormatInt(x.id(i), 10))
		}
	}
	if ids == nil {
		return none // none is the text "-"
	}
	return strings.Join(ids, ",")
}
