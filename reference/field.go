package reference

// Field describes one number in a row. A row is a track's state flattened into a []int64, so that
// code that searches for test traces can store and compare states without knowing their type. An
// exhaustive search enumerates the rows of a bounded model: a small version of the track, in which
// each field has only a few values.
type Field struct {
	Name   string // the name used in replies or in the exercise: "LEO", "lastCaughtUpTime"
	Broker int    // the broker that the field belongs to: an index in Config.Brokers, or OfPartition
	Kind   FieldKind
	// Base is the number of values that the field takes in a bounded model (see [Field]). A track that has an
	// exam of its own (gen.ExamModel.Tour) does not need it.
	Base int
	// Capped says what a search for test traces does if the field has a value outside the range that Base sets. If
	// Capped is set, the search uses the largest value in the range instead; otherwise it skips the state. Fields of
	// kind FieldAge and FieldDeadline are always capped.
	Capped bool
}

// OfPartition is the value of Field.Broker for a field that belongs to the whole partition.
const OfPartition = -1

// FieldKind declares how the rules use a field. The searches for test traces use it to treat some of the field's values
// as equivalent, which keeps the number of states small. If the rules use a field in another way than declared, a
// search may miss states.
type FieldKind uint8

// The kinds of fields.
const (
	FieldOffset   FieldKind = iota // an offset that is only compared with or set to other offsets
	FieldAge                       // a past time; only its age matters, and all ages above a bound are equivalent
	FieldDeadline                  // a future time or Missing; passed deadlines are equivalent, as are distant ones
	FieldID                        // an id, or Missing; only its order relative to other ids matters
	FieldFlag                      // 0 or 1
	FieldSmall                     // a small integer with Field.Base possible values, all of which count as different
)

// Bit returns 1 for true and 0 for false. A reply and a flattened state (see [Field]) store a bool in this form.
func Bit(set bool) int64 {
	if set {
		return 1
	}
	return 0
}
