package reference

import (
	"math"
	"strconv"
)

// Config is a trace's header.
type Config struct {
	Numbers []int64 // the values in the header's lines, in order, except for the broker ids
	Brokers []int64 // broker ids, distinct
	// Lives holds the epoch (a version number) of each broker, in the order of Brokers, if the track's header attaches
	// one to each id. For example, "5@50 6@60" gives the broker epochs 50 and 60.
	Lives []int64
	Names *NameTable // the words that the commands use as names, such as those of records
	// Absent names the header lines that the trace omits. A [Dialect] can make a header line optional and give it a
	// default value. When the trace is written, a line that is listed here is omitted only if it has that value.
	Absent []string
}

// Missing is the value that is stored for an optional [Arg] when a command omits it.
const Missing int64 = math.MinInt64

// MaxArgs is the maximum number of values in a command.
const MaxArgs = 6

// Command is one command line of a trace, in the generic form that all tracks share. Args is an array and not a slice
// because commands are copied often, and copying an array needs no allocation.
type Command struct {
	Verb int   // index in Grammar.Verbs
	Time int64 // in ms; never less than the time of the previous command
	Args [MaxArgs]int64
}

// NameTable assigns a number to each name in a trace, such as the name of a record, in order of
// first appearance. With a nil table, number 0 is written as "m1", number 1 as "m2", and so on.
type NameTable struct {
	words []string
	index map[string]int64
}

// Add returns the number of word, adding it if it is new.
func (t *NameTable) Add(word string) int64 {
	if number, known := t.index[word]; known {
		return number
	}
	if t.index == nil {
		t.index = map[string]int64{}
	}
	number := int64(len(t.words))
	t.words = append(t.words, word)
	t.index[word] = number
	return number
}

// Word returns the word with this number.
func (t *NameTable) Word(number int64) string {
	if t == nil || number < 0 || number >= int64(len(t.words)) {
		return "m" + strconv.FormatInt(number+1, 10)
	}
	return t.words[number]
}

// A list of brokers in a command is packed into one int64. Each broker takes four bits, which hold
// its index in Config.Brokers plus one. The first broker is in the lowest bits.
const (
	bitsPerBroker = 4
	// MaxPacked is the maximum number of brokers in a track whose commands contain lists of brokers.
	MaxPacked = 1<<bitsPerBroker - 1
)

// PackBrokers packs a list of brokers into one value. Each broker is given as its index in
// Config.Brokers. The indices must be distinct and less than MaxPacked.
func PackBrokers(indices ...int) int64 {
	packed := uint64(0)
	for i, index := range indices {
		packed |= uint64(index+1) << (bitsPerBroker * i)
	}
	return int64(packed)
}

// UnpackBrokers is the inverse of PackBrokers. It appends the brokers in packed to indices.
func UnpackBrokers(indices []int, packed int64) []int {
	for rest := uint64(packed); rest != 0; rest >>= bitsPerBroker {
		indices = append(indices, int(rest&MaxPacked)-1)
	}
	return indices
}
