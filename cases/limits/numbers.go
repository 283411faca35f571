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

// A Field identifies where in a program's input a number occurs, such as one argument of one kind of command, or a
// header line.
type Field struct {
	Name     string // describes the field in messages, as in "`offset` in FETCH"
	Quantity Quantity
}

// A Number is one value of a field in a trace.
type Number struct {
	Field
	Value    int64
	InHeader bool
	// Base is the number to which a correct program adds Value, or 0 if there is none. For a timeout, Base is the time
	// of the command. For a number of records, it is the offset of the first record.
	Base int64
	// Sum is the name, for messages, of the result of Base + Value, such as "the deadline". It is "" if a program need
	// not store that result.
	Sum string
}

// Numbers returns all the numbers of the given quantity in a valid trace, such as all its times. Those of the header
// come first.
func Numbers(track string, trace *cases.Trace, quantity Quantity) []Number {
	var all []Number
	visit(track, trace, func(n Number) {
		if n.Quantity != quantity {
			return
		}
		if all == nil { // Growing a long list step by step would take several times its memory.
			all = make([]Number, 0, len(trace.Steps)+len(trace.Config.Brokers))
		}
		all = append(all, n)
	})
	return all
}

// Sums returns the additions that a correct program makes with the given numbers, which come from one call of
// [Numbers]. Each addition is a triple {x + y, x, y}. Every number is added to 0, so that it appears itself, and to its
// Base. If the first number is a duration from the header, it is also added to the time of every command. Sums that
// overflow int64 are omitted.
func Sums(numbers []Number) [][3]int64 {
	sums := make([][3]int64, 0, 3*len(numbers))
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

// Replace calls replace for each number in a valid trace, and returns a copy of the trace with the results in place of
// the numbers. The copy has no comments or replies, and may be invalid.
//
// The function replace is also called for derived numbers, which cannot be changed on their own: for example the number
// of waiting requests, or the id by which a command refers to a broker of the header. Its result for these is ignored.
func Replace(track string, trace *cases.Trace, replace func(Number) int64) *cases.Trace {
	r := replacer{trace, replace}
	replaced := &cases.Trace{Model: trace.Model, Config: r.header(), Steps: make([]cases.Step, 0, len(trace.Steps))}
	r.commands(track, func(command reference.Command) {
		replaced.Steps = append(replaced.Steps, cases.Step{Command: command})
	})
	return replaced
}

// visit calls see for the same numbers as [Replace], but makes no copy of the trace.
func visit(track string, trace *cases.Trace, see func(Number)) {
	r := replacer{trace, func(n Number) int64 {
		see(n)
		return n.Value
	}}
	r.header()
	r.commands(track, func(reference.Command) {})
}

type replacer struct {
	trace   *cases.Trace
	replace func(Number) int64
}

// commands passes each command to take, with its numbers replaced.
func (r replacer) commands(track string, take func(reference.Command)) {
	validator := r.trace.Model.NewValidator()
	validator.Begin(&r.trace.Config)
	leo, _ := stateOf(track, validator)
	for i := range r.trace.Steps {
		command := &r.trace.Steps[i].Command
		take(r.command(*command, leo))
		validator.Take(command)
		var waiting int
		leo, waiting = stateOf(track, validator)
		r.replace(Number{Field: Field{string(Waiting), Waiting}, Value: int64(waiting)})
	}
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

// command returns the command with its numbers replaced. The argument leo is the leader's log end offset before the
// command, which is the Base of a number of appended records.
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
		// In a command with an offset, such as a consumer's request, a later number of records counts from that offset
		// and not from the leader's LEO.
		if arg.Kind == reference.Offset {
			count = Number{Base: value}
		}
	}
	return command
}

// describe returns the quantity whose limit applies to an argument of the given kind, or "" if there is none. The noun
// names such an argument in messages if the argument has no label.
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

// stateOf returns two values from the state that the input validator has reached in a trace: the leader's log end
// offset (LEO), and the number of requests that a correct program has not answered yet. The LEO is 0 for the track
// failover, whose commands do not append many records at once.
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
