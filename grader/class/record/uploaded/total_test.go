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

func TestWhatABaseMakesOfANewMaximum(t *testing.T) {
	of := func(points, outOf result.Points) Grade { return Grade{Points: &points, Max: outOf} }
	for _, test := range []struct {
		name                 string
		written, cell        Grade
		isKept, isNewMaximum bool
	}{
		{"nothing has changed", of(1500, 2000), of(1500, 2000), true, false},
		{"the platform has converted the grade", of(1500, 2000), of(7500, 10000), true, true},
		{"it has kept the number", of(1500, 2000), of(1500, 10000), true, true},
		{"somebody has typed another", of(1500, 2000), of(6000, 10000), false, true},
		{"the old sheet stated no maximum", of(1500, 0), of(1500, 2000), true, false},
		{"the new one states none, and has a 0", of(1500, 2000), of(0, 0), false, false},
		{"a grade was typed over a 0 of no maximum", of(0, 0), of(1500, 2000), false, false},
	} {
		isKept, isNewMaximum := Base{test.written}.Has(test.cell), test.cell.HasOtherMaximum(test.written)
		if isKept != test.isKept || isNewMaximum != test.isNewMaximum {
			t.Errorf("%s: the grade is kept: %t; the maximum is new: %t", test.name, isKept, isNewMaximum)
		}
	}
}
