// Package limits holds the limits that each handout promises for a program's input, and measures a trace
// against them. The parser accepts more. The tests check that the built-in cases come near every limit, and
// that no case, exam or seed exceeds one.
package limits

import (
	"math"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/kafka"
	"isrgrade/reference/produce"
)

// A Quantity is something that a handout limits. Its value begins a row of the handout's table "Limits".
type Quantity string

// The quantities.
const (
	Brokers   Quantity = "the number of brokers"
	BrokerID  Quantity = "a broker id"
	MinISR    Quantity = "MIN_ISR"
	Time      Quantity = "a time"
	Offset    Quantity = "an offset"
	Epoch     Quantity = "a leader epoch"
	RequestID Quantity = "a request id"
	Name      Quantity = "the length of a name"
	Waiting   Quantity = "the number of waiting requests"
)

// Limits holds the greatest value of each quantity that has one. Time also limits durations, Offset numbers
// of records, and Epoch versions and broker epochs.
type Limits map[Quantity]int64

// Of returns the limits of a track.
func Of(track string) Limits {
	limits := Limits{Brokers: 10, BrokerID: math.MaxInt32, MinISR: 10, Time: 1e18, Offset: math.MaxInt64}
	switch track {
	case "produce":
		limits[RequestID], limits[Waiting] = math.MaxInt32, 100
	case "kafka":
		limits[MinISR], limits[Epoch], limits[Waiting] = 20, 1e9, 100
	case "failover":
		limits[Time], limits[Name], limits[Waiting] = 1e15, 20, 100
		delete(limits, Offset) // each record takes a command
	}
	return limits
}

// A Field is a place in the input, such as the offset of FETCH.
type Field struct {
	Name     string
	Quantity Quantity
}

// Maxima holds the greatest value of each field in some traces.
type Maxima map[Field]int64

// Exceeded returns a field that exceeds its limit, if there is one.
func (m Maxima) Exceeded(limits Limits) (Field, bool) {
	for field, value := range m {
		if limit, limited := limits[field.Quantity]; limited && value > limit {
			return field, true
		}
	}
	return Field{}, false
}

// Add measures a valid trace of the track.
func (m Maxima) Add(track string, trace *cases.Trace) {
	m.addHeader(trace)
	validator := trace.Model.NewLedger()
	validator.Begin(&trace.Config)
	for _, command := range trace.Commands() {
		validator.Take(&command)
		m.raise(Field{"waiting", Waiting}, int64(waiting(track, validator)))
		m.raise(Field{"t", Time}, command.Time)
		verb := &trace.Model.Grammar.Verbs[command.Verb]
		for i := range verb.Args {
			m.addValue(trace, verb.Name, &verb.Args[i], command.Args[i])
		}
	}
}

func (m Maxima) addHeader(trace *cases.Trace) {
	config := &trace.Config
	m.raise(Field{"header", Brokers}, int64(len(config.Brokers)))
	for _, id := range config.Brokers {
		m.raise(Field{"header", BrokerID}, id)
	}
	for _, epoch := range config.Lives {
		m.raise(Field{"header @", Epoch}, epoch)
	}
	numbers := config.Numbers
	for _, line := range trace.Model.Grammar.Header {
		if line.Args[0].Kind == reference.Brokers {
			continue
		}
		for i := range line.Args {
			m.addValue(trace, line.Name, &line.Args[i], numbers[i])
		}
		numbers = numbers[len(line.Args):]
	}
}

// addValue measures one value of the command or header line with the given keyword.
func (m Maxima) addValue(trace *cases.Trace, keyword string, arg *reference.Arg, value int64) {
	name := strings.TrimSpace(keyword + " " + arg.Joint + arg.Label)
	switch {
	case keyword == string(MinISR):
		m.raise(Field{name, MinISR}, value)
	case arg.Kind == reference.Millis:
		m.raise(Field{name, Time}, value)
	case arg.Kind == reference.Count, arg.Kind == reference.Offset:
		m.raise(Field{name, Offset}, value)
	case arg.Kind == reference.Epoch:
		m.raise(Field{name, Epoch}, value)
	case arg.Kind == reference.ID:
		m.raise(Field{name, RequestID}, value)
	case arg.Kind == reference.Broker:
		m.raise(Field{name, BrokerID}, trace.Config.Brokers[value])
	case arg.Kind == reference.Name:
		m.raise(Field{name, Name}, int64(len(trace.Config.Names.Word(value))))
	}
}

func (m Maxima) raise(field Field, value int64) { m[field] = max(m[field], value) }

// waiting returns the number of requests that wait for an answer from a right program.
func waiting(track string, validator reference.Validator) int {
	switch track {
	case "produce":
		state := validator.(*produce.Validator).State()
		return len(state.Producers) + len(state.Consumers)
	case "kafka":
		return len(kafka.StateOf(validator).Waiting)
	case "failover":
		state, _ := failover.StateOf(validator)
		return len(state.Waiting)
	}
	return 0
}
