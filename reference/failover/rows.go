package failover

import "isrgrade/reference"

// This file converts a State to and from a row: a flat list of small integers that the exhaustive
// searches use to store and compare states.
//
// STATUS prints absolute epochs, offsets and record names, so a search cannot treat states that differ
// only by a shift of those numbers as equal. A row therefore stores each value exactly. An absent
// value, such as an unused slot of a list, is stored as 0.

const (
	maxRecords = 3 // the most records in a log, in a list and in total; a larger state cannot be encoded
	maxEpochs  = 30
)

// The number of different values that each kind of field can take in a bounded model, which is the
// finite set of states that a search explores.
const (
	baseOfEpoch  = 8
	baseOfOffset = maxRecords + 1
	baseOfRecord = maxRecords + 1
	baseOfEntry  = 1 + baseOfEpoch*maxRecords
	baseOfWait   = 1 + baseOfOffset*maxRecords
)

type fieldList []reference.Field

func (d *fieldList) one(name string, broker, base int, shown bool) {
	*d = append(*d, reference.Field{Name: name, Broker: broker, Kind: reference.FieldSmall, Base: base, Shown: shown})
}

func (d *fieldList) list(name string, broker, base int, shown bool) {
	for range maxRecords {
		d.one(name, broker, base, shown)
	}
}

func fields(c *Config) []reference.Field {
	var d fieldList
	brokers := len(c.Replicas)
	d.one("leader", reference.OfPartition, brokers+1, true)
	d.one("leader epoch", reference.OfPartition, baseOfEpoch, true)
	d.one("last leader", reference.OfPartition, brokers+1, true)
	d.one("epoch start", reference.OfPartition, baseOfOffset, false)
	d.list("waiting", reference.OfPartition, baseOfWait, false)
	d.list("acknowledged", reference.OfPartition, baseOfRecord, false)
	d.list("lost", reference.OfPartition, baseOfRecord, true)
	for i := range c.Replicas {
		d.list("log", i, baseOfEntry, true)
		d.one("HW", i, baseOfOffset, true)
		d.one("known LEO", i, baseOfOffset+1, false)
		for _, flag := range []string{"up", "in ISR", "eligible"} {
			d.one(flag, i, 2, true)
		}
		d.one("clean", i, 2, false)
	}
	return d
}

// rowWriter builds a row. Its fits field becomes false if the state is too large to be encoded.
type rowWriter struct {
	row  []int64
	fits bool
}

func (p *rowWriter) add(numbers ...int) {
	for _, number := range numbers {
		p.row = append(p.row, int64(number))
	}
}

func (p *rowWriter) flag(set bool) { p.row = append(p.row, reference.Bit(set)) }

// list appends a list of n elements, padded with zeros to maxRecords numbers. The function code returns
// the number that encodes element i.
func (p *rowWriter) list(n int, code func(i int) int) {
	p.fits = p.fits && n <= maxRecords
	for i := range maxRecords {
		if i < n {
			p.add(code(i))
		} else {
			p.add(0)
		}
	}
}

// paired encodes a record and its epoch or offset, given as high, in a single positive number.
func (p *rowWriter) paired(high int, record Record) int {
	p.fits = p.fits && record < maxRecords && high <= maxEpochs
	return 1 + high*maxRecords + int(record)
}

func (p *rowWriter) records(records []Record) {
	p.list(len(records), func(i int) int { return 1 + int(records[i]) })
}

// row appends the encoding of a state to numbers. It reports false if the state has too many records or
// epochs to be encoded. Broker.Clean is stored only where it affects behaviour: for a broker that is
// down, when the header says "ELR on".
func row(c *Config, s *State, numbers []int64) ([]int64, bool) {
	p := rowWriter{row: numbers, fits: true}
	p.add(s.Leader+1, s.Epoch, s.Last+1, s.Start)
	p.list(len(s.Waiting), func(i int) int { return p.paired(s.Waiting[i].Offset, s.Waiting[i].Record) })
	p.records(s.Acknowledged)
	p.records(s.Lost)
	for i := range s.Brokers {
		b := &s.Brokers[i]
		p.list(len(b.Log), func(k int) int { return p.paired(int(b.Log[k].Epoch), b.Log[k].Record) })
		p.add(b.HW, b.Known+1)
		p.flag(b.Up)
		p.flag(b.InISR)
		p.flag(b.Eligible)
		p.flag(b.Clean && !b.Up && c.ELR)
	}
	return p.row, p.fits
}

// rowReader reads the numbers of a row.
type rowReader struct{ row []int64 }

func (u *rowReader) number() int {
	number := u.row[0]
	u.row = u.row[1:]
	return int(number)
}

func (u *rowReader) flag() bool { return u.number() == 1 }

// list reads a list that rowWriter.list wrote. For each element it calls the given function with the
// stored number minus 1.
func (u *rowReader) list(take func(code int)) {
	for range maxRecords {
		if code := u.number(); code > 0 {
			take(code - 1)
		}
	}
}

func (u *rowReader) records(records []Record) []Record {
	u.list(func(code int) { records = append(records, Record(code)) })
	return records
}

func setRow(_ *Config, s *State, numbers []int64) {
	u := rowReader{numbers}
	s.Leader, s.Epoch, s.Last, s.Start = u.number()-1, u.number(), u.number()-1, u.number()
	s.Waiting, s.NoneBelow = s.Waiting[:0], 0
	u.list(func(code int) {
		s.Waiting = append(s.Waiting, Request{code / maxRecords, Record(code % maxRecords)})
	})
	s.Acknowledged = u.records(s.Acknowledged[:0])
	s.Lost = u.records(s.Lost[:0])
	for i := range s.Brokers {
		u.broker(&s.Brokers[i])
	}
}

func (u *rowReader) broker(b *Broker) {
	b.Log, b.Mixed = b.Log[:0], false
	u.list(func(code int) { b.Take(Entry{int32(code / maxRecords), Record(code % maxRecords)}) })
	b.HW, b.Known = u.number(), u.number()-1
	b.Up, b.InISR, b.Eligible, b.Clean = u.flag(), u.flag(), u.flag(), u.flag()
}

// Key returns a string that identifies a state. Two states have the same key exactly if they behave the
// same under all later commands. The state must be small enough to be encoded as a row.
func Key(c *Config, s *State) string {
	var key []byte
	numbers, _ := row(c, s, nil)
	for _, number := range numbers {
		key = append(key, byte(number))
	}
	return string(key)
}
