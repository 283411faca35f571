// Package limits holds the limits that each handout promises for a program's input, and measures a trace
// against them. The parser accepts more. The tests check that the built-in cases come near every limit, and
// that no case, exam or seed exceeds one.
package limits

import (
	"fmt"
	"math"
	"slices"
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

// Exceeded returns the limits that a valid trace exceeds, each as in "the number of brokers is above 10".
func Exceeded(track string, trace *cases.Trace) []string {
	m := fieldMaxima{}
	m.add(track, trace)
	return m.exceeded(Of(track))
}

// A field is a place in the input, such as the offset of a fetch.
type field struct {
	name     string
	quantity Quantity
}

// fieldMaxima holds the greatest value of each field in some traces.
type fieldMaxima map[field]int64

func (m fieldMaxima) exceeded(limits Limits) []string {
	var all []string
	for f, value := range m {
		if limit, limited := limits[f.quantity]; limited && value > limit {
			all = append(all, fmt.Sprintf("%s is above %d", f.quantity, limit))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// add measures a valid trace of the track.
func (m fieldMaxima) add(track string, trace *cases.Trace) {
	m.addHeader(trace)
	validator := trace.Model.NewLedger()
	validator.Begin(&trace.Config)
	for _, command := range trace.Commands() {
		validator.Take(&command)
		m.raise(field{"waiting", Waiting}, int64(waiting(track, validator)))
		m.raise(field{"t", Time}, command.Time)
		verb := &trace.Model.Grammar.Verbs[command.Verb]
		for i := range verb.Args {
			m.addValue(trace, verb.Name, &verb.Args[i], command.Args[i])
		}
	}
}

func (m fieldMaxima) addHeader(trace *cases.Trace) {
	config := &trace.Config
	m.raise(field{"header", Brokers}, int64(len(config.Brokers)))
	for _, id := range config.Brokers {
		m.raise(field{"header", BrokerID}, id)
	}
	for _, epoch := range config.Lives {
		m.raise(field{"header @", Epoch}, epoch)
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
func (m fieldMaxima) addValue(trace *cases.Trace, keyword string, arg *reference.Arg, value int64) {
	name := strings.TrimSpace(keyword + " " + arg.Joint + arg.Label)
	switch {
	case keyword == string(MinISR):
		m.raise(field{name, MinISR}, value)
	case arg.Kind == reference.Millis:
		m.raise(field{name, Time}, value)
	case arg.Kind == reference.Count, arg.Kind == reference.Offset:
		m.raise(field{name, Offset}, value)
	case arg.Kind == reference.Epoch:
		m.raise(field{name, Epoch}, value)
	case arg.Kind == reference.ID:
		m.raise(field{name, RequestID}, value)
	case arg.Kind == reference.Broker:
		m.raise(field{name, BrokerID}, trace.Config.Brokers[value])
	case arg.Kind == reference.Name:
		m.raise(field{name, Name}, int64(len(trace.Config.Names.Word(value))))
	}
}

func (m fieldMaxima) raise(f field, value int64) { m[f] = max(m[f], value) }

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
