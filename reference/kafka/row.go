package kafka

import "isrgrade/reference"

// This file converts a State to and from a row: a flat list of integers, in which form the searches for test traces
// store and compare states. The function fields describes the numbers of a row, in the order in which the function row
// writes them.

// A row holds at most this many elements of State.Epochs (where each leader epoch began) and State.Waiting
// (the unanswered appends).
const (
	epochSlots   = 3
	waitingSlots = 2
)

// A row has a fixed number of slots for the elements of State.Epochs and of State.Waiting. Each slot begins with one of
// these flags, which reports whether it holds an element. The rest of an unused slot is filled with placeholders, so that
// equal states have equal rows.
const slotUnused, slotUsed = 0, 1

// fields describes each number in a row, which is a State flattened into a []int64. The partition's own values come
// first, then the slots for State.Epochs and State.Waiting, then the values of each broker. This track has an exam of
// its own, and the search for shortest traces only needs to know which fields are times.
func fields(c *Config) []reference.Field {
	var all []reference.Field
	add := func(broker int, kind reference.FieldKind, names ...string) {
		for _, name := range names {
			all = append(all, reference.Field{Name: name, Broker: broker, Kind: kind})
		}
	}
	const partition, number = reference.OfPartition, reference.FieldSmall
	add(partition, number, "LEO", "HW", "start", "leader epoch", "VERSION")
	add(partition, number, "PENDING", "request", "request is current", "request's version")
	for range epochSlots {
		add(partition, number, "epoch is known", "known epoch", "known epoch's first offset")
	}
	for range waitingSlots {
		add(partition, number, "append waits", "append's first offset", "append's last offset", "acks all")
	}
	for broker := range c.Brokers {
		add(broker, number, "replica", "in ISR", "pending", "asked for")
		add(broker, number, "health", "broker epoch", "LEO is known", "LEO")
		add(broker, reference.FieldAge, "lastCaughtUpTime", "lastFetchTime")
		add(broker, number, "lastFetchLeaderLEO", "has fetched", "broker epoch of its fetch")
	}
	return all
}

// row appends the encoding of a state to the given slice. It reports false if the state has more epochs
// or waiting appends than a row has slots.
func row(c *Config, s *State, row []int64) ([]int64, bool) {
	if len(s.Epochs) > epochSlots || len(s.Waiting) > waitingSlots {
		return row, false
	}
	row = append(row, s.LEO, s.HW, s.Start, s.Epoch, s.Version, int64(s.Pending.Kind),
		reference.Bit(s.Request.Open), reference.Bit(s.Request.Current), s.Request.Version)
	for i := range epochSlots {
		if i < len(s.Epochs) {
			row = append(row, slotUsed, s.Epochs[i].Epoch, s.Epochs[i].Offset)
		} else {
			row = append(row, slotUnused, s.Epoch, s.LEO)
		}
	}
	for i := range waitingSlots {
		if i < len(s.Waiting) {
			row = append(row, slotUsed, s.Waiting[i].First, s.Waiting[i].Last, reference.Bit(s.Waiting[i].All))
		} else {
			row = append(row, slotUnused, s.LEO, s.LEO, reference.Bit(false))
		}
	}
	for broker := range c.Brokers {
		row = appendBrokerRow(s, broker, row)
	}
	return row, true
}

// appendBrokerRow appends the values of one broker to a row. It encodes an unknown value as a cleared
// flag and a fixed placeholder, so that equal states have equal rows.
func appendBrokerRow(s *State, broker int, row []int64) []int64 {
	f, metadata := s.Followers[broker], s.Metadata[broker]
	leo, epoch := f.LEO, f.BrokerEpoch
	if leo == Unknown {
		leo = s.LEO
	}
	if epoch == Unknown {
		epoch = metadata.Epoch
	}
	return append(row, reference.Bit(s.Replicas.Has(broker)), reference.Bit(s.ISR.Has(broker)), reference.Bit(s.Pending.Brokers.Has(broker)),
		reference.Bit(s.Request.ISR.Has(broker)), int64(metadata.Health), metadata.Epoch, reference.Bit(f.LEO != Unknown), leo,
		f.LastCaughtUpTime, f.LastFetchTime, f.LastFetchLeaderLEO, reference.Bit(f.BrokerEpoch != Unknown), epoch)
}

// rowReader reads the numbers of a row (a State flattened into a []int64) one at a time, from left to right.
type rowReader []int64

func (r *rowReader) next() int64 {
	value := (*r)[0]
	*r = (*r)[1:]
	return value
}

func (r *rowReader) flag() bool { return r.next() == 1 }

// setRow overwrites s with the state that the given row encodes. It is the inverse of the function row.
func setRow(c *Config, s *State, row []int64) {
	r := rowReader(row)
	s.LEO, s.HW, s.Start, s.Epoch, s.Version = r.next(), r.next(), r.next(), r.next(), r.next()
	s.Pending, s.Request = Change{Kind: ChangeKind(r.next())}, Request{Open: r.flag(), Current: r.flag(), Version: r.next()}
	s.Epochs, s.Waiting, s.Replicas, s.ISR = s.Epochs[:0], s.Waiting[:0], 0, 0
	for range epochSlots {
		if used, entry := r.flag(), (EpochStart{r.next(), r.next()}); used {
			s.Epochs = append(s.Epochs, entry)
		}
	}
	for range waitingSlots {
		if used, entry := r.flag(), (Produced{r.next(), r.next(), r.flag()}); used {
			s.Waiting = append(s.Waiting, entry)
		}
	}
	for broker := range c.Brokers {
		setBrokerRow(s, broker, &r)
	}
}

func setBrokerRow(s *State, broker int, r *rowReader) {
	for _, set := range []*Set{&s.Replicas, &s.ISR, &s.Pending.Brokers, &s.Request.ISR} {
		if r.flag() {
			*set = set.With(broker)
		}
	}
	s.Metadata[broker].Health, s.Metadata[broker].Epoch = Health(r.next()), r.next()
	leoKnown := r.flag()
	f := Follower{LEO: r.next(), LastCaughtUpTime: r.next(), LastFetchTime: r.next(), LastFetchLeaderLEO: r.next()}
	fetched := r.flag()
	f.BrokerEpoch = r.next()
	if !leoKnown {
		f.LEO = Unknown
	}
	if !fetched {
		f.BrokerEpoch = Unknown
	}
	s.Followers[broker] = f
}
