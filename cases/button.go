package cases

// Button is a command that a user of the playground can add to a trace.
type Button struct {
	Label string // "fetch"
	// Line is the command without its time. It may contain placeholders: {broker}, the id
	// of the button's broker; {end}, the leader's LEO; {unused}, a number that the trace
	// has not used; or the name of a fact of the broker or the partition. A line without
	// {broker} belongs to the partition.
	Line string
	// ByItself means that a broker sends this command automatically as time passes.
	ByItself bool
	// Looks means that the command asks for the state.
	Looks bool
}
