package size

import (
	"math"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/limits"
)

// The quantities that no handout limits.
const (
	commands   limits.Quantity = "commands"
	lineLength limits.Quantity = "the length of a line"
)

// A kind describes the sizes of one quantity.
type kind struct {
	id string
	// ordinary is the greatest size that a short example of a wrong rule may need. Only a greater one is a finding.
	ordinary int64
	// subject names a number, whatever field it is in. It is "" for a size that is counted, which has a format instead.
	subject, format string
}

var kinds = map[limits.Quantity]kind{
	limits.Time:      {id: "time", ordinary: math.MaxInt16, subject: "a time"},
	limits.Offset:    {id: "offset", ordinary: math.MaxInt8, subject: "an offset or a number of records"},
	limits.Epoch:     {id: "epoch", ordinary: math.MaxInt8, subject: "an epoch or a version"},
	limits.BrokerID:  {id: "id", ordinary: 31, subject: "a broker id"},
	limits.RequestID: {id: "request-id", ordinary: 63, subject: "a request id"},
	limits.Brokers:   {id: "brokers", ordinary: 4, format: "there are more than %d brokers"},
	limits.Waiting:   {id: "waiting", ordinary: 4, format: "more than %d requests wait"},
	limits.Name:      {id: "name", ordinary: 5, format: "a name has more than %d characters"},
	lineLength:       {id: "line", ordinary: 45, format: "a line of the input has more than %d characters"},
	commands:         {id: "commands", ordinary: 15, format: "there are more than %d commands"},
}

// sizes holds the greatest value of each field in a trace. A field without a name stands for all fields of its quantity.
type sizes map[limits.Field]int64

func whole(quantity limits.Quantity) limits.Field { return limits.Field{Quantity: quantity} }

// fieldOf joins a field with the sum that it leads to, because the runs do not show which of the two is too large.
func fieldOf(n limits.Number) limits.Field {
	if n.Sum != "" {
		n.Name += " or " + n.Sum
	}
	return n.Field
}

func sizesOf(track string, trace *cases.Trace) sizes {
	s, limited := sizes{whole(commands): int64(len(trace.Steps))}, limits.Of(track)
	raise := func(field limits.Field, value int64) { s[field] = max(s[field], value) }
	limits.Replace(track, trace, func(n limits.Number) int64 {
		kind, known := kinds[n.Quantity]
		if !known || limited[n.Quantity] == 0 {
			return n.Value
		}
		size := n.Value
		if n.Sum != "" {
			size += min(n.Base, math.MaxInt64-n.Value)
		}
		raise(whole(n.Quantity), size)
		if kind.subject != "" && n.Name != kind.subject {
			raise(fieldOf(n), size)
		}
		return n.Value
	})
	for _, command := range trace.Commands() {
		s[limits.Field{Name: trace.Model.Grammar.Verbs[command.Verb].Name, Quantity: commands}]++
	}
	for line := range strings.Lines(string(trace.Input())) {
		raise(whole(lineLength), int64(len(line)-1))
	}
	return s
}
