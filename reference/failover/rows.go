package failover

import "isrgrade/reference"

// STATUS prints absolute epochs, offsets and names, so a search cannot normalize them.
// Each value in a row is therefore a small exact number, with 0 for an absent one.
const (
	maxRecords = 3 // per log, per list and in total; a state with more has no row
	maxEpochs  = 30
)

// The number of values that each field can have in the bounded model.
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

// rowWriter writes the numbers of a row.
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

// list adds the codes of a list's elements, padded with 0.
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

// paired encodes a record together with its epoch or offset.
func (p *rowWriter) paired(high int, record Record) int {
	p.fits = p.fits && record < maxRecords && high <= maxEpochs
	return 1 + high*maxRecords + int(record)
}

func (p *rowWriter) records(records []Record) {
	p.list(len(records), func(i int) int { return 1 + int(records[i]) })
}

// row encodes a state, and returns false if it has too many records or epochs. Clean is
// encoded only where it matters: for a broker that is down, with ELR on.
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

// list calls take with the code of each element.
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

// Key returns a string that is equal for exactly those states that behave the same from
// now on. The state must fit in a row.
func Key(c *Config, s *State) string {
	var key []byte
	numbers, _ := row(c, s, nil)
	for _, number := range numbers {
		key = append(key, byte(number))
	}
	return string(key)
}
