package main

import (
	"isrgrade/internal/limits"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/isr"
	"isrgrade/reference/kafka"
	"isrgrade/reference/produce"
)

// begin chooses a random header for a trace of the given track, and stores it in d.config. It returns a function that
// proposes a random command with a given verb. The caller must check the command, which may be invalid.
func (d *drawer) begin(track string) func(verb string) reference.Command {
	ids := d.brokerIDs()
	switch track {
	case "kafka":
		d.beginKafka(ids)
		return func(verb string) reference.Command { return kafka.ToGeneric(d.kafkaCommand(verb)) }
	case "failover":
		config := failover.Config{MinISR: d.minISR(len(ids)), Replicas: ids, ELR: d.OneIn(2), Names: &reference.NameTable{}}
		d.config = failover.Header(config)
		return func(verb string) reference.Command { return failover.ToGeneric(d.failoverCommand(verb)) }
	}
	d.config = isr.Header(isr.Config{LagMax: d.unit, MinISR: d.minISR(len(ids)), Replicas: ids})
	// The remaining tracks are isr and produce. The three commands of isr are also the first three of produce, so
	// produceCommand serves both.
	leos := []int64{0}
	return func(verb string) reference.Command {
		leo, hw := isr.LEOOf(d.validator), int64(0)
		if v, ok := d.validator.(*produce.Validator); ok {
			leo, hw = v.State().LeaderLEO(), v.State().HW
		}
		if leo != leos[len(leos)-1] {
			leos = append(leos, leo)
		}
		recent := leos[max(0, len(leos)-3):]
		return d.produceCommand(verb, pick(d, leo, leo, d.near(recent...), d.near(recent...), d.near(hw), d.upTo(leo)), hw).ToGeneric()
	}
}

func (d *drawer) produceCommand(verb string, fetchOffset, hw int64) produce.Command {
	c := produce.Command{Kind: produce.Status, Time: d.now}
	switch verb {
	case "APPEND":
		c.Kind, c.Records = produce.Append, d.count()
	case "FETCH":
		c.Kind, c.Follower, c.Offset = produce.Fetch, d.broker(), fetchOffset
	case "PRODUCE":
		c.Kind, c.ID, c.Timeout = produce.Produce, d.magnitude(limits.RequestID), d.duration()
		c.Acks, c.Records = produce.Acks(pick(d, 0, 1, 2, 2, 2)), d.count()
	case "CONSUME":
		c.Kind, c.ID, c.Timeout = produce.Consume, d.magnitude(limits.RequestID), d.duration()
		c.Offset = pick(d, 0, hw, d.near(hw), d.upTo(hw))
		c.Min = pick(d, 0, d.count(), d.near(hw-c.Offset), d.near(hw-c.Offset+d.count()), d.magnitude(limits.Offset))
	case "RESIGN":
		// Little can happen once the leader has resigned, so most proposals of RESIGN become STATUS.
		if d.OneIn(6) {
			c.Kind = produce.Resign
		}
	}
	return c
}

func (d *drawer) failoverCommand(verb string) failover.Command {
	state, _ := failover.StateOf(d.validator)
	c := failover.Command{Broker: d.broker()}
	c.Kind = map[string]failover.Kind{
		"PRODUCE": failover.Produce, "FETCH": failover.Fetch, "CRASH": failover.Crash, "STOP": failover.Stop,
		"START": failover.Start, "RESTART": failover.Restart, "STATUS": failover.Status,
		"ELECT": pick(d, failover.ElectPreferred, failover.ElectUnclean),
	}[verb]
	switch c.Kind {
	case failover.Produce:
		c.Record = failover.Record(d.config.Names.Add(d.name()))
	case failover.Crash, failover.Restart:
		c.Lost = pick(d, 0, 0, 1, d.Between(0, state.Brokers[c.Broker].LEO()))
	}
	return c
}

func (d *drawer) name() string {
	name := make([]byte, pick(d, 1, 2, 2, 3, d.Between(1, int(d.limits[limits.Name]))))
	for i := range name {
		name[i] = pick(d, []byte("019aAmz")...)
	}
	return string(name)
}

func (d *drawer) beginKafka(ids []int64) {
	c := kafka.Config{LagMax: d.unit, MinISR: int64(d.minISR(len(ids) + 1)), Log: pick(d, 0, d.count())}
	c.HW = pick(d, 0, c.Log, d.upTo(c.Log))
	for _, id := range ids {
		c.Brokers = append(c.Brokers, kafka.Broker{ID: id, Epoch: d.magnitude(limits.Epoch)})
	}
	d.config = *c.ToGeneric()
	d.now += c.LagMax + 1
}

func (d *drawer) kafkaCommand(verb string) kafka.Command {
	s := kafka.StateOf(d.validator)
	c := kafka.Command{Kind: kafka.Status, Broker: d.broker()}
	switch verb {
	case "LEADER":
		c.Kind, c.Replicas = kafka.Lead, d.subset(d.rarity)
		c.ISR = c.Replicas & d.subset(3)
		c.Epoch = max(1, d.near(s.Epoch, s.Epoch+1, s.Epoch+d.magnitude(limits.Epoch)/64))
		c.Version = d.near(s.Version, s.Version+1, s.Version+d.magnitude(limits.Epoch)/64)
	case "BROKER":
		c.Kind, c.Health = kafka.Register, pick(d, kafka.Alive, kafka.Alive, kafka.Fenced, kafka.ShuttingDown)
		c.BrokerEpoch = s.Metadata[c.Broker].Epoch + pick(d, 0, 0, 1, d.upTo(200))
	case "APPEND":
		c.Kind, c.Records, c.All = kafka.Append, d.count(), !d.OneIn(3)
	case "FETCH":
		return d.kafkaFetch(s, c.Broker)
	case "CHECK":
		c.Kind = kafka.Check
	case "ANSWER":
		c.Kind, c.Answer = kafka.Respond, pick(d, kafka.OK, kafka.Answer(d.Between(int(kafka.OK), int(kafka.UnknownServerError))))
	}
	return c
}

func (d *drawer) kafkaFetch(s *kafka.State, broker int) kafka.Command {
	c := kafka.Command{Kind: kafka.Fetch, Broker: broker, BrokerEpoch: s.Metadata[broker].Epoch, Epoch: s.Epoch, Last: kafka.Unknown}
	follower := s.Followers[broker]
	c.Offset = pick(d, s.LEO, d.near(s.LEO, s.HW, s.Start, follower.LEO, follower.LastFetchLeaderLEO, d.upTo(s.LEO)))
	if d.unusual() {
		c.BrokerEpoch = d.near(c.BrokerEpoch, follower.BrokerEpoch, d.magnitude(limits.Epoch))
	}
	if d.unusual() {
		c.Epoch = d.near(c.Epoch, d.magnitude(limits.Epoch))
	}
	if len(s.Epochs) > 0 && d.OneIn(3) {
		c.Last = d.near(pick(d, s.Epochs...).Epoch, s.Epoch, 0)
		c.Offset = pick(d, c.Offset, d.near(pick(d, s.Epochs...).Offset))
	}
	return c
}

// subset returns a random set of brokers. It always includes the leader, and leaves out each other broker with probability
// 1/n.
func (d *drawer) subset(n int) kafka.Set {
	var set kafka.Set
	for broker := range d.config.Brokers {
		if broker == kafka.Leader || !d.OneIn(n) {
			set = set.With(broker)
		}
	}
	return set
}
