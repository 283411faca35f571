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
	leader := reference.Fact{Name: "leader", Value: "yes"}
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
		lines[s.arrivalRank(p.Arrival)] = fmt.Sprintf("PRODUCE %d: until HW %d, or t=%d", p.ID, p.Need, p.Deadline)
	}
	for i := range s.Consumers {
		consumer := &s.Consumers[i]
		lines[s.arrivalRank(consumer.Arrival)] = fmt.Sprintf("CONSUME %d: until HW %d, or t=%d", consumer.ID, consumer.Offset+consumer.Min, consumer.Deadline)
	}
	return lines
}
