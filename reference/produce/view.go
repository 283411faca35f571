package produce

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// view returns the state for display. It adds to the isr track's view whether this broker still
// leads, and which requests are waiting.
func view(c *Config, s *State) reference.View {
	shown := isr.Machine().View(c, &s.State)
	leader := reference.Fact{Name: "leader", Value: "yes"}
	if s.Resigned {
		leader.Value = "resigned"
		for i := range shown.Brokers {
			shown.Brokers[i].Leads, shown.Brokers[i].InISR = false, false
		}
	}
	shown.Facts = append(shown.Facts, leader)
	shown.Waiting = inOrderOfArrival(s)
	return shown
}

func inOrderOfArrival(s *State) []string {
	words := make([]string, len(s.Producers)+len(s.Consumers))
	for i := range s.Producers {
		p := &s.Producers[i]
		words[s.rank(p.Arrival)] = fmt.Sprintf("PRODUCE %d: until HW %d, or t=%d", p.ID, p.Need, p.Deadline)
	}
	for i := range s.Consumers {
		consumer := &s.Consumers[i]
		words[s.rank(consumer.Arrival)] = fmt.Sprintf("CONSUME %d: until HW %d, or t=%d", consumer.ID, consumer.Offset+consumer.Min, consumer.Deadline)
	}
	return words
}
