package reference

// Ledger is a track's input validator. It follows the commands of a trace to know which
// may come next: it tracks the length of the log, the open requests, the epochs in use
// and so on. The parser, generator, reducer and searches all use it.
//
// Where validity depends on what a correct program did, it runs the correct rules itself.
type Ledger interface {
	// Begin starts a new trace, or returns what is wrong with its header. The config must
	// stay valid and unchanged, except for its Names.
	Begin(config *Config) *Problem
	// Check returns why the command cannot come next, or nil if it can. The caller has
	// already checked that each value is in range and that time does not decrease.
	Check(command *Command) *Problem
	// Take applies a command that Check accepted.
	Take(command *Command)
	// Fields, Row and SetRow work like those of a Machine.
	Fields() []Field
	Row(row []int64) ([]int64, bool)
	SetRow(row []int64)
}

// Problem is what is wrong with an item of a trace, and what would be right.
type Problem struct{ What, Want string }
