package kafka

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/reference"
)

// The verbs (the kinds of command) of a trace, as indices in Grammar().Verbs.
const (
	verbLeader = iota
	verbBroker
	verbAppend
	verbFetch
	verbCheck
	verbAnswer
	verbStatus
)

// The arguments of the commands, as indices in [reference.Command.Args]. Each constant's comment names the commands
// that have the argument.
const (
	argEpoch    = 0 // LEADER
	argVersion  = 1 // LEADER
	argReplicas = 2 // LEADER
	argISR      = 3 // LEADER

	argBroker      = 0 // BROKER, FETCH
	argBrokerEpoch = 1 // BROKER, FETCH: the number after the @, which grows when the broker restarts
	argHealth      = 2 // BROKER: whether the broker is alive, fenced or shutting down
	argOffset      = 2 // FETCH
	argKnownEpoch  = 3 // FETCH: the leader epoch that the follower knows
	argLastEpoch   = 4 // FETCH: the leader epoch of the follower's last record

	argRecords = 0 // APPEND
	argAcks    = 1 // APPEND

	argAnswer = 0 // ANSWER
)

// The values in a trace's header, as indices in [reference.Config.Numbers].
const (
	numberLagMax = iota
	numberMinISR
	numberLog
	numberHW
)

// The kinds of output line, as indices in Grammar().Replies.
const (
	lineAlterPartition = iota
	lineAppended
	lineAppendRefused
	lineFetched
	lineDiverging
	lineFetchError
	lineStatus
)

// Grammar returns the syntax of traces and replies.
func Grammar() reference.Grammar {
	return reference.Grammar{Header: header(), Verbs: verbs(), Replies: replies(), Order: order}
}

const order = "A request to the controller comes first, then the answers to APPEND by ascending offset, and then the answer to the FETCH."

// header describes the lines that begin a trace. In each argument, Min is the minimum value, Want is the advice to
// print if the value is invalid, and Joint is the character that attaches the value to the previous one, such as the @
// in 5@50.
func header() []reference.HeaderLine {
	return []reference.HeaderLine{
		{Name: "LAG_MAX", Example: "LAG_MAX 500", Args: []reference.Arg{{Kind: reference.Millis}}},
		{Name: "MIN_ISR", Example: "MIN_ISR 2", Args: []reference.Arg{{Kind: reference.Count, Min: 1}}},
		{Name: "BROKERS", Example: "BROKERS 5@50 6@60 7@70", Args: []reference.Arg{
			{Kind: reference.Brokers, Want: "list distinct brokers, each with its broker epoch, this one first, as in BROKERS 5@50 6@60 7@70"},
			{Kind: reference.Epoch, Joint: "@"},
		}},
		{Name: "LOG", Example: "LOG 6 HW 2", Args: []reference.Arg{
			{Kind: reference.Count}, {Label: "HW", Kind: reference.Offset},
		}},
	}
}

// These texts tell the author of a trace how to correct an invalid command. Both the parser and the input validator
// print them.
const (
	wantLeader   = "name the assignment, as in LEADER epoch 1 version 1 replicas 5,6,7 isr 5,6"
	wantFollower = "name a follower: an id from BROKERS other than the first"
)

// verbs describes the syntax of each command. The field Speaks is true for the commands that can print a reply.
func verbs() []reference.Verb {
	const leaderExample = "t=0 LEADER epoch 1 version 1 replicas 5,6,7 isr 5,6"
	broker := []reference.Arg{{Kind: reference.Broker, Want: wantFollower}, {Kind: reference.Epoch, Joint: "@"}}
	return []reference.Verb{
		{Name: "LEADER", Speaks: true, Example: leaderExample, Args: []reference.Arg{
			{
				Label: "epoch", Kind: reference.Epoch, Min: 1,
				Want: "leader epochs begin at 1: epoch 0 is reserved for the initial log",
			},
			{Label: "version", Kind: reference.Epoch},
			{Label: "replicas", Kind: reference.Brokers, Want: wantLeader},
			{Label: "isr", Kind: reference.Brokers, Want: wantLeader},
		}},
		{Name: "BROKER", Example: "t=100 BROKER 6@61 ALIVE", Args: append(slices.Clone(broker),
			reference.Arg{Kind: reference.Choice, Words: healthNames[:]})},
		{Name: "APPEND", Speaks: true, Example: "t=100 APPEND 2 acks all", Args: []reference.Arg{
			{Kind: reference.Count, Min: 1}, {Label: "acks", Kind: reference.Choice, Words: acksNames},
		}},
		{Name: "FETCH", Speaks: true, Example: "t=100 FETCH 6@60 offset 4 epoch 1 last 1", Args: append(
			slices.Clone(broker),
			reference.Arg{Label: "offset", Kind: reference.Offset},
			reference.Arg{Label: "epoch", Kind: reference.Epoch},
			reference.Arg{Label: "last", Kind: reference.Epoch, Optional: true})},
		{Name: "CHECK", Speaks: true, Example: "t=100 CHECK"},
		{Name: "ANSWER", Speaks: true, Example: "t=100 ANSWER OK", Args: []reference.Arg{
			{Kind: reference.Choice, Words: answerNames[:]},
		}},
		{Name: "STATUS", Speaks: true, Example: "t=100 STATUS"},
	}
}

