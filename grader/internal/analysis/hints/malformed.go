package hints

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// The checks in this file explain malformed replies. Each returns a hint and whether it applies; see [check].

// A flaw is a line of output that is not a well-formed reply.
type flaw struct {
	line string
	// field is the first malformed NAME=VALUE of the line, and wellFormed is that field in an expected reply.
	// Both are "" if the fields of the line are not those of a reply.
	field, wellFormed string
}

// flawIn returns the first line of a wrong answer that is not a well-formed reply.
func flawIn(r *trial.Run) (flaw, bool) {
	if r.Verdict != result.WrongAnswer || len(r.Replies) == len(r.NormalizedLines) || promptOf(r) != "" {
		return flaw{}, false
	}
	at := slices.IndexFunc(r.NormalizedLines, func(line string) bool { return !r.IsReply(line) })
	if at < 0 {
		return flaw{}, false
	}
	line := trial.Shortened(r.NormalizedLines[at])
	got := splitFields(line)
	// To find the malformed field, take an expected reply with the same field names, replace one of its fields at a time with
	// the printed one, and check whether the result is still a well-formed reply. This works in any dialect.
	for _, right := range slices.Concat(r.Expected[min(at, len(r.Expected)):], r.Expected) {
		want := splitFields(right)
		if len(got) < 2 || len(want) != len(got) || !slices.Equal(trial.FieldNames(right), trial.FieldNames(line)) {
			continue
		}
		for i := range want {
			if mixed := slices.Concat(want[:i], got[i:i+1], want[i+1:]); !r.IsReply(strings.Join(mixed, " ")) {
				return flaw{line, got[i], want[i]}, true
			}
		}
		break
	}
	return flaw{line: line}, true
}

// splitFields splits a line before each NAME=, so that a value keeps its blanks.
func splitFields(line string) []string {
	var parts []string
	for word := range strings.SplitSeq(line, " ") {
		if last := len(parts) - 1; last >= 0 && !strings.Contains(word, "=") {
			parts[last] += " " + word
		} else {
			parts = append(parts, word)
		}
	}
	return parts
}

// describe describes the flaw by quoting the output, except in a hidden case, whose input the quote could leak.
func (f flaw) describe(r *trial.Run) string {
	switch {
	case r.Hidden:
		return "a line is not a well-formed reply"
	case f.field != "":
		return fmt.Sprintf("`%s` is malformed; a well-formed field looks like `%s`", f.field, f.wellFormed)
	case r.MeantAsReply(f.line):
		return fmt.Sprintf("the reply `%s` is malformed; compare it with the expected line", f.line)
	case f.line == "":
		return "an empty line is not a reply"
	}
	return fmt.Sprintf("`%s` is not a reply", f.line)
}

// nonValue matches what languages print for a value that is missing or is not a number.
var nonValue = regexp.MustCompile(`\b(NaN|nan|Infinity|inf|undefined|null|None|nil)\b`)

func notAValue(r *trial.Run) (string, bool) {
	f, found := flawIn(r)
	value := nonValue.FindString(f.line)
	if !found || value == "" || !r.MeantAsReply(f.line) || f.field != "" && !strings.Contains(f.field, value) {
		return "", false
	}
	if r.Hidden {
		return "a reply has NaN, undefined, null or the like in place of a value", true
	}
	return fmt.Sprintf("the reply `%s` has `%s` in place of a value", f.line, value), true
}

func emptyEntry(r *trial.Run) (string, bool) {
	f, _ := flawIn(r)
	_, list, _ := strings.Cut(f.field, "=")
	if !strings.Contains(list, ",") || !slices.Contains(strings.Split(list, ","), "") {
		return "", false
	}
	what := "`" + f.field + "`"
	if r.Hidden {
		what = "a list"
	}
	return what + " has an empty entry", true
}

// showsCauseOfFlaw reports whether a run has a malformed reply whose cause another check recognizes, such as a missing field.
// That check's hint is more specific than the hint of [malformedLine].
func showsCauseOfFlaw(r *trial.Run) bool {
	if _, found := flawIn(r); !found {
		return false
	}
	return slices.ContainsFunc([]check{notAValue, emptyEntry, rightValuesWrongFormat, missingField}, func(specific check) bool {
		_, found := specific(r)
		return found
	})
}

func malformedLine(r *trial.Run) (string, bool) {
	f, found := flawIn(r)
	if !found {
		return "", false
	}
	return f.describe(r), true
}

// missingField detects a line that has some of the expected fields but not all. It ignores a complete
// reply of another kind.
func missingField(r *trial.Run) (string, bool) {
	if r.FirstDiff == nil || r.FirstDiff.Expected == "" || r.FirstDiff.Actual == "" || r.FirstDiff.Field == trial.FieldOtherReply {
		return "", false
	}
	wanted, got := trial.FieldNames(r.FirstDiff.Expected), trial.FieldNames(r.FirstDiff.Actual)
	missing := slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return slices.Contains(got, name) })
	hasOtherFields := slices.ContainsFunc(got, func(name string) bool { return !slices.Contains(wanted, name) })
	if len(missing) == 0 || len(missing) == len(wanted) || hasOtherFields {
		return "", false
	}
	if r.Hidden { // the field names could leak the input
		return "a field is missing in a line", true
	}
	are := "is"
	if len(missing) > 1 {
		are = "are"
	}
	return fmt.Sprintf("%s %s missing from the line; print every field, in the order that the exercise specifies", strings.Join(missing, "= and ")+"=", are), true
}
