package attention

import (
	"strconv"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
)

func TestZerosAreNotOfferedForMostOfAClass(t *testing.T) {
	for _, test := range []struct {
		graded, missing int
		want            bool
	}{{1, 2, true}, {1, 3, false}, {3, 3, true}, {3, 4, false}} {
		class := Index{Roster: new(students.RosterGaps)}
		for i := range test.graded {
			class.Summaries = append(
				class.Summaries,
				summary.Summary{ID: "g" + strconv.Itoa(i), Score: 100, MaxScore: 100},
			)
		}
		for i := range test.missing {
			class.Roster.Missing = append(class.Roster.Missing, students.Person{ID: "m" + strconv.Itoa(i)})
		}
		list := NeedsAttention(class)
		entry := list[len(list)-1].Entries[0]
		if entry.CanZero != test.want || strings.Contains(entry.Text, GradeWholeClass) == test.want {
			t.Errorf("%+v: the entry is %+v", test, entry)
		}
	}
}

func TestWhichEntriesCountAsZerosForMostOfAClass(t *testing.T) {
	for _, test := range []struct {
		name, participant  string
		canZero, isDoubted bool
	}{
		{"Canvas has empty rows", "", true, true},
		{"Moodle's status confirms them", "1", true, false},
		{"the entries offer no zeros", "", false, false},
	} {
		var records []*hold.Record
		var entries []AttentionEntry
		for _, id := range []string{"ada", "ben", "cy"} {
			rows := uploaded.Rows{{Snapshot: uploaded.Snapshot{Participant: test.participant}}}
			records = append(records, &hold.Record{ID: id, Rows: rows})
			entries = append(entries, AttentionEntry{ID: id, CanZero: test.canZero})
		}
		doubtZeros(map[Kind][]AttentionEntry{emptyRow: entries}, records, 1)
		if got := strings.Contains(entries[0].Advice, GradeWholeClass); got != test.isDoubted {
			t.Errorf("%s: got %+v", test.name, entries[0])
		}
	}
}

func TestWhenTheZeroForAnEmptyRowIsStillOffered(t *testing.T) {
	for _, test := range []struct {
		name        string
		withoutZero *students.Person
		other       []decision.Entry
		want        bool
	}{
		{"nothing else is known", nil, nil, true},
		{"only the roster had a doubt, without a reason", new(students.Person), nil, true},
		{"the roster shows an extension", &students.Person{Note: "an extension"}, nil, false},
		{"a file names the student", nil, []decision.Entry{decision.NamedBy("ada", "ada-final")}, false},
		{"the download lacks her work", nil, []decision.Entry{{Kind: decision.KindNotDownloaded}}, false},
	} {
		empty := decision.Entry{Kind: decision.KindNoSubmission, CanZero: true}
		r := adasRecord{noResult: true, entries: append(test.other, empty)}.build()
		r.WithoutZero = test.withoutZero
		if got := Questions(r.Record); len(got) != 1 || got[0].CanZero != test.want {
			t.Errorf("%s: the questions are %+v", test.name, got)
		}
	}
}
