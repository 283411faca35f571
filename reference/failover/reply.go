package failover

import (
	"regexp"
	"strconv"

	"isrgrade/reference"
)

// This file builds the replies. A line of a reply is stored as numbers: reply.Print begins a line of the given kind,
// and With appends the values of its fields, in the order in which the function replies in grammar.go declares them. A
// field that is a list is stored as its length followed by its elements.

// Error is the error code in the answer to a PRODUCE.
type Error int64

// The answers to a PRODUCE.
const (
	None Error = iota
	NotEnoughReplicas
	LeaderNotAvailable
)

// NoOffset is the offset that the answer to a PRODUCE prints if the record was refused.
const NoOffset = -1

// answer prints the reply to a PRODUCE.
func (e *execution) answer(record Record, err Error, offset int) {
	e.reply.Print(shapeAnswer, e.command.Time).With(int64(record), int64(err), int64(offset))
}

// printStatus prints the reply to STATUS: one line for the partition, then one line for each broker,
// whether it is up or down.
func (e *execution) printStatus() {
	s := e.state
	line := e.reply.Print(shapePartition, e.command.Time).With(indexOrMissing(s.Leader), int64(s.Epoch))
	printBrokers(line, s, s.ISRSize(), inISR)
	printBrokers(line, s, s.ELRSize(), inELR)
	// LAST is the broker that led when the ISR became empty. The list LOST follows, beginning with its length.
	line.With(indexOrMissing(s.Last), int64(len(s.Lost)))
	for _, record := range s.Lost {
		line.With(int64(record))
	}
	for i := range s.Brokers {
		e.printBroker(i)
	}
}

func (e *execution) printBroker(i int) {
	b := &e.state.Brokers[i]
	line := e.reply.Print(shapeBroker, e.command.Time)
	line.With(int64(i), reference.Bit(b.Up), int64(b.HW))
	// The log is a list, which begins with its length. Each entry takes two numbers: its epoch and its record.
	line.With(int64(2 * len(b.Log)))
	for _, entry := range b.Log {
		line.With(int64(entry.Epoch), int64(entry.Record))
	}
}

// printBrokers appends to line the list of the brokers for which belongs returns true, in the order of
// REPLICAS. The argument n must be the number of those brokers.
func printBrokers(line *reference.Line, s *State, n int, belongs func(*Broker) bool) {
	line.With(int64(n))
	for i := range s.Brokers {
		if belongs(&s.Brokers[i]) {
			line.With(int64(i))
		}
	}
}

func indexOrMissing(broker int) int64 {
	if broker == Nobody {
		return reference.Missing
	}
	return int64(broker)
}

// appendLog appends to line the text of a log as STATUS prints it, with the records grouped by epoch, as in
// "0:m1,m2;1:m4". pairs holds two numbers for each entry of the log: its epoch and its record.
func appendLog(line []byte, c *reference.Config, pairs []int64) []byte {
	if len(pairs) == 0 {
		return append(line, none...)
	}
	for i := 0; i < len(pairs); i += 2 {
		epoch, record := pairs[i], pairs[i+1]
		switch {
		case i == 0:
			line = append(strconv.AppendInt(line, epoch, 10), ':')
		case epoch != pairs[i-2]:
			line = append(line, ';')
			line = append(strconv.AppendInt(line, epoch, 10), ':')
		default:
			line = append(line, ',')
		}
		line = append(line, c.Names.Word(record)...)
	}
	return line
}

var logPattern = regexp.MustCompile(`^(?:-|[0-9]+:[A-Za-z0-9]+(?:[,;](?:[0-9]+:)?[A-Za-z0-9]+)*)$`)

func isLog(text string) bool { return logPattern.MatchString(text) }
