package failover

// RecordSet is a bit set of records.
type RecordSet []uint64

// Has reports whether record is in s.
func (s RecordSet) Has(record Record) bool {
	block := int(record) >> 6
	return block < len(s) && s[block]>>(record&63)&1 == 1
}

// With adds record and, like append, returns the updated set.
func (s RecordSet) With(record Record) RecordSet {
	for int(record)>>6 >= len(s) {
		s = append(s, 0)
	}
	s[record>>6] |= 1 << (record & 63)
	return s
}

// Records returns the set of records in the log.
func (l Log) Records() RecordSet {
	var set RecordSet
	for _, entry := range l {
		set = set.With(entry.Record)
	}
	return set
}

func setOf(records []Record) RecordSet {
	var set RecordSet
	for _, record := range records {
		set = set.With(record)
	}
	return set
}
