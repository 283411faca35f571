package vary

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
)

// shiftIDs chooses new broker ids or request ids for a trace, and returns the amount to add to each old id. It shifts
// each run of consecutive ids as a whole by a random amount, and undoes a shift that changes the [relation] between any
// two ids. It returns nil if there are more than maxIDs different ids.
func shiftIDs(random gen.Rand, numbers []limits.Number, limit int64) map[int64]int64 {
	ids := valuesOf(numbers)
	if len(ids) > maxIDs {
		return nil
	}
	var runs [][]int64
	for i, id := range ids {
		if i == 0 || id-ids[i-1] > 1 {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], id)
	}
	shifts := map[int64]int64{}
	move := func(run []int64, shift int64) {
		for _, id := range run {
			shifts[id] = shift
		}
	}
	for range sweeps {
		for _, run := range slices.Backward(runs) {
			down, up := shiftRange(run[0], limit)
			for _, id := range run {
				least, greatest := shiftRange(id, limit)
				down, up = max(down, least), min(up, greatest)
			}
			before, shift := shifts[run[0]], int64(random.Between(int(down), int(up)))
			move(run, shift)
			if shift != before && !keepsRelations(run, ids, shifts) {
				move(run, before)
			}
		}
	}
	return shifts
}

func keepsRelations(run, all []int64, shifts map[int64]int64) bool {
	for _, a := range run {
		if slices.ContainsFunc(all, func(b int64) bool { return relationOf(a+shifts[a], b+shifts[b]) != relationOf(a, b) }) {
			return false
		}
	}
	return true
}

// A relation holds the results of the ways in which a program might compare two ids: as numbers, as strings, or by a
// search for a substring. A variation preserves them all, so that even a program that compares ids wrongly behaves as
// it does on the original case.
type relation struct {
	// difference is a - b, clamped to the range from -2 to 2. It captures the order of the ids and whether they are
	// consecutive.
	difference       int64
	asText           int
	oneContainsOther bool
}

func relationOf(a, b int64) relation {
	x, y := strconv.FormatInt(a, 10), strconv.FormatInt(b, 10)
	return relation{max(-2, min(2, a-b)), cmp.Compare(x, y), strings.Contains(x, y) || strings.Contains(y, x)}
}

// withOtherNames returns a copy of the trace with other names, such as those of records. It applies one random
// substitution to all names, which maps letters to letters and nonzero digits to nonzero digits. The substitution
// preserves alphabetical order and letter case, so the names sort as before, and similar names stay similar.
func withOtherNames(random gen.Rand, trace *cases.Trace) *cases.Trace {
	text := strings.ToLower(strings.Join(limits.Names(trace), ""))
	substitute := map[rune]rune{'0': '0'}
	for _, alphabet := range []string{"123456789", "abcdefghijklmnopqrstuvwxyz"} {
		used := slices.DeleteFunc([]rune(alphabet), func(r rune) bool { return !strings.ContainsRune(text, r) })
		drawn := []rune(alphabet)
		random.Shuffle(drawn)
		slices.Sort(drawn[:len(used)])
		for i, r := range used {
			substitute[r], substitute[unicode.ToUpper(r)] = drawn[i], unicode.ToUpper(drawn[i])
		}
	}
	return limits.Rename(trace, func(name string) string {
		return strings.Map(func(r rune) rune { return substitute[r] }, name)
	})
}
