package isr

import (
	"strconv"

	"isrgrade/reference"
)

// view returns the state for display: the HW, each replica's LEO, and each follower's lastCaughtUpTime, lastFetchTime
// and lastFetchLeaderLEO.
func view(_ *Config, s *State) reference.View {
	v := reference.View{Facts: []reference.Fact{numberFact("HW", s.HW)}}
	for i := range s.Replicas {
		v.Brokers = append(v.Brokers, brokerView(s, i))
	}
	return v
}

func brokerView(s *State, replica int) reference.BrokerView {
	r := &s.Replicas[replica]
	broker := reference.BrokerView{
		Leads: replica == Leader, InISR: r.InISR,
		LEO: r.LEO, HW: s.HW,
	}
	if replica != Leader {
		broker.Facts = []reference.Fact{
			timeFact("lastCaughtUpTime", r.LastCaughtUpTime),
			timeFact("lastFetchTime", r.LastFetchTime),
			numberFact("lastFetchLeaderLEO", r.LastFetchLeaderLEO),
		}
	}
	return broker
}

func numberFact(name string, value int64) reference.Fact {
	return reference.Fact{Name: name, Value: strconv.FormatInt(value, 10)}
}

func timeFact(name string, ms int64) reference.Fact {
	fact := numberFact(name, ms)
	fact.Past = true // marks the value as a past time, so that a display also shows how long ago it was
	return fact
}
