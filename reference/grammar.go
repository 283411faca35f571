// Package reference defines the types that describe a track: one exercise, with its
// commands, rules and catalogue of mistakes. The tracks are in the subdirectories. This
// package imports none of them, and the packages that work on any track use only its
// types.
//
// Input and output are generic data (Config, Command, Reply) described by a Grammar, so
// one parser, printer, comparison and reducer serve all tracks. Rules stay typed: a track
// defines a Machine over its own configuration, state and rules, and NewModel erases the
// types.
//
// Invariants:
//   - Nothing here uses a clock, a file or randomness. The same input always produces
//     the same replies.
//   - A row holds everything about a state that the rules can observe, so SetRow
//     restores a state that behaves identically.
//   - A Ledger depends only on the input. A trace that it accepts is valid for every
//     program, right or wrong.
package reference

// Grammar describes the syntax of a track's traces and replies.
type Grammar struct {
	Header  []HeaderLine // in order; every trace has all of them
	Verbs   []Verb       // Command.Verb is an index into this
	Replies []Shape      // Line.Shape is an index into this
}

// HeaderLine is a line such as "LIMIT 500" or "SIZE 6 USED 2".
type HeaderLine struct {
	Name    string
	Args    []Arg  // a Brokers fills Config.Brokers, all others Config.Numbers in order
	Example string // the whole line, for errors
}

// Verb is a kind of command: "t=100 READ 6 offset 4".
type Verb struct {
	Name string
	Args []Arg // Command.Args[i] is the value of Args[i]
	// Speaks is set if this command can make two programs print differently for the first
	// time. Searches compare output only after such commands.
	Speaks bool
	// MostLines is the maximum number of lines in its reply, or 0 for no limit.
	MostLines int
	Example   string // a whole command with its time, for errors
}

// Shape is a kind of reply line. Every line begins with t=TIME; Fields follow.
type Shape struct {
	Name   string // for messages
	Fields []Arg  // Line.Values holds their values in order
	// Example is a whole line, for errors.
	Example string
}

// Arg is one value in a header line, a command or a reply.
type Arg struct {
	// Label is the word before the value in a header line or a command ("offset 4"),
	// or the name in a reply ("HW=4"); "" for a bare value. A Keyword is its label.
	Label string
	Kind  Kind
	// Placeholder is the value's name in a dialect file; "" in a track without dialects.
	Placeholder string
	// Least is the minimum valid value. A reducer does not go below it.
	Least int64
	Words []string // of a Choice
	// Joint joins the value to the one before without a space, as in 6@60 or 0-3.
	Joint string
	// Optional values may be absent together with their label; only at the end of a
	// command. An absent value is Missing.
	Optional bool
	// Empty is how a reply writes an empty list or a Missing value: "-", "none" or "".
	Empty string
	// Ascending is set if a reply sorts this Brokers list by id instead of in header
	// order.
	Ascending bool
	Form      *Form  // of a Custom
	Want      string // for errors, what would be right; if "", derived from Kind
}

// Kind is the type of a value. It determines how the value is printed and reduced.
type Kind uint8

// The kinds. Each is one int64, except for the lists.
const (
	Keyword Kind = iota // no value: the label alone; not in commands
	Millis              // a duration in ms
	Count               // records, members
	Offset              // a position in a log; may be negative in a reply
	Epoch               // a version, only ever compared
	ID                  // a number that names a request
	Choice              // index in Words
	Broker              // index in Config.Brokers, written as the broker's id
	Name                // index in Config.Names, written as the word: letters and digits
	Brokers             // list of Broker; in a command packed into one value, see PackBrokers
	Names               // list of Name; in replies only
	Custom              // list of numbers that Form writes; in replies only
)

// IsList reports whether a reply stores this kind as a length followed by the elements.
func (k Kind) IsList() bool { return k >= Brokers }

// Form formats a value of kind Custom.
type Form struct {
	Append func(line []byte, c *Config, values []int64) []byte
	Fits   func(text string) bool // reports whether text is well-formed
}
