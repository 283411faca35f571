package failover

// RecordSet is a bit set of records.
type RecordSet []uint64

const wordBits = 64

// Has reports whether record is in s.
func (s RecordSet) Has(record Record) bool {
	word, bit := int(record)/wordBits, record%wordBits
	return word < len(s) && s[word]&(1<<bit) != 0
}

// With adds record and, like append, returns the updated set.
func (s RecordSet) With(record Record) RecordSet {
	word, bit := int(record)/wordBits, record%wordBits
	for word >= len(s) {
		s = append(s, 0)
	}
	s[word] |= 1 << bit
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

func recordSetOf(records []Record) RecordSet {
	var set RecordSet
	for _, record := range records {
		set = set.With(record)
	}
	return set
}
