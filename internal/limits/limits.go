// Package limits holds the limits that each handout promises for a program's input, and measures a trace
// against them. The parser accepts more. The tests check that the built-in cases come near every limit, and
// that no case, exam or seed exceeds one.
package limits

import (
	"fmt"
	"math"
	"slices"

	"isrgrade/cases"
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

// fieldMaxima holds the greatest value of each field in some traces.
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

// add measures a valid trace of the track.
func (m fieldMaxima) add(track string, trace *cases.Trace) {
	Replace(track, trace, func(n Number) int64 {
		m[n.Field] = max(m[n.Field], n.Value)
		return n.Value
	})
}
