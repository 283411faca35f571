package attention

import (
	"strconv"
	"strings"
	"testing"

	"isrgrade/grader/class/students"
)

func TestZerosAreNotOfferedForMostOfAClass(t *testing.T) {
	for _, test := range []struct {
		graded, missing int
		want            bool
	}{{1, 2, true}, {1, 3, false}, {3, 3, true}, {3, 4, false}} {
		class := Index{Roster: new(students.RosterGaps)}
		for i := range test.graded {
			class.Summaries = append(class.Summaries, Summary{ID: "g" + strconv.Itoa(i), Score: 100, MaxScore: 100})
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
