package produce

import "isrgrade/reference"

// This file converts a State to and from a row: a flat []int64 that the searches for test traces can
// store and compare without knowing the track. A row holds the partition's fields, then each
// follower's, then maxWaiting slots for waiting producers and as many for waiting consumers, in
// order of arrival.

// The number of values that each field takes in the bounded model, the small version of this track
// that searches explore exhaustively. Offsets and record counts are 0 to 2. LAG_MAX is 1, so the
// age of a timestamp is 0, 1 or more. A deadline is missing, 0 to 2 ms ahead, or later.
const (
	offsetValues   = 3
	ageValues      = 3
	deadlineValues = 5
)

// RowLEO is the index of the leader's LEO in a row, the []int64 into which a State is flattened.
const RowLEO = 2

// maxWaiting is the number of waiting producers that a row (a flattened state) can hold. A row can hold as many waiting
// consumers.
const maxWaiting = 2

// fields describes the numbers in a row, the []int64 into which the searches for test traces flatten a State.
// [reference.Field] explains Base and Capped. Base is 1 for the fields that only mistakes use, so that the
// searches do not vary them.
func fields(c *Config) []reference.Field {
	all := []reference.Field{
		{Name: "HW", Broker: reference.OfPartition, Kind: reference.FieldOffset, Base: offsetValues},
		{Name: "resigned", Broker: reference.OfPartition, Kind: reference.FieldFlag, Base: 2},
		{Name: "LEO", Broker: Leader, Kind: reference.FieldOffset, Base: offsetValues},
	}
	for i := Leader + 1; i < len(c.Replicas); i++ {
		all = append(all,
			reference.Field{Name: "LEO", Broker: i, Kind: reference.FieldOffset, Base: offsetValues},
			reference.Field{Name: "lastFetchLeaderLEO", Broker: i, Kind: reference.FieldOffset, Base: offsetValues, Capped: true},
			reference.Field{Name: "lastCaughtUpTime", Broker: i, Kind: reference.FieldAge, Base: ageValues},
			reference.Field{Name: "lastFetchTime", Broker: i, Kind: reference.FieldAge, Base: ageValues},
			reference.Field{Name: "in ISR", Broker: i, Kind: reference.FieldFlag, Base: 2},
		)
	}
	for range maxWaiting {
		all = append(all, producerFields()...)
	}
	for range maxWaiting {
		all = append(all, consumerFields()...)
	}
	return all
}

func producerFields() []reference.Field {
	partition := reference.OfPartition
	return []reference.Field{
		{Name: "request", Broker: partition, Kind: reference.FieldID},
		{Name: "base offset", Broker: partition, Kind: reference.FieldOffset, Base: offsetValues},
		{Name: "records", Broker: partition, Kind: reference.FieldSmall, Base: 1},
		{Name: "required offset", Broker: partition, Kind: reference.FieldOffset, Base: offsetValues},
		{Name: "deadline", Broker: partition, Kind: reference.FieldDeadline, Base: deadlineValues},
		{Name: "arrival", Broker: partition, Kind: reference.FieldSmall, Base: 2 * maxWaiting},
		{Name: "ISR at arrival", Broker: partition, Kind: reference.FieldSmall, Base: 1},
		{Name: "timed out", Broker: partition, Kind: reference.FieldFlag, Base: 1},
	}
}

func consumerFields() []reference.Field {
	partition := reference.OfPartition
	return []reference.Field{
		{Name: "request", Broker: partition, Kind: reference.FieldID},
		{Name: "offset", Broker: partition, Kind: reference.FieldOffset, Base: offsetValues},
		{Name: "min", Broker: partition, Kind: reference.FieldSmall, Base: offsetValues},
		{Name: "deadline", Broker: partition, Kind: reference.FieldDeadline, Base: deadlineValues},
		{Name: "arrival", Broker: partition, Kind: reference.FieldSmall, Base: 2 * maxWaiting},
		{Name: "readable at arrival", Broker: partition, Kind: reference.FieldOffset, Base: 1},
	}
}

