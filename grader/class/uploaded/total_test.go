package uploaded

import (
	"testing"

	"isrgrade/grader/result"
)

func TestAnUploadAndAnAcceptanceOutlastAnotherTotal(t *testing.T) {
	for _, test := range []struct {
		name                       string
		then, thenMax, now, nowMax result.Points
		want                       bool
	}{
		{"the total has shrunk", 9077, 10000, 1815, 2000, true},
		{"the score has changed too", 9077, 10000, 1816, 2000, false},
		{"the total has grown", 1815, 2000, 2723, 3000, true},
		{"the total is 100 now", 1815, 2000, 9077, 10000, true},
		{"the score has changed by a hundredth", 1815, 2000, 1816, 2000, false},
	} {
		cell := Grade{Points: &test.then, Max: test.thenMax}
		accepted := Acceptance{Cell: cell, Scores: []result.Points{test.then}, OutOf: result.NewTotal(test.thenMax)}
		now := Acceptance{Cell: cell, Scores: []result.Points{test.now}, OutOf: result.NewTotal(test.nowMax)}
		agrees, covers := cell.Agrees(test.now, test.nowMax), accepted.Covers(now)
		if agrees != test.want || covers != test.want {
			t.Errorf("%s: agrees %t, accepted %t; want %t", test.name, agrees, covers, test.want)
		}
	}
}
