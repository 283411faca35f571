package kafka

import (
	"fmt"
	"strconv"
	"strings"

	"isrgrade/reference"
)

// view returns the leader's state for display.
func view(c *Config, s *State) reference.View {
	shown := reference.View{Facts: []reference.Fact{
		number("HW", s.HW), number("leader epoch", s.Epoch), number("began at", s.Start), number("version", s.Version),
		{Name: "pending", Value: s.Pending.Text(c)}, {Name: "request", Value: s.Request.state()},
		{Name: "epochs", Value: epochsText(s.Epochs)},
	}}
	for broker := range c.Brokers {
		shown.Brokers = append(shown.Brokers, brokerView(s, broker))
	}
	for _, produced := range s.Waiting {
		shown.Waiting = append(shown.Waiting, fmt.Sprintf("the append of %d-%d waits until HW > %d", produced.First, produced.Last, produced.Last))
	}
	return shown
}

func (request Request) state() string {
	switch {
	case !request.Open:
		return "none"
	case request.Current:
		return "unanswered"
	default:
		return "unanswered, and void"
	}
}

func epochsText(epochs []EpochStart) string {
	var words []string
	for _, known := range epochs {
		words = append(words, fmt.Sprintf("%d from %d", known.Epoch, known.Offset))
	}
	return strings.Join(words, ", ")
}

func brokerView(s *State, broker int) reference.BrokerView {
	known := s.Metadata[broker]
	lane := reference.BrokerView{
		Leads: broker == Leader && s.Replicas.Has(Leader), InISR: s.ISR.Has(broker), Also: brokerStatus(s, broker),
		LEO: s.LEO, HW: s.HW, Facts: []reference.Fact{number("broker epoch", known.Epoch)},
	}
	if broker == Leader {
		return lane
	}
	f := s.Followers[broker]
	lane.HW, lane.LEO = reference.Missing, f.LEO
	if f.LEO == Unknown || !s.Replicas.Has(broker) {
		lane.LEO = reference.Missing
	}
	lane.Facts = append(lane.Facts, past("lastCaughtUpTime", f.LastCaughtUpTime),
		past("lastFetchTime", f.LastFetchTime), number("lastFetchLeaderLEO", f.LastFetchLeaderLEO),
		number("broker epoch of its fetch", f.BrokerEpoch))
	return lane
}

// brokerStatus describes a broker's status apart from its ISR membership.
func brokerStatus(s *State, broker int) string {
	switch health := s.Metadata[broker].Health; {
	case !s.Replicas.Has(Leader):
		return "before the first LEADER"
	case !s.Replicas.Has(broker):
		return "not a replica"
	case s.Pending.Brokers.Has(broker) && s.Pending.Kind == Expand:
		return "to come in"
	case s.Pending.Brokers.Has(broker):
		return "to go"
	case health == Fenced:
		return "fenced"
	case health == ShuttingDown:
		return "shutting down"
	default:
		return ""
	}
}

func number(name string, value int64) reference.Fact {
	if value == Unknown {
		return reference.Fact{Name: name, Value: "unknown"}
	}
	return reference.Fact{Name: name, Value: strconv.FormatInt(value, 10)}
}

// past returns a named timestamp for display. The timestamp 0 is shown as "never".
func past(name string, ms int64) reference.Fact {
	if ms == 0 {
		return reference.Fact{Name: name, Value: "never"}
	}
	return reference.Fact{Name: name, Value: strconv.FormatInt(ms, 10), Past: true}
}
