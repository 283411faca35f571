package gradesheet

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

const scoresHeader = "username,first_name,last_name,email,score,datetime,submission_tag,late\n"

func TestTheNewestAttemptOfClassroom50CountsInAnyOrder(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		rows := []string{"cy,,,,,,,\n"} // a student who has handed in nothing
		want := map[string]string{"cy": ""}
		for _, user := range []string{"ada", "ben"} {
			for day := range rapid.IntRange(1, 5).Draw(r, "attempts") {
				want[user] = fmt.Sprint("submit/", day)
				const row = "%s,A,B,%[1]s@example.edu,5,2027-01-0%dT10:00:00Z,%s,false\n"
				rows = append(rows, fmt.Sprintf(row, user, day+1, want[user]))
			}
		}
		list, problem := FromCSV([]byte(scoresHeader + strings.Join(rapid.Permutation(rows).Draw(r, "rows"), "")))
		if problem != nil {
			r.Fatal(problem)
		}
		got := map[string]string{}
		for _, student := range list.Students {
			got[student.Row.Text(0)] = student.Row.Text(6)
		}
		if !maps.Equal(got, want) {
			r.Fatalf("the attempts that count are %v, want %v", got, want)
		}
	})
}

func TestRowsThatAreNotKnownToBeAttemptsAreRefused(t *testing.T) {
	for situation, text := range map[string]string{
		"a spreadsheet has changed the dates": scoresHeader + "ada,,,,5,1/4/27,a,\nada,,,,5,1/7/27,b,\n",
		"another table with times": "username,datetime\nada,2027-01-04T10:00:00Z\n" +
			"ada,2027-01-07T10:00:00Z\n",
	} {
		if _, problem := FromCSV([]byte(text)); !strings.Contains(fmt.Sprint(problem), "also appears on line 2") {
			t.Errorf("%s: the error is %v", situation, problem)
		}
	}
}
