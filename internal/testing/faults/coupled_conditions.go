package faults

import (
	"slices"

	"isrgrade/reference/failover"
	"isrgrade/reference/kafka"
	"isrgrade/reference/produce"
)

// This file has the conditions of the coupled faults; see [Coupled].

func isrConditions() []condition[config, state] {
	return []condition[config, state]{
		{"there are too few replicas", func(c *config, s *state) bool { return s.ISRSize() < c.MinISR }},
		{"the ISR has MIN_ISR members", func(c *config, s *state) bool { return s.ISRSize() == c.MinISR }},
		{"no member can be spared", func(c *config, s *state) bool { return s.ISRSize() <= c.MinISR }},
		{"the leader is alone", func(_ *config, s *state) bool { return s.ISRSize() == 1 }},
		{"one follower is a member", func(_ *config, s *state) bool { return s.ISRSize() == 2 }},
		{"all are members", func(_ *config, s *state) bool { return s.ISRSize() == len(s.Replicas) }},
		{"the log is empty", func(_ *config, s *state) bool { return s.LeaderLEO() == 0 }},
		{"the HW is 0", func(_ *config, s *state) bool { return s.HW == 0 }},
		{"the HW is at the log end", func(_ *config, s *state) bool { return s.HW == s.LeaderLEO() }},
	}
}

func produceConditions() []condition[config, produce.State] {
	type state = produce.State
	all := []condition[config, state]{
		{"a producer waits", func(_ *config, s *state) bool { return len(s.Producers) > 0 }},
		{"several producers wait", func(_ *config, s *state) bool { return len(s.Producers) > 1 }},
		{"a consumer waits", func(_ *config, s *state) bool { return len(s.Consumers) > 0 }},
		{"both kinds wait", func(_ *config, s *state) bool { return len(s.Producers) > 0 && len(s.Consumers) > 0 }},
	}
	for _, of := range isrConditions() {
		all = append(all, condition[config, state]{of.name, func(c *config, s *state) bool {
			return of.holds(c, &s.State)
		}})
	}
	return all
}

func kafkaConditions() []condition[kafka.Config, kafka.State] {
	type (
		config = kafka.Config
		state  = kafka.State
	)
	isUnhealthy := func(b kafka.Broker) bool { return b.Health != kafka.Alive }
	return []condition[config, state]{
		{"there are too few replicas", func(c *config, s *state) bool { return int64(s.ISR.Size()) < c.MinISR }},
		{"the ISR has MIN_ISR members", func(c *config, s *state) bool { return int64(s.ISR.Size()) == c.MinISR }},
		{"the leader is alone", func(_ *config, s *state) bool { return s.ISR.Size() == 1 }},
		{"all are members", func(_ *config, s *state) bool { return s.ISR == s.Replicas }},
		{"the HW is at the log end", func(_ *config, s *state) bool { return s.HW == s.LEO }},
		{"the HW is below the epoch's start", func(_ *config, s *state) bool { return s.HW < s.Start }},
		{"an expansion is pending", func(_ *config, s *state) bool { return s.Pending.Kind == kafka.Expand }},
		{"a shrink is pending", func(_ *config, s *state) bool { return s.Pending.Kind == kafka.Shrink }},
		{"a cancelled request is open", func(_ *config, s *state) bool { return s.Request.Open && !s.Request.Current }},
		{"a producer waits", func(_ *config, s *state) bool { return len(s.Waiting) > 0 }},
		{"a broker is not alive", func(_ *config, s *state) bool {
			return slices.ContainsFunc(s.Metadata, isUnhealthy)
		}},
	}
}

func failoverConditions() []condition[failover.Config, failover.State] {
	type (
		config = failover.Config
		state  = failover.State
	)
	isDown := func(b failover.Broker) bool { return !b.Up }
	return []condition[config, state]{
		{"there are too few replicas", func(c *config, s *state) bool { return s.ISRSize() < c.MinISR }},
		{"the ISR has MIN_ISR members", func(c *config, s *state) bool { return s.ISRSize() == c.MinISR }},
		{"the ISR has one member", func(_ *config, s *state) bool { return s.ISRSize() == 1 }},
		{"all are members", func(_ *config, s *state) bool { return s.ISRSize() == len(s.Brokers) }},
		{"nobody leads", func(_ *config, s *state) bool { return !s.HasLeader() }},
		{"another than the first broker leads", func(_ *config, s *state) bool {
			return s.HasLeader() && s.Leader != 0
		}},
		{"ELR is on", func(c *config, _ *state) bool { return c.ELR }},
		{"the ELR has members", func(_ *config, s *state) bool { return s.ELRSize() > 0 }},
		{"a record waits", func(_ *config, s *state) bool { return len(s.Waiting) > 0 }},
		{"a record is lost", func(_ *config, s *state) bool { return len(s.Lost) > 0 }},
		{"a broker is down", func(_ *config, s *state) bool { return slices.ContainsFunc(s.Brokers, isDown) }},
	}
}
