package kafka

import (
	"slices"
	"testing"

	"isrgrade/reference"
)

func TestExplainSaysWhatEachCommandChanges(t *testing.T) {
	config := &Config{LagMax: 500, MinISR: 1, Brokers: []Broker{{ID: 5, Epoch: 50}, {ID: 6, Epoch: 60}}}
	both := SetOf(0, 1)
	fetch := func(time, offset int64) Command {
		return Command{Kind: Fetch, Time: time, Broker: 1, BrokerEpoch: 60, Offset: offset, Epoch: 1, Last: Unknown}
	}
	steps := []struct {
		command Command
		want    string
	}{
		{Command{Kind: Lead, Time: 1000, Epoch: 1, Version: 1, Replicas: both, ISR: both}, "the new leader epoch 1 begins at offset 0; ISR = 5,6, version 1"},
		{Command{Kind: Append, Time: 1000, Records: 4, All: true}, "acks all: the APPEND of offsets 0-3 waits until the HW is above 3"},
		{fetch(1000, 2), "HW rises from 0 to 2, the smallest LEO (leader 5 has 4, 6 has 2)"},
		{Command{Kind: Check, Time: 1501}, "6 must leave: it is behind; caught up at t=1000, 501 ms ago > LAG_MAX 500"},
		{Command{Kind: Respond, Time: 1502, Answer: OK}, "the controller accepted removing 6: ISR = 5, version 2"},
		{fetch(1503, 4), "offset 4 >= HW 4 and >= the epoch's start 0: ask the controller to add 6"},
		{Command{Kind: Append, Time: 1504, Records: 1}, "HW stays 4 (LEOs: leader 5 has 5, 6 has 4): adding 6 is pending"},
		{fetch(1504, 5), "the reply carries the HW from before the fetch, 4"},
		{Command{Kind: Lead, Time: 1505, Epoch: 1, Version: 3, Replicas: both, ISR: both}, "ISR = 5,6, version 3; still leader epoch 1, so no times are reset"},
		{Command{Kind: Status, Time: 1506}, "ISR size 2 >= MIN_ISR 1: acks all is accepted"},
	}
	rules := CorrectRules()
	state := rules.Begin(config)
	for i, step := range steps {
		if got := reference.LinesOf(notes(config, &state, step.command)); !slices.Contains(got, step.want) {
			t.Errorf("command %d: got %q, want the line %q", i+1, got, step.want)
		}
		rules.Step(config, &state, step.command, &Reply{})
	}
}
