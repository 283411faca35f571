package cases

// Button is a command that a user of the playground can add to a trace.
type Button struct {
	Label string // the text on the button, such as "fetch"
	// Line is the command without its time. It may contain placeholders: {broker} is the id of the
	// button's broker, {end} is the end offset of the leader's log, and {unused} is a number that
	// the trace has not used. {number}, which Label may contain too, is the number that the user has entered.
	// Any other name in braces, such as {HW}, stands for the value of that name in the displayed state of the
	// broker or the partition.
	//
	// If Line contains {broker}, each broker gets its own button. Otherwise there is one button for
	// the whole partition.
	Line string
	// ByItself means that the playground's running cluster sends this command as time passes, whenever it is valid.
	// The brokers' commands come first, and then those of the partition, in the order of their buttons.
	ByItself bool
}

// Shortcut is a button at the top of the playground that shows a mistake, or a scene with or without one.
type Shortcut struct {
	Group   string `json:"group"` // the heading of its row
	Label   string `json:"label"`
	Scene   string `json:"scene"`   // one of Track.Scenes, or ""
	Mistake string `json:"mistake"` // an id, or ""
}
