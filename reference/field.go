package reference

// Field describes one number in a row, the flat form of a state. The exhaustive searches
// enumerate rows in a bounded model, where each field has only a few values.
type Field struct {
	Name   string // as replies or the lesson call it: "LEO", "lastCaughtUpTime"
	Broker int    // its owner: an index in Config.Brokers, or OfPartition
	Kind   FieldKind
	// Base is the number of values that the field takes in a bounded model.
	Base int
	// Capped makes a bounded model treat all larger values like the last one. Otherwise
	// it skips states with a larger value. Ages and deadlines are always capped.
	Capped bool
	Shown  bool // replies print it, so a wrong value is visible at once
}

// OfPartition is the Broker of a field that belongs to the whole partition.
const OfPartition = -1

// FieldKind declares how the rules use a field, and thus which of its values a search may
// treat as equivalent. The searches are exact only if the declaration is true.
type FieldKind uint8

// The kinds of fields.
const (
	FieldOffset   FieldKind = iota // compared with, and set to, offsets only
	FieldAge                       // a past time, used as now - value; all ages above a bound are equivalent
	FieldDeadline                  // a future time or Missing, used as value - now; all past ones are equivalent, as are all beyond a bound
	FieldEpoch                     // compared only; only its distance to the newest matters
	FieldID                        // compared only, or Missing; only its rank among the ids in the compared states matters
	FieldFlag                      // 0 or 1
	FieldSmall                     // one of Base values, no two of them equivalent
)

// Bit returns 1 for true and 0 for false, as rows and replies store them.
func Bit(set bool) int64 {
	if set {
		return 1
	}
	return 0
}