// appendRow flattens s and appends the numbers to row. It returns false if more requests are
// waiting than a row can hold. In place of a request's Arrival, it stores the number of waiting
// requests that arrived earlier.
func appendRow(_ *Config, s *State, row []int64) ([]int64, bool) {
	if len(s.Producers) > maxWaiting || len(s.Consumers) > maxWaiting {
		return row, false
	}
	row = append(row, s.HW, reference.Bit(s.Resigned), s.LeaderLEO())
	for i := Leader + 1; i < len(s.Replicas); i++ {
		f := &s.Replicas[i]
		row = append(row, f.LEO, f.LastFetchLeaderLEO, f.LastCaughtUpTime, f.LastFetchTime, reference.Bit(f.InISR))
	}
	// The row has maxWaiting slots for producers and as many for consumers, with the numbers in the order of
	// producerFields and consumerFields. An unused slot has Missing as its id and deadline, the leader's LEO as its
	// offsets, and 0 elsewhere.
	leo := s.LeaderLEO()
	for i := range maxWaiting {
		if i >= len(s.Producers) {
			row = append(row, reference.Missing, leo, 0, leo, reference.Missing, 0, 0, 0)
			continue
		}
		p := &s.Producers[i]
		row = append(row, p.ID, p.Base, p.Records, p.Need, p.Deadline, s.arrivalRank(p.Arrival), packBits(p.Members), reference.Bit(p.TimedOut))
	}
	for i := range maxWaiting {
		if i >= len(s.Consumers) {
			row = append(row, reference.Missing, leo, 0, reference.Missing, 0, leo)
			continue
		}
		consumer := &s.Consumers[i]
		readable := consumer.Readable
		if readable == Unset {
			readable = leo
		}
		row = append(row, consumer.ID, consumer.Offset, consumer.Min, consumer.Deadline, s.arrivalRank(consumer.Arrival), readable)
	}
	return row, true
}

// arrivalRank returns the number of waiting requests that arrived before the request whose Arrival is arrival.
func (s *State) arrivalRank(arrival int64) int64 {
	rank := int64(0)
	for i := range s.Producers {
		rank += reference.Bit(s.Producers[i].Arrival < arrival)
	}
	for i := range s.Consumers {
		rank += reference.Bit(s.Consumers[i].Arrival < arrival)
	}
	return rank
}

// setRow overwrites s with the state that appendRow flattened into the numbers in row.
func setRow(_ *Config, s *State, row []int64) {
	const partitionLen, followerLen, producerLen, consumerLen = 3, 5, 8, 6
	s.HW, s.Resigned, s.Replicas[Leader].LEO = row[0], row[1] == 1, row[2]
	row = row[partitionLen:]
	for i := Leader + 1; i < len(s.Replicas); i++ {
		f := &s.Replicas[i]
		f.LEO, f.LastFetchLeaderLEO, f.LastCaughtUpTime, f.LastFetchTime, f.InISR = row[0], row[1], row[2], row[3], row[4] == 1
		row = row[followerLen:]
	}
	s.Producers, s.Consumers = s.Producers[:0], s.Consumers[:0]
	s.Arrivals = 2 * maxWaiting // a new request must get a larger Arrival than all those that the row restores
	for range maxWaiting {
		if row[0] != reference.Missing {
			s.Producers = append(s.Producers, Producer{
				ID: row[0], Base: row[1], Records: row[2], Need: row[3], Deadline: row[4], Arrival: row[5],
				Members: unpackBits(row[6], len(s.Replicas)), TimedOut: row[7] == 1,
			})
		}
		row = row[producerLen:]
	}
	for range maxWaiting {
		if row[0] != reference.Missing {
			s.Consumers = append(s.Consumers, Consumer{
				ID: row[0], Offset: row[1], Min: row[2], Deadline: row[3], Arrival: row[4], Readable: row[5],
			})
		}
		row = row[consumerLen:]
	}
}

// packBits returns members as a bit mask.
func packBits(members []bool) int64 {
	bits := int64(0)
	for i, isMember := range members {
		bits |= reference.Bit(isMember) << i
	}
	return bits
}

// unpackBits is the inverse of packBits. It returns nil if no bit is set.
func unpackBits(bits int64, replicas int) []bool {
	if bits == 0 {
		return nil
	}
	members := make([]bool, replicas)
	for i := range members {
		members[i] = bits>>i&1 == 1
	}
	return members
}
