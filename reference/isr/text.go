package isr

import (
	"fmt"
	"strconv"
	"strings"
)

// String returns the command's keyword.
func (k Kind) String() string {
	switch k {
	case Append:
		return "APPEND"
	case Fetch:
		return "FETCH"
	case Status:
		return "STATUS"
	default:
		return "Kind(" + strconv.Itoa(int(k)) + ")"
	}
}

// Text returns the command as a trace writes it, without a line end.
func (command Command) Text(c *Config) string {
	text := fmt.Sprintf("t=%d %s", command.Time, command.Kind)
	switch command.Kind {
	case Append:
		text += fmt.Sprintf(" %d", command.Records)
	case Fetch:
		text += fmt.Sprintf(" %d offset %d", c.Replicas[command.Follower], command.Offset)
	}
	return text
}

// The two values of the WRITES field, which ends a reply.
const (
	writesOK        = "OK"
	writesNotEnough = "NOT_ENOUGH_REPLICAS"
)

// String returns the reply as a program must print it, without a line end.
func (reply *Reply) String() string {
	writes := writesNotEnough
	if reply.WritesAccepted {
		writes = writesOK
	}
	return fmt.Sprintf("t=%d LEO=%d HW=%d ISR=%s WRITES=%s",
		reply.Time, reply.LEO, reply.HW, joinNumbers(reply.ISR), writes)
}

func joinNumbers(numbers []int64) string {
	texts := make([]string, len(numbers))
	for i, number := range numbers {
		texts[i] = strconv.FormatInt(number, 10)
	}
	return strings.Join(texts, ",")
}
