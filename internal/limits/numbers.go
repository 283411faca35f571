package limits

import (
	"cmp"
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/isr"
	"isrgrade/reference/kafka"
	"isrgrade/reference/produce"
)

// A Field is a place in the input.
type Field struct {
	Name     string // for a message, as in "`offset` in FETCH"
	Quantity Quantity
}

// A Number is one value of a field in a trace.
type Number struct {
	Field
	Value    int64
	InHeader bool
	// Base is what the rules add the value to, or 0. For a timeout it is the time of the command, and for a number of
	// records it is the offset at which they begin.
	Base int64
	// Sum names Base plus Value if a program has to store that, as in "the deadline". Otherwise it is "".
	Sum string
}

// Numbers returns the numbers of a valid trace that are of one quantity.
func Numbers(track string, trace *cases.Trace, quantity Quantity) []Number {
	var all []Number
	Replace(track, trace, func(n Number) int64 {
		if n.Quantity == quantity {
			all = append(all, n)
		}
		return n.Value
	})
	return all
}

// Sums returns the sums that the rules form of some [Numbers], each followed by its two terms.
// A duration in the header is added to every time.
func Sums(numbers []Number) [][3]int64 {
	var sums [][3]int64
	add := func(x, y int64) {
		if x <= math.MaxInt64-y {
			sums = append(sums, [3]int64{x + y, x, y})
		}
	}
	for _, n := range numbers {
		add(n.Value, 0)
		add(n.Value, n.Base)
		if first := numbers[0]; first.InHeader && n.Name == string(Time) {
			add(n.Value, first.Value)
		}
	}
	return sums
}

// Replace returns a copy of a valid trace, without comments and replies, in which each number is what replace returns
// for it. The copy may be invalid. The function also gets the numbers that follow from the rest of the trace, such as the
// number of waiting requests or the id by which a command refers to a broker; what it returns for those is ignored.
func Replace(track string, trace *cases.Trace, replace func(Number) int64) *cases.Trace {
	r := replacer{trace, replace}
	config, commands := r.header(), trace.Commands()
	validator := trace.Model.NewLedger()
	validator.Begin(&trace.Config)
	leo, _ := stateOf(track, validator)
	for i, command := range commands {
		commands[i] = r.command(command, leo)
		validator.Take(&command)
		var waiting int
		leo, waiting = stateOf(track, validator)
		replace(Number{Field: Field{string(Waiting), Waiting}, Value: int64(waiting)})
	}
	return cases.NewTrace(trace.Model, config, commands)
}

type replacer struct {
	trace   *cases.Trace
	replace func(Number) int64
}

func (r replacer) header() reference.Config {
	config := r.trace.Config
	r.replace(Number{Field: Field{string(Brokers), Brokers}, Value: int64(len(config.Brokers))})
	config.Brokers = r.list(Field{string(BrokerID), BrokerID}, config.Brokers)
	config.Lives = r.list(Field{"a broker epoch", Epoch}, config.Lives)
	config.Numbers = slices.Clone(config.Numbers)
	numbers := config.Numbers
	for _, line := range r.trace.Model.Grammar.Header {
		if line.Args[0].Kind == reference.Brokers {
			continue
		}
		for i, arg := range line.Args {
			quantity, _ := describe(arg.Kind)
			n := Number{Field: Field{cmp.Or(arg.Label, line.Name), quantity}, Value: numbers[i], InHeader: true}
			if line.Name == string(MinISR) {
				n.Quantity = MinISR
			} else if arg.Kind == reference.Count {
				n.Sum = "the LEO"
			}
			numbers[i] = r.replace(n)
		}
		numbers = numbers[len(line.Args):]
	}
	return config
}

func (r replacer) list(field Field, values []int64) []int64 {
	var replaced []int64
	for _, value := range values {
		replaced = append(replaced, r.replace(Number{Field: field, Value: value, InHeader: true}))
	}
	return replaced
}

// command replaces the numbers of a command, given the leader's LEO before it.
func (r replacer) command(command reference.Command, leo int64) reference.Command {
	duration, count := Number{Base: command.Time, Sum: "the deadline"}, Number{Base: leo, Sum: "the LEO"}
	command.Time = r.replace(Number{Field: Field{string(Time), Time}, Value: command.Time})
	verb := &r.trace.Model.Grammar.Verbs[command.Verb]
	for i, arg := range verb.Args {
		value := command.Args[i]
		quantity, noun := describe(arg.Kind)
		if arg.Label != "" {
			noun = "`" + arg.Label + "`"
		}
		field := Field{noun + " in " + verb.Name, quantity}
		switch {
		case quantity == "" || value == reference.Missing:
		case quantity == BrokerID:
			r.replace(Number{Field: field, Value: r.trace.Config.Brokers[value]})
		case quantity == Name:
			r.replace(Number{Field: field, Value: int64(len(r.trace.Config.Names.Word(value)))})
		default:
			n := map[reference.Kind]Number{reference.Millis: duration, reference.Count: count}[arg.Kind]
			n.Field, n.Value = field, value
			command.Args[i] = r.replace(n)
		}
		if arg.Kind == reference.Offset { // a consumer counts records from its own offset
			count = Number{Base: value}
		}
	}
	return command
}

// describe returns the quantity of a kind of value, or "" if it has none, and what to call such a value if it has no label.
func describe(kind reference.Kind) (quantity Quantity, noun string) {
	switch kind {
	case reference.Millis:
		return Time, "the duration"
	case reference.Count, reference.Offset:
		return Offset, "the number of records"
	case reference.Epoch:
		return Epoch, "the broker epoch"
	case reference.ID:
		return RequestID, "the request id"
	case reference.Broker:
		return BrokerID, "the broker id"
	case reference.Name:
		return Name, "the name"
	}
	return "", ""
}

// stateOf returns the leader's LEO, in the tracks that append many records at once, and the number of requests that wait
// for an answer from a right program.
func stateOf(track string, validator reference.Validator) (leo int64, waiting int) {
	switch track {
	case "isr":
		return isr.LEOOf(validator), 0
	case "produce":
		state := validator.(*produce.Validator).State()
		return state.LeaderLEO(), len(state.Producers) + len(state.Consumers)
	case "kafka":
		state := kafka.StateOf(validator)
		return state.LEO, len(state.Waiting)
	case "failover":
		state, _ := failover.StateOf(validator)
		return 0, len(state.Waiting)
	}
	return 0, 0
}
