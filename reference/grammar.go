// Package reference defines the types that describe a track: one exercise, with its
// commands, rules and catalogue of mistakes. The tracks are in the subdirectories. This
// package imports none of them, and the packages that work on any track use only its
// types.
//
// Input and output are generic data ([Config], [Command], [Reply]) described by a [Grammar], so all tracks share the
// code that parses, prints and compares traces, and that reduces a failing trace to a smaller one that still fails. The
// rules are not generic: a track defines a [Machine] over its own types for configuration, state and rules. [NewModel]
// wraps that in a [Model], which has no type parameters.
//
// Invariants:
//   - Nothing here uses a clock, a file or randomness. The same input always produces
//     the same replies.
//   - A state can be flattened into a []int64, called a row, which the searches for test traces store and compare.
//     Machine.SetRow restores from a row a state that behaves identically. The exception is extra state that only some
//     wrong rules keep, which a row may omit.
//   - Whether a trace is valid does not depend on the program that runs it. A track's input
//     validator, its [Validator], looks only at the trace and never at a program's output.
package reference

// Grammar describes the syntax of a track's traces and replies.
type Grammar struct {
	Header  []HeaderLine // the lines that begin every trace, in order
	Verbs   []Verb       // the kinds of commands; Command.Verb is an index into this list
	Replies []Shape      // the kinds of reply lines; Line.Shape is an index into this list
	// Order is a text that tells a student in which order to print the lines of one command's reply. A report shows it
	// if a program prints them in the wrong order. It is "" if no command prints more than one line.
	Order string
}

// HeaderLine is a line such as "LIMIT 500" or "SIZE 6 USED 2".
type HeaderLine struct {
	Name    string
	Args    []Arg  // values of kind Brokers go to Config.Brokers, the others to Config.Numbers
	Example string // a valid line, shown in error messages
}

// Verb describes the syntax of one kind of command, such as READ in the trace line "t=100 READ 6 offset 4".
type Verb struct {
	Name string
	Args []Arg // Command.Args[i] is the value of Args[i]
	// Speaks is set if the command can print a reply. A search for a trace that tells two programs apart compares their
	// output only after such commands.
	Speaks bool
	// MaxLines is the maximum number of lines that the command prints, or 0 for no limit.
	MaxLines int
	Example  string // a valid command with its time, shown in error messages
}

// Shape describes the syntax of one kind of reply line. Every such line consists of t=TIME, followed by the values that
// Shape.Fields describes.
type Shape struct {
	Name   string // the name of this kind of line in messages
	Fields []Arg  // Line.Values holds the values of these fields, in order
	// Example is a valid line, shown in error messages.
	Example string
}

// Arg is one value in a header line, a command or a reply.
type Arg struct {
	// Label is the word before the value in a header line or a command ("offset 4"), or the name
	// before the equals sign in a reply ("HW=4"). It is "" for a value that stands alone. An Arg of
	// kind Keyword consists of its label only.
	Label string
	Kind  Kind
	// Placeholder is the name by which a dialect file (see [Dialect]) refers to the value, as in {offset}. It is "" in
	// a track without dialects.
	Placeholder string
	// Min is the minimum valid value. Reducing a failing trace never makes the value smaller than this.
	Min   int64
	Words []string // the allowed words, if Kind is Choice
	// Joint, if not empty, is the separator that attaches the value to the previous one in place of
	// a space, such as "@" in 6@60 or "-" in 0-3.
	Joint string
	// Optional is set if the value may be omitted together with its label, in which case it is
	// stored as [Missing]. Only values at the end of a command can be optional.
	Optional bool
	// Empty is how a reply writes an empty list or a Missing value: "-", "none" or "".
	Empty string
	// Ascending is set for a list of brokers that a reply sorts by id, not in the order of the
	// header.
	Ascending bool
	Form      *Form  // the format of the value, if Kind is Custom
	Want      string // describes a valid value in error messages; if "", it is derived from Kind
}

// Kind is the type of a value. It determines how the value is printed, and how it is simplified
// when a failing trace is reduced.
type Kind uint8

// The kinds of values. A value is stored as one int64, unless it is a list.
const (
	Keyword Kind = iota // a fixed word without a value; not used in commands
	Millis              // a duration in ms
	Count               // a number of things, such as records or members
	Offset              // a position in a log; may be negative in a reply
	Epoch               // a version number, which the rules only compare
	ID                  // a number that names a request
	Choice              // one of several words, stored as its index in Arg.Words
	Broker              // index in Config.Brokers, written as the broker's id
	Name                // index in Config.Names, written as the word: letters and digits
	Brokers             // a list of brokers; a command packs it into one value with PackBrokers
	Names               // a list of names; used only in replies
	Custom              // a list of numbers that Arg.Form formats; used only in replies
)

// IsList reports whether a reply stores this kind as a length followed by the elements.
func (k Kind) IsList() bool { return k >= Brokers }

// Form formats a value of kind Custom.
type Form struct {
	Append func(line []byte, c *Config, values []int64) []byte
	Fits   func(text string) bool // reports whether text is well-formed
}
