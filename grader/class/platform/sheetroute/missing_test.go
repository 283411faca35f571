package sheetroute

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
)

func TestWhatIsSaidOfAZeroInARowWithoutASubmission(t *testing.T) {
	const extended = "Extension granted until: " + friday
	for _, test := range []struct {
		name              string
		given             situation
		isListed, hasTime bool
	}{
		{"a zero despite an extension", situation{cell: "0", extension: extended}, true, true},
		{"an extension alone", situation{extension: extended}, true, false},
		{"a zero alone", situation{cell: "0"}, false, false},
		{"a zero despite handed-in work", situation{cell: "0", handedIn: true}, true, false},
	} {
		test.given.sheet, test.given.absent = inMoodle, true
		got := test.given.run(t)
		isNoted := strings.Contains(missingIn(got)[0], "the grade is 0")
		isAdvised := strings.Contains(fmt.Sprint(got.Record.Entries), "still has time")
		isListed := entryOfKind(got, decision.KindNoSubmission) != nil
		if isListed != test.isListed || isNoted != test.hasTime || isAdvised != test.hasTime {
			t.Errorf("%s: got %q, with the entries %+v", test.name, missingIn(got), got.Record.Entries)
		}
	}
}

func entryOfKind(f Result, kind decision.EntryKind) *decision.Entry {
	for _, entry := range f.Record.Entries {
		if entry.Kind == kind {
			return &entry
		}
	}
	return nil
}

// An entry with another detail is a new one, which an earlier decision does not cover.
func TestOnlyAnExtensionOfAnEmptyRowLeavesItsEntryTheSame(t *testing.T) {
	const extended = "Extension granted until: " + friday
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"nothing was handed in", situation{extension: extended}, true},
		{"the row has a grade", situation{extension: extended, cell: "50"}, false},
		{"work was handed in", situation{extension: extended, handedIn: true}, false},
		{"a submission is gone", situation{gone: true}, false},
	} {
		test.given.sheet, test.given.absent = inMoodle, true
		test.given.zeroMissing = true
		got := entryOfKind(test.given.run(t), decision.KindNoSubmission)
		if got == nil || (got.Detail == "") != test.want {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}
