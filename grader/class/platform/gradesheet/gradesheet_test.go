package gradesheet

import "testing"

func TestAnOpenQuoteIsReportedWithAnySeparator(t *testing.T) {
	for _, text := range []string{"ID;\"Name\n1;a\n", "ID;Name\n1;\"a\n", "\"ID\"\t\"Name\n", "ID,Name\n1,\"a\n"} {
		if _, problem := FromCSV([]byte(text)); problem == nil || problem.What != "the quote of a cell is not closed" {
			t.Errorf("%q: got the problem %+v", text, problem)
		}
	}
}
