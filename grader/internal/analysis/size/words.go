package size

import (
	"cmp"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

// width returns the number of bits whose greatest value the limit is, or 0 if it is best given as a number.
func (l Limit) width() int {
	if l.Max < math.MaxInt16 || l.Max&(l.Max+1) != 0 {
		return 0
	}
	return bits.Len64(uint64(l.Max))
}

// ID identifies the limit, as in "time-over-31-bits".
func (l Limit) ID() string {
	if l.width() > 0 {
		return fmt.Sprintf("%s-over-%d-bits", kinds[l.Quantity].id, l.width())
	}
	return fmt.Sprintf("%s-above-%d", kinds[l.Quantity].id, l.Max)
}

// String completes "fails only when".
func (l Limit) String() string {
	kind := kinds[l.Quantity]
	hasDuration := func(verb reference.Verb) bool {
		return slices.ContainsFunc(verb.Args, func(arg reference.Arg) bool { return arg.Kind == reference.Millis })
	}
	if l.Quantity == limits.Time && slices.ContainsFunc(l.Example.Trace.Model.Grammar.Verbs, hasDuration) {
		kind.subject += " or a deadline"
	}
	switch {
	case kind.subject == "" && l.Name != "":
		return fmt.Sprintf("there are more than %d %s commands", l.Max, l.Name)
	case kind.subject == "":
		return fmt.Sprintf(kind.format, l.Max)
	case l.width() > 0:
		return fmt.Sprintf("%s needs more than %d bits", cmp.Or(l.Name, kind.subject), l.width())
	}
	return fmt.Sprintf("%s is above %d", cmp.Or(l.Name, kind.subject), l.Max)
}

// wideTypes says how to store an integer of 64 bits in each language.
var wideTypes = map[string]string{
	"C": "`long long`, with `atoll` or `%lld`", "C++": "`long long`, with `stoll`", "C#": "`long`", "Go": "`int64`",
	"Java": "`long`, with `Long.parseLong`", "Kotlin": "`Long`, with `toLong()`", "Rust": "`i64`",
	"JavaScript": "`BigInt`", "TypeScript": "`BigInt`", "Python": "`int`",
}

// objectComparisons holds the operators that compare objects. They work for the small numbers of which a language keeps one object.
var objectComparisons = map[string]string{"Java": "`==` or `!=` on two `Integer` or `Long` objects", "Python": "`is`"}

// Hint names the usual causes in a language.
func (l Limit) Hint(language string) string {
	use := "Use a 64-bit integer."
	if name, known := wideTypes[language]; known {
		use = "For 64-bit integers, use " + name + "."
	}
	switch {
	case l.Quantity == commands:
		return "The input can have any length. Do you keep lines, replies or records in an array of a fixed size, or recurse for each line?"
	case l.Example.Difference() != nil && l.Example.Difference().Kind == result.DifferenceOrder && kinds[l.Quantity].subject == "":
		return "A sort that is not stable often keeps equal elements in order only in a short list. Do you rely on such a sort for the order of arrival?"
	case kinds[l.Quantity].subject == "":
		return "Is an array or a buffer too small for the limits of the handout?"
	case l.Max > math.MaxInt32:
		return "Do you keep it in a floating-point number, which loses the last digits, or start a minimum at too small a constant? " + use
	case (l.Max == math.MaxInt8 || l.Max == 1<<8) && objectComparisons[language] != "":
		return "Do you compare such numbers with " + objectComparisons[language] + "? That compares the objects, and not their values."
	case l.Quantity == limits.BrokerID || l.Quantity == limits.RequestID:
		return "Do you use an id as an index into an array, or keep it in too small a type? " + use
	}
	return "Do you read it into too small a type, or start a minimum at too small a constant? " + use
}

// Keywords returns words of the source lines that may cause the limit.
func (l Limit) Keywords() []string {
	switch {
	case l.Max > math.MaxInt32:
		return strings.Fields("double float f64 number")
	case l.IsWidth():
		return strings.Fields("int i32 u32 atoi stoi")
	}
	return []string{"short", "16", kinds[l.Quantity].id}
}
