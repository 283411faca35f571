package vary

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
)

// shiftIDs returns what to add to each id. It draws one id at a time, and takes it if it relates to all others as the old one did.
func shiftIDs(random gen.Rand, numbers []limits.Number, limit int64) map[int64]int64 {
	var ids []int64
	for _, n := range numbers {
		ids = append(ids, n.Value)
	}
	if ids = distinct(ids); len(ids) > maxValues {
		return nil
	}
	shifts := map[int64]int64{}
	for range sweeps {
		for _, id := range slices.Backward(ids) {
			down, up := leeway(id, limit)
			shift := int64(random.Between(int(down), int(up)))
			differs := func(other int64) bool {
				return other != id && relationOf(id+shift, other+shifts[other]) != relationOf(id, other)
			}
			if !slices.ContainsFunc(ids, differs) {
				shifts[id] = shift
			}
		}
	}
	return shifts
}

// A relation is what a program can find when it compares two ids, rightly or wrongly.
type relation struct {
	asNumbers, asText int
	oneContainsOther  bool
}

func relationOf(a, b int64) relation {
	x, y := strconv.FormatInt(a, 10), strconv.FormatInt(b, 10)
	return relation{cmp.Compare(a, b), cmp.Compare(x, y), strings.Contains(x, y) || strings.Contains(y, x)}
}

// withOtherNames replaces each letter of the names by a letter, and each digit but 0 by a digit. The substitution keeps their order
// and their case, so names that looked alike still do.
func withOtherNames(random gen.Rand, trace *cases.Trace) *cases.Trace {
	text := strings.ToLower(strings.Join(limits.Names(trace), ""))
	substitute := map[rune]rune{'0': '0'}
	for _, alphabet := range []string{"123456789", "abcdefghijklmnopqrstuvwxyz"} {
		used := slices.DeleteFunc([]rune(alphabet), func(r rune) bool { return !strings.ContainsRune(text, r) })
		drawn := []rune(alphabet)
		gen.Shuffle(random, drawn)
		slices.Sort(drawn[:len(used)])
		for i, r := range used {
			substitute[r], substitute[unicode.ToUpper(r)] = drawn[i], unicode.ToUpper(drawn[i])
		}
	}
	return limits.Rename(trace, func(name string) string {
		return strings.Map(func(r rune) rune { return substitute[r] }, name)
	})
}
