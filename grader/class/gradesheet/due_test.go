package gradesheet

import (
	"fmt"
	"testing"
)

func TestARowWithoutADueDateGetsAZeroOnlyIfNoRowHasOne(t *testing.T) {
	const overdue, silent = "No submission - Assignment is overdue by: 3 days", "No submission"
	for _, test := range []struct {
		status string
		dates  [3]string
		want   string // whether each student may get a zero
	}{
		{overdue, [3]string{"5 January", "", "5 January"}, "[true false true]"},
		{overdue, [3]string{"", "", ""}, "[true true true]"},
		{silent, [3]string{"", "5 January", ""}, "[false false false]"},
	} {
		text := "Identifier,Full name,Status,Due date,Grade,Maximum grade\n"
		for i, date := range test.dates {
			text += fmt.Sprintf("Participant %d,Ann Ash,%s,%s,,20.00\n", i+1, test.status, date)
		}
		list, problem := FromCSV([]byte(text))
		if problem != nil {
			t.Fatal(problem)
		}
		var got []bool
		for _, student := range list.Students {
			why, _ := list.WhyNoZero(student)
			got = append(got, why == "")
		}
		if fmt.Sprint(got) != test.want {
			t.Errorf("%q: got %v, want %s", test.dates, got, test.want)
		}
	}
}
