package size

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/internal/lists"
)

// These two quantities are measured in addition to those of package limits, which has only the ones that a handout limits.
const (
	commands   limits.Quantity = "commands"
	lineLength limits.Quantity = "the length of a line"
)

// A kind describes one quantity of the input, such as a time or the number of brokers: up to which size it is ordinary, and
// how a report refers to it.
type kind struct {
	id string
	// ordinary is the greatest size that a short example of a wrong rule may need. A failure is blamed on the size only if it
	// needs a greater one.
	ordinary uint64
	// A report describes the quantity with either subject or format. subject is set for a value, as in "a time", and is used if
	// no particular field is to blame. format is set for a size that is counted, such as the number of brokers. Its argument is
	// a count, as in "9" or "more than 8".
	subject, format string
}

var kinds = map[limits.Quantity]kind{
	limits.Time:      {id: "time", ordinary: math.MaxInt16, subject: "a time"},
	limits.Offset:    {id: "offset", ordinary: math.MaxInt8, subject: "an offset or a number of records"},
	limits.Epoch:     {id: "epoch", ordinary: math.MaxInt8, subject: "an epoch or a version"},
	limits.BrokerID:  {id: "id", ordinary: 31, subject: "a broker id"},
	limits.RequestID: {id: "request-id", ordinary: 63, subject: "a request id"},
	limits.Brokers:   {id: "brokers", ordinary: 4, format: "there are %s brokers"},
	limits.Waiting:   {id: "waiting", ordinary: 4, format: "%s requests wait"},
	limits.Name:      {id: "name", ordinary: 5, format: "a name has %s characters"},
	lineLength:       {id: "line", ordinary: 45, format: "a line of the input has %s characters"},
	commands:         {id: "commands", ordinary: 15, format: "there are %s commands"},
}

// values lists the quantities that can be lowered without removing a command or a broker.
var values = [...]limits.Quantity{limits.BrokerID, limits.RequestID, limits.Epoch, limits.Name, limits.Time, limits.Offset}

// sizes holds the greatest value of each field in a trace. A field without a name stands for all fields of its quantity.
// The values are unsigned, because the sum of two numbers may need 64 bits.
type sizes map[limits.Field]uint64

func whole(quantity limits.Quantity) limits.Field { return limits.Field{Quantity: quantity} }

// hasLargeValue reports whether a number or the length of a name exceeds the ordinary size of its quantity.
func (s sizes) hasLargeValue() bool {
	return slices.ContainsFunc(values[:], func(q limits.Quantity) bool { return s[whole(q)] > kinds[q].ordinary })
}

// fieldOf returns the field under which a number's size is recorded. If a correct program adds the number to another one, as it
// adds a timeout to the time to get a deadline, the field's name mentions that sum too, because the runs cannot show which of
// the two is too large.
func fieldOf(n limits.Number) limits.Field {
	if n.Sum != "" {
		n.Name += ", or " + n.Sum + ","
	}
	return n.Field
}

const sumPrefix = "the sum of "

// sumOf returns the field for a sum that a program may form, although the rules do not require it.
func sumOf(first, second limits.Number) limits.Field {
	name, _, _ := strings.Cut(first.Name, " in ") // drop "in COMMAND" from the first name, because the second has it too
	return limits.Field{Name: sumPrefix + name + " and " + second.Name, Quantity: second.Quantity}
}

func isSum(field limits.Field) bool { return strings.HasPrefix(field.Name, sumPrefix) }

func sizesOf(track string, trace *cases.Trace) sizes {
	s, limited := sizes{whole(commands): uint64(len(trace.Steps))}, limits.Of(track)
	raise := func(field limits.Field, value uint64) { s[field] = max(s[field], value) }
	var previous, duration limits.Number
	limits.Replace(track, trace, func(n limits.Number) int64 {
		kind, known := kinds[n.Quantity]
		if !known || limited[n.Quantity] == 0 {
			return n.Value
		}
		size := uint64(n.Value)
		switch {
		case n.Sum != "":
			size += uint64(n.Base)
		case n.Base > 0:
			raise(sumOf(previous, n), size+uint64(n.Base))
		case n.Quantity == limits.Time && n.InHeader:
			duration = n
		case n.Quantity == limits.Time && duration.InHeader:
			raise(sumOf(n, duration), size+uint64(duration.Value))
		}
		raise(whole(n.Quantity), size)
		if kind.subject != "" && n.Name != kind.subject {
			raise(fieldOf(n), size)
		}
		previous = n
		return n.Value
	})
	for _, command := range trace.Commands() {
		s[limits.Field{Name: trace.Model.Grammar.Verbs[command.Verb].Name, Quantity: commands}]++
	}
	for line := range strings.Lines(string(trace.Input())) {
		raise(whole(lineLength), uint64(len(line)-1))
	}
	return s
}

// fields returns the fields of some quantities in a fixed order.
func (s sizes) fields(quantities ...limits.Quantity) []limits.Field {
	all := slices.SortedFunc(maps.Keys(s), func(a, b limits.Field) int {
		return cmp.Or(cmp.Compare(a.Quantity, b.Quantity), cmp.Compare(a.Name, b.Name))
	})
	return lists.Filter(all, func(f limits.Field) bool { return slices.Contains(quantities, f.Quantity) })
}
