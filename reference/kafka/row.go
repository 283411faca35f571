package kafka

import "isrgrade/reference"

// This file converts a State to and from a row: a flat list of integers, in which form the searches for test traces
// store and compare states. The function fields describes the numbers of a row, in the order in which the function row
// writes them.

// An exhaustive search for test traces explores a bounded model: a small version of the track, in which each number of
// a row takes only a few values. These constants say how many values each kind of number takes. They become the Base of
// a [reference.Field].
const (
	offsetValues = 3 // an offset is 0, 1 or 2 records behind the end of the leader's log
	ageValues    = 4 // the age of a timestamp goes from 0 to just past LAG_MAX, in steps of LAG_MAX/2
	epochValues  = 2
	flagValues   = 2
	enumValues   = 3 // ChangeKind and Health have three values each
)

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
// first, then the slots for State.Epochs and State.Waiting, then the values of each broker.
func fields(c *Config) []reference.Field {
	leo := offsetField("LEO")
	// All other offsets are measured from the leader's log end offset, so this field needs only one value.
	leo.Base = 1
	partition := []reference.Field{
		shown(leo), shown(offsetField("HW")), offsetField("start"), epochField("leader epoch"), epochField("VERSION"),
		enumField("PENDING"), flagField("request"), flagField("request is current"), epochField("request's version"),
	}
	for range epochSlots {
		partition = append(partition, flagField("epoch is known"), epochField("known epoch"), offsetField("known epoch's first offset"))
	}
	for range waitingSlots {
		partition = append(partition, flagField("append waits"),
			offsetField("append's first offset"), offsetField("append's last offset"), flagField("acks all"))
	}
	all := appendFields(nil, reference.OfPartition, partition...)
	for broker := range c.Brokers {
		all = appendFields(all, broker,
			flagField("replica"), shown(flagField("in ISR")), flagField("pending"), flagField("asked for"),
			enumField("health"), epochField("broker epoch"), flagField("LEO is known"), offsetField("LEO"),
			ageField("lastCaughtUpTime"), ageField("lastFetchTime"), offsetField("lastFetchLeaderLEO"),
			flagField("has fetched"), epochField("broker epoch of its fetch"))
	}
	return all
}

// appendFields appends fields to all, and sets the Broker of each to the given one. For fields of the whole partition,
// broker is reference.OfPartition.
func appendFields(all []reference.Field, broker int, fields ...reference.Field) []reference.Field {
	for _, field := range fields {
		field.Broker = broker
		all = append(all, field)
	}
	return all
}

// shown marks a field as one that STATUS prints.
func shown(field reference.Field) reference.Field {
	field.Shown = true
	return field
}

func offsetField(name string) reference.Field {
	return reference.Field{Name: name, Kind: reference.FieldOffset, Base: offsetValues}
}

func ageField(name string) reference.Field {
	return reference.Field{Name: name, Kind: reference.FieldAge, Base: ageValues}
}

func epochField(name string) reference.Field {
	return reference.Field{Name: name, Kind: reference.FieldEpoch, Base: epochValues}
}

func flagField(name string) reference.Field {
	return reference.Field{Name: name, Kind: reference.FieldFlag, Base: flagValues}
}

func enumField(name string) reference.Field {
	return reference.Field{Name: name, Kind: reference.FieldSmall, Base: enumValues}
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
