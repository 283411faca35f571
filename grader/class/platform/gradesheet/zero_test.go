package gradesheet

import "testing"

func TestACanvasFileOfAPossibleGroupMayBeAnybodys(t *testing.T) {
	list := read(t, "Student,ID,SIS Login ID\n\"Ash, Ann\",11,ann\n\"Birch, Bo\",12,bo\n")
	for file, want := range map[string]bool{"ashann_11_900_leader.c": false, "team7_11_900_leader.c": true} {
		submission := Author{ID: "11", DownloadName: file, IsFile: true}
		rows, anybody := list.Claimants(submission, list.Matcher([]Author{submission}).Match(submission))
		if len(rows) != 1 || anybody != want {
			t.Errorf("%s has the rows %v, and may be anybody's: %t; want Ann's row, and %t", file, rows, anybody, want)
		}
	}
}
