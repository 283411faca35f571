package gradesheet

import (
	"strings"
	"testing"
)

func TestALastRowOfSumsIsNoStudent(t *testing.T) {
	const class = "id,name,quiz\nada,Ada Ash,7.5\n"
	for _, test := range []struct{ name, text, want string }{
		{"a total", class + "Total,,7.5\n", "ada"},
		{"a total and an average", class + "SUM:,,7.5\nAverage,,\"75,0 %\"\n,,\n", "ada"},
		{"the average of an empty column", class + "Mittelwert,,#DIV/0!\n", "ada"},
		{"several rows", class + "Class average,,7.5\nStd. dev.,,1.2\nPass rate,,80%\n", "ada"},
		{"the word is in the column of names", class + ",Total,7.5\n", "ada"},
		{"an unknown heading of ids", "NetID,quiz\naa1,7\nbb2,8\ncc3,9\nTotal,24\n", "aa1 bb2 cc3"},
		{"a student follows", class + "total,,7.5\nben,Ben Bell,\n", "ada total ben"},
		{"a student with that login", class + "sum,Sam Um,7.5\n", "ada sum"},
		{"a student with that name", class + "1234,Sum,7.5\n", "ada 1234"},
		{"a student with that login and name", class + "sum,Sum,7.5\n", "ada sum"},
		{"a list of logins", "id\nada\nmean\n", "ada mean"},
	} {
		t.Run(test.name, func(t *testing.T) {
			list, problem := FromCSV([]byte(test.text))
			if problem != nil {
				t.Fatal(problem)
			}
			var ids []string
			for _, student := range list.Students {
				ids = append(ids, student.DisplayID)
			}
			if got := strings.Join(ids, " "); got != test.want || len(list.Rows) != len(ids) {
				t.Errorf("got %q in %d rows, want %q", got, len(list.Rows), test.want)
			}
		})
	}
}
