package reference

// View is a state prepared for display in reports and the playground. Grading and
// searches do not use it.
type View struct {
	Facts   []Fact       // facts about the whole partition, such as the HW or the leader's epoch
	Brokers []BrokerView // in the order of Config.Brokers
	Waiting []string     // descriptions of the waiting requests, oldest first
}

// Fact is a named value of the state, using the exercise's terms.
type Fact struct {
	Name, Value string
	// Past is set if Value is a past time in ms. A display should then also show how long ago it
	// was.
	Past bool
}

// The labels of the reply fields whose values also appear in a View. The timeline in a report uses them
// to match a program's output with the correct state.
const (
	LabelLEO = "LEO"
	LabelHW  = "HW"
	LabelISR = "ISR"
)

// LabelWrites is the label of the field that reports whether writes are accepted.
const LabelWrites = "WRITES"

// BrokerView is the state of one broker, prepared for display.
type BrokerView struct {
	Leads, InISR, Down bool
	Also               string // a further status of the broker, such as "eligible" or "fenced", or ""
	LEO                int64  // the broker's log end offset, or Missing if the track does not know it
	HW                 int64  // the broker's own high watermark, or Missing if it has none
	// Log holds the records in the broker's log. It is nil if the track only counts records and
	// does not tell them apart.
	Log   []Entry
	Facts []Fact // other state of the broker
}

// Entry is a record in a log.
type Entry struct {
	Name  string
	Epoch int64  // the epoch of the leader that wrote the record
	Fate  string // what has happened to the record: "acknowledged", "lost", or "" for neither
}
