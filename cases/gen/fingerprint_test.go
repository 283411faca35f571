package gen

import (
	"testing"

	"isrgrade/reference"
)

// If the hash left out a part of a line, such as the HW, a mistake that changes only that part would
// look correct.
func TestFingerprintCoversEveryTimeShapeAndValue(t *testing.T) {
	line := func(time int64, shape int, values ...int64) reference.Line {
		return reference.Line{Time: time, Shape: shape, Values: values}
	}
	status := line(3, 0, 7, 4, 2, 5, 6, 1)
	for _, row := range []struct {
		other reference.Line
		why   string
	}{
		{line(4, 0, 7, 4, 2, 5, 6, 1), "the time"},
		{line(3, 1, 7, 4, 2, 5, 6, 1), "the shape"},
		{line(3, 0, 8, 4, 2, 5, 6, 1), "the first value, a LEO"},
		{line(3, 0, 7, 3, 2, 5, 6, 1), "the second value, the HW"},
		{line(3, 0, 7, 4, 2, 5, 7, 1), "a member of the ISR"},
		{line(3, 0, 7, 4, 2, 5, 6, 0), "the last value"},
		{line(3, 0, 4, 7, 2, 5, 6, 1), "two values exchanged"},
		{line(3, 0, 7, 4, 2, 5, 6), "a value less"},
		{line(3, 0, 7, 4, 2, 5, 6, 1, 0), "an extra 0"},
	} {
		if hashLines(status) == hashLines(row.other) {
			t.Errorf("two lines that differ in %s have the same fingerprint", row.why)
		}
	}
	for _, row := range []struct {
		first, other []reference.Line
		why          string
	}{
		{[]reference.Line{status}, []reference.Line{status, status}, "a line more"},
		{[]reference.Line{status}, nil, "no line"},
		{[]reference.Line{line(3, 0, 1), line(4, 0, 2)}, []reference.Line{line(4, 0, 2), line(3, 0, 1)}, "the order"},
		{[]reference.Line{line(3, 0, 1), line(3, 0)}, []reference.Line{line(3, 0), line(3, 0, 1)}, "which line has the value"},
	} {
		if hashLines(row.first...) == hashLines(row.other...) {
			t.Errorf("two outputs that differ in %s have the same fingerprint", row.why)
		}
	}
	copied := line(3, 0, 7, 4, 2, 5, 6, 1)
	if hashLines(status, status) != hashLines(copied, copied) {
		t.Error("equal outputs have different fingerprints")
	}
}

func hashLines(lines ...reference.Line) fingerprint { return fingerprint(0).withLines(lines) }
