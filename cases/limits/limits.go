// Package limits holds the limits that each track's handout (the exercise's specification in docs/) promises for a
// program's input, such as the largest offset. It also finds and replaces the numbers in a trace, and compares them
// with these limits. The parser of traces does not enforce the limits. Instead, the tests check that the built-in cases
// come near every limit, and that no built-in or generated case exceeds one.
package limits

import (
	"fmt"
	"math"
	"slices"

	"isrgrade/cases"
)

// A Quantity is a kind of value in a program's input for which a handout gives a maximum, such as a time or an offset.
// The string is the text with which the quantity's row begins in the handout's table "Limits".
type Quantity string

// The quantities for which a handout can give a maximum.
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

// Limits maps each quantity that a track limits to its greatest allowed value. Some quantities cover related values
// too: Time covers durations, Offset covers numbers of records, and Epoch covers version numbers and broker epochs.
type Limits map[Quantity]int64

// Of returns the greatest values that the input of the track with this id may contain.
func Of(track string) Limits {
	limits := Limits{Brokers: 10, BrokerID: math.MaxInt32, MinISR: 10, Time: 1e18, Offset: math.MaxInt64}
	switch track {
	case "produce":
		limits[RequestID], limits[Waiting] = math.MaxInt32, 100
	case "kafka":
		limits[MinISR], limits[Epoch], limits[Waiting] = 20, 1e9, 100
	case "failover":
		limits[Time], limits[Name], limits[Waiting] = 1e15, 20, 100
		// In this track each record is appended by a command of its own, so offsets are bounded by the length of the
		// trace and need no limit.
		delete(limits, Offset)
	}
	return limits
}

// Exceeded returns a message for each of the track's limits that a valid trace exceeds, such as "the number of brokers
// is above 10".
func Exceeded(track string, trace *cases.Trace) []string {
	m := fieldMaxima{}
	m.add(track, trace)
	return m.exceeded(Of(track))
}

// fieldMaxima maps each [Field] to the greatest value that it has in the traces that were passed to add.
type fieldMaxima map[Field]int64

func (m fieldMaxima) exceeded(limits Limits) []string {
	var all []string
	for f, value := range m {
		if limit, limited := limits[f.Quantity]; limited && value > limit {
			all = append(all, fmt.Sprintf("%s is above %d", f.Quantity, limit))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// add raises the maxima in m to the values that occur in a valid trace of the track.
func (m fieldMaxima) add(track string, trace *cases.Trace) {
	visit(track, trace, func(n Number) { m[n.Field] = max(m[n.Field], n.Value) })
}
