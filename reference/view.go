package reference

// View is a state prepared for display in reports and the playground. Grading and
// searches do not use it.
type View struct {
	Facts   []Fact       // of the partition: the HW, the leader's epoch
	Brokers []BrokerView // in the order of Config.Brokers
	Waiting []string     // descriptions of the waiting requests, oldest first
}

// Fact is a named value of the state, using the exercise's terms.
type Fact struct {
	Name, Value string
	// Past is set if Value is a past time in ms, which is best shown with its age.
	Past bool
}

// The labels of the reply fields that also appear in a View, so that a picture can
// compare them with what a program printed.
const (
	LabelLEO = "LEO"
	LabelHW  = "HW"
	LabelISR = "ISR"
)

// BrokerView is the state of one broker, drawn as one lane of a picture.
type BrokerView struct {
	Leads, InISR, Down bool
	Also               string // extra status: "eligible", "fenced"; "" for none
	LEO                int64  // records; Missing where the track has none for this broker
	HW                 int64  // this broker's own HW, in records; Missing if it has none
	// Log holds the LEO records if the track distinguishes them, or nil if it only
	// counts.
	Log   []Entry
	Facts []Fact // other state of the broker
}

// Entry is a record in a log.
type Entry struct {
	Name  string
	Epoch int64  // of the leader that wrote it
	Fate  string // "acknowledged", "lost"; "" for neither
}
