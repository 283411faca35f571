package main

import (
	"isrgrade/cases/limits"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/isr"
	"isrgrade/reference/kafka"
	"isrgrade/reference/produce"
)

// begin chooses a random header for a trace of the given track, and stores it in g.config. It returns a function that
// proposes a random command with a given verb. The caller must check the command, which may be invalid.
func (g *generator) begin(track string) func(verb string) reference.Command {
	ids := g.brokerIDs()
	switch track {
	case "kafka":
		g.beginKafka(ids)
		return func(verb string) reference.Command { return kafka.ToGeneric(g.kafkaCommand(verb)) }
	case "failover":
		config := failover.Config{MinISR: g.minISR(len(ids)), Replicas: ids, ELR: g.OneIn(2), Names: &reference.NameTable{}}
		g.config = failover.Header(config)
		return func(verb string) reference.Command { return failover.ToGeneric(g.failoverCommand(verb)) }
	}
	g.config = isr.Header(isr.Config{LagMax: g.unit, MinISR: g.minISR(len(ids)), Replicas: ids})
	// The remaining tracks are isr and produce. The three commands of isr are also the first three of produce, so
	// produceCommand serves both.
	leos := []int64{0}
	return func(verb string) reference.Command {
		var leo, hw int64
		if v, ok := g.validator.(*produce.Validator); ok {
			leo, hw = v.State().LeaderLEO(), v.State().HW
		} else {
			leo = isr.LEOOf(g.validator)
		}
		if leo != leos[len(leos)-1] {
			leos = append(leos, leo)
		}
		recent := leos[max(0, len(leos)-3):]
		return g.produceCommand(verb, g.pick(leo, leo, g.near(recent...), g.near(recent...), g.near(hw), g.upTo(leo)), hw).ToGeneric()
	}
}

func (g *generator) produceCommand(verb string, fetchOffset, hw int64) produce.Command {
	c := produce.Command{Kind: produce.Status, Time: g.now}
	switch verb {
	case "APPEND":
		c.Kind, c.Records = produce.Append, g.count()
	case "FETCH":
		c.Kind, c.Follower, c.Offset = produce.Fetch, g.broker(), fetchOffset
	case "PRODUCE":
		c.Kind, c.ID, c.Timeout = produce.Produce, g.magnitude(limits.RequestID), g.duration()
		c.Acks, c.Records = produce.Acks(g.pick(0, 1, 2, 2, 2)), g.count()
	case "CONSUME":
		c.Kind, c.ID, c.Timeout = produce.Consume, g.magnitude(limits.RequestID), g.duration()
		c.Offset = g.pick(0, hw, g.near(hw), g.upTo(hw))
		c.Min = g.pick(0, g.count(), g.near(hw-c.Offset), g.near(hw-c.Offset+g.count()), g.magnitude(limits.Offset))
	case "RESIGN":
		// Little can happen once the leader has resigned, so most proposals of RESIGN become STATUS.
		if g.OneIn(6) {
			c.Kind = produce.Resign
		}
	}
	return c
}

func (g *generator) failoverCommand(verb string) failover.Command {
	state, _ := failover.StateOf(g.validator)
	c := failover.Command{Broker: g.broker()}
	c.Kind = map[string]failover.Kind{
		"PRODUCE": failover.Produce, "FETCH": failover.Fetch, "CRASH": failover.Crash, "STOP": failover.Stop,
		"START": failover.Start, "RESTART": failover.Restart, "STATUS": failover.Status,
		"ELECT": g.pick(failover.ElectPreferred, failover.ElectUnclean),
	}[verb]
	switch c.Kind {
	case failover.Produce:
		c.Record = failover.Record(g.config.Names.Add(g.name()))
	case failover.Crash, failover.Restart:
		c.Lost = g.pick(0, 0, 1, g.Between(0, state.Brokers[c.Broker].LEO()))
	}
	return c
}

func (g *generator) name() string {
	name := make([]byte, g.pick(1, 2, 2, 3, g.Between(1, int(g.limits[limits.Name]))))
	for i := range name {
		name[i] = g.pick([]byte("019aAmz")...)
	}
	return string(name)
}

func (g *generator) beginKafka(ids []int64) {
	c := kafka.Config{LagMax: g.unit, MinISR: int64(g.minISR(len(ids) + 1)), Log: g.pick(0, g.count())}
	c.HW = g.pick(0, c.Log, g.upTo(c.Log))
	for _, id := range ids {
		c.Brokers = append(c.Brokers, kafka.Broker{ID: id, Epoch: g.magnitude(limits.Epoch)})
	}
	g.config = *c.ToGeneric()
	g.now += c.LagMax + 1
}

func (g *generator) kafkaCommand(verb string) kafka.Command {
	s := kafka.StateOf(g.validator)
	c := kafka.Command{Kind: kafka.Status, Broker: g.broker()}
	switch verb {
	case "LEADER":
		c.Kind, c.Replicas = kafka.Lead, g.subset(g.rarity)
		c.ISR = c.Replicas & g.subset(3)
		c.Epoch = max(1, g.near(s.Epoch, s.Epoch+1, s.Epoch+g.magnitude(limits.Epoch)/64))
		c.Version = g.near(s.Version, s.Version+1, s.Version+g.magnitude(limits.Epoch)/64)
	case "BROKER":
		c.Kind, c.Health = kafka.Register, g.pick(kafka.Alive, kafka.Alive, kafka.Fenced, kafka.ShuttingDown)
		c.BrokerEpoch = s.Metadata[c.Broker].Epoch + g.pick(0, 0, 1, g.upTo(200))
	case "APPEND":
		c.Kind, c.Records, c.All = kafka.Append, g.count(), !g.OneIn(3)
	case "FETCH":
		return g.kafkaFetch(s, c.Broker)
	case "CHECK":
		c.Kind = kafka.Check
	case "ANSWER":
		c.Kind, c.Answer = kafka.Respond, g.pick(kafka.OK, kafka.Answer(g.Between(int(kafka.OK), int(kafka.UnknownServerError))))
	}
	return c
}

func (g *generator) kafkaFetch(s *kafka.State, broker int) kafka.Command {
	c := kafka.Command{Kind: kafka.Fetch, Broker: broker, BrokerEpoch: s.Metadata[broker].Epoch, Epoch: s.Epoch, Last: kafka.Unknown}
	follower := s.Followers[broker]
	c.Offset = g.pick(s.LEO, g.near(s.LEO, s.HW, s.Start, follower.LEO, follower.LastFetchLeaderLEO, g.upTo(s.LEO)))
	if g.unusual() {
		c.BrokerEpoch = g.near(c.BrokerEpoch, follower.BrokerEpoch, g.magnitude(limits.Epoch))
	}
	if g.unusual() {
		c.Epoch = g.near(c.Epoch, g.magnitude(limits.Epoch))
	}
	if len(s.Epochs) > 0 && g.OneIn(3) {
		c.Last = g.near(g.pick(s.Epochs...).Epoch, s.Epoch, 0)
		c.Offset = g.pick(c.Offset, g.near(g.pick(s.Epochs...).Offset))
	}
	return c
}

// subset returns a random set of brokers. It always includes the leader, and leaves out each other broker with probability
// 1/n.
func (g *generator) subset(n int) kafka.Set {
	var set kafka.Set
	for broker := range g.config.Brokers {
		if broker == kafka.Leader || !g.OneIn(n) {
			set = set.With(broker)
		}
	}
	return set
}
