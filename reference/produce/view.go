package produce

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// view returns the state for display. It adds to the isr track's view whether this broker still
// leads, and which requests are waiting.
func view(c *Config, s *State) reference.View {
	v := isr.Machine().View(c, &s.State)
	leader := reference.Fact{Name: "leader", Value: "active"}
	if s.Resigned {
		leader.Value = "resigned"
		for i := range v.Brokers {
			v.Brokers[i].Leads, v.Brokers[i].InISR = false, false
		}
	}
	v.Facts = append(v.Facts, leader)
	v.Waiting = describeWaiting(s)
	return v
}

// describeWaiting returns one line for each waiting request, in order of arrival.
func describeWaiting(s *State) []string {
	lines := make([]string, len(s.Producers)+len(s.Consumers))
	for i := range s.Producers {
		p := &s.Producers[i] // p.Need is the HW that it waits for
		lines[s.arrivalRank(p.Arrival)] = fmt.Sprintf("PRODUCE %d, until the HW is %d or until t=%d", p.ID, p.Need, p.Deadline)
	}
	for i := range s.Consumers {
		consumer := &s.Consumers[i]
		need := uint64(consumer.Offset) + uint64(consumer.Min) // the sum may exceed an int64
		lines[s.arrivalRank(consumer.Arrival)] = fmt.Sprintf("CONSUME %d, until the HW is %d or until t=%d", consumer.ID, need, consumer.Deadline)
	}
	return lines
}
