package size

import (
	"cmp"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"

	"isrgrade/cases/limits"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// width returns n if the limit is 2^n-1 and n is at least 15, so that a report can state it in bits. Otherwise it returns 0.
func (l Limit) width() int {
	if l.Max < math.MaxInt16 || l.Max&(l.Max+1) != 0 {
		return 0
	}
	return bits.Len64(l.Max)
}

// ID identifies the limit, as in "time-over-31-bits".
func (l Limit) ID() string {
	var id strings.Builder
	id.WriteString(kinds[l.Quantity].id)
	if isSum(l.Field) {
		id.WriteString("-sum")
	}
	switch {
	case len(l.With) > 0:
		for _, other := range l.With {
			id.WriteString("-and-" + kinds[other.Quantity].id)
		}
		return id.String()
	case l.width() > 0:
		return fmt.Sprintf("%s-over-%d-bits", id.String(), l.width())
	}
	return fmt.Sprintf("%s-above-%d", id.String(), l.Max)
}

// clause returns a clause that states the size of the limited field, such as "a time is above 8" or "there are more than 8
// brokers". It uses the argument predicate ("is above 8") for a value, and count ("more than 8") for a size that is counted.
func (l Limit) clause(predicate, count string) string {
	kind := kinds[l.Quantity]
	hasDuration := func(verb reference.Verb) bool {
		return slices.ContainsFunc(verb.Args, func(arg reference.Arg) bool { return arg.Kind == reference.Millis })
	}
	if l.Quantity == limits.Time && slices.ContainsFunc(l.Example.Trace.Model.Grammar.Verbs, hasDuration) {
		kind.subject += " or a deadline"
	}
	switch {
	case kind.subject != "":
		return cmp.Or(l.Name, kind.subject) + " " + predicate
	case l.Name != "":
		return fmt.Sprintf("there are %s %s commands", count, l.Name)
	}
	return fmt.Sprintf(kind.format, count)
}

// String describes the limit in words that can follow "the program fails only when". If several quantities must be large
// together, it gives no numbers, because more of one may make up for less of another.
func (l Limit) String() string {
	count := fmt.Sprintf("more than %d", l.Max)
	switch {
	case len(l.With) > 0:
		var text strings.Builder
		text.WriteString(l.clause("is large", "many"))
		for _, other := range l.With {
			text.WriteString(" and " + other.clause("is large", "many"))
		}
		return text.String()
	case l.Max == math.MaxInt64: // "63 bits" would puzzle a student who uses the 64-bit integers that the handout asks for
		return l.clause("is too large for a signed 64-bit integer", count)
	case l.width() > 0:
		return l.clause(fmt.Sprintf("needs more than %d bits", l.width()), count)
	}
	return l.clause(fmt.Sprintf("is above %d", l.Max), count)
}

// Evidence says in whole sentences how large the example is, and which smaller input the program passes.
func (l Limit) Evidence() string {
	var sizes, changes []string
	for _, part := range append([]Limit{l}, l.With...) {
		failing := fmt.Sprint(part.failing)
		sizes = append(sizes, part.clause("is "+failing, failing))
		changes = append(changes, fmt.Sprintf("from %d to %d", part.failing, part.below))
	}
	return fmt.Sprintf("In this example, %s. The program passes if that is reduced %s.",
		strings.Join(sizes, ", and "), strings.Join(changes, ", or "))
}

// wideTypes says how to store an integer of 64 bits in each language.
var wideTypes = map[string]string{
	"C": "`long long`, with `atoll` or `%lld`", "C++": "`long long`, with `stoll`", "C#": "`long`", "Go": "`int64`",
	"Java": "`long`, with `Long.parseLong`", "Kotlin": "`Long`, with `toLong()`", "Rust": "`i64`",
	"JavaScript": "`BigInt`", "TypeScript": "`BigInt`", "Python": "`int`",
}

// objectComparisons holds, by language, the operators that compare the identity of two number objects instead of their values.
// Such a comparison happens to work for small numbers, because the language caches one object for each of them.
var objectComparisons = map[string]string{"Java": "`==` or `!=` on two `Integer` or `Long` objects", "Python": "`is`"}

// Hint returns a hint about the usual causes of such a limit in a program in the given language.
func (l Limit) Hint(language string) string {
	isCounted := kinds[l.Quantity].subject == ""
	switch {
	case len(l.With) > 0:
		return "Is an array, a buffer or a type too small for the limits of the handout?"
	case l.Quantity == commands:
		return "The input can have any length. Do you keep lines, replies or records in an array of a fixed size, or recurse for each line?"
	case l.Quantity == lineLength:
		return "Is the buffer into which you read a line too short, or one in which you build a reply?"
	case isCounted && l.Example.Difference() != nil && l.Example.Difference().Kind == result.DifferenceOrder:
		return "A sort that is not stable often keeps equal elements in order only in a short list. Do you rely on such a sort for the order of arrival?"
	case isCounted:
		return "Is an array or a buffer too small for the limits of the handout?"
	case (l.Max == math.MaxInt8 || l.Max == 1<<8) && objectComparisons[language] != "":
		return "Do you compare such numbers with " + objectComparisons[language] + "? That compares the objects, and not their values."
	}
	return l.numberHint(language)
}

// numberHint names the usual causes of a limit on a number.
func (l Limit) numberHint(language string) string {
	use := "Use a 64-bit integer."
	if name, known := wideTypes[language]; known {
		use = "For 64-bit integers, use " + name + "."
	}
	isID := l.Quantity == limits.BrokerID || l.Quantity == limits.RequestID
	isTypeLimit := l.width() > 0 || l.Max == math.MaxInt8 || l.Max == math.MaxUint8
	switch width := l.width(); {
	case l.Max == math.MaxInt64:
		return "Each number fits, but their sum overflows. Do you compare something with that sum? Move one of the two numbers to the other side of the comparison, and subtract it there."
	case !isTypeLimit && isID:
		return "Do you use an id as an index into an array, or keep its digits in too short a buffer?"
	case !isTypeLimit:
		return "Does a constant in your program set this limit, such as the start value of a minimum or the size of an array? If not, does a sum or a product overflow?"
	case width == 24 || width == 53:
		return "Do you keep it in a floating-point number, which loses the last digits? " + use
	case width > 32:
		return "Does a sum or a product of such numbers overflow, or do you start a minimum at too small a constant?"
	case isSum(l.Field):
		return "Do you keep these numbers or their sum in too small a type? " + use
	case isID:
		return "Do you use an id as an index into an array, or keep it in too small a type? " + use
	}
	return "Do you read it into too small a type, or start a minimum at too small a constant? " + use
}