var acksNames = []string{"1", "all"}

const acksAllIndex = 1 // the index of "all" in acksNames

func replies() []reference.Shape {
	keyword := func(label string) reference.Arg { return reference.Arg{Label: label, Kind: reference.Keyword} }
	isr := reference.Arg{Label: "ISR", Kind: reference.Brokers, Ascending: true}
	version := reference.Arg{Label: "VERSION", Kind: reference.Epoch}
	hw := reference.Arg{Label: "HW", Kind: reference.Offset}
	broker := reference.Arg{Kind: reference.Broker}
	return []reference.Shape{
		lineAlterPartition: {Name: "ALTER_PARTITION", Fields: []reference.Arg{keyword("ALTER_PARTITION"), version, isr}},
		lineAppended: {Name: "APPEND", Fields: []reference.Arg{
			keyword("APPEND"), {Kind: reference.Offset}, {Kind: reference.Offset, Joint: "-"}, keyword(writesOK),
		}},
		lineAppendRefused: {Name: "APPEND", Fields: []reference.Arg{keyword("APPEND"), keyword(writesNotEnough)}},
		lineFetched:       {Name: "FETCH", Fields: []reference.Arg{keyword("FETCH"), broker, keyword(Served.String()), hw}},
		lineDiverging: {Name: "FETCH", Fields: []reference.Arg{
			keyword("FETCH"), broker, keyword(Diverging.String()), {Label: "EPOCH", Kind: reference.Epoch}, {Label: "END", Kind: reference.Offset},
		}},
		lineFetchError: {Name: "FETCH", Fields: []reference.Arg{
			keyword("FETCH"), broker, {Kind: reference.Choice, Words: fetchErrorNames[:]},
		}},
		lineStatus: {Name: "STATUS", Fields: []reference.Arg{
			{Label: "LEO", Kind: reference.Offset}, hw, isr,
			// PENDING has a format of its own, which appendPending writes and isPendingText recognizes.
			{Label: "PENDING", Kind: reference.Custom, Form: &reference.Form{Append: appendPending, Fits: isPendingText}},
			version, {Label: "WRITES", Kind: reference.Choice, Words: []string{writesOK, writesNotEnough}},
		}},
	}
}

// The values of the WRITES field of STATUS, which reports whether writes with acks=all are accepted.
const (
	writesOK        = "OK"
	writesNotEnough = "NOT_ENOUGH_REPLICAS"
)

// appendPending appends the text of a pending ISR change to line: "none", "+7" if broker 7 is joining,
// or "-6,7" if brokers 6 and 7 are leaving. The first of the values is the [ChangeKind], and the rest
// are broker indices.
func appendPending(line []byte, c *reference.Config, values []int64) []byte {
	if ChangeKind(values[0]) == NoChange {
		return append(line, pendingNone...)
	}
	for i, broker := range values[1:] {
		if i == 0 {
			line = append(line, pendingSigns[values[0]])
		} else {
			line = append(line, ',')
		}
		line = strconv.AppendInt(line, c.Brokers[broker], 10)
	}
	return line
}

const (
	pendingNone  = "none"
	pendingSigns = " +-" // the sign that STATUS prints before the brokers of a pending change, indexed by ChangeKind
)

// isPendingText reports whether text is well-formed as the pending change of the ISR that STATUS prints, such as "none",
// "+7" or "-6,7".
func isPendingText(text string) bool {
	if text == pendingNone {
		return true
	}
	if len(text) < 2 || text[0] != '+' && text[0] != '-' {
		return false
	}
	return strings.Trim(text[1:], ",0123456789") == ""
}
