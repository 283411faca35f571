package failover

import (
	"slices"

	"isrgrade/reference"
)

// This file converts a State to and from a row: a flat list of small integers, in which form the searches for test
// traces store and compare states.
//
// STATUS prints absolute epochs, offsets and record names, so a search cannot treat states that differ
// only by a shift of those numbers as equal. A row therefore stores each value exactly. An absent
// value, such as an unused slot of a list, is stored as 0. Numbers that can be Nobody or Unknown (-1)
// are stored plus 1.

const (
	maxRecords = 3  // a row can encode at most this many records, whether in one log, in one list or in the whole state
	maxEpochs  = 30 // the highest epoch that a record in a log may have, if the state is to be encoded as a row
)

// fields describes the numbers in a row. This track has an exam of its own, and the search for shortest traces only
// needs to know that every value counts as different, so all fields are alike.
func fields(c *Config) []reference.Field {
	start := Begin(c)
	numbers, _ := row(c, &start, nil)
	return slices.Repeat([]reference.Field{{Kind: reference.FieldSmall}}, len(numbers))
}

// rowWriter encodes a State as a row, a flat list of integers. Its field fits becomes false if the state is too large to be
// encoded.
type rowWriter struct {
	row  []int64
	fits bool
}

func (w *rowWriter) add(numbers ...int) {
	for _, number := range numbers {
		w.row = append(w.row, int64(number))
	}
}

func (w *rowWriter) flag(set bool) { w.row = append(w.row, reference.Bit(set)) }

// list appends a list of n elements, padded with zeros to maxRecords numbers. The function code returns
// the number that encodes element i.
func (w *rowWriter) list(n int, code func(i int) int) {
	w.fits = w.fits && n <= maxRecords
	for i := range maxRecords {
		if i < n {
			w.add(code(i))
		} else {
			w.add(0)
		}
	}
}

// pair encodes a record and a second number, position, as a single positive number. position is the record's epoch for
// an entry of a log, and the record's offset for a waiting request.
func (w *rowWriter) pair(position int, record Record) int {
	w.fits = w.fits && record < maxRecords && position <= maxEpochs
	return 1 + position*maxRecords + int(record)
}

func (w *rowWriter) records(records []Record) {
	w.list(len(records), func(i int) int { return 1 + int(records[i]) })
}

// row appends the encoding of a state to numbers. It reports false if the state has too many records or epochs to be
// encoded. Whether a broker shut down cleanly (Broker.Clean) is stored only where it affects later commands: for a
// broker that is down, in a trace whose header says "ELR on".
func row(c *Config, s *State, numbers []int64) ([]int64, bool) {
	w := rowWriter{row: numbers, fits: true}
	// Leader and Last (the last known leader) can be Nobody, which is -1, so they are stored plus 1.
	w.add(s.Leader+1, s.Epoch, s.Last+1, s.Start)
	w.list(len(s.Waiting), func(i int) int { return w.pair(s.Waiting[i].Offset, s.Waiting[i].Record) })
	w.records(s.Acknowledged)
	w.records(s.Lost)
	for i := range s.Brokers {
		b := &s.Brokers[i]
		w.list(len(b.Log), func(k int) int { return w.pair(int(b.Log[k].Epoch), b.Log[k].Record) })
		// Known, the broker's log end offset as the leader knows it, can be Unknown, which is -1, so it is stored plus
		// 1.
		w.add(b.HW, b.Known+1)
		w.flag(b.Up)
		w.flag(b.InISR)
		w.flag(b.Eligible)
		w.flag(b.Clean && !b.Up && c.ELR)
	}
	return w.row, w.fits
}

// rowReader reads, one after another, the numbers of a row, the flat list of integers that encodes a State.
type rowReader struct{ row []int64 }

func (r *rowReader) number() int {
	number := r.row[0]
	r.row = r.row[1:]
	return int(number)
}

func (r *rowReader) flag() bool { return r.number() == 1 }

// list reads a list that rowWriter.list wrote. A slot that holds 0 is empty. For every other slot, list calls visit
// with the stored number minus 1, which undoes the 1 that the writer added.
func (r *rowReader) list(visit func(code int)) {
	for range maxRecords {
		if code := r.number(); code > 0 {
			visit(code - 1)
		}
	}
}

func (r *rowReader) records(records []Record) []Record {
	r.list(func(code int) { records = append(records, Record(code)) })
	return records
}

// setRow overwrites s with the state that numbers encodes. It is the inverse of the function row.
func setRow(_ *Config, s *State, numbers []int64) {
	r := rowReader{numbers}
	s.Leader, s.Epoch, s.Last, s.Start = r.number()-1, r.number(), r.number()-1, r.number()
	// A row does not store NoneBelow, a lower bound on the offsets of the waiting requests, because 0 is always valid.
	s.Waiting, s.NoneBelow = s.Waiting[:0], 0
	r.list(func(code int) {
		s.Waiting = append(s.Waiting, Request{code / maxRecords, Record(code % maxRecords)})
	})
	s.Acknowledged = r.records(s.Acknowledged[:0])
	s.Lost = r.records(s.Lost[:0])
	for i := range s.Brokers {
		r.broker(&s.Brokers[i])
	}
}

func (r *rowReader) broker(b *Broker) {
	// A row does not store Mixed. Append sets it again if the epochs in the log are out of order.
	b.Log, b.Mixed = b.Log[:0], false
	r.list(func(code int) { b.Append(Entry{int32(code / maxRecords), Record(code % maxRecords)}) })
	b.HW, b.Known = r.number(), r.number()-1
	b.Up, b.InISR, b.Eligible, b.Clean = r.flag(), r.flag(), r.flag(), r.flag()
}

// Key returns a string that identifies a state, for use as a map key. Two states with the same key behave the same
// under all later commands. The state must be small enough to be encoded as a row (see row.go).
func Key(c *Config, s *State) string {
	var key []byte
	numbers, _ := row(c, s, nil)
	for _, number := range numbers {
		key = append(key, byte(number))
	}
	return string(key)
}
