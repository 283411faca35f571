package gradesheet

import (
	"slices"
	"testing"
)

func TestAStudentWhoseIDIsInAnUnmatchedNameGetsNoZero(t *testing.T) {
	list, problem := FromCSV([]byte("id,name\nab12,Ada Abbot\nef34,Eve Final\n"))
	if problem != nil {
		t.Fatal(problem)
	}
	if rows, _ := list.Claimants(Author{ID: "ab12-final"}, Match{}); !slices.Contains(rows, 0) {
		t.Errorf("the rows without a zero are %v; want Ada's among them", rows)
	}
}
