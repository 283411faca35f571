package isr

import "isrgrade/reference"

// This file converts a State to and from a row: a flat []int64 that the searches for test traces can
// store and compare without knowing the track. A row holds the HW, then the fields of each replica,
// leader first, then the scratch fields of the state and of each replica, and then the entries of State.Appended.

// The number of values that each field takes in the bounded model, the small version of this track
// that searches explore exhaustively. An offset is 0, 1 or 2 records behind the leader's LEO. The
// age of a timestamp goes from 0 to just past LAG_MAX, in steps of half LAG_MAX.
const (
	offsetValues = 3
	ageValues    = 4
)

// maxBatches is the number of elements of State.Appended that fit in a row (a flattened state). Only mistakes that
// depend on when records were appended store such elements, one per APPEND.
const maxBatches = 8

// RowLEO is the index of the leader's LEO in a row, the []int64 into which a State is flattened.
const RowLEO = 1

// fields describes the numbers in a row, the []int64 into which the searches for test traces flatten a State. The
// leader's own timestamps are included because some mistakes read them. [reference.Field] explains Base and Capped.
func fields(c *Config) []reference.Field {
	all := []reference.Field{
		{Name: "HW", Broker: reference.OfPartition, Kind: reference.FieldOffset, Base: offsetValues},
	}
	for i := range c.Replicas {
		all = append(all, replicaFields(i)...)
	}
	for broker := reference.OfPartition; broker < len(c.Replicas); broker++ {
		all = append(all, reference.Field{Name: "noted", Broker: broker, Kind: reference.FieldSmall, Base: 1})
	}
	for range maxBatches {
		all = append(all,
			reference.Field{Name: "end of an APPEND", Broker: Leader, Kind: reference.FieldOffset, Base: 1},
			reference.Field{Name: "time of an APPEND", Broker: Leader, Kind: reference.FieldAge, Base: 1},
		)
	}
	return all
}

// replicaFields describes the numbers that replica i contributes to a row (a flattened state). The searches measure all
// offsets from the leader's LEO, and the correct rules change none of the leader's other fields. Each field of the
// leader therefore has only one possible value (Base is 1).
func replicaFields(i int) []reference.Field {
	fields := []reference.Field{
		{Name: "LEO", Broker: i, Kind: reference.FieldOffset, Base: offsetValues},
		{Name: "lastFetchLeaderLEO", Broker: i, Kind: reference.FieldOffset, Base: offsetValues, Capped: true},
		{Name: "lastCaughtUpTime", Broker: i, Kind: reference.FieldAge, Base: ageValues},
		{Name: "lastFetchTime", Broker: i, Kind: reference.FieldAge, Base: ageValues},
		{Name: "in ISR", Broker: i, Kind: reference.FieldFlag, Base: 2},
		{Name: "fetched", Broker: i, Kind: reference.FieldFlag, Base: 1},
		{Name: "credited", Broker: i, Kind: reference.FieldFlag, Base: 1},
	}
	if i == Leader {
		for k := range fields {
			fields[k].Base = 1
		}
	}
	return fields
}

// appendRow flattens s into the numbers that fields describes, and appends them to row. It returns false if s has
// recorded more than maxBatches APPENDs.
func appendRow(_ *Config, s *State, row []int64) ([]int64, bool) {
	row = append(row, s.HW)
	for i := range s.Replicas {
		r := &s.Replicas[i]
		row = append(row, r.LEO, r.LastFetchLeaderLEO, r.LastCaughtUpTime, r.LastFetchTime, reference.Bit(r.InISR), reference.Bit(r.Fetched), reference.Bit(r.Credited))
	}
	row = append(row, s.Noted)
	for i := range s.Replicas {
		row = append(row, s.Replicas[i].Noted)
	}
	if len(s.Appended) > maxBatches {
		return row, false
	}
	for _, batch := range s.Appended {
		row = append(row, batch.End, batch.Time)
	}
	return row, true
}

// setRow overwrites s with the state that appendRow flattened into the numbers in row.
func setRow(_ *Config, s *State, row []int64) {
	const replicaLen, batchLen = 7, 2
	s.HW, row = row[0], row[1:]
	for i := range s.Replicas {
		s.Replicas[i] = Replica{
			LEO: row[0], LastFetchLeaderLEO: row[1], LastCaughtUpTime: row[2], LastFetchTime: row[3],
			InISR: row[4] == 1, Fetched: row[5] == 1, Credited: row[6] == 1,
		}
		row = row[replicaLen:]
	}
	s.Noted, row = row[0], row[1:]
	for i := range s.Replicas {
		s.Replicas[i].Noted, row = row[0], row[1:]
	}
	s.Appended = s.Appended[:0]
	for ; len(row) > 0; row = row[batchLen:] {
		s.noteBatch(row[0], row[1])
	}
}
